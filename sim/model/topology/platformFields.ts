/** The schema of the container and pod settings in `platform.ts`. */
import { flag, hostPort, name, text, whole, words } from '../../base/schema/parameters.ts';
import { type ObjectField, list, needed, object, or, orNull } from '../../base/schema/field.ts';
import {
  ON_SERVER_EXIT,
  ON_STOP,
  type Wrapper,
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
  "the restart backoff: how long a container that has exited waits before it restarts (default: Docker's backoff, or that of Kubernetes for servers that an operator manages)",
  {
    firstMs: needed(whole('ms', "the delay before the container's first restart", { max: MS_MAX })),
    nextMs: needed(
      whole('ms', "the delay before the container's second restart; the delay doubles with each further restart", {
        min: 1,
        max: MS_MAX,
      }),
    ),
    maxMs: needed(whole('ms', 'the upper limit of the growing restart delay', { min: 1, max: MS_MAX })),
    resetAfterMs: needed(
      whole('ms', 'how long the container must run before the restart delay is reset to `firstMs`', { max: MS_MAX }),
    ),
  },
);

const QUESTION: ObjectField = object<HealthQuestion>(
  'HealthQuestion',
  'a command that a Kubernetes probe sends, and the reply that the probe expects',
  {
    command: needed(words('the Redis command that the probe sends, with its arguments')),
    wants: needed(
      list(
        'the strings that the probe accepts: the reply must contain at least one of them',
        WANTED_MAX,
        text('a string'),
        1,
      ),
    ),
    rejects: list('the strings that fail the probe: the reply must contain none of them', WANTED_MAX, text('a string')),
    server: hostPort("the `host:port` that the probe sends the command to (default: the container's own server)"),
    once: flag('whether later probes skip this command once the container has replied to it as expected'),
  },
);

const PROBE: ObjectField = object<HealthProbe>(
  'HealthProbe',
  'a Kubernetes probe: a periodic health check of a container',
  {
    asks: needed(
      list(
        'the commands that the probe sends, in order; each must get its expected reply. With an empty list, the probe only opens a connection',
        QUESTIONS_MAX,
        QUESTION,
      ),
    ),
    delayMs: needed(whole('ms', "the delay between the container's start and the first probe", { max: MS_MAX })),
    everyMs: needed(whole('ms', 'the interval between probes', { min: 100, max: MS_MAX })),
    timeoutMs: needed(
      whole('ms', 'the timeout for one run of the probe, including all of its commands', { min: 1, max: MS_MAX }),
    ),
    failures: needed(
      whole('', 'the number of consecutive failures after which the probe counts as failed (`failureThreshold`)', {
        min: 1,
        max: IN_A_ROW_MAX,
      }),
    ),
    successes: needed(
      whole('', 'the number of consecutive successes after which the probe counts as passed (`successThreshold`)', {
        min: 1,
        max: IN_A_ROW_MAX,
      }),
    ),
  },
);

export const PROBES: ObjectField = object<HealthProbes>(
  'HealthProbes',
  "the container's startup, liveness and readiness probes",
  {
    startup: {
      ...PROBE,
      says: 'the startup probe; the other probes wait until this one succeeds, and a container that fails it is terminated',
    },
    liveness: {
      ...PROBE,
      says: 'the liveness probe; a container that fails it is terminated, then restarted by its restart policy',
    },
    readiness: {
      ...PROBE,
      says: 'the readiness probe; a container that fails it is not ready, and a rolling update waits for that container',
    },
  },
);

const HAND_OVER: ObjectField = object<HandOver>(
  'HandOver',
  'the Sentinel failover that the preStop hook requests or waits for if the primary is in this pod',
  {
    sentinelPort: needed(
      whole('', 'the port of the sentinel that the preStop hook queries', { min: 1, max: PORT_MAX }),
    ),
    primaryName: needed(text('the name under which the sentinels monitor the primary')),
    password: needed(orNull(text("the sentinel's password, or null if it has none"))),
    pauseWritesMs: whole(
      'ms',
      'how long the preStop hook pauses writes with CLIENT PAUSE, which it sends before it requests the failover (default: no pause)',
      { min: 1, max: MS_MAX },
    ),
    orders: needed(
      flag(
        'whether the preStop hook requests the failover with SENTINEL FAILOVER; if false, the hook only waits for a failover',
      ),
    ),
    waitMs: needed(whole('ms', 'how long the preStop hook waits at most for the failover', { max: MS_MAX })),
    endsIfRefused: flag('whether the preStop hook skips the wait if the sentinel rejects the failover or is down'),
    sentinelHost: text(
      "the DNS name of the sentinels' Service (default: the preStop hook queries the sentinel in its own pod)",
    ),
    isCoordinated: flag('whether the preStop hook adds COORDINATED to SENTINEL FAILOVER, an option of Valkey 9'),
    lingerMs: whole('ms', 'how long the preStop hook sleeps after it has requested the failover and waited for it', {
      max: MS_MAX,
    }),
    awaitsDemotion: flag(
      'whether the preStop hook waits until its own server is a replica (default: the hook waits until the sentinel reports another primary)',
    ),
  },
);

const FAILOVER_HOOK: ObjectField = object<FailoverHook>(
  'FailoverHook',
  "the preStop hook of a Kubernetes operator's pod, which requests a failover if the pod's server is a primary; `sleepMs` and `handOver` are then ignored",
  {
    script: needed(
      text(
        'which script the preStop hook runs. `sleep` sends SENTINEL FAILOVER, sleeps for `waitMs`, then sends SAVE. `demotion` sends SENTINEL FAILOVER, then waits up to `waitMs` for the server to become a replica. `cluster` sends CLUSTER FAILOVER to the most advanced replica',
        FAILOVER_SCRIPTS,
      ),
    ),
    sentinels: list(
      'the `host:port` of each sentinel behind the Service that the preStop hook queries',
      PODS_MAX,
      hostPort("a sentinel's `host:port`"),
    ),
    primaryName: text('the name under which the sentinels monitor the primary'),
    password: text('the password of the sentinels'),
    waitMs: whole(
      'ms',
      'how long the `sleep` script sleeps, or the `demotion` script waits at most, after SENTINEL FAILOVER (default: 0)',
      { max: MS_MAX },
    ),
  },
);

export const PRE_STOP: ObjectField = object<PreStop>(
  'PreStop',
  'the Kubernetes preStop hook, which runs before the container gets SIGTERM',
  {
    sleepMs: whole('ms', 'how long the preStop hook sleeps; the sleep comes before `handOver`', {
      min: 1,
      max: MS_MAX,
    }),
    handOver: HAND_OVER,
    failover: FAILOVER_HOOK,
  },
);

export const SIDECAR: ObjectField = object<Sidecar>(
  'Sidecar',
  'the split-brain sidecar of the redis-ha Helm chart, which restarts the data node if the node and the sentinels in `entrypoint.ask` disagree about the primary',
  {
    everyMs: needed(
      whole(
        'ms',
        "the interval at which the sidecar compares the data node's role with the primary that the sentinels report",
        { min: 100, max: MS_MAX },
      ),
    ),
    recheckMs: needed(
      whole(
        'ms',
        'how long the sidecar waits to confirm a disagreement about the primary before it restarts the data node',
        { max: MS_MAX },
      ),
    ),
    resetAfter: needed(
      whole(
        'rounds',
        "the number of consecutive checks without a sentinel's reply after which the sidecar sends SENTINEL RESET",
        { min: 1, max: IN_A_ROW_MAX },
      ),
    ),
  },
);

const UPDATE: ObjectField = object<PodUpdate>(
  'PodUpdate',
  "how the `rollingUpdate` action replaces the pods of this pod's StatefulSet or Deployment (default: one at a time, as in a StatefulSet)",
  {
    strategy: needed(
      text(
        'how an update replaces the pods. `rolling` replaces a few at a time, from last to first. `recreate` terminates all pods before any new one starts. `onDelete` replaces none. `operator` lets the operator of a RedisFailover delete them, the primary last',
        UPDATE_STRATEGIES,
      ),
    ),
    partition: whole(
      'pods',
      "the StatefulSet's `partition`: an update does not replace pods with a lower ordinal (default: 0)",
      { max: PODS_MAX },
    ),
    surgeMax: whole(
      'pods',
      'how many new pods may run in addition to the old ones during an update, like `maxSurge` (default: 0)',
      { max: PODS_MAX },
    ),
    unavailableMax: whole(
      'pods',
      'how many pods may be unavailable during an update, like `maxUnavailable` (default: 0 if `surgeMax` is above 0, otherwise 1)',
      { max: PODS_MAX },
    ),
    minReadyMs: whole('ms', 'how long a new pod must be ready before the update continues', { max: MS_MAX }),
  },
);

export const POD: ObjectField = object<Pod>('Pod', 'the settings that make a machine a Kubernetes pod', {
  set: needed(
    name(
      'the name of the StatefulSet or Deployment that the pod belongs to; pods get their ordinals in the order of `machines`',
    ),
  ),
  graceMs: needed(
    whole(
      'ms',
      "the termination grace period of the pod's containers, including the time that their preStop hooks take",
      { max: MS_MAX },
    ),
  ),
  keepsAddress: flag(
    'whether the pod is reached through its own Service, so that its address stays the same when the pod is replaced',
  ),
  awayMax: whole(
    'pods',
    "the disruption budget: how many pods of this pod's StatefulSet or Deployment may be unavailable at a time while Kubernetes nodes are drained (default: all)",
    { max: PODS_MAX },
  ),
  mayShare: flag(
    'whether the pod may share a Kubernetes node with another pod of its StatefulSet or Deployment, because no anti-affinity rule prevents that',
  ),
  isPinned: flag(
    'whether the pod can run only on one Kubernetes node; if so, the `check` command does not drain that node',
  ),
  isSpare: flag(
    'whether the pod is absent at the start, and is created only when its StatefulSet or Deployment needs another pod, as in a scale-up or the surge of a rolling update',
  ),
  update: UPDATE,
  isOrdered: flag(
    'whether the pod is recreated only once all pods with lower ordinals in its StatefulSet are ready (`podManagementPolicy: OrderedReady`)',
  ),
  inDeployment: flag(
    'whether the pod belongs to a Deployment rather than a StatefulSet. If a pod is evicted from an unreachable Kubernetes node, a Deployment starts a replacement on another node',
  ),
  holdsVolume: flag(
    "whether the pod's volume attaches to only one Kubernetes node at a time, so that no replacement pod starts while that node is unreachable",
  ),
  toleratesMs: whole(
    'ms',
    'how long the pod stays on a Kubernetes node that is marked unreachable before the pod is evicted, like `tolerationSeconds` (default: 300000)',
    { max: TOLERATES_MS_MAX },
  ),
});

export const WRAPPER: ObjectField = object<Wrapper>(
  'Wrapper',
  "the wrapper, such as a shell, that runs as the container's PID 1 and starts the server (default: the server is PID 1)",
  {
    onStop: or(
      'forwards',
      text(
        'what the wrapper (PID 1) does on SIGTERM. `forwards` passes the signal to the server. `ignores` leaves the server running until SIGKILL. `exits` kills the server immediately',
        ON_STOP,
      ),
    ),
    onServerExit: or(
      'exits',
      text(
        "what the wrapper (PID 1) does when the server exits. `exits` exits with the server's status. `succeeds` exits with status 0. `stays` keeps the container running, so the restart policy does not act",
        ON_SERVER_EXIT,
      ),
    ),
  },
);
