/** Builds the scenario for a lesson's exercise, and grades the faults, commands and settings that a student adds. */
import { type Lesson, stagedScenario } from '../../scenarios/catalog/lessons/lesson.ts';
import type { LessonTask, TaskClaim } from '../../scenarios/catalog/lessons/tasks.ts';
import { errorsOf, lastState, lessonMetricOf } from './lessonMetrics.ts';
import type { ForkChange, RunView } from './runStore.ts';
import { Board } from './story/boardState.ts';

/**
 * The grade of a task. `otherMeans` means that the student reached the goal with an action that the lesson is not
 * about.
 */
export type TaskGrade = 'open' | 'missed' | 'otherMeans' | 'solved';

const SAMPLE_MICROS = 1_000_000;

export const taskScenario = (lesson: Lesson, { without }: LessonTask): Lesson['scenario'] => ({
  ...stagedScenario(lesson),
  name: `${lesson.scenario.name}-task`,
  plan: stagedScenario(lesson)
    .plan.filter((_, index) => !without.includes(index))
    .map((step) => ({ ...step, mayMiss: true })),
  restartsIfDown: true,
  expects: { verdicts: {}, failovers: { min: 0 }, refused: { min: 0 } },
});

const mostBehind = (run: RunView): number => {
  const board = new Board(run);
  const times = Array.from({ length: run.endAt / SAMPLE_MICROS }, (_, second) => second * SAMPLE_MICROS);
  const running = times.flatMap((at) => board.stateAt(at).servers.filter(({ state }) => state !== 'dead'));
  return Math.max(0, ...running.map(({ holding }) => holding?.behind ?? 0));
};

const valueOf = (run: RunView, claim: TaskClaim): number | string | null => {
  const { figure } = claim;
  if (figure === 'keys') return lastState(run).servers.find(({ name }) => name === claim.on)?.card?.keys ?? 0;
  if (figure === 'runningSentinels') return lastState(run).servers.filter(({ state }) => state === 'sentinel').length;
  if (figure === 'asks') return errorsOf(run, ['ASK']).filter(({ to }) => to !== 'app').length;
  if (figure === 'behind') return mostBehind(run);
  if (figure !== 'lossSpan') return lessonMetricOf(run, figure);
  const { data } = run.report.outcome ?? {};
  return data?.measured === true ? data.value.spanMs : 0;
};

export const claimHolds = (run: RunView, claim: TaskClaim): boolean => {
  const value = valueOf(run, claim);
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
  return changes.flatMap(meansOf).every((means) => by.includes(means)) ? 'solved' : 'otherMeans';
};
