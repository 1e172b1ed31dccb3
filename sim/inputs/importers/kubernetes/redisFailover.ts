/**
 * Models a `RedisFailover` of spotahome's redis-operator: data nodes in a StatefulSet and sentinels in a Deployment,
 * all addressed by IP.
 *
 * Invariant: the directives describe a deployment that the operator has already set up. `sim/world/operators` models server
 * restarts and the operator's response.
 * Source: spotahome/redis-operator, `generator.go`, `checker.go`, `heal.go`, `client.go` and `defaults.go`, read for
 * their behaviour. The operator runs SENTINEL MONITOR, which discards the settings in sentinel.conf. So options that
 * the resource omits have Sentinel's defaults.
 */
import { said } from '../../../../engine/core/said.ts';
import {
  DOWN_AFTER_MS_DEFAULT,
  FAILOVER_TIMEOUT_MS_DEFAULT,
  sentinelDirectives,
} from '../../../model/topology/sentinelDirectives.ts';
import { SENTINEL_PORT } from '../../../model/topology/addresses.ts';
import { failoverProbes } from '../../../model/topology/kubeOperator.ts';
import type { HealthProbes } from '../../../model/topology/platform.ts';
import type { ProcessKind, ProcessSpec } from '../../../model/topology/topology.ts';
import { readProbe } from '../customProbes.ts';
import { entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { appliedLines } from './appliedSettings.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import {
  type OperatorDeployment,
  integerIn,
  operatorOf,
  passwordIn,
  processIn,
  rejectUnsupportedFields,
  setOf,
  withService,
} from './operatorPods.ts';
import { memoryMaxOf } from './podMemory.ts';
import { fieldsOf } from './podPlacement.ts';
import { readUpdate } from '../podUpdate.ts';
import { omitted } from '../omitted.ts';

const PODS_MAX = 100;
const PORT_MAX = 65_535;
const PRIMARY_NAME = 'mymaster';
/** The operator's default sentinel settings. They apply only if the resource has no sentinel `customConfig` at all. */
export const SENTINEL_CONFIG: readonly string[] = ['down-after-milliseconds 5000', 'failover-timeout 10000'];
const CUSTOM_PROBES = {
  startup: 'customStartupProbe',
  liveness: 'customLivenessProbe',
  readiness: 'customReadinessProbe',
};

export const redisFailover = (objects: KubernetesObjects, manifest: Manifest): OperatorDeployment => {
  rejectUnsupportedFields(objects, manifest, [
    ['spec', 'bootstrapNode'],
    ['spec', 'redis', 'command'],
    ['spec', 'sentinel', 'command'],
    ['spec', 'redis', 'startupConfigMap'],
    ['spec', 'sentinel', 'startupConfigMap'],
  ]);
  const { name, tree } = manifest;
  const count = (part: string): number => integerIn(objects, manifest, ['spec', part, 'replicas'], 3, 0, PODS_MAX) || 3;
  const port = integerIn(objects, manifest, ['spec', 'redis', 'port'], 6379, 1, PORT_MAX);
  const password = passwordIn(objects, manifest, ['spec', 'auth', 'secretPath'], 'password');
  const replicas = count('redis');
  const order = (part: 'redis' | 'sentinel', set: string, pods: number): Parameters<typeof setOf>[1] => ({
    manifest,
    name: `${set}-${name}`,
    service: `${set}-${name}`,
    replicas: pods,
    path: ['spec', part],
    isPreferredApart: true,
    controller: part === 'redis' ? { update: { strategy: 'operator' } } : deploymentOf(objects, manifest, pods),
    labels: {
      'app.kubernetes.io/name': name,
      'app.kubernetes.io/component': part,
      'app.kubernetes.io/part-of': 'redis-failover',
    },
    awayMax:
      textAt(tree, 'spec', part, 'disablePodDisruptionBudget') === 'true' ? null : pods - (replicas <= 2 ? 1 : 2),
  });
  const data = setOf(objects, order('redis', 'rfr', replicas), 0);
  const watch = setOf(objects, order('sentinel', 'rfs', count('sentinel')), replicas);
  const primary = data.pods[0]?.address ?? '';
  const custom = appliedLines(objects, manifest);
  const renames = itemsAt(tree, 'spec', 'redis', 'customCommandRenames').map((item) => [
    'rename-command',
    textAt(item, 'from'),
    textAt(item, 'to'),
  ]);
  const auth =
    password === null
      ? []
      : [
          ['masterauth', password],
          ['requirepass', password],
        ];
  const probes = customProbes(objects, manifest, 'redis');
  const hook = customHook(objects, manifest);
  const nodes = data.pods.map((pod, index): ProcessSpec => ({
    ...processIn(pod, manifest),
    kind: 'redis',
    port,
    ...memoryMaxOf(objects.reader, tree, ['spec', 'redis', 'resources']),
    directives: [
      ['protected-mode', 'no'],
      ['port', String(port)],
      ['tcp-keepalive', '60'],
      ['save', '900', '1'],
      ['save', '300', '10'],
      ...renames,
      ...auth,
      ['replica-priority', '100'],
      ...custom,
      ...(index === 0 ? [] : [['replicaof', primary, String(port)]]),
    ],
    persistentData: entryAt(tree, 'spec', 'redis', 'storage', 'persistentVolumeClaim') !== null,
    ...probes,
    ...hook,
  }));
  const sentinels = sentinelsOf(objects, manifest, watch, { primary, port, password });
  return {
    machines: [...data.machines, ...watch.machines],
    processes: [...withService(objects, nodes, `rfrm-${name}`), ...sentinels],
    operator: operatorOf('RedisFailover', custom, `rfrm-${name}`),
  };
};

/** Returns the update strategy of the sentinels' Deployment, which is Kubernetes' default rolling update. */
const deploymentOf = (
  { reader }: KubernetesObjects,
  manifest: Manifest,
  replicas: number,
): ReturnType<typeof readUpdate> =>
  readUpdate(fieldsOf(reader, manifest), { kind: 'Deployment', replicas, type: 'none', options: null, minReady: null });

/** Returns the operator's default probes, replaced by the resource's custom probes where it has them. */
const customProbes = (
  { reader }: KubernetesObjects,
  manifest: Manifest,
  part: ProcessKind,
): Pick<ProcessSpec, 'probes'> => {
  const usual: HealthProbes = failoverProbes(part, PRIMARY_NAME);
  const probes = Object.entries(CUSTOM_PROBES).flatMap(([kind, key]) => {
    const entry = entryAt(manifest.tree, 'spec', part, key);
    const probe = entry === null ? usual[kind as keyof HealthProbes] : readProbe(reader, entry, `spec.${part}.${key}`);
    return probe === undefined ? [] : [[kind, probe] as const];
  });
  return { probes: Object.fromEntries(probes) };
};

/** Returns an empty preStop hook, with a warning, if a custom shutdown script replaces the operator's hook. */
const customHook = ({ reader }: KubernetesObjects, manifest: Manifest): Pick<ProcessSpec, 'preStop'> => {
  const path = ['spec', 'redis', 'shutdownConfigMap'];
  if (textAt(manifest.tree, ...path) === '') return {};
  reader.warnAt(
    locationIn(manifest, ...path),
    omitted('script', said`is not supported and has no effect in the simulation`),
  );
  return { preStop: {} };
};

const sentinelsOf = (
  objects: KubernetesObjects,
  manifest: Manifest,
  watch: ReturnType<typeof setOf>,
  { primary, port, password }: { readonly primary: string; readonly port: number; readonly password: string | null },
): readonly ProcessSpec[] => {
  const { tree } = manifest;
  const own = sentinelConfig(objects, manifest);
  const setting = (option: string, otherwise: number): number => Number(own.get(option) ?? otherwise);
  const probes = customProbes(objects, manifest, 'sentinel');
  return watch.pods.map((pod): ProcessSpec => ({
    ...processIn(pod, manifest),
    kind: 'sentinel',
    port: SENTINEL_PORT,
    ...memoryMaxOf(objects.reader, tree, ['spec', 'sentinel', 'resources']),
    directives: sentinelDirectives({
      primaryName: PRIMARY_NAME,
      primaryHost: primary,
      primaryPort: port,
      quorum: Math.floor(watch.pods.length / 2) + 1,
      port: SENTINEL_PORT,
      downAfterMs: setting('down-after-milliseconds', DOWN_AFTER_MS_DEFAULT),
      failoverTimeoutMs: setting('failover-timeout', FAILOVER_TIMEOUT_MS_DEFAULT),
      parallelSyncs: setting('parallel-syncs', 1),
      primaryPassword: password ?? undefined,
      resolvesNames: false,
      announcesNames: false,
    }),
    persistentData: false,
    ...probes,
  }));
};

const sentinelConfig = ({ reader }: KubernetesObjects, manifest: Manifest): ReadonlyMap<string, string> => {
  const path = ['spec', 'sentinel', 'customConfig'];
  const given = itemsAt(manifest.tree, ...path);
  if (given.length === 0) return new Map(SENTINEL_CONFIG.map((text) => text.split(' ') as [string, string]));
  return new Map(
    given.map((item) => {
      const [, option = '', value = ''] =
        /^\s*(down-after-milliseconds|failover-timeout|parallel-syncs)\s+(\d{1,9})\s*$/.exec(
          item.kind === 'scalar' ? String(item.value) : '',
        ) ?? [];
      if (option === '')
        throw reader.errorAt(
          { ...locationIn(manifest, ...path), line: item.line },
          said`must be down-after-milliseconds, failover-timeout or parallel-syncs, followed by a number: other settings are not supported yet`,
        );
      return [option, value];
    }),
  );
};
