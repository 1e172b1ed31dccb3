/**
 * Identifies a chart by the keys in its values, and refuses the values of charts that are not supported.
 *
 * Source: the `values.yaml` of each chart in `CHARTS` and `UNSUPPORTED_CHARTS`.
 */
import type { ScenarioError } from '../../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { type YamlMap, entryAt, textAt, yamlError } from '../yamlTree.ts';
import { BITNAMI_KEYS } from './helmValues.ts';
import { HELM_TEMPLATE_HINT } from './renderCommand.ts';
import type { ChartKind } from './knownCharts.ts';
import type { Values } from './valuesFiles.ts';

/** Value paths that CloudPirates' `valkey` chart has and its `redis` chart lacks. */
export const CLOUDPIRATES_VALKEY_PATHS: readonly string[] = [
  'externalReplica',
  'config.maxMemory',
  'config.maxMemoryPolicy',
  'config.extraConfig',
  'sentinel.masterProxy',
];

interface IdentifyingKeys {
  /** Paths that only this chart has. */
  readonly own: readonly string[];
  /** Values paths that this Helm chart shares with other charts. Finding two of them is enough to identify it. */
  readonly shared?: readonly string[];
  /** Helm values paths of which at least one must be present before the `shared` paths can identify the chart. */
  readonly needs?: readonly string[];
  /** Paths whose presence rules this chart out. */
  readonly not?: readonly string[];
}

/** The identifying keys of each chart. The order matters: keys overlap between charts, and the first match wins. */
const CHARTS: readonly (readonly [ChartKind, IdentifyingKeys])[] = [
  [
    'cloudPirates',
    {
      own: [
        'clusterReplicaCount',
        'useDeployment',
        'config.content',
        'config.mountPath',
        'sentinel.config.announceHostnames',
        ...CLOUDPIRATES_VALKEY_PATHS,
      ],
      shared: ['architecture', 'replicaCount', 'sentinel.masterName'],
      not: ['master', 'primary', 'replica', 'commonConfiguration'],
    },
  ],
  [
    'ha',
    {
      own: ['redis.masterGroupName', 'redisPassword', 'ro_replicas', 'splitBrainDetection', 'sentinel.config'],
      shared: ['replicas', 'haproxy', 'persistentVolume', 'hardAntiAffinity', 'redis.config', 'sentinel.quorum'],
      not: ['replica', 'master'],
    },
  ],
  [
    'valkey',
    {
      own: [
        'valkeyConfig',
        'dataStorage',
        'valkeyLogLevel',
        'replica.enabled',
        'replica.replicas',
        'replica.minReplicasToWrite',
        'replica.disklessSync',
        'replica.replicationUser',
        'auth.aclUsers',
        'auth.aclConfig',
        'auth.usersExistingSecret',
      ],
      not: ['architecture', 'master', 'primary', 'sentinel', 'commonConfiguration'],
    },
  ],
  // The Valkey chart with Sentinel, whose keys resemble Bitnami's.
  [
    'valkey',
    {
      own: ['auth.aclUsers', 'valkeyLogLevel', 'sentinel.preStopFailover', 'sentinel.monitorUser'],
      shared: [
        'replica.enabled',
        'replica.replicas',
        'sentinel.replicas',
        'sentinel.password',
        'sentinel.existingSecret',
      ],
      needs: ['replica.enabled'],
      not: ['architecture', 'master', 'primary', 'commonConfiguration', 'replica.replicaCount'],
    },
  ],
  [
    'cluster',
    {
      own: [
        'cluster.nodes',
        'cluster.replicas',
        'cluster.init',
        'cluster.externalAccess',
        'cluster.update',
        'redis.useAOFPersistence',
        'redis.defaultConfigOverride',
        'valkey.useAOFPersistence',
        'valkey.defaultConfigOverride',
      ],
      not: ['architecture'],
    },
  ],
  [
    'older',
    {
      own: ['slave', 'cluster.slaveCount', 'cluster.enabled', 'redisPort'],
      shared: ['configmap', 'usePassword', 'master', 'sentinel'],
      needs: ['configmap', 'usePassword'],
      not: ['replica', 'auth', 'architecture'],
    },
  ],
  [
    'redis',
    {
      own: ['commonConfiguration', 'replica.replicaCount', 'sentinel.masterSet', 'sentinel.primarySet'],
      shared: ['sentinel', 'replica', 'architecture', 'master', 'primary', 'auth'],
    },
  ],
];

/** Charts that are refused, with keys that only they have. */
const UNSUPPORTED_CHARTS: readonly (readonly [string, readonly string[]])[] = [
  ["groundhog2k's redis or valkey chart", ['haMode', 'redisConfig', 'sentinelConfig', 'useDeploymentWhenNonHA']],
  ["Enapter's keydb chart", ['activeReplicas', 'multiMaster']],
  [
    'an OT-CONTAINER-KIT redis-operator chart',
    ['redisStandalone', 'redisReplication', 'redisCluster', 'redisSentinel'],
  ],
];

export const hasAt = (map: YamlMap, path: string): boolean => entryAt(map, ...path.split('.')) !== null;

/** Identifies a chart by its keys, or returns null. `isAssumed` is true if no matched key is unique to the chart. */
export const chartByKeys = (map: YamlMap): { readonly kind: ChartKind; readonly isAssumed: boolean } | null => {
  const count = (paths: readonly string[] = []): number => paths.filter((path) => hasAt(map, path)).length;
  const found = CHARTS.find(
    ([, { own, shared, needs, not }]) =>
      count(not) === 0 && (count(own) > 0 || (count(shared) > 1 && (needs === undefined || count(needs) > 0))),
  );
  if (found?.[0] === 'redis' && textAt(map, 'architecture') === 'cluster')
    return { kind: 'cloudPirates', isAssumed: true };
  return found === undefined ? null : { kind: found[0], isAssumed: count(found[1].own) === 0 };
};

const refusal = (values: Values, map: YamlMap, path: string, key: string, message: Sentence): ScenarioError => {
  const entry = map.entries.get(key);
  const file = entry === undefined ? null : values.fileOf(entry);
  return yamlError(file ?? values.file, entry?.line ?? map.line, path === '' ? key : `${path}.${key}`, message);
};

/** Throws `ScenarioError` if the map at `path` has a key of a chart that is known and not supported. */
export const refuseOtherChart = (values: Values, map: YamlMap, path: string): void => {
  for (const [chart, marks] of UNSUPPORTED_CHARTS) {
    const key = marks.find((mark) => map.entries.has(mark));
    if (key !== undefined)
      throw refusal(
        values,
        map,
        path,
        key,
        said`belongs to ${chart}, whose values are not supported; ${HELM_TEMPLATE_HINT}`,
      );
  }
};

/**
 * Matches the keys with which unsupported Helm charts choose their topology. Such values are rejected, because ignoring
 * the key would simulate the wrong deployment.
 */
const TOPOLOGY_KEY =
  /^(?:mode|deployment(?:Mode|Type)|replication|replicaCount|nodes|shards|ha|highAvailability|sentinels)$/;
/** Keys that users of Bitnami's chart often put at the top level of the values by mistake. */
const MISPLACED: readonly string[] = [
  'persistence',
  'resources',
  'service',
  'nodeSelector',
  'tolerations',
  'affinity',
  'password',
  'usePassword',
  'cluster',
  'primary',
];
const FOREIGN_MIN = 3;

/**
 * Throws `ScenarioError` if values that are only assumed to be for Bitnami's `redis` chart clearly belong to another
 * chart.
 */
export const refuseUnknownKeys = (values: Values, map: YamlMap, path: string): void => {
  const keys = [...map.entries.keys()];
  const foreign = keys.filter((key) => !BITNAMI_KEYS.includes(key) && !MISPLACED.includes(key));
  const isMostlyForeign = foreign.length >= FOREIGN_MIN && foreign.length * 2 > keys.length;
  const key = foreign.find((one) => TOPOLOGY_KEY.test(one)) ?? (isMostlyForeign ? foreign[0] : undefined);
  if (key !== undefined)
    throw refusal(
      values,
      map,
      path,
      key,
      said`belongs to a chart that is not recognised; name the chart with --chart, or ${HELM_TEMPLATE_HINT}`,
    );
};
