/**
 * Models the `RedisReplication` and `Redis` resources of OT-CONTAINER-KIT's redis-operator, with sentinels from a
 * `RedisSentinel` or from `spec.sentinel`.
 *
 * Invariant: the directives describe a deployment that the operator has already set up. `sim/world/operators` models server
 * restarts and the operator's response.
 * Source: OT-CONTAINER-KIT/redis-operator, controllers `redisreplication` and `redissentinel`, `common_types.go`
 * (defaults), `bootstrap/redis` and `bootstrap/sentinel`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { roleWord } from '../../../../engine/index.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import { REDIS_PORT, SENTINEL_PORT } from '../../../model/topology/addresses.ts';
import type { ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { entryAt, textAt } from '../yamlTree.ts';
import { appliedLines } from './appliedSettings.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import {
  type OperatorDeployment,
  type OperatorPodSet,
  confLinesOf,
  integerIn,
  operatorOf,
  passwordIn,
  pongProbes,
  processIn,
  setOf,
  withService,
} from './operatorPods.ts';
import { memoryMaxOf } from './podMemory.ts';
import { omitted } from '../omitted.ts';

const PODS_MAX = 100;
const MS_MAX = 999_999_999;

/** Builds the pods of a `RedisReplication` or `Redis`. `sentinel` is the `RedisSentinel` that monitors it, or null. */
export const redisReplication = (
  objects: KubernetesObjects,
  manifest: Manifest,
  sentinel: Manifest | null,
): OperatorDeployment => {
  const { name, kind, tree } = manifest;
  const replicas = kind === 'Redis' ? 1 : integerIn(objects, manifest, ['spec', 'clusterSize'], 3, 1, PODS_MAX);
  const data = setOf(
    objects,
    {
      manifest,
      name,
      service: `${name}-headless`,
      replicas,
      path: ['spec'],
      labels: { app: name },
      isPreferredApart: false,
      awayMax: budgetOf(objects, manifest, ['spec', 'pdb'], replicas),
    },
    0,
  );
  const own = entryAt(tree, 'spec', 'sentinel') === null ? null : manifest;
  const watching = sentinel ?? own;
  const primary = data.pods[0]?.address ?? '';
  const lines = serverLines(objects, manifest, ['spec']);
  const probes = pongProbes(objects, manifest, ['spec']);
  const servers = data.pods.map((pod, index): ProcessSpec => ({
    ...processIn(pod, manifest),
    kind: 'redis',
    port: REDIS_PORT,
    ...memoryMaxOf(objects.reader, tree, ['spec', 'kubernetesConfig', 'resources']),
    directives: [...lines, ...(index === 0 ? [] : [['replicaof', primary, String(REDIS_PORT)]])],
    configFile: 'rewritten',
    ...dataOf(manifest),
    ...probes,
  }));
  if (kind === 'Redis') return { machines: data.machines, processes: servers };
  const service = `${name}-${roleWord('primary')}`;
  const nodes = withService(objects, servers, service);
  const operator = operatorOf(
    sentinel === null ? 'RedisReplication' : 'RedisSentinel',
    appliedLines(objects, manifest),
    service,
  );
  if (entryAt(tree, 'spec', 'TLS') !== null) objects.reader.warnAt(locationIn(manifest, 'spec', 'TLS'), BY_ADDRESS);
  if (watching === null) return { machines: data.machines, processes: nodes, operator };
  const watch = sentinelsOf(
    objects,
    watching,
    sentinel === null,
    data,
    passwordIn(objects, manifest, ['spec', 'kubernetesConfig', 'redisSecret']),
  );
  return { machines: [...data.machines, ...watch.machines], processes: [...nodes, ...watch.processes], operator };
};

const BY_ADDRESS = omitted(
  'setting',
  said`makes the operator use the host name of the primary; the simulation uses its address, which changes with its pod`,
);

/** Returns the data directory's persistence. The operator mounts either a volume claim there or nothing. */
export const dataOf = ({ tree }: Manifest): Pick<ProcessSpec, 'persistentData' | 'dataDirectory'> =>
  entryAt(tree, 'spec', 'storage') !== null && textAt(tree, 'spec', 'persistenceEnabled') !== 'false'
    ? { persistentData: true }
    : { persistentData: false, dataDirectory: { path: '/data', isLostAtRestart: true } };

/**
 * Returns the directives that the operator's image writes to redis.conf. `path` locates the pods' settings in the
 * resource.
 */
export const serverLines = (
  objects: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
): readonly (readonly string[])[] => {
  const password = passwordIn(objects, manifest, ['spec', 'kubernetesConfig', 'redisSecret']);
  const isStored = dataOf(manifest).persistentData;
  const additional = [
    [...path, 'redisConfig', 'additionalRedisConfig'],
    ['spec', 'redisConfig', 'additionalRedisConfig'],
  ].find((one) => entryAt(manifest.tree, ...one) !== null);
  const more =
    additional === undefined
      ? null
      : objects.text(
          'ConfigMap',
          textAt(manifest.tree, ...additional),
          'redis-additional.conf',
          locationIn(manifest, ...additional),
          false,
        );
  return [
    ['tcp-keepalive', '60'],
    ...(password === null
      ? [['protected-mode', 'no']]
      : [
          ['masterauth', password],
          ['requirepass', password],
        ]),
    ...(isStored
      ? [
          ['save', '900', '1'],
          ['save', '300', '10'],
          ['save', '60', '10000'],
          ['appendonly', 'yes'],
        ]
      : []),
    ...(typeof more !== 'string' || additional === undefined
      ? []
      : confLinesOf(objects, more, locationIn(manifest, ...additional))),
    ...appliedLines(objects, manifest),
  ];
};

/**
 * Builds the sentinel pods. `isEmbedded` means that they are defined inside the `RedisReplication`, which uses
 * different field names.
 */
const sentinelsOf = (
  objects: KubernetesObjects,
  manifest: Manifest,
  isEmbedded: boolean,
  data: OperatorPodSet,
  wanted: string | null,
): Pick<Topology, 'machines' | 'processes'> => {
  const { tree, name } = manifest;
  const path = isEmbedded ? ['spec', 'sentinel'] : ['spec'];
  const config = isEmbedded ? path : ['spec', 'redisSentinelConfig'];
  const size = integerIn(objects, manifest, isEmbedded ? [...path, 'size'] : [...path, 'clusterSize'], 3, 1, PODS_MAX);
  const setting = (option: string, otherwise: number): number =>
    integerIn(objects, manifest, [...config, option], otherwise, 1, MS_MAX);
  const primaryName = isEmbedded ? 'mymaster' : textAt(tree, ...config, 'masterGroupName') || 'myMaster';
  const password = passwordIn(
    objects,
    manifest,
    isEmbedded ? [...path, 'redisSecret'] : ['spec', 'kubernetesConfig', 'redisSecret'],
  );
  const given = isEmbedded
    ? wanted
    : passwordIn(objects, manifest, [...config, 'redisReplicationPassword', 'secretKeyRef']);
  if (wanted !== null && given === null)
    throw objects.reader.errorAt(
      locationIn(manifest, ...config, 'redisReplicationPassword'),
      said`${'sentinel auth-pass'} is missing, but ${data.workload.name} requires a password`,
    );
  const resolves = textAt(tree, ...config, 'resolveHostnames') === 'yes';
  if (resolves) objects.reader.warnAt(locationIn(manifest, ...config, 'resolveHostnames'), BY_ADDRESS);
  const probes = isEmbedded ? {} : pongProbes(objects, manifest, path);
  const set = setOf(
    objects,
    {
      manifest,
      name: isEmbedded ? `${name}-s` : `${name}-sentinel`,
      service: isEmbedded ? `${name}-s-hl` : `${name}-sentinel-headless`,
      replicas: size,
      path,
      labels: { app: isEmbedded ? `${name}-s` : `${name}-sentinel` },
      isPreferredApart: false,
      awayMax: isEmbedded ? null : budgetOf(objects, manifest, ['spec', 'pdb'], size),
    },
    data.pods.length,
  );
  return {
    machines: set.machines,
    processes: set.pods.map((pod): ProcessSpec => ({
      ...processIn(pod, manifest),
      kind: 'sentinel',
      port: SENTINEL_PORT,
      directives: sentinelDirectives({
        primaryName,
        primaryHost: data.pods[0]?.address ?? '',
        primaryPort: REDIS_PORT,
        quorum: isEmbedded ? Math.floor(size / 2) + 1 : setting('quorum', 2),
        port: SENTINEL_PORT,
        downAfterMs: setting('downAfterMilliseconds', 5000),
        failoverTimeoutMs: setting('failoverTimeout', 10_000),
        parallelSyncs: setting('parallelSyncs', 1),
        password: password ?? undefined,
        primaryPassword: given ?? undefined,
        resolvesNames: resolves,
        announcesNames: false,
      }),
      persistentData: false,
      ...probes,
    })),
  };
};

/** Returns how many pods the operator's disruption budget allows to be unavailable, or null if it creates no budget. */
export const budgetOf = (
  objects: KubernetesObjects,
  manifest: Manifest,
  path: readonly string[],
  replicas: number,
): number | null => {
  if (textAt(manifest.tree, ...path, 'enabled') !== 'true') return null;
  if (entryAt(manifest.tree, ...path, 'maxUnavailable') !== null)
    return integerIn(objects, manifest, [...path, 'maxUnavailable'], 1, 0, PODS_MAX);
  return replicas - integerIn(objects, manifest, [...path, 'minAvailable'], Math.floor(replicas / 2) + 1, 0, PODS_MAX);
};
