/**
 * Known differences between Redis 7.0.15 and other server versions, one line per version. They are reported when a
 * deployment is simulated as 7.0.15 regardless of the versions of its images.
 *
 * A tag with only a major version means its last minor one.
 *
 * Source: release notes of Redis 6.0, 6.2, 7.0, 7.2, 7.4 and 8.0, and of Valkey 7.2, 8.0, 8.1 and 9.0.
 */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { configAlias } from '../../../engine/index.ts';
import type { KnownImage } from './images/images.ts';

type Version = Pick<KnownImage, 'product' | 'tag'>;

interface Row {
  readonly product: KnownImage['product'];
  readonly tag: RegExp;
  readonly version: Sentence;
  readonly differs: Said;
}

/** Versions before Redis 7.0. */
const OLDER_ROWS: readonly Row[] = [
  {
    product: 'redis',
    tag: /^[2-5](?:\.|$|-)/,
    version: said`Redis 5 or older`,
    differs: said`no ACLs, replicas load snapshots from disk, no hostname support in Sentinel, one AOF file instead of a directory`,
  },
  {
    product: 'redis',
    tag: /^6\.0(?:\.|$|-)/,
    version: 'Redis 6.0',
    differs: said`no hostname support in Sentinel, no FAILOVER command, repl-diskless-sync off by default, one AOF file instead of a directory`,
  },
  {
    product: 'redis',
    tag: /^6(?:\.[2-9]|$|-)/,
    version: 'Redis 6.2',
    differs: said`repl-diskless-sync off by default, one AOF file instead of a directory, no hostnames in clusters`,
  },
];

const ROWS: readonly Row[] = [
  ...OLDER_ROWS,
  {
    product: 'redis',
    tag: /^7\.[12]/,
    version: 'Redis 7.2',
    differs: said`RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus, re-execution of blocked commands`,
  },
  {
    product: 'redis',
    tag: /^7(?:\.[3-9]|$|-)/,
    version: 'Redis 7.4',
    differs: said`the 7.2 changes, RDB version 12, hash field expiry`,
  },
  {
    product: 'redis',
    tag: /^(?:[89]|\d\d)(?:\.|$|-)/,
    version: 'Redis 8',
    differs: said`the 7.4 changes, additional data types, full sync over a separate connection, changes to eviction and I/O threads`,
  },
  {
    product: 'valkey',
    tag: /^7(?:\.|$|-)/,
    version: 'Valkey 7.2',
    differs: said`same as Redis 7.2: RDB version 11, WAITAOF, shard IDs and more extensions on the cluster bus`,
  },
  {
    product: 'valkey',
    tag: /^8\.0(?:\.|$|-)/,
    version: 'Valkey 8.0',
    differs: said`the 7.2 changes, dual-channel replication (off by default), replicated slot migration state, changes to I/O threads`,
  },
  {
    product: 'valkey',
    tag: /^8(?:\.[1-9]|$|-)/,
    version: 'Valkey 8.1',
    differs: said`the 8.0 changes, faster failure detection and elections when several cluster primaries fail simultaneously`,
  },
  {
    product: 'valkey',
    tag: /^(?:9|\d\d)(?:\.|$|-)/,
    version: 'Valkey 9',
    differs: said`the 8.1 changes, atomic slot migration, multiple databases in a cluster, hash field expiry`,
  },
];

/** How older Redis releases differ from the simulated `redis-6.2`, which behaves like 6.2.7 and later. */
const BEFORE_6_2_7: readonly Row[] = [
  {
    product: 'redis',
    tag: /^[2-5](?:\.|$|-)/,
    version: said`Redis 5 or older`,
    differs: said`no ACLs, no diskless loading, no hostname support in Sentinel, no FAILOVER or CLIENT PAUSE WRITE, scripts ignore min-replicas-to-write`,
  },
  {
    product: 'redis',
    tag: /^6\.0(?:\.|$|-)/,
    version: 'Redis 6.0',
    differs: said`no hostname support in Sentinel, no FAILOVER or CLIENT PAUSE WRITE, scripts ignore min-replicas-to-write`,
  },
  {
    product: 'redis',
    tag: /^6\.2\.[0-6](?:$|-)/,
    version: said`Redis 6.2.6 or older`,
    differs: said`Sentinel resolves a hostname only once, scripts ignore min-replicas-to-write, writes stay paused after a manual cluster failover`,
  },
];

/** Notes for images that are older than the version they run as: Redis 6.2 if `runsAs6`, otherwise 7.0. */
export const olderNotes = (versions: readonly Version[], runsAs6: boolean): readonly Said[] =>
  (runsAs6 ? BEFORE_6_2_7 : OLDER_ROWS)
    .filter(({ product, tag }) => versions.some((version) => version.product === product && tag.test(version.tag)))
    .map(({ version, differs }) =>
      runsAs6
        ? said`${version} is simulated as the latest Redis 6.2; the real version differs: ${differs}`
        : said`${version} is simulated as Redis 7.0; the real version differs: ${differs}`,
    );

/** The Redis release that follows each version range in `BEFORE_6_2_7`, such as 6.0 after "Redis 5 or older". */
const ENDS = ['6.0', '6.2', '6.2.7'] as const;

/** Whether a topology's `notes` report an image that is older than this Redis release. */
export const isOlderThan = (
  release: (typeof ENDS)[number],
  { notes = [] }: { readonly notes?: readonly string[] },
): boolean =>
  BEFORE_6_2_7.slice(0, ENDS.indexOf(release) + 1).some(({ version }) =>
    notes.some((note) => note.startsWith(`${String(version)} is simulated as `)),
  );

/** Returns a directive's legacy name if an image may be too old for the current name, otherwise `name`. */
export const directiveName = (name: string, topology: { readonly notes?: readonly string[] }): string =>
  (isOlderThan('6.0', topology) ? configAlias(name) : null) ?? name;

/** Returns a line naming the simulated version, then a line for each other image version, in order of appearance. */
export const versionNotes = (versions: readonly Version[]): readonly Said[] => {
  const rows = new Set<Row>();
  const unknown = new Map<string, Sentence>();
  for (const { product, tag } of versions) {
    const row = ROWS.find((candidate) => candidate.product === product && candidate.tag.test(tag));
    if (row !== undefined) rows.add(row);
    else if (product === 'valkey' || !/^7\.0(?:\.|$|-)/.test(tag)) {
      const name = tag === '' ? said`${product} without a tag` : `${product}:${tag}`;
      unknown.set(String(name), name);
    }
  }
  return [
    said`everything runs as Redis 7.0.15, whatever the images say; --as has another version`,
    ...[...rows].map((row) =>
      OLDER_ROWS.includes(row)
        ? said`${row.version} differs from it, and is not modelled: ${row.differs}`
        : said`${row.version} differs from it: ${row.differs}`,
    ),
    ...[...unknown.values()].map((name) => said`${name} does not identify a version, so its differences are unknown`),
  ];
};
