/**
 * The runs whose logs `explain` is known to get wrong. Each must fail in exactly the listed ways, so a fix has to remove
 * its entry. On new seeds, the nightly run tolerates these kinds of problems, and no others.
 */
import type { VersionName } from '../../../engine/versions.ts';

interface ExpectedFailure {
  /** Its scenario is `failing/FILE.json`, so that it stays the same when the generator changes. */
  readonly file: string;
  readonly reason: string;
  /** The name of the original run, which seeds the damage to its logs. */
  readonly name: string;
  readonly version: VersionName;
  readonly seed: number;
  readonly kinds: readonly string[];
}

export const EXPECTED_FAILURES: readonly ExpectedFailure[] = [
  {
    file: 'wrong-downtime',
    reason: 'The outage and its summary give a length that the clients did not see.',
    name: 'replication/random on redis-7.2, seed 7502074',
    version: 'redis-7.2',
    seed: 7502074,
    kinds: ['whole logs, inferred outage', 'whole logs, summary'],
  },
  {
    file: 'unlisted-timeout',
    reason: "With gaps in the log, a replica's connection timeout is neither cited nor listed.",
    name: 'persistence/random on redis-7.2, seed 7502095',
    version: 'redis-7.2',
    seed: 7502095,
    kinds: ['damaged logs, unaccounted'],
  },
  {
    file: 'omitted-restart',
    reason: 'An early restart of a cluster node is neither cited nor listed.',
    name: 'cluster/random on redis-8.8, seed 7502113',
    version: 'redis-8.8',
    seed: 7502113,
    kinds: ['whole logs, unaccounted', 'damaged logs, unaccounted'],
  },
  {
    file: 'wrong-server',
    reason: "Without some servers' logs, events name the wrong server.",
    name: 'sentinel/random on redis-7.2, seed 7502116',
    version: 'redis-7.2',
    seed: 7502116,
    kinds: ['damaged logs, shown replicaDown', 'damaged logs, shown replicaBack', 'damaged logs, shown demoted'],
  },
  {
    file: 'wrong-address',
    reason: 'An address gets the name of another server.',
    name: 'replication/random on valkey-9, seed 7502146',
    version: 'valkey-9',
    seed: 7502146,
    kinds: ['whole logs, address'],
  },
  {
    file: 'unlisted-sync',
    reason: 'With gaps in the log, a failed read and a full sync are neither cited nor listed.',
    name: 'replication/random on redis-7.4, seed 7502198',
    version: 'redis-7.4',
    seed: 7502198,
    kinds: ['damaged logs, unaccounted'],
  },
  {
    file: 'wrong-demotion',
    reason: 'With cut logs, the statement about a demotion is false.',
    name: 'incidents/redis-6194',
    version: 'redis-7.0',
    seed: 1,
    kinds: ['damaged logs, shown demoted'],
  },
];
