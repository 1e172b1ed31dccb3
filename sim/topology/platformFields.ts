/** The schema of the container and pod settings in `platform.ts`. */
import { flag, hostPort, name, text, whole, words } from '../schema/parameters.ts';
import { type ObjectField, list, needed, object, orNull } from '../schema/field.ts';
import {
  FAILOVER_SCRIPTS,
  type FailoverHook,
  type HandOver,
  type HealthProbe,
  type HealthProbes,
  type HealthQuestion,
  type Pod,
  type PodUpdate,
  type PreStop,
  type RestartDelays,
  type Sidecar,
  UPDATE_STRATEGIES,
} from './platform.ts';

/** The upper limit of duration fields: one hour. */
export const MS_MAX = 3_600_000;
const QUESTIONS_MAX = 8;
const WANTED_MAX = 8;
const IN_A_ROW_MAX = 10_000;
/** The upper limit of `toleratesMs`: one day, which is longer than any run. */
export const TOLERATES_MS_MAX = 86_400_000;
const PODS_MAX = 256;
const PORT_MAX = 65_535;

export const RESTART_DELAYS: ObjectField = object<RestartDelays>(
  'RestartDelays',
  'how long a container that has exited waits before it restarts',
  {
    firstMs: needed(whole('ms', 'the first delay', { max: MS_MAX })),
    nextMs: needed(whole('ms', 'the second delay, which doubles with each further restart', { min: 1, max: MS_MAX })),
    maxMs: needed(whole('ms', 'at most', { min: 1, max: MS_MAX })),
    resetAfterMs: needed(whole('ms', 'how long the container must run before the delay is reset', { max: MS_MAX })),
  },
);

const QUESTION: ObjectField = object<HealthQuestion>('HealthQuestion', 'a command and its expected reply', {
  command: needed(words('the command and its arguments')),
  wants: needed(list('the reply must contain one of these', WANTED_MAX, text('a string'), 1)),
  rejects: list('the reply must contain none of these', WANTED_MAX, text('a string')),
  server: hostPort('the server to query (default: the container itself)'),
  once: flag('skip this command once the container has replied as expected'),
});

const PROBE: ObjectField = object<HealthProbe>('HealthProbe', 'a health check that the platform runs on a container', {
  asks: needed(
    list(
      'the commands, run in order; each must get its expected reply; none for a probe that only connects',
      QUESTIONS_MAX,
      QUESTION,
    ),
  ),
  delayMs: needed(whole('ms', "the delay between the container's start and the first probe", { max: MS_MAX })),
  everyMs: needed(whole('ms', 'the interval between probes', { min: 100, max: MS_MAX })),
  timeoutMs: needed(whole('ms', 'the timeout for all commands together', { min: 1, max: MS_MAX })),
  failures: needed(whole('', 'consecutive failures before the probe counts as failed', { min: 1, max: IN_A_ROW_MAX })),
  successes: needed(
    whole('', 'consecutive successes before the probe counts as passed', { min: 1, max: IN_A_ROW_MAX }),
  ),
});

export const PROBES: ObjectField = object<HealthProbes>(
  'HealthProbes',
  "the container's startup, liveness and readiness probes",
  {
    startup: { ...PROBE, says: 'the other probes wait until it succeeds; a container that fails it is terminated' },
    liveness: { ...PROBE, says: 'a container that fails it is terminated, then restarted by its restart policy' },
    readiness: { ...PROBE, says: 'a container that fails it is not ready, and a rolling update waits for it' },
  },
);

const HAND_OVER: ObjectField = object<HandOver>(
  'HandOver',
  'fails over to another server if the primary is in this pod',
  {
    sentinelPort: needed(whole('', 'the port of the sentinel in the same pod', { min: 1, max: PORT_MAX })),
    primaryName: needed(text('the name under which that sentinel monitors the primary')),
    password: needed(orNull(text("the sentinel's password"))),
    pauseWritesMs: whole('ms', 'how long the server pauses writes (default: no pause)', { min: 1, max: MS_MAX }),
    orders: needed(flag('trigger the failover; otherwise only wait for it')),
    waitMs: needed(whole('ms', 'how long to wait for the sentinel to report a new primary', { max: MS_MAX })),
    endsIfRefused: flag('do not wait if the sentinel rejects the failover or is down'),
    sentinelHost: text("the name of the sentinels' service (default: the sentinel is in the same pod)"),
    isCoordinated: flag('request a coordinated failover'),
    lingerMs: whole('ms', 'how long the hook sleeps after the failover that it requested', { max: MS_MAX }),
    awaitsDemotion: flag("wait until the server itself is a replica, rather than for the sentinel's reply"),
  },
);

const FAILOVER_HOOK: ObjectField = object<FailoverHook>(
  'FailoverHook',
  "the hook of an operator's pod, in place of the other fields: orders a failover if its server is a primary",
  {
    script: needed(
      text('after the order, sleep and save, or wait for the demotion; or CLUSTER FAILOVER', FAILOVER_SCRIPTS),
    ),
    sentinels: list('the sentinels behind the Service that it asks', PODS_MAX, hostPort('a sentinel')),
    primaryName: text('the name under which they monitor the primary'),
    password: text('the password of the sentinels'),
    waitMs: whole('ms', 'how long the hook sleeps or waits', { max: MS_MAX }),
  },
);

export const PRE_STOP: ObjectField = object<PreStop>(
  'PreStop',
  'the hook that runs before the container gets SIGTERM',
  {
    sleepMs: whole('ms', 'how long the hook sleeps', { min: 1, max: MS_MAX }),
    handOver: HAND_OVER,
    failover: FAILOVER_HOOK,
  },
);

export const SIDECAR: ObjectField = object<Sidecar>(
  'Sidecar',
  "restarts a data node that disagrees with the sentinels of its entrypoint about the primary, as redis-ha's sidecar does",
  {
    everyMs: needed(whole('ms', 'the interval between comparisons', { min: 100, max: MS_MAX })),
    recheckMs: needed(whole('ms', 'the time until a disagreement is checked again', { max: MS_MAX })),
    resetAfter: needed(whole('rounds', 'rounds without a reply before SENTINEL RESET', { min: 1, max: IN_A_ROW_MAX })),
  },
);

const UPDATE: ObjectField = object<PodUpdate>(
  'PodUpdate',
  'how `rollingUpdate` replaces the pods of the set (default: one at a time, as in a StatefulSet)',
  {
    strategy: needed(
      text('a few pods at a time, all at once, none, or as the operator deletes them', UPDATE_STRATEGIES),
    ),
    partition: whole('pods', 'how many pods, counted from the first, are not replaced', { max: PODS_MAX }),
    surgeMax: whole('pods', 'how many new pods may run in addition to the old ones (default: 0)', { max: PODS_MAX }),
    unavailableMax: whole('pods', 'how many pods may be unavailable (default: 0 with a surge, otherwise 1)', {
      max: PODS_MAX,
    }),
    minReadyMs: whole('ms', 'how long a new pod must be ready before the update continues', { max: MS_MAX }),
  },
);

export const POD: ObjectField = object<Pod>('Pod', 'makes the machine a Kubernetes pod', {
  set: needed(name('its StatefulSet; ordinals follow the order of the machines')),
  graceMs: needed(
    whole('ms', 'the termination grace period of its containers, including their hooks', { max: MS_MAX }),
  ),
  keepsAddress: flag('it has a Service whose address stays the same when the pod is replaced'),
  awayMax: whole(
    'pods',
    'how many pods of the set may be unavailable at a time while nodes are drained (default: all)',
    { max: PODS_MAX },
  ),
  mayShare: flag('it may share a Kubernetes node with another pod of its set'),
  isPinned: flag('it can run only on its host, so check does not drain its node'),
  isSpare: flag('it does not exist until its set is scaled up'),
  update: UPDATE,
  isOrdered: flag('it is created again only once all earlier pods of its set are ready (`OrderedReady`)'),
  inDeployment: flag('its set is a Deployment, which replaces a pod that is evicted from a lost node'),
  holdsVolume: flag('its volume is attached to one node at a time, so no successor starts while that node is lost'),
  toleratesMs: whole('ms', 'how long it stays on a lost node before it is evicted (default: 300000)', {
    max: TOLERATES_MS_MAX,
  }),
});
