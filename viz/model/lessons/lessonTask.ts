/**
 * Builds the scenario for a lesson's exercise, and grades the faults, commands and settings that a student adds.
 *
 * Invariant: a grade depends only on the student's actions and their order, never on how long the student took.
 */
import { COMMAND_REPLICAOF, COMMAND_SLAVEOF } from '../../../engine/protocol/wireNames.ts';
import { type Lesson, stagedScenario } from '../../../scenarios/catalog/lessons/lesson.ts';
import type { LessonTask, RetryClaim, TaskClaim } from '../../../scenarios/catalog/lessons/tasks.ts';
import { actionsAt, planStepsFor, targetStatusAt } from '../actions.ts';
import { AFTER_COMMAND_MICROS, type Commands } from '../console/connectionState.ts';
import { errorsOf, lastState, lessonMetricOf } from './lessonMetrics.ts';
import { retriesOf } from './lessonRetries.ts';
import type { ForkChange, RunView } from '../runStore.ts';
import { Board, type BoardServer } from '../story/boardState.ts';

/**
 * The grade of a task. `otherMeans` means that the student reached the goal only with an action that the lesson is not
 * about.
 */
export type TaskGrade = 'open' | 'missed' | 'otherMeans' | 'solved';

/** What a student did to the exercise's initial run, and the run that this produced. */
export interface Attempt {
  readonly changes: readonly ForkChange[];
  readonly run: RunView;
}

/** Repeats the exercise's initial run with changes. */
export interface TaskRuns {
  run(changes: readonly ForkChange[]): Promise<RunView>;
  /** Returns a node's replies at the time `at` of that run, in microseconds. */
  ask(changes: readonly ForkChange[], at: number, node: string, commands: Commands): Promise<readonly string[]>;
}

export interface MeasuredGoal {
  readonly claim: TaskClaim;
  readonly value: number | string | null;
  readonly isMet: boolean;
}

export interface TaskResult {
  readonly grade: TaskGrade;
  readonly goals: readonly MeasuredGoal[];
}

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

/** Returns the value of a metric that the run alone determines. */
const valueOf = (run: RunView, claim: Exclude<TaskClaim, RetryClaim>): MeasuredGoal['value'] => {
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
    default:
      return lessonMetricOf(run, figure);
  }
};

const isWithin = (value: MeasuredGoal['value'], claim: TaskClaim): boolean => {
  const { min = 0, max = Infinity, is } = { max: undefined, is: undefined, ...claim };
  return is === undefined ? typeof value === 'number' && value >= min && value <= max : value === is;
};

export const claimHolds = (run: RunView, claim: Exclude<TaskClaim, RetryClaim>): boolean =>
  isWithin(valueOf(run, claim), claim);

const measure = ({ goal }: LessonTask, { changes, run }: Attempt, runs: TaskRuns): Promise<readonly MeasuredGoal[]> => {
  let retries: ReturnType<typeof retriesOf> | undefined;
  const retriesFor = ({ item }: RetryClaim): ReturnType<typeof retriesOf> =>
    (retries ??= retriesOf(item, changes, run.recoveryAt - 1, (at, reads) => runs.ask(changes, at, item.node, reads)));
  return Promise.all(
    goal.map(async (claim) => {
      const value = 'item' in claim ? (await retriesFor(claim))[claim.figure] : valueOf(run, claim);
      return { claim, value, isMet: isWithin(value, claim) };
    }),
  );
};

const meansOf = (change: ForkChange): readonly string[] => {
  if (change.kind !== 'console')
    return change.kind === 'plan' ? change.entries.map((entry) => entry.do) : [change.kind];
  const [name = '', subcommand = ''] = change.argv.map((word) => word.toLowerCase());
  return ADMINISTRATIVE.includes(name) && !READING.test(subcommand) ? [name] : [];
};

/** Grades an attempt. If it includes actions that the lesson is not about, it must also succeed without them. */
export const gradeTask = async (task: LessonTask, attempt: Attempt, runs: TaskRuns): Promise<TaskResult> => {
  if (attempt.changes.length === 0) return { grade: 'open', goals: [] };
  const goals = await measure(task, attempt, runs);
  if (!goals.every(({ isMet }) => isMet)) return { grade: 'missed', goals };
  const changes = attempt.changes.filter((change) => meansOf(change).every((means) => task.by.includes(means)));
  const without =
    changes.length === attempt.changes.length
      ? goals
      : await measure(task, { changes, run: await runs.run(changes) }, runs);
  return { grade: without.every(({ isMet }) => isMet) ? 'solved' : 'otherMeans', goals };
};

/** Returns when the student's next action happens: just after the earlier ones, which began at `from` microseconds. */
export const nextActionAt = (from: number, changes: readonly ForkChange[]): number =>
  Math.floor(from) + changes.length * AFTER_COMMAND_MICROS;

/**
 * Continues an attempt with actions in the notation of `LessonTask.solution`. An action that the node's menu does not
 * offer, such as killing a dead process, is left out.
 */
export const continued = async (
  attempt: Attempt,
  from: number,
  [line, ...later]: readonly string[],
  runs: TaskRuns,
): Promise<Attempt> => {
  if (line === undefined) return attempt;
  const [first = '', ...rest] = line.split(' ');
  const [at, node = ''] = [nextActionAt(from, attempt.changes), rest[0]];
  const place = {
    at,
    what: 'server',
    node,
    from: '',
    to: '',
    standing: targetStatusAt(attempt.run, node, at),
  } as const;
  const isCommand = first.endsWith('>');
  if (!isCommand && !actionsAt(place).some(({ name }) => name === first)) return continued(attempt, from, later, runs);
  const change: ForkChange = isCommand
    ? { kind: 'console', node: first.slice(0, -1), at, argv: rest }
    : { kind: 'plan', entries: planStepsFor(first, place, { side: rest.join('\n') }) };
  const changes = [...attempt.changes, change];
  return continued({ changes, run: await runs.run(changes) }, from, later, runs);
};

/** Returns whether an attempt is in the way of the hint: the task's solution no longer works after it. */
export const blocksHint = async (task: LessonTask, attempt: Attempt, from: number, runs: TaskRuns): Promise<boolean> =>
  (await gradeTask(task, await continued(attempt, from, task.solution, runs), runs)).grade !== 'solved';
