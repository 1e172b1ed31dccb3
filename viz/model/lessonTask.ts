/** Builds the scenario for a lesson's exercise, and grades the faults, commands and settings that a student adds. */
import { type Lesson, stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import type { LessonTask, TaskClaim } from '../../scenarios/catalog/lessons/tasks.ts';
import { errorsOf, lastState, lessonMetricOf } from './lessonMetrics.ts';
import type { ForkChange, RunView } from './runStore.ts';
import { Board, type BoardServer } from './story/boardState.ts';
import type { Flight } from './story/flights.ts';

/**
 * The grade of a task. `otherMeans` means that the student reached the goal with an action that the lesson is not
 * about.
 */
export type TaskGrade = 'open' | 'missed' | 'otherMeans' | 'solved';

const SAMPLE_MICROS = 1_000_000;
/** The commands with which a student only looks at a server. Every task allows them. */
const LOOKING: readonly string[] = ['info', 'role', 'ping', 'get', 'keys', 'dbsize'];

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

/** Returns, for each write that the student sent twice in a row, whether the second one changed the data again. */
const retriesOf = (run: RunView): readonly boolean[] => {
  const board = new Board(run);
  const sent = run.board.flights.filter(({ kind, from }) => kind === 'ask' && from !== 'app');
  const dataAt = (at: number): string =>
    JSON.stringify(
      board.stateAt(at).servers.map(({ card }) => card?.data.map(({ what }) => JSON.stringify(what)).sort()),
    );
  const changes = ({ sentAt, at }: Flight): boolean => dataAt(sentAt) !== dataAt(at);
  return sent.flatMap((retry, index) => {
    const first = sent[index - 1];
    return first?.text === retry.text && changes(first) ? changes(retry) : [];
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
    case 'behind':
      return mostBehind(run);
    case 'lossSpan':
      return data?.measured === true ? data.value.spanMs : 0;
    case 'retried':
      return retriesOf(run).length;
    case 'countedTwice':
      return retriesOf(run).filter(Boolean).length;
    default:
      return lessonMetricOf(run, figure);
  }
};

export const claimHolds = (run: RunView, claim: TaskClaim): boolean => {
  const value = taskValueOf(run, claim);
  const { min = 0, max = Infinity, is } = { max: undefined, is: undefined, ...claim };
  return is === undefined ? typeof value === 'number' && value >= min && value <= max : value === is;
};

const meansOf = (change: ForkChange): readonly string[] =>
  change.kind === 'plan'
    ? change.entries.map((entry) => entry.do)
    : [change.kind === 'console' ? (change.argv[0]?.toLowerCase() ?? '') : change.kind];

/**
 * Grades a student's attempt at a lesson's exercise. `changes` are what the student did to the exercise's initial run,
 * and `run` is the result.
 */
export const gradeTask = ({ by, goal }: LessonTask, run: RunView, changes: readonly ForkChange[]): TaskGrade => {
  if (changes.length === 0) return 'open';
  if (!goal.every((claim) => claimHolds(run, claim))) return 'missed';
  const isAllowed = (means: string): boolean => by === undefined || [...by, ...LOOKING].includes(means);
  return changes.flatMap(meansOf).every(isAllowed) ? 'solved' : 'otherMeans';
};
