/**
 * CloudPirates' charts `redis` and `valkey`: one StatefulSet with a standalone server, a primary and its replicas, a
 * sentinel beside each of them, or a cluster (`redis` only).
 *
 * Invariant: an init container writes the server's configuration when a pod is created. If there are sentinels, it asks
 * them for the primary; if none replies, the first pod is the primary. A sentinel's configuration is rewritten at every
 * start. Outside a cluster, the AOF is off unless the values enable it.
 *
 * Source: CloudPirates-io/helm-charts, `redis` and `valkey`: `values.yaml`, `statefulset.yaml`, `configmap.yaml`,
 * `prestop-configmap.yaml` and `job.yaml`, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { CLUSTER_PRIMARIES_MIN } from '../../../model/topology/clusterSetup.ts';
import type { HealthQuestion, PreStop } from '../../../model/topology/platform.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { AskSentinels, ClusterSetup, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { ANY_PING_REPLY } from '../customProbes.ts';
import { readUpdate, strategyAt } from '../podUpdate.ts';
import type { Chart } from './helmChart.ts';
import { PING, type ProbeDefaults, budgetOf, graceMsOf, podOf, probesOf } from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import {
  NAMESPACE,
  confLines,
  extraFlags,
  linesOfText,
  placementWithoutPreset,
  readName,
  readPassword,
  readQuorum,
} from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { MS_MAX, PODS_MAX, PORT_MAX } from './helmValues.ts';

type Directives = ProcessSpec['directives'];

/** The top-level keys in the values of both CloudPirates charts. */
export const CLOUDPIRATES_KEYS: readonly string[] = `
  global enabled nameOverride fullnameOverride namespaceOverride clusterDomain commonLabels commonAnnotations image
  architecture replicaCount clusterReplicaCount revisionHistoryLimit updateStrategy useDeployment podLabels
  podAnnotations ipFamily service auth tls config cluster extraConfig pdb persistence volumePermissions
  persistentVolumeClaimRetentionPolicy resources nodeSelector priorityClassName tolerations affinity
  terminationGracePeriodSeconds topologySpreadConstraints containerSecurityContext podSecurityContext livenessProbe
  readinessProbe startupProbe extraEnvVars extraFlags extraPorts extraVolumes extraVolumeMounts externalMaster
  externalReplica sentinel initContainer metrics serviceAccount networkPolicy extraObjects customScripts clusterInitJob
  ingress gatewayAPI hostAliases`
  .trim()
  .split(/\s+/);

/** A PING that accepts any reply, since the chart's liveness probe does not check the reply. */
const PING_ANY_REPLY: HealthQuestion = { command: ['PING'], wants: ANY_PING_REPLY };
const PROBES: Readonly<
  Record<Chart['product'], Readonly<Record<'startup' | 'liveness' | 'readiness', ProbeDefaults>>>
> = {
  redis: {
    startup: { isOff: true, delay: 10, every: 10, timeout: 5, failures: 30 },
    liveness: { delay: 30, every: 10, timeout: 5, failures: 6 },
    readiness: { delay: 5, every: 10, timeout: 5, failures: 6 },
  },
  valkey: {
    startup: { isOff: true, delay: 20, every: 5, timeout: 1, failures: 30 },
    liveness: { delay: 20, every: 10, timeout: 5, failures: 3 },
    readiness: { delay: 5, every: 5, timeout: 1, failures: 3 },
  },
};
/** The timings of the server's and the sentinel's preStop hooks. */
const HOOKS = {
  pauseWritesMs: 22_000,
  waitMs: 20_000,
  lingerMs: 3000,
  sentinelWaitMs: 25_000,
  sentinelSleepMs: 5000,
} as const;

interface Release {
  readonly reader: HelmReader;
  readonly product: Chart['product'];
  readonly name: string;
  readonly architecture: string;
  readonly pods: readonly string[];
  readonly port: number;
  readonly password: string | null;
  readonly hostOf: (pod: string) => string;
  /** How a starting container queries the sentinels for the primary, or null if there are no sentinels. */
  readonly ask: AskSentinels | null;
  readonly sentinelPort: number;
}

export const cloudPiratesPods = (
  reader: HelmReader,
  chart: Chart,
): Pick<Topology, 'machines' | 'processes' | 'cluster'> => {
  const release = releaseOf(reader, chart);
  const { name, pods, ask } = release;
  const { places, mayShare } = placementWithoutPreset(reader, '');
  const budget = reader.boolean('pdb.enabled', false) ? budgetOf(reader, 'pdb', pods.length, pods.length - 1) : null;
  const update = readUpdate(
    reader,
    isDeployment(reader)
      ? {
          kind: 'Deployment',
          replicas: 1,
          type: 'strategy',
          options: null,
          minReady: null,
          storageClass: reader.text('persistence.storageClass', ''),
        }
      : { kind: 'StatefulSet', replicas: pods.length, ...strategyAt('updateStrategy', null) },
  );
  const pod = podOf(
    name,
    graceMsOf(reader, 'terminationGracePeriodSeconds'),
    budget,
    update,
    mayShare && pods.length > 1,
  );
  return {
    machines: pods.map((own, index) => ({ name: own, ...places(index), address: addressAt(index), ...pod })),
    processes: pods.flatMap((own) => [dataNode(release, own), ...(ask === null ? [] : [sentinel(release, ask, own)])]),
    ...(release.architecture === 'cluster' ? { cluster: clusterOf(release) } : {}),
  };
};

const isDeployment = (reader: HelmReader): boolean =>
  reader.boolean('useDeployment', false) && !reader.boolean('persistence.enabled', true);

const releaseOf = (reader: HelmReader, { product, name: chartName }: Chart): Release => {
  const architecture = reader.text('architecture', 'standalone');
  checkSupported(reader, product, architecture);
  const name = readName(reader, chartName);
  const count = architecture === 'standalone' ? 1 : reader.integer('replicaCount', 3, 1, PODS_MAX);
  const pods = Array.from({ length: count }, (_, index) => `${name}-${index}`);
  const domain = `${name}-headless.${NAMESPACE}.svc.${reader.text('clusterDomain', 'cluster.local')}`;
  const hostOf = (pod: string): string => `${pod}.${domain}`;
  const password = reader.boolean('auth.enabled', true)
    ? readPassword(reader, 'auth.password', 'auth.existingSecret')
    : null;
  const sentinelPort = reader.integer('sentinel.port', 26_379, 1, PORT_MAX);
  const isWanted = reader.boolean('sentinel.enabled', false);
  if (isWanted && architecture !== 'replication')
    reader.warn('sentinel.enabled', said`has no effect: the chart runs sentinels only with architecture: replication`);
  const ask: AskSentinels = {
    primaryName: reader.text('sentinel.masterName', 'mymaster'),
    sentinels: pods.map((pod) => `${hostOf(pod)}:${sentinelPort}`),
    password: product === 'valkey' || reader.boolean('auth.sentinel', true) ? password : null,
    tries: 1,
    pauseMs: 0,
    otherwise: 'directives',
  };
  const port = reader.integer(product === 'redis' ? 'service.port' : 'service.targetPort', 6379, 1, PORT_MAX);
  return {
    reader,
    product,
    name,
    architecture,
    pods,
    port,
    password,
    hostOf,
    sentinelPort,
    ask: isWanted && architecture === 'replication' ? ask : null,
  };
};

const announcesNames = (reader: HelmReader): boolean => reader.boolean('sentinel.config.announceHostnames', true);

const dataNode = (release: Release, pod: string): ProcessSpec => {
  const { reader, product, name, architecture, pods, port, password, hostOf, ask } = release;
  const [first = pod] = pods;
  const isReplicated = architecture === 'replication';
  // Without sentinels, a service selects the first pod.
  const services =
    architecture === 'standalone' ? [name] : isReplicated && ask === null && pod === first ? [`${name}-master`] : [];
  const probes = PROBES[product];
  return {
    name: pod,
    kind: 'redis',
    machine: pod,
    port,
    aliases: [...services, hostOf(pod), `${pod}.${name}-headless`, ...(architecture === 'standalone' ? [] : [name])],
    directives: [
      ['port', String(port)],
      ['protected-mode', 'no'],
      ...(isReplicated && pod !== first ? [['replicaof', hostOf(first), String(port)]] : []),
      ...(ask === null
        ? []
        : [
            ['min-replicas-to-write', '0'],
            ['min-replicas-max-lag', '0'],
          ]),
      ...(ask !== null && announcesNames(reader) ? [['replica-announce-ip', hostOf(pod)]] : []),
      ...(architecture === 'cluster' ? clusterLines(reader, hostOf(pod)) : []),
      ...(password === null || architecture === 'standalone' ? [] : [['masterauth', password]]),
      ...(product === 'redis' ? redisLines(reader) : valkeyLines(reader)).filter(([word]) => word !== 'port'),
      ...(password === null ? [] : [['requirepass', password]]),
      ...extraFlags(reader, 'extraFlags'),
    ],
    configFile: 'ofPod',
    ...(ask === null ? {} : { entrypoint: { ask, waitForPrimaryMs: 0 } }),
    restart: 'always',
    persistentData: reader.boolean('persistence.enabled', true),
    origin: `${reader.file}: pod ${pod}`,
    ...memoryOf(reader, ''),
    ...probesOf(reader, '', {
      startup: { asks: [PING_ANY_REPLY], defaults: probes.startup },
      liveness: { asks: [PING_ANY_REPLY], defaults: probes.liveness },
      readiness: { asks: [PING], defaults: probes.readiness },
    }),
    ...serverHook(release),
    ...(services.length === 0 ? {} : { services }),
  };
};

const isOwnBind = ([word, ...addresses]: readonly string[]): boolean =>
  word === 'bind' && addresses.some((address) => ['*', '0.0.0.0'].includes(address));

const redisLines = (reader: HelmReader): Directives => {
  // An empty config.content leaves out the chart's ConfigMap, and its `save ""` with it.
  const isSaving = reader.boolean('persistence.enabled', true) || reader.text('config.content', 'default') === '';
  return [
    ...confLines(reader, 'config.content', ''),
    ...(isSaving ? [] : [['save', '']]),
    ...confLines(reader, 'extraConfig', ''),
  ].filter((words) => !isOwnBind(words));
};

const valkeyLines = (reader: HelmReader): Directives => {
  const line = (word: string, path: string, otherwise: string): Directives =>
    linesOfText(reader, path, `${word} ${reader.text(path, otherwise) || '""'}`);
  return [
    ...line('save', 'config.save', '900 1 300 10 60 10000'),
    ...(reader.text('config.maxMemory', '') === ''
      ? []
      : [
          ...line('maxmemory', 'config.maxMemory', ''),
          ...line('maxmemory-policy', 'config.maxMemoryPolicy', 'allkeys-lru'),
        ]),
    ...linesOfText(reader, 'config.extraConfig', reader.texts('config.extraConfig').join('\n')),
  ].filter((words) => !isOwnBind(words));
};

const clusterLines = (reader: HelmReader, host: string): Directives => [
  ['cluster-enabled', 'yes'],
  ['cluster-node-timeout', String(reader.integer('cluster.config.nodeTimeout', 15_000, 1, MS_MAX))],
  ['cluster-require-full-coverage', reader.boolean('cluster.config.requireFullCoverage', true) ? 'yes' : 'no'],
  ...(reader.boolean('cluster.announceHostnames', true)
    ? [
        ['cluster-preferred-endpoint-type', 'hostname'],
        ['cluster-announce-hostname', host],
      ]
    : []),
  ['appendonly', 'yes'],
];

const clusterOf = ({ reader, pods }: Release): ClusterSetup => {
  const replicas = reader.integer('clusterReplicaCount', 0, 0, PODS_MAX);
  const primaries = Math.floor(pods.length / (replicas + 1));
  if (primaries < CLUSTER_PRIMARIES_MIN)
    throw reader.error(
      'replicaCount',
      said`a cluster needs ${CLUSTER_PRIMARIES_MIN} primaries, but ${pods.length} {1|node|nodes} with ${replicas} {2|replica|replicas} per primary {1|gives|give} only ${primaries}`,
    );
  return { create: pods, replicas };
};

/**
 * Whether the preStop hooks wait for the failover. The `redis` chart's hooks compare the primary's host with the pod's
 * IP address, so they stop waiting immediately if host names are announced.
 */
const waitsForFailover = ({ reader, product }: Release): boolean => (product === 'redis') !== announcesNames(reader);

const serverHook = (release: Release): { readonly preStop?: PreStop } => {
  const { reader, product, ask, sentinelPort } = release;
  if (reader.boolean('customScripts.preStop.enabled', false)) {
    reader.warn('customScripts.preStop', omitted('script', said`is not supported and has no effect in the simulation`));
    return {};
  }
  if (ask === null || !reader.boolean(`sentinel.${product}ShutdownWaitFailover`, true)) return {};
  const { primaryName, password } = ask;
  const { pauseWritesMs, lingerMs } = HOOKS;
  const waitMs = waitsForFailover(release) ? HOOKS.waitMs : 0;
  return {
    preStop: { handOver: { sentinelPort, primaryName, password, pauseWritesMs, orders: true, waitMs, lingerMs } },
  };
};

const sentinel = (release: Release, ask: AskSentinels, pod: string): ProcessSpec => {
  const { reader, product, pods, port, password, hostOf, sentinelPort } = release;
  const { primaryName } = ask;
  const others = ask.sentinels.filter((_, index) => pods[index] !== pod);
  const servers = { places: pods.map((one) => `${hostOf(one)}:${port}`), waitMs: 0 };
  const waitMs = waitsForFailover(release) ? HOOKS.sentinelWaitMs : 0;
  const handOver = { sentinelPort, primaryName, password: ask.password, orders: false, waitMs };
  const { liveness, readiness } = PROBES.redis;
  return {
    name: `${pod}-sentinel`,
    kind: 'sentinel',
    machine: pod,
    port: sentinelPort,
    aliases: [],
    directives: sentinelDirectives({
      primaryName,
      primaryHost: hostOf(pods[0] ?? pod),
      primaryPort: port,
      quorum: readQuorum(reader, 'sentinel.masterName', pods.length),
      downAfterMs: reader.integer('sentinel.downAfterMilliseconds', 1500, 1, MS_MAX),
      failoverTimeoutMs: reader.integer('sentinel.failoverTimeout', 15_000, 1, MS_MAX),
      parallelSyncs: reader.integer('sentinel.parallelSyncs', 1, 1, MS_MAX),
      port: sentinelPort,
      password: ask.password ?? undefined,
      primaryPassword: password ?? undefined,
      resolvesNames: true,
      announcesNames: true,
      announceIp: announcesNames(reader) ? hostOf(pod) : undefined,
    }),
    configFile: 'rewritten',
    ...(others.length === 0
      ? {}
      : { entrypoint: { ask: { ...ask, sentinels: others, servers }, waitForPrimaryMs: 0 } }),
    restart: 'always',
    persistentData: false,
    origin: `${reader.file}: pod ${pod}`,
    ...memoryOf(reader, 'sentinel'),
    ...probesOf(reader, 'sentinel', {
      ...(product === 'redis' ? { liveness: { asks: [PING], defaults: liveness } } : {}),
      readiness: { asks: [PING], defaults: product === 'redis' ? readiness : VALKEY_SENTINEL_READINESS },
    }),
    ...(reader.boolean('sentinel.preStop.enabled', true)
      ? { preStop: { sleepMs: HOOKS.sentinelSleepMs, handOver } }
      : {}),
  };
};

const VALKEY_SENTINEL_READINESS: ProbeDefaults = { delay: 5, every: 10, timeout: 5, failures: 3 };

const checkSupported = (reader: HelmReader, product: Chart['product'], architecture: string): void => {
  const known = ['standalone', 'replication', ...(product === 'redis' ? ['cluster'] : [])];
  if (!known.includes(architecture))
    throw reader.error('architecture', said`'${architecture}' is not one of ${known.join(', ')}`);
  const refused = [
    ...['auth.acl', 'externalMaster', 'externalReplica', 'cluster.externalAccess']
      .map((path) => `${path}.enabled`)
      .filter((path) => reader.boolean(path, false)),
    ...['sentinel.monitorTarget'].filter((path) => reader.text(path, '') !== ''),
    ...(architecture !== 'standalone' && isDeployment(reader) ? ['useDeployment'] : []),
  ];
  if (refused[0] !== undefined) throw reader.error(refused[0], said`is not supported yet`);
  if (reader.text('config.existingConfigmap', '') !== '')
    throw reader.error(
      'config.existingConfigmap',
      said`refers to a ConfigMap that is not in the values; pass it together with the output of 'helm template'`,
    );
  for (const path of ['sentinel.masterService.enabled', 'sentinel.masterProxy.enabled'])
    if (reader.boolean(path, false))
      reader.warn(path, omitted('proxy', said`is not modelled: simulated clients query the sentinels`));
  if (reader.boolean('customScripts.postStart.enabled', false))
    reader.warn(
      'customScripts.postStart',
      omitted('script', said`is not supported and has no effect in the simulation`),
    );
};
