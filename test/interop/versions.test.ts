/**
 * Compares the version table (`engine/versions.ts`) with real servers: version numbers, defaults, RDB signatures and
 * which versions can replicate from which. `.ci/install` puts the servers into `build/servers`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { configName } from '../../engine/protocol/wireNames.ts';
import { type VersionName, readsSnapshotsOf, versionOf } from '../../engine/versions.ts';
import { type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { REAL_VERSIONS, type VersionedKind, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

const KINDS: readonly VersionedKind[] = REAL_VERSIONS.flatMap((version): readonly VersionedKind[] => [
  `real ${version}`,
  `our ${version}`,
]);
/** Pairs of a replica and a primary, one real and one the engine. Pairs of the same version come first. */
const PAIRS = REAL_VERSIONS.flatMap((_, apart) =>
  REAL_VERSIONS.flatMap((replica, index) => {
    const primary = REAL_VERSIONS[(index + apart) % REAL_VERSIONS.length] as VersionName;
    return [
      [`real ${replica}`, `our ${primary}`],
      [`our ${replica}`, `real ${primary}`],
    ] as const;
  }),
);
const versionIn = (kind: VersionedKind): VersionName => kind.slice(kind.indexOf(' ') + 1) as VersionName;

requireVersions(() =>
  describe('the version table compared with real servers', () => {
    const servers = new Map<VersionedKind, ServerProcess>();
    const of = (kind: VersionedKind): ServerProcess => servers.get(kind) as ServerProcess;

    beforeAll(async () => {
      for (const kind of KINDS) {
        const debug = versionOf(versionIn(kind)).behaviour.guardsDebug ? ['--enable-debug-command', 'yes'] : [];
        servers.set(kind, await startServerProcess(kind, ['--repl-diskless-sync-delay', '0', ...debug]));
      }
    });
    afterAll(() => Promise.all([...servers.values()].map((server) => server.stop())));

    test.each(REAL_VERSIONS)(
      'the simulator has the same version number, default settings and RDB signature as a real %s',
      (name) => {
        const { number, compatible, defaults, snapshots } = versionOf(name);
        const { cli, directory } = of(`real ${name}`);
        expect(cli('INFO', 'server')).toContain(`redis_version:${compatible}`);
        expect(cli('INFO', 'server')).toContain(`_version:${number}`);
        const own = new Map(pairsOf(of(`our ${name}`)));
        const before = new Map(pairsOf(of('real redis-7.0')));
        const theirs = pairsOf(of(`real ${name}`)).filter(
          ([directive]) => own.has(directive) && configName(directive) === directive && !PLACES.includes(directive),
        );
        expect(
          Object.fromEntries(
            theirs.filter(([directive, value]) => before.has(directive) && before.get(directive) !== value),
          ),
        ).toEqual(Object.fromEntries(Object.entries(defaults).filter(([directive]) => !PLACES.includes(directive))));
        expect(theirs.filter(([directive, value]) => own.get(directive) !== value)).toEqual([]);
        // The engine may keep directives of Redis 7.0 that a later version has removed.
        expect(
          [...own.keys()].filter(
            (directive) => !before.has(directive) && !theirs.some(([known]) => known === directive),
          ),
        ).toEqual([]);
        expect(cli('SAVE')).toBe('OK');
        expect(readFileSync(join(directory, 'dump.rdb'), 'latin1').slice(0, snapshots.signature.length)).toBe(
          snapshots.signature,
        );
      },
    );

    test.each(fewerInCi(PAIRS, REAL_VERSIONS.length * 2))(
      "%s can replicate from %s only if it can read that version's snapshots",
      async (replica, primary) => {
        const [follower, leader] = [of(replica), of(primary)];
        // Force a full sync: the two servers may share a replication ID from an earlier case.
        expect(leader.cli('DEBUG', 'CHANGE-REPL-ID')).toBe('OK');
        follower.cli('REPLICAOF', '127.0.0.1', String(leader.port));
        try {
          const attempts = (): number => Number(/sync_full:(\d+)/.exec(leader.cli('INFO', 'stats'))?.[1] ?? 0);
          const before = attempts();
          // A replica that cannot read the snapshot immediately requests another full sync.
          const isUp = await eventually(
            () =>
              follower.cli('INFO', 'replication').includes('master_link_status:up')
                ? true
                : attempts() > before + 2
                  ? false
                  : null,
            (answer) => answer !== null,
          );
          expect(isUp).toBe(readsSnapshotsOf(versionIn(replica), versionIn(primary)));
        } finally {
          follower.cli('REPLICAOF', 'NO', 'ONE');
        }
      },
    );
  }),
);

/** Settings whose defaults are not compared, because they differ for each server or the test sets them. */
const PLACES: readonly string[] = ['port', 'dir', 'bind', 'repl-diskless-sync-delay', 'pidfile', 'logfile', 'save'];

const pairsOf = ({ cli }: ServerProcess): readonly (readonly [string, string])[] => {
  const words = cli('CONFIG', 'GET', '*').split('\n');
  return Array.from(
    { length: Math.floor(words.length / 2) },
    (_, index) => [words[index * 2] ?? '', words[index * 2 + 1] ?? ''] as const,
  );
};

if (!REAL_VERSIONS.includes('redis-8.2'))
  test.skip('all comparisons with Redis 8.2, here and in other files, need build/servers/redis-8.2/bin/redis-server', () => {});
