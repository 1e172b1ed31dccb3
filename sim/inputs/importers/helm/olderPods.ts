/**
 * Models Bitnami's `redis` chart before version 14. It has the keys `cluster.slaveCount`, `usePassword` and
 * `configmap`, which were later renamed, and its sentinels use IP addresses.
 *
 * Invariant: with sentinels, the first pod is the initial primary. On later starts a container asks the Service for the
 * primary, and exits unless a sentinel reports a primary that replies. So after all pods have failed, none can start.
 *
 * Source: bitnami/charts, bitnami/redis 13.0: `values.yaml`, `templates/configmap-scripts.yaml`, `configmap.yaml` and
 * the StatefulSets, read for their behaviour.
 */
import { said } from '../../../../engine/core/said.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { Pod } from '../../../model/topology/platform.ts';
import type { Entrypoint, MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import { LIVENESS_PING, PING, type ProbeDefaults, podOf as podIn, probesOf } from './helmHealth.ts';
import { readUpdate } from '../podUpdate.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, confLines, podPlacement, readName, readPassword, sectionOptions } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import { COMMON_CONFIGURATION, MS_MAX, PODS_MAX, PORT_MAX, isDefaultStartCommand } from './helmValues.ts';

const REPLICAS = 2;
const GRACE_MS = 30_000;
const PROBE_DEFAULTS: ProbeDefaults = { delay: 5, every: 5, timeout: 5, failures: 5 };
const READINESS: ProbeDefaults = { ...PROBE_DEFAULTS, timeout: 1 };

/** One of the chart's sets of pods: its values section, the base name of its pods, and their number. */
interface PodSet {
  readonly section: 'master' | 'slave';
  readonly name: string;
  readonly count: number;
}

interface Shared {
  readonly name: string;
  readonly cluster: string;
  readonly port: number;
  readonly password: string | null;
}

export const olderPods = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes'> => {
  checkSupported(reader);
  const name = readName(reader, chart.name);
  const isReplicated = reader.boolean('cluster.enabled', true);
  const replicas = reader.integer('cluster.slaveCount', REPLICAS, 0, PODS_MAX);
  const hasSentinels = isReplicated && reader.boolean('sentinel.enabled', false);
  const shared: Shared = {
    name,
    cluster: `${NAMESPACE}.svc.${reader.text('clusterDomain', 'cluster.local')}`,
    port: reader.integer('redisPort', 6379, 1, PORT_MAX),
    password: reader.boolean('usePassword', true) ? readPassword(reader, 'password', 'existingSecret') : null,
  };
  const sets: readonly PodSet[] = hasSentinels
    ? [{ section: 'slave', name: `${name}-node`, count: replicas }]
    : [
        { section: 'master', name: `${name}-master`, count: 1 },
        ...(isReplicated ? [{ section: 'slave', name: `${name}-slave`, count: replicas } as const] : []),
      ];
  const pods = sets.flatMap((set) => {
    const places = podPlacement(reader, set.section);
    return Array.from({ length: set.count }, (_, index) => ({
      set,
      pod: `${set.name}-${index}`,
      place: places(index),
    }));
  });
  const hosts = pods.map((_, index) => addressAt(index));
  return {
    machines: pods.map(({ set, pod, place }, index): MachineSpec => ({
      name: pod,
      ...place,
      address: addressAt(index),
      ...podIn(set.name, GRACE_MS, null, updateOf(reader, set)),
    })),
    processes: pods.flatMap(({ set, pod }, index): readonly ProcessSpec[] => {
      if (!hasSentinels) {
        const primary = index === 0 ? null : `${pods[0]?.pod}.${name}-headless.${shared.cluster}`;
        const server = dataNode(reader, shared, set, pod, primary);
        // Without sentinels, even the headless Service resolves only to ready pods.
        return [
          {
            ...server,
            services: server.aliases,
            ...podProbes(reader, set, primary === null ? null : `${primary}:${shared.port}`),
          },
        ];
      }
      const entrypoint = discoveryEntrypoint(reader, shared, hosts, index);
      const begun = entrypoint === null ? {} : { entrypoint };
      const node = {
        ...dataNode(reader, shared, set, pod, index === 0 ? null : addressAt(0)),
        ...begun,
        ...podProbes(reader, set, null),
      };
      return [node, { ...sentinel(reader, shared, pod), ...begun }];
    }),
  };
};

/** Reads the update strategy. These chart versions have the type and the partition as two scalar values. */
const updateOf = (reader: HelmReader, { section, count }: PodSet): Pick<Pod, 'update'> =>
  readUpdate(reader, {
    kind: 'StatefulSet',
    replicas: count,
    type: `${section}.statefulset.updateStrategy`,
    options: null,
    partition: `${section}.statefulset.rollingUpdatePartition`,
    minReady: null,
  });

/** Returns a pod's probes. They also ping the address `primary`, unless it is null. */
const podProbes = (reader: HelmReader, { section }: PodSet, primary: string | null): Pick<ProcessSpec, 'probes'> => {
  const isReplica = section === 'slave';
  return probesOf(reader, section, {
    liveness: {
      asks: [LIVENESS_PING, ...(primary === null ? [] : [{ ...LIVENESS_PING, server: primary }])],
      defaults: isReplica ? { ...PROBE_DEFAULTS, delay: 30, every: 10 } : PROBE_DEFAULTS,
    },
    readiness: {
      asks: [PING, ...(primary === null ? [] : [{ ...PING, server: primary }])],
      defaults: isReplica ? { ...READINESS, every: 10, timeout: 10 } : READINESS,
    },
  });
};

/** Builds a pod's data node. `primary` is the host to replicate from, or null for the first pod. */
const dataNode = (
  reader: HelmReader,
  { name, cluster, port, password }: Shared,
  { section, name: setName }: PodSet,
  pod: string,
  primary: string | null,
): ProcessSpec => ({
  name: pod,
  kind: 'redis',
  machine: pod,
  port,
  aliases: [
    `${pod}.${name}-headless.${cluster}`,
    `${pod}.${name}-headless`,
    setName,
    `${setName}.${cluster}`,
    `${name}-headless`,
  ],
  directives: [
    ['port', String(port)],
    ...(password === null
      ? [['protected-mode', 'no']]
      : [
          ['requirepass', password],
          ['masterauth', password],
        ]),
    ...confLines(reader, 'configmap', COMMON_CONFIGURATION),
    ...confLines(reader, `${primary === null ? 'master' : 'slave'}.configmap`, ''),
    ...sectionOptions(reader, section),
    ...(primary === null ? [] : [['replicaof', primary, String(port)]]),
  ],
  configFile: 'none',
  restart: 'always',
  persistentData: reader.boolean(`${section}.persistence.enabled`, true),
  origin: `${reader.file}: pod ${pod}`,
  ...memoryOf(reader, section),
});

const sentinel = (reader: HelmReader, { port, password }: Shared, pod: string): ProcessSpec => {
  const own = reader.integer('sentinel.port', 26_379, 1, PORT_MAX);
  const setting = (key: string, otherwise: number): number => reader.integer(`sentinel.${key}`, otherwise, 1, MS_MAX);
  return {
    name: `${pod}-sentinel`,
    kind: 'sentinel',
    machine: pod,
    port: own,
    aliases: [],
    directives: sentinelDirectives({
      primaryName: reader.text('sentinel.masterSet', 'mymaster'),
      primaryHost: addressAt(0),
      primaryPort: port,
      quorum: setting('quorum', 2),
      port: own,
      downAfterMs: setting('downAfterMilliseconds', 20_000),
      failoverTimeoutMs: setting('failoverTimeout', 18_000),
      parallelSyncs: setting('parallelSyncs', 1),
      password: sentinelPassword(reader, password) ?? undefined,
      primaryPassword: password ?? undefined,
      resolvesNames: false,
      announcesNames: false,
      more: confLines(reader, 'sentinel.configmap', '', 'sentinel'),
    }),
    configFile: 'rewritten',
    restart: 'always',
    persistentData: false,
    origin: `${reader.file}: pod ${pod}`,
    ...memoryOf(reader, 'sentinel'),
    ...probesOf(reader, 'sentinel', {
      liveness: { asks: [PING], defaults: PROBE_DEFAULTS },
      readiness: { asks: [PING], defaults: READINESS },
    }),
    // The hook requests a failover, but does not wait for it.
    preStop: {
      handOver: {
        sentinelPort: own,
        primaryName: reader.text('sentinel.masterSet', 'mymaster'),
        password: sentinelPassword(reader, password),
        orders: true,
        waitMs: 0,
      },
    },
  };
};

const sentinelPassword = (reader: HelmReader, password: string | null): string | null =>
  reader.boolean('sentinel.usePassword', true) ? password : null;

const discoveryEntrypoint = (
  reader: HelmReader,
  { password }: Shared,
  hosts: readonly string[],
  index: number,
): Entrypoint | null => {
  const others = hosts
    .filter((_, other) => other !== index)
    .map((host) => `${host}:${reader.integer('sentinel.port', 26_379, 1, PORT_MAX)}`);
  if (others.length === 0) return null;
  return {
    ask: {
      primaryName: reader.text('sentinel.masterSet', 'mymaster'),
      sentinels: others,
      password: sentinelPassword(reader, password),
      tries: 1,
      pauseMs: 0,
      otherwise: 'exit',
      mustAnswer: true,
    },
    waitForPrimaryMs: 0,
  };
};

const checkSupported = (reader: HelmReader): void => {
  for (const path of ['master', 'slave'].flatMap((section) => [`${section}.command`, `${section}.preExecCmds`])) {
    const entry = reader.find(path);
    if (entry !== null && !isDefaultStartCommand(entry.value))
      throw reader.error(path, said`changes what is started, which is not supported yet`);
  }
};
