/** Builds the scenario for a lesson's exercise, and grades the faults, commands and settings that a student adds. */
import { COMMAND_REPLICAOF, COMMAND_SLAVEOF } from '../../engine/protocol/wireNames.ts';
import { type Lesson, stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import type { LessonTask, TaskClaim } from '../../scenarios/catalog/lessons/tasks.ts';
import { errorsOf, lastState, lessonMetricOf } from './lessonMetrics.ts';
import { isKey } from './mechanism/cards.ts';
import type { ForkChange, RunView } from './runStore.ts';
import { Board, type BoardServer } from './story/boardState.ts';
import type { Flight } from './story/flights.ts';

/**
 * The grade of a task. `otherMeans` means that the student reached the goal with an action that the lesson is not
 * about.
 */
export type TaskGrade = 'open' | 'missed' | 'otherMeans' | 'solved';

const SAMPLE_MICROS = 1_000_000;
/** The commands that act on a server itself, rather than on keys. Only these can be the wrong means for a task. */
const ADMINISTRATIVE: readonly string[] = [
  ...'acl bgrewriteaof bgsave client cluster config debug failover flushall flushdb'.split(' '),
  ...['migrate', 'save', 'sentinel', 'shutdown', COMMAND_REPLICAOF, COMMAND_SLAVEOF],
];
/** Matches the subcommands of those that only read. */
const READING = /^(?:get.*|info|list|nodes|slots|shards|keyslot|myid|masters?|replicas|sentinels|ckquorum)$/i;

export const taskScenario = (lesson: Lesson, { without }: LessonTask): Lesson['scenario'] => ({
  ...stagedScenario(lesson),
  name: `${lesson.scenario.name}-task`,
  plan: stagedScenario(lesson)
    .plan.filter((_, index) => !without.includes(index))
    .map((step) => ({ ...step, mayMiss: true })),
  restartsIfDown: true,
  expects: { verdicts: {}, failovers: { min: 0 }, refused: { min: 0 } },
});

/** Returns the servers' states at every second of the run, from the first until its recovery phase. */
const samplesOf = (run: RunView): readonly (readonly BoardServer[])[] => {
  const board = new Board(run);
  const times = Array.from({ length: run.recoveryAt / SAMPLE_MICROS - 1 }, (_, index) => (index + 1) * SAMPLE_MICROS);
  return times.map((at) => board.stateAt(at).servers);
};

const isRunningSentinel = ({ kind, state }: BoardServer): boolean =>
  kind === 'sentinel' && state !== 'dead' && state !== 'paused';

const mostBehind = (run: RunView): number =>
  Math.max(
    0,
    ...samplesOf(run)
      .flat()
      .map(({ state, holding }) => (state === 'dead' ? 0 : (holding?.behind ?? 0))),
  );

/** Returns, for each lasting write that the student sent twice in a row, whether the second one changed the data again. */
const retriesOf = (run: RunView, command: RegExp): readonly boolean[] => {
  const board = new Board(run);
  const sent = run.board.flights.filter(({ kind, from }) => kind === 'ask' && from !== 'app');
  /** Returns what the servers hold in the keys that a command names. */
  const dataAt = (at: number, { text }: Flight): string =>
    JSON.stringify(
      board
        .stateAt(at)
        .servers.flatMap(({ card }) => card?.data ?? [])
        .filter(({ what, state }) => state === 'held' && isKey(what) && text.split(' ').includes(what.key))
        .map(({ what }) => what),
    );
  const changes = (write: Flight): boolean => dataAt(write.sentAt, write) !== dataAt(write.at, write);
  return sent.flatMap((retry, index) => {
    const first = sent[index - 1];
    const isRetry = first?.text === retry.text && command.test(retry.text) && changes(first);
    return isRetry && dataAt(retry.at, retry) === dataAt(run.recoveryAt - 1, retry) ? changes(retry) : [];
  });
};

/** Returns the value of the metric that a task's goal bounds. */
export const taskValueOf = (run: RunView, claim: TaskClaim): number | string | null => {
  const { figure } = claim;
  const { data } = run.report.outcome ?? {};
  switch (figure) {
    case 'keys':
      return lastState(run).servers.find(({ name }) => name === claim.on)?.card?.keys ?? 0;
    case 'runningSentinels':
      return Math.min(...samplesOf(run).map((servers) => servers.filter(isRunningSentinel).length));
    case 'asks':
      return errorsOf(run, ['ASK']).filter(({ to }) => to !== 'app').length;
    case 'accepted':
      return run.board.flights.filter(({ to, text }) => to === 'app' && text === 'OK').length;
    case 'behind':
      return mostBehind(run);
    case 'lossSpan':
      return data?.measured === true ? data.value.spanMs : 0;
    case 'retried':
      return retriesOf(run, claim.command).length;
    case 'countedTwice':
      return retriesOf(run, claim.command).filter(Boolean).length;
    default:
      return lessonMetricOf(run, figure);
  }
};

export const claimHolds = (run: RunView, claim: TaskClaim): boolean => {
  const value = taskValueOf(run, claim);
  const { min = 0, max = Infinity, is } = { max: undefined, is: undefined, ...claim };
  return is === undefined ? typeof value === 'number' && value >= min && value <= max : value === is;
};

const meansOf = (change: ForkChange): readonly string[] => {
  if (change.kind !== 'console')
    return change.kind === 'plan' ? change.entries.map((entry) => entry.do) : [change.kind];
  const [name = '', subcommand = ''] = change.argv.map((word) => word.toLowerCase());
  return ADMINISTRATIVE.includes(name) && !READING.test(subcommand) ? [name] : [];
};

/**
 * Grades a student's attempt at a lesson's exercise. `changes` are what the student did to the exercise's initial run,
 * and `run` is the result.
 */
export const gradeTask = ({ by, goal }: LessonTask, run: RunView, changes: readonly ForkChange[]): TaskGrade => {
  if (changes.length === 0) return 'open';
  if (!goal.every((claim) => claimHolds(run, claim))) return 'missed';
  return changes.flatMap(meansOf).every((means) => by.includes(means)) ? 'solved' : 'otherMeans';
};
