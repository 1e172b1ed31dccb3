/**
 * Models Bitnami's `redis` chart with sentinels. Each pod of the StatefulSet is one machine, so its data node and
 * sentinel lose power together.
 *
 * Invariant: initially the first pod is the primary and all sentinels know each other, as after installation. On every
 * later start, a container asks the other pods' sentinels for the primary, and uses its own pod if none replies. Data
 * nodes have no configuration file. A sentinel's file is regenerated at each start, so a restarted sentinel loses its
 * votes and epochs.
 *
 * Source: bitnami/charts, bitnami/redis: README, `templates/sentinel/statefulset.yaml`, `start-node.sh` and
 * `start-sentinel.sh` of `templates/scripts-configmap.yaml`, read for their behaviour.
 */
import { utf8 } from '../../../../engine/core/bytes.ts';
import { sha1 } from '../../../../engine/core/sha.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import { checkLines } from '../conf/checkLines.ts';
import { sentinelDirectives } from '../../../model/topology/sentinelDirectives.ts';
import type { Entrypoint, MachineSpec, ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { Chart } from './helmChart.ts';
import {
  IN_SYNC,
  LIVENESS,
  LIVENESS_PING,
  PING,
  READINESS,
  STARTUP,
  budgetOf,
  graceMsOf,
  podOf as podIn,
  preStopOf,
  probesOf,
  updateOf,
} from './helmHealth.ts';
import { memoryOf } from './helmMemory.ts';
import { NAMESPACE, mayShareNodes, podPlacement } from './helmPods.ts';
import type { HelmReader } from './helmReader.ts';
import type { HelmValues } from './helmValues.ts';
import { readHelmValues } from './helmValues.ts';

/** Kubernetes restarts a container whatever its exit status was. */
const RESTART = 'always';
/** The chart's start scripts query the sentinels twice, five seconds apart. */
const TRIES = 2;
const PAUSE_MS = 5000;
/** The number of sentinel queries in a start script: one to check that a primary exists, and one to get its address. */
const QUESTIONS = 2;
/**
 * How long before the end of a pod's grace period its preStop hooks stop waiting for a failover. Writes stay paused for
 * `PAUSE_SPARE_MS` longer.
 */
const HOOK_SPARE_MS = 10_000;
const PAUSE_SPARE_MS = 2000;

const SENTINEL_PROBE_DEFAULTS = { failures: 6 };

interface Pod {
  readonly name: string;
  readonly address: string;
  /** The name that a pod announces. */
  readonly host: string;
  readonly sentinelId: string;
}

export const sentinelPods = (reader: HelmReader, chart: Chart): Pick<Topology, 'machines' | 'processes'> => {
  const values = readHelmValues(reader, chart);
  const places = podPlacement(reader, 'replica');
  const pods = Array.from({ length: values.pods }, (_, index) => podOf(values, index));
  const [first] = pods;
  if (first !== undefined) {
    // Validate the user's `sentinel.configuration` together with the chart's own directives, which precede it.
    const at = reader.locate('sentinel.configuration');
    checkLines(
      sentinel(values, pods, first, reader.file).directives.map((words) => ({ words, at })),
      'sentinel',
      reader.file,
      () => {},
    );
  }
  const graceMs = graceMsOf(reader, 'sentinel.terminationGracePeriodSeconds');
  const budget = reader.boolean('replica.pdb.create', true) ? budgetOf(reader, 'replica.pdb', pods.length, 1) : null;
  const update = updateOf(reader, 'replica', pods.length);
  const supervision = lifecycleOf(reader, values, graceMs);
  return {
    machines: pods.map(({ name, address }, index): MachineSpec => ({
      name,
      ...places(index),
      address,
      ...podIn(`${values.name}-node`, graceMs, budget, update, mayShareNodes(reader, 'replica')),
    })),
    processes: pods.flatMap((pod) => [
      { ...dataNode(values, pods, pod, reader.file), ...supervision.redis },
      { ...sentinel(values, pods, pod, reader.file), ...supervision.sentinel },
    ]),
  };
};

type ContainerLifecycle = Pick<ProcessSpec, 'probes' | 'preStop' | 'memoryBytesMax'>;

/**
 * Returns the memory limits, probes and hooks of both containers. The server's hook requests a failover; the sentinel's
 * only waits.
 */
const lifecycleOf = (
  reader: HelmReader,
  values: HelmValues,
  graceMs: number,
): { readonly redis: ContainerLifecycle; readonly sentinel: ContainerLifecycle } => {
  const waitMs = Math.max(0, graceMs - HOOK_SPARE_MS);
  const common = {
    sentinelPort: values.sentinelPort,
    primaryName: values.primaryName,
    password: values.sentinelsWantPassword ? values.password : null,
  };
  const isWaiting = reader.boolean('sentinel.redisShutdownWaitFailover', true);
  const isInSync = reader.boolean('sentinel.replicaSyncCheck', false);
  return {
    redis: {
      ...memoryOf(reader, 'replica', 'nano'),
      ...probesOf(reader, 'replica', {
        startup: { asks: [LIVENESS_PING], defaults: STARTUP },
        liveness: { asks: [LIVENESS_PING], defaults: LIVENESS },
        readiness: { asks: isInSync ? [PING, IN_SYNC] : [PING], defaults: READINESS },
      }),
      ...preStopOf(reader, 'replica.lifecycleHooks', {
        handOver: { ...common, pauseWritesMs: waitMs + PAUSE_SPARE_MS, orders: true, waitMs: isWaiting ? waitMs : 0 },
      }),
    },
    sentinel: {
      ...memoryOf(reader, 'sentinel', 'nano'),
      ...probesOf(reader, 'sentinel', {
        startup: { asks: [PING], defaults: STARTUP },
        liveness: { asks: [PING], defaults: { ...LIVENESS, ...SENTINEL_PROBE_DEFAULTS, every: 10 } },
        readiness: { asks: [PING], defaults: { ...READINESS, ...SENTINEL_PROBE_DEFAULTS } },
      }),
      ...preStopOf(reader, 'sentinel.lifecycleHooks', { handOver: { ...common, orders: false, waitMs } }),
    },
  };
};

const podOf = (values: HelmValues, index: number): Pod => {
  const name = `${values.name}-node-${index}`;
  const address = addressAt(index);
  return {
    name,
    address,
    host: values.usesNames ? `${name}.${headless(values)}.${NAMESPACE}.svc.${values.clusterDomain}` : address,
    sentinelId: hex(sha1(utf8(`${name}\n`))),
  };
};

const headless = ({ name }: HelmValues): string => `${name}-headless`;

const hex = (digest: string): string =>
  [...digest].map((byte) => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('');

const dataNode = (values: HelmValues, pods: readonly Pod[], pod: Pod, file: string): ProcessSpec => {
  const [first] = pods;
  const { password, port } = values;
  const entrypoint = discoveryEntrypoint(values, pods, pod);
  return {
    name: pod.name,
    kind: 'redis',
    machine: pod.name,
    port,
    aliases: [
      `${pod.name}.${headless(values)}.${NAMESPACE}.svc.${values.clusterDomain}`,
      `${pod.name}.${headless(values)}`,
      headless(values),
      values.name,
      `${values.name}.${NAMESPACE}.svc.${values.clusterDomain}`,
    ],
    directives: [
      ['port', String(port)],
      ...(password === null
        ? [['protected-mode', 'no']]
        : [
            ['requirepass', password],
            ['masterauth', password],
          ]),
      ['replica-announce-port', String(port)],
      ['replica-announce-ip', pod.host],
      ...values.configuration,
      ...(first === undefined || first === pod ? [] : [['replicaof', first.host, String(port)]]),
    ],
    // The server has no configuration file to rewrite, because the chart passes its settings as command-line options.
    configFile: 'none',
    ...(entrypoint === null ? {} : { entrypoint }),
    restart: RESTART,
    persistentData: values.persistentData,
    origin: `${file}: pod ${pod.name}`,
  };
};

const sentinel = (values: HelmValues, pods: readonly Pod[], pod: Pod, file: string): ProcessSpec => {
  const [first = pod] = pods;
  const { port } = values;
  const entrypoint = discoveryEntrypoint(values, pods, pod);
  return {
    name: `${pod.name}-sentinel`,
    kind: 'sentinel',
    machine: pod.name,
    port: values.sentinelPort,
    aliases: [],
    directives: sentinelDirectives({
      primaryName: values.primaryName,
      primaryHost: first.host,
      primaryPort: port,
      quorum: values.quorum,
      downAfterMs: values.downAfterMs,
      failoverTimeoutMs: values.failoverTimeoutMs,
      parallelSyncs: values.parallelSyncs,
      port: values.sentinelPort,
      password: values.sentinelsWantPassword && values.password !== null ? values.password : undefined,
      primaryPassword: values.password ?? undefined,
      resolvesNames: values.usesNames,
      announcesNames: values.usesNames,
      announceIp: pod.host,
      announcePort: values.sentinelPort,
      id: pod.sentinelId,
      knownReplicas: pods.filter((other) => other !== first).map(({ host }) => ({ host, port })),
      knownSentinels: pods
        .filter((other) => other !== pod)
        .map(({ host, sentinelId: id }) => ({ host, port: values.sentinelPort, id })),
      more: values.sentinelConfiguration,
    }),
    configFile: 'rewritten',
    ...(entrypoint === null ? {} : { entrypoint }),
    restart: RESTART,
    persistentData: false,
    origin: `${file}: pod ${pod.name}`,
  };
};

/**
 * Returns an entrypoint that asks the other pods' sentinels for the primary. The chart's real scripts ask through a
 * Kubernetes Service, which likewise excludes the pod that is starting.
 */
const discoveryEntrypoint = (values: HelmValues, pods: readonly Pod[], pod: Pod): Entrypoint | null => {
  const others = pods.filter((other) => other !== pod);
  if (others.length === 0) return null;
  return {
    ask: {
      primaryName: values.primaryName,
      sentinels: others.map(({ host }) => `${host}:${values.sentinelPort}`),
      password: values.sentinelsWantPassword ? values.password : null,
      tries: TRIES,
      pauseMs: PAUSE_MS,
      otherwise: 'primary',
      service: { timeoutMs: values.askMs, questions: QUESTIONS },
    },
    waitForPrimaryMs: 0,
  };
};
