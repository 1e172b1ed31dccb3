/** The description of what the platform does with containers and pods: see `platform.ts`. */
import { flag, name, place, text, whole, words } from '../schema/parameters.ts';
import { type ObjectField, list, needed, object, orNull } from '../schema/field.ts';
import type { HandOver, HealthProbe, HealthProbes, HealthQuestion, Pod, PreStop, RestartDelays } from './platform.ts';

/** An hour. */
const MS_MAX = 3_600_000;
const QUESTIONS_MAX = 8;
const WANTED_MAX = 8;
const IN_A_ROW_MAX = 10_000;
const PODS_MAX = 256;
const PORT_MAX = 65_535;

export const RESTART_DELAYS: ObjectField = object<RestartDelays>(
  'RestartDelays',
  'how long a container that has ended waits for its next start',
  {
    firstMs: needed(whole('ms', 'the first time', { max: MS_MAX })),
    nextMs: needed(whole('ms', 'the second time, and twice as long each time after that', { min: 1, max: MS_MAX })),
    maxMs: needed(whole('ms', 'at most', { min: 1, max: MS_MAX })),
    resetAfterMs: needed(
      whole('ms', 'that it must have run, until the next delay is the first one again', { max: MS_MAX }),
    ),
  },
);

const QUESTION: ObjectField = object<HealthQuestion>('HealthQuestion', 'a command, and what its answer must have', {
  command: needed(words('the command and its arguments')),
  wants: needed(list('one of these must be in the answer', WANTED_MAX, text('a word'), 1)),
  server: place('who is asked; without it the container itself'),
  once: flag('a container that has answered it once as wanted is not asked again'),
});

const PROBE: ObjectField = object<HealthProbe>('HealthProbe', 'how the platform looks after a container', {
  asks: needed(list('one after another; each must be answered as wanted', QUESTIONS_MAX, QUESTION, 1)),
  delayMs: needed(whole('ms', 'from the start of the container to the first time', { max: MS_MAX })),
  everyMs: needed(whole('ms', 'from one time to the next', { min: 100, max: MS_MAX })),
  timeoutMs: needed(whole('ms', 'for all questions together', { min: 1, max: MS_MAX })),
  failures: needed(whole('', 'in a row, until the probe has failed', { min: 1, max: IN_A_ROW_MAX })),
  successes: needed(whole('', 'in a row, until it has succeeded', { min: 1, max: IN_A_ROW_MAX })),
});

export const PROBES: ObjectField = object<HealthProbes>(
  'HealthProbes',
  'how the platform looks whether the container lives and serves',
  {
    startup: { ...PROBE, says: 'until it has succeeded, the others wait; a container that fails it is ended' },
    liveness: { ...PROBE, says: 'a container that fails it is ended, and its restart policy starts it again' },
    readiness: { ...PROBE, says: 'a container that fails it is not ready, and a rolling update waits for it' },
  },
);

const HAND_OVER: ObjectField = object<HandOver>(
  'HandOver',
  'makes another server the primary, if that is in the same pod',
  {
    sentinelPort: needed(whole('', 'where the sentinel of the same pod listens', { min: 1, max: PORT_MAX })),
    primaryName: needed(text('the name under which it watches the primary')),
    password: needed(orNull(text('what the sentinel wants to hear'))),
    pauseWritesMs: whole('ms', 'for which the server takes no more writes; without it it goes on', {
      min: 1,
      max: MS_MAX,
    }),
    orders: needed(flag('it orders the failover; otherwise it only waits for it')),
    waitMs: needed(whole('ms', 'until the sentinel must name another primary', { max: MS_MAX })),
    endsIfRefused: flag('it does not wait where the sentinel refuses the order, or is gone'),
  },
);

export const PRE_STOP: ObjectField = object<PreStop>('PreStop', 'what happens before the container gets SIGTERM', {
  sleepMs: whole('ms', 'that it only waits', { min: 1, max: MS_MAX }),
  handOver: HAND_OVER,
});

export const POD: ObjectField = object<Pod>('Pod', 'the machine is a pod of Kubernetes', {
  set: needed(name('the StatefulSet that it belongs to; ordinals go by the order of the machines')),
  graceMs: needed(whole('ms', 'that its containers may take to end, with their hooks', { max: MS_MAX })),
  keepsAddress: flag('it has a service with an address that stays when it is replaced'),
  awayMax: whole('pods', 'of the set that may be away at once while nodes are drained; without it all', {
    max: PODS_MAX,
  }),
  mayShare: flag('nothing keeps it off the computer of another pod of its set'),
  isSpare: flag('it is not there before its set is scaled up'),
});
