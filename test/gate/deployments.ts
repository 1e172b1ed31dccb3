/** Compose files made from a few settings, and a generator of such settings. */
import * as fc from 'fast-check';
import { stringify } from 'yaml';
import type { DeploymentFile } from '../../sim/index.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';

export interface Settings {
  readonly kind: 'standalone' | 'replication' | 'sentinel' | 'cluster';
  readonly persistence: keyof typeof PERSISTENCE;
  /**
   * Whether the data is on named volumes. If not, it is in /tmp, because Compose keeps the image's anonymous volume at
   * /data when it replaces a container.
   */
  readonly hasVolumes: boolean;
  readonly restart: 'no' | 'always';
  /** The number of replicas (default: 1). A cluster always has one for each of its three primaries. */
  readonly replicas?: number;
  /** Whether to set `min-replicas-to-write 1` with a maximum lag of 2 s. */
  readonly needsReplica?: boolean;
  /** The number of sentinels. The default is 3, with a quorum of 2. */
  readonly sentinels?: number;
  readonly downAfterMs?: number;
}

const PERSISTENCE = {
  none: '--save "" --appendonly no',
  rdb: '--save "7 1" --appendonly no',
  everysec: '--save "" --appendonly yes',
  always: '--save "" --appendonly yes --appendfsync always',
} as const;

const IMAGE = 'redis:7.2';

export const anySettings = (kind: Settings['kind']): fc.Arbitrary<Settings> =>
  fc.record(
    {
      kind: fc.constant(kind),
      persistence: fc.constantFrom('none', 'rdb', 'everysec', 'always'),
      hasVolumes: fc.boolean(),
      restart: fc.constantFrom('no', 'always'),
      replicas: fc.constantFrom(1, 2),
      needsReplica: kind === 'standalone' ? fc.constant(false) : fc.boolean(),
    },
    { noNullPrototype: true },
  );

/**
 * Returns parameters of `fc.assert` or `sample` for `all` cases in the nightly run, and `first` cases otherwise. The seed depends on
 * `name`. Shrinking is disabled because each case is slow.
 */
export const sampled = (name: string, all: number, first: number) => ({
  seed: SEED ^ fc.hash(name),
  numRuns: fewerInCi(all, first),
  endOnFailure: true,
  unbiased: true,
  plugins: [fc.unbiased()],
});

/**
 * Builds a Compose file with the services `main`, `copy1`… and `watch1`…, or `node1` to `node6` for a cluster. `rename`
 * and `reorder` change their names and order.
 */
export const composeFile = (
  settings: Settings,
  rename = (name: string): string => name,
  reorder = <Item>(services: readonly Item[]): readonly Item[] => services,
): DeploymentFile => {
  const services = reorder(servicesOf(settings, rename));
  const volumes = services.flatMap(([name, service]) => ('volumes' in service ? [[`${name}-data`, {}]] : []));
  return {
    file: 'compose.yaml',
    text: stringify({ services: Object.fromEntries(services), volumes: Object.fromEntries(volumes) }, { lineWidth: 0 }),
  };
};

type Service = readonly [name: string, definition: object];

const servicesOf = (settings: Settings, rename: (name: string) => string): readonly Service[] => {
  const {
    kind,
    persistence,
    hasVolumes,
    restart,
    replicas = 1,
    needsReplica = false,
    sentinels = 3,
    downAfterMs = 2000,
  } = settings;
  const numbered = (prefix: string, count: number): readonly string[] =>
    Array.from({ length: count }, (_, index) => rename(`${prefix}${index + 1}`));
  const server = (name: string, flags = ''): Service => [
    name,
    {
      image: IMAGE,
      restart,
      ...(hasVolumes ? { volumes: [`${name}-data:/data`] } : {}),
      command: [
        'redis-server',
        PERSISTENCE[persistence],
        hasVolumes ? '' : '--dir /tmp',
        needsReplica ? '--min-replicas-to-write 1 --min-replicas-max-lag 2' : '',
        flags,
      ]
        .filter((part) => part !== '')
        .join(' '),
    },
  ];
  if (kind === 'cluster') {
    const nodes = numbered('node', 6);
    return [
      ...nodes.map((name) => server(name, `--cluster-enabled yes --cluster-node-timeout ${downAfterMs}`)),
      [
        rename('create'),
        {
          image: IMAGE,
          command: `redis-cli --cluster create ${nodes.map((name) => `${name}:6379`).join(' ')} --cluster-replicas 1 --cluster-yes`,
        },
      ],
    ];
  }
  const main = rename('main');
  const configuration = [
    'resolve-hostnames yes',
    `monitor shop ${main} 6379 ${Math.min(2, sentinels)}`,
    `down-after-milliseconds shop ${downAfterMs}`,
    'failover-timeout shop 4000',
  ]
    .map((line) => `sentinel ${line}\n`)
    .join('');
  const command = [
    'sh',
    '-c',
    `cat > /tmp/sentinel.conf <<END\n${configuration}END\nexec redis-sentinel /tmp/sentinel.conf`,
  ];
  return [
    server(main),
    ...numbered('copy', kind === 'standalone' ? 0 : replicas).map((name) => server(name, `--replicaof ${main} 6379`)),
    ...numbered('watch', kind === 'sentinel' ? sentinels : 0).map((name): Service => [
      name,
      { image: IMAGE, restart, command: [...command] },
    ]),
  ];
};
