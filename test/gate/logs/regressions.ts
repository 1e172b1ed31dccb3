/** Regression cases for `explain`: runs whose logs are easy to misread. They get the same checks as other runs. */
import type { VersionName } from '../../../engine/versions.ts';

interface Regression {
  /**
   * The name of the scenario file, `regressions/FILE.json`. It is stored so that generator changes do not affect it.
   */
  readonly file: string;
  /** The name of the original run, which seeds the damage to its logs. */
  readonly name: string;
  readonly version: VersionName;
  readonly seed: number;
}

export const REGRESSIONS: readonly Regression[] = [
  {
    file: 'wrong-downtime',
    name: 'replication/random on redis-7.2, seed 7502074',
    version: 'redis-7.2',
    seed: 7502074,
  },
  {
    file: 'unlisted-timeout',
    name: 'persistence/random on redis-7.2, seed 7502095',
    version: 'redis-7.2',
    seed: 7502095,
  },
  { file: 'omitted-restart', name: 'cluster/random on redis-8.8, seed 7502113', version: 'redis-8.8', seed: 7502113 },
  { file: 'wrong-server', name: 'sentinel/random on redis-7.2, seed 7502116', version: 'redis-7.2', seed: 7502116 },
  { file: 'wrong-address', name: 'replication/random on valkey-9, seed 7502146', version: 'valkey-9', seed: 7502146 },
  { file: 'unlisted-sync', name: 'replication/random on redis-7.4, seed 7502198', version: 'redis-7.4', seed: 7502198 },
  { file: 'wrong-demotion', name: 'incidents/redis-6194', version: 'redis-7.0', seed: 1 },
  {
    file: 'chained-replicas',
    name: 'persistence/random on valkey-8, seed 9200063',
    version: 'valkey-8',
    seed: 9200063,
  },
  {
    file: 'demoted-and-promoted',
    name: 'persistence/random on redis-7.0, seed 9300123',
    version: 'redis-7.0',
    seed: 9300123,
  },
  {
    file: 'restart-with-clock-set-back',
    name: 'sentinel/random on redis-8.8, seed 9100136',
    version: 'redis-8.8',
    seed: 9100136,
  },
  {
    file: 'newest-line-first',
    name: 'sentinel/random on redis-7.0, seed 9300144',
    version: 'redis-7.0',
    seed: 9300144,
  },
  { file: 'slots-taken-away', name: 'cluster/random on redis-7.4, seed 9200153', version: 'redis-7.4', seed: 9200153 },
  {
    file: 'sentinel-clock-set-back',
    name: 'sentinel/random on valkey-8, seed 9500132',
    version: 'valkey-8',
    seed: 9500132,
  },
  {
    file: 'container-clock-set-back',
    name: 'cluster/random on valkey-9, seed 9600193',
    version: 'valkey-9',
    seed: 9600193,
  },
  {
    file: 'name-and-address',
    name: 'replication/random on valkey-9, seed 9600102',
    version: 'valkey-9',
    seed: 9600102,
  },
  { file: 'two-takeovers', name: 'cluster/random on redis-7.4, seed 9200097', version: 'redis-7.4', seed: 9200097 },
  {
    file: 'no-replication-id',
    name: 'persistence/random on redis-6.2, seed 270104011',
    version: 'redis-6.2',
    seed: 270104011,
  },
  { file: 'repointed-before-failover', name: 'claims/sentinel-duties', version: 'redis-6.2', seed: 1 },
  {
    file: 'fatal-line-missing',
    name: 'replication/random on redis-7.4, seed 270105042',
    version: 'redis-7.4',
    seed: 270105042,
  },
  {
    file: 'id-and-address',
    name: 'cluster/random on redis-7.4, seed 270105077',
    version: 'redis-7.4',
    seed: 270105077,
  },
  {
    file: 'repointed-before-sync',
    name: 'replication/random on redis-6.2, seed 270105082',
    version: 'redis-6.2',
    seed: 270105082,
  },
  {
    file: 'link-closed-late',
    name: 'cluster/random on valkey-9, seed 270105165',
    version: 'valkey-9',
    seed: 270105165,
  },
  {
    file: 'assumed-primary',
    name: 'cluster/random on redis-6.2, seed 270105173',
    version: 'redis-6.2',
    seed: 270105173,
  },
  {
    file: 'empty-primary-promoted',
    name: 'replication/random on redis-7.4, seed 270105126',
    version: 'redis-7.4',
    seed: 270105126,
  },
  { file: 'shared-ports', name: 'incidents/redis-6771', version: 'valkey-8', seed: 1 },
];
