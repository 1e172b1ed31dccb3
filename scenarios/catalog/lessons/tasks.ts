/**
 * The exercise at the end of each lesson. It repeats the lesson's run without the key faults, and the student must
 * produce the outcome, such as a failover. Its instructions are the text `lesson.NAME.task`, and a failed
 * attempt gets `lesson.NAME.hint`.
 *
 * Invariant: the goal is missed unless the student acts, and `solution` reaches it at the time of `from`.
 * `test/simulation/lessonTasks.test.ts` verifies this.
 */
import type { LessonClaim } from './lesson.ts';
import { COMMAND_SLAVEOF } from '../../../sim/base/protocolNames.ts';

/**
 * A goal of a task, as a bound on a metric. `behind` is the most writes that a running replica lacks. `lossSpan` is the
 * time from the first lost write to the last, in ms. `asks` counts ASK replies to the student's commands.
 * `runningSentinels` is the fewest sentinels that ran at any time. `accepted` counts the OK replies to
 * the client `app`. The metrics of a `RetryClaim` are described there.
 */
export type TaskClaim =
  | LessonClaim
  | { readonly figure: 'behind' | 'lossSpan' | 'runningSentinels' | 'asks' | 'accepted'; readonly min?: number }
  | RetryClaim
  | { readonly figure: 'keys'; readonly on: string; readonly min: number };

/** An item that the student must add to a key of a node. */
export interface AddedItem {
  readonly node: string;
  readonly key: string;
  readonly pattern: RegExp;
}

/**
 * A goal about the command that last put an item into its key. `retried` counts how often the student sent that command
 * again, and `countedTwice` how often that changed the key. `copies` is how often the key holds the item in the end.
 */
export interface RetryClaim {
  readonly figure: 'retried' | 'countedTwice' | 'copies';
  readonly item: AddedItem;
  readonly min?: number;
  readonly max?: number;
}

export interface LessonTask {
  /** The indexes of the lesson's plan steps that the task omits. */
  readonly without: readonly number[];
  /** The key of the lesson's step at whose time the student takes over. */
  readonly from: string;
  /**
   * The actions that the student may use to reach the goal: kinds of plan steps, or administrative commands in lower
   * case. Commands that only read or write keys are always allowed. Other actions do no harm if the goal is also
   * reached without them.
   */
  readonly by: readonly string[];
  /** The actions that the hint leads to: `ACTION NODE…` from a node's menu, or `NODE> COMMAND` in its console. */
  readonly solution: readonly string[];
  /** The metrics that a failed attempt is told. One without a bound only helps to understand the result. */
  readonly goal: readonly TaskClaim[];
}

const CRASH: readonly string[] = ['kill', 'power', 'terminate', 'start', 'boot', 'shutdown'];
const NETWORK: readonly string[] = ['partition', 'heal', 'clog', 'lossy', 'bandwidth'];
const ANY_FAULT: readonly string[] = [...CRASH, ...NETWORK, 'pause', 'repair'];

const FAILOVER: TaskClaim = { figure: 'failovers', min: 1 };
const NO_FAILOVER: TaskClaim = { figure: 'failovers', max: 0 };
const LOSS: TaskClaim = { figure: 'lost', min: 1 };
const ORDER_7: AddedItem = { node: 'n1', key: 'orders', pattern: /(?<!\d)7(?!\d)/ };

/** The task of each lesson, by lesson name. */
export const LESSON_TASKS: Readonly<Record<string, LessonTask>> = {
  'one-write': { without: [0, 1], from: 'kill', by: CRASH, solution: ['restart n1'], goal: [LOSS] },
  'one-replica': {
    without: [0],
    from: 'cut',
    by: NETWORK,
    solution: ['isolate n2'],
    goal: [{ figure: 'behind', min: 3 }],
  },
  'one-failover': { without: [0, 1], from: 'kill', by: ANY_FAULT, solution: ['kill n1'], goal: [FAILOVER] },
  'rdb-and-aof': {
    without: [],
    from: 'later',
    by: ['bgrewriteaof', 'config', 'save', 'bgsave'],
    solution: ['n1> BGREWRITEAOF'],
    goal: [
      { figure: 'fileBytes', max: 999 },
      { figure: 'lost', max: 0 },
    ],
  },
  offsets: {
    without: [0, 1, 2, 3],
    from: 'write',
    by: [...CRASH, 'promote', 'replicaof', COMMAND_SLAVEOF],
    solution: ['restart n1'],
    goal: [{ figure: 'fullSyncs', min: 2 }],
  },
  'replica-reads': {
    without: [3],
    from: 'kill',
    by: ['promote', 'replicaof', COMMAND_SLAVEOF],
    solution: ['n2> REPLICAOF NO ONE'],
    goal: [{ figure: 'accepted', min: 3 }],
  },
  'compose-file': {
    without: [],
    from: 'before',
    by: ANY_FAULT,
    solution: ['kill redis-replica-1', 'kill redis-replica-2'],
    goal: [NO_FAILOVER],
  },
  'lost-reply': {
    without: [],
    from: 'twice',
    by: [],
    solution: ['n1> SADD orders 7', 'n1> SADD orders 7'],
    goal: [
      { figure: 'retried', item: ORDER_7, min: 1 },
      { figure: 'countedTwice', item: ORDER_7, max: 0 },
      { figure: 'copies', item: ORDER_7, min: 1, max: 1 },
    ],
  },
  discovery: {
    without: [0, 1],
    from: 'alone',
    by: ANY_FAULT,
    solution: ['kill n1', 'kill n2'],
    goal: [
      { figure: 'knownSentinels', max: 0 },
      { figure: 'runningSentinels', min: 3 },
    ],
  },
  slots: {
    without: [0, 1],
    from: 'tag',
    by: [],
    solution: ['n2> MSET c 1 {c}1 1 {c}2 1'],
    goal: [{ figure: 'keys', on: 'n2', min: 3 }],
  },
  'cluster-failover': {
    without: [0, 1],
    from: 'kill',
    by: [...ANY_FAULT, 'cluster'],
    solution: ['kill n2'],
    goal: [{ figure: 'chosen', is: 'n6' }],
  },
  resharding: { without: [], from: 'open', by: [], solution: ['n1> SET {b}new 1'], goal: [{ figure: 'asks', min: 1 }] },
  pods: {
    without: [],
    from: 'power',
    by: ANY_FAULT,
    solution: ['power n2'],
    goal: [NO_FAILOVER, { figure: 'runningSentinels' }],
  },
  'quorum-and-majority': {
    without: [0, 1],
    from: 'two-die',
    by: ANY_FAULT,
    solution: ['kill s1', 'pause s2'],
    goal: [{ figure: 'odown', max: 0 }],
  },
  'two-sentinels': {
    without: [0, 1],
    from: 'power',
    by: ANY_FAULT,
    solution: ['isolate n1'],
    goal: [
      { figure: 'odown', min: 1 },
      { figure: 'leaders', max: 0 },
    ],
  },
  'split-brain': { without: [0], from: 'cut', by: NETWORK, solution: ['split n1 C1'], goal: [FAILOVER, LOSS] },
  'min-replicas': {
    without: [0],
    from: 'cut',
    by: NETWORK,
    solution: ['split n1 n2 C1'],
    goal: [{ figure: 'lossSpan', min: 15_000 }],
  },
  'wait-is-not-consensus': {
    without: [0],
    from: 'cut',
    by: ANY_FAULT,
    solution: ['isolate n3'],
    goal: [{ figure: 'waitedLost', min: 20 }],
  },
  'unpersisted-primary': { without: [0], from: 'kill', by: CRASH, solution: ['kill n1'], goal: [LOSS, NO_FAILOVER] },
  'slow-command': { without: [0], from: 'sleep', by: ['debug'], solution: ['n1> DEBUG SLEEP 8'], goal: [FAILOVER] },
  'failover-timeout': {
    without: [1],
    from: 'leader-dies',
    by: ANY_FAULT,
    solution: ['kill s1'],
    goal: [{ figure: 'unavailable', min: 20_000 }, FAILOVER],
  },
  'which-replica': {
    without: [],
    from: 'cut',
    by: [...ANY_FAULT, 'config'],
    solution: ['kill n2'],
    goal: [{ figure: 'chosen', is: 'n3' }],
  },
  'manual-failover': {
    without: [0],
    from: 'command',
    by: ['sentinel'],
    solution: ['s1> SENTINEL FAILOVER mymain'],
    goal: [FAILOVER, LOSS],
  },
  'one-restart-at-a-time': {
    without: [3],
    from: 'second',
    by: CRASH,
    solution: ['kill n2'],
    goal: [{ figure: 'unavailable', min: 30_000 }],
  },
  'lost-majority': {
    without: [1],
    from: 'second',
    by: CRASH,
    solution: ['kill n2'],
    goal: [{ figure: 'unavailable', min: 11_000 }],
  },
  'coverage-and-validity': { without: [0], from: 'cut', by: NETWORK, solution: ['isolate n5'], goal: [NO_FAILOVER] },
};
