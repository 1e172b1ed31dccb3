/**
 * The exercise at the end of each lesson. It repeats the lesson's run without the key faults, and the student must
 * produce the outcome, such as a failover. Its instructions are the text `lesson.NAME.task`, and a failed
 * attempt gets `lesson.NAME.hint`.
 *
 * Invariant: the goal is missed unless the student acts, and can be reached from the web UI's menu or console.
 * `test/simulation/lessonTasks.test.ts` verifies this.
 */
import type { LessonClaim } from './lesson.ts';
import { COMMAND_SLAVEOF } from '../../../sim/base/protocolNames.ts';

/**
 * A goal of a task, as a bound on a metric. `behind` is the most writes that a running replica lacks. `lossSpan` is the
 * time from the first lost write to the last, in ms. `asks` counts ASK replies to the student's commands.
 * `runningSentinels` is the fewest sentinels that ran at any time. `accepted` counts the OK replies to
 * the client `app`. `retried` counts the student's writes that match `command`, were sent twice in a row, and were not
 * undone. `countedTwice` counts those of them that changed the data twice.
 */
export type TaskClaim =
  | LessonClaim
  | { readonly figure: 'behind' | 'lossSpan' | 'runningSentinels' | 'asks' | 'accepted'; readonly min?: number }
  | {
      readonly figure: 'retried' | 'countedTwice';
      readonly command: RegExp;
      readonly min?: number;
      readonly max?: number;
    }
  | { readonly figure: 'keys'; readonly on: string; readonly min: number };

export interface LessonTask {
  /** The indexes of the lesson's plan steps that the task omits. */
  readonly without: readonly number[];
  /** The key of the lesson's step at whose time the student takes over. */
  readonly from: string;
  /**
   * The actions that the student may use to reach the goal: kinds of plan steps, or administrative commands in lower
   * case. Commands that only read or write keys are always allowed.
   */
  readonly by: readonly string[];
  /** The metrics that a failed attempt is told. One without a bound only helps to understand the result. */
  readonly goal: readonly TaskClaim[];
}

const CRASH: readonly string[] = ['kill', 'power', 'terminate', 'start', 'boot'];
const NETWORK: readonly string[] = ['partition', 'heal', 'clog', 'lossy', 'bandwidth'];
const ANY_FAULT: readonly string[] = [...CRASH, ...NETWORK, 'pause', 'repair'];

const FAILOVER: TaskClaim = { figure: 'failovers', min: 1 };
const NO_FAILOVER: TaskClaim = { figure: 'failovers', max: 0 };
const LOSS: TaskClaim = { figure: 'lost', min: 1 };
const ORDER_7 = /\borders\b.*(?<!\d)7(?!\d)/;

/** The task of each lesson, by lesson name. */
export const LESSON_TASKS: Readonly<Record<string, LessonTask>> = {
  'one-write': { without: [0, 1], from: 'kill', by: CRASH, goal: [LOSS] },
  'one-replica': { without: [0], from: 'cut', by: NETWORK, goal: [{ figure: 'behind', min: 3 }] },
  'one-failover': { without: [0, 1], from: 'kill', by: ANY_FAULT, goal: [FAILOVER] },
  'rdb-and-aof': {
    without: [],
    from: 'later',
    by: ['bgrewriteaof', 'config', 'save', 'bgsave'],
    goal: [
      { figure: 'fileBytes', max: 999 },
      { figure: 'lost', max: 0 },
    ],
  },
  offsets: {
    without: [0, 1, 2, 3],
    from: 'write',
    by: [...CRASH, 'promote', 'replicaof', COMMAND_SLAVEOF],
    goal: [{ figure: 'fullSyncs', min: 2 }],
  },
  'replica-reads': {
    without: [3],
    from: 'kill',
    by: ['promote', 'replicaof', COMMAND_SLAVEOF],
    goal: [{ figure: 'accepted', min: 3 }],
  },
  'compose-file': { without: [], from: 'before', by: ANY_FAULT, goal: [NO_FAILOVER] },
  'lost-reply': {
    without: [],
    from: 'twice',
    by: [],
    goal: [
      { figure: 'retried', command: ORDER_7, min: 1 },
      { figure: 'countedTwice', command: ORDER_7, max: 0 },
    ],
  },
  discovery: {
    without: [0, 1],
    from: 'alone',
    by: ANY_FAULT,
    goal: [
      { figure: 'knownSentinels', max: 0 },
      { figure: 'runningSentinels', min: 3 },
    ],
  },
  slots: { without: [0, 1], from: 'tag', by: [], goal: [{ figure: 'keys', on: 'n2', min: 3 }] },
  'cluster-failover': {
    without: [0, 1],
    from: 'kill',
    by: [...ANY_FAULT, 'cluster'],
    goal: [{ figure: 'chosen', is: 'n6' }],
  },
  resharding: { without: [], from: 'open', by: [], goal: [{ figure: 'asks', min: 1 }] },
  pods: { without: [], from: 'power', by: ANY_FAULT, goal: [NO_FAILOVER, { figure: 'runningSentinels' }] },
  'quorum-and-majority': { without: [0, 1], from: 'two-die', by: ANY_FAULT, goal: [{ figure: 'odown', max: 0 }] },
  'two-sentinels': {
    without: [0, 1],
    from: 'power',
    by: ANY_FAULT,
    goal: [
      { figure: 'odown', min: 1 },
      { figure: 'leaders', max: 0 },
    ],
  },
  'split-brain': { without: [0], from: 'cut', by: NETWORK, goal: [FAILOVER, LOSS] },
  'min-replicas': { without: [0], from: 'cut', by: NETWORK, goal: [{ figure: 'lossSpan', min: 15_000 }] },
  'wait-is-not-consensus': { without: [0], from: 'cut', by: ANY_FAULT, goal: [{ figure: 'waitedLost', min: 20 }] },
  'unpersisted-primary': { without: [0], from: 'kill', by: CRASH, goal: [LOSS, NO_FAILOVER] },
  'slow-command': { without: [0], from: 'sleep', by: ['debug'], goal: [FAILOVER] },
  'failover-timeout': {
    without: [1],
    from: 'leader-dies',
    by: ANY_FAULT,
    goal: [{ figure: 'unavailable', min: 20_000 }, FAILOVER],
  },
  'which-replica': { without: [], from: 'cut', by: [...ANY_FAULT, 'config'], goal: [{ figure: 'chosen', is: 'n3' }] },
  'manual-failover': { without: [0], from: 'command', by: ['sentinel'], goal: [FAILOVER, LOSS] },
  'one-restart-at-a-time': { without: [3], from: 'second', by: CRASH, goal: [{ figure: 'unavailable', min: 30_000 }] },
  'lost-majority': { without: [1], from: 'second', by: CRASH, goal: [{ figure: 'unavailable', min: 11_000 }] },
  'coverage-and-validity': { without: [0], from: 'cut', by: NETWORK, goal: [NO_FAILOVER] },
};
