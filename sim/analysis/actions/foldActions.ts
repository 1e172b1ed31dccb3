/** Shortens the list of a test's actions: it folds repetitions, and chooses the actions that are shown first. */
import { groupBy } from '../../base/groupBy.ts';
import { MARK_NAMES, type TestAction } from '../../model/results/testActions.ts';

/** The most actions that the terminal prints, and that the web UI shows at first. */
const SHOWN_MAX = 10;
/** How often an action must happen to be folded. */
const REPEATS_MIN = 3;
/** How often repetitions are split again, because a split has left too few to fold. */
const SPLITS_MAX = 32;
/** The most faults without a mark that take precedence over ordinary commands. */
const FAULTS_MAX = 4;
/** The number of SQL statements before the fault of a failure that take precedence over later actions. Reads come last. */
const SQL_BEFORE_MAX = 3;

export interface DraftAction {
  readonly action: TestAction;
  /** Equal for commands that differ only in IDs and numbers. Null for a fault or the failure. */
  readonly shape: string | null;
  /** Equal for commands that ended alike. */
  readonly ending: string;
  readonly isError: boolean;
  /** Set for the start of a machine's process. A program that keeps crashing has many. */
  readonly isRestart?: boolean;
  /** The numbers of the commands that its marks refer to. */
  readonly earlier: readonly number[];
}

/** The indexes of actions that are alike, in ascending order. */
type Run = readonly number[];

/** Groups the actions of one machine that have the same shape, server, ending and marks. */
const runsOf = (drafts: readonly DraftAction[]): readonly Run[] => {
  const runs: number[][] = [];
  const open = new Map<string, { readonly outcome: string; readonly run: number[] }>();
  // The first command that each kind of mark refers to keeps its own row.
  const cited = new Set(
    groupBy(
      drafts.filter(({ earlier }) => earlier.length > 0),
      ({ action, shape }) => `${action.marks[0]?.name} ${shape}`,
    ).flatMap(([{ earlier }]) => earlier),
  );
  for (const [index, { action, shape, ending }] of drafts.entries()) {
    const key = `${action.machine} ${action.server} ${shape}`;
    const isCited = action.marks.length === 0 && cited.has(action.index);
    const outcome = [ending, isCited, ...action.marks.map(({ name }) => name), ...action.others].join();
    const known = open.get(key);
    if (shape !== null && known?.outcome === outcome) known.run.push(index);
    else open.set(key, { outcome, run: runs[runs.push([index]) - 1] as number[] });
  }
  return runs;
};

/** Splits runs until none spans an action that keeps its own row. `count` is the number of all actions. */
const splitAtSingles = (given: readonly Run[], count: number): readonly Run[] => {
  let runs = given;
  for (let pass = 0; pass < SPLITS_MAX; pass++) {
    const singles = new Set(runs.filter(({ length }) => length < REPEATS_MIN).flat());
    let seen = 0;
    const section = Array.from({ length: count }, (_, index) => (singles.has(index) ? ++seen : seen));
    const parts = runs.flatMap((run) => groupBy(run, (index) => section[index]));
    if (parts.length === runs.length) return runs;
    runs = parts;
  }
  // Only actions in a row are certain to span nothing.
  return runs.flatMap((run) =>
    groupBy([...run.entries()], ([place, index]) => index - place).map((part) => part.map(([, index]) => index)),
  );
};

const foldedRun = (drafts: readonly DraftAction[], run: Run): DraftAction => {
  const [from, to] = [run[0], run.at(-1)] as [number, number];
  const [first, { action: last }] = [drafts[from], drafts[to]] as [DraftAction, DraftAction];
  if (from === to) return first;
  const until = run.reduce((latest, index) => Math.max(latest, drafts[index]?.action.until ?? 0), 0);
  const repeats = { count: run.length, text: last.text, result: last.result };
  const isInterleaved = to - from >= run.length;
  return {
    ...first,
    action: { ...first.action, until, repeats: { ...repeats, ...(isInterleaved && { isInterleaved }) } },
  };
};

/**
 * Folds repetitions. Only other repetitions may lie between those of one row, as in a loop or with several tasks, and
 * the row then says so. Every other action keeps its place among all.
 */
export const folded = (drafts: readonly DraftAction[]): readonly DraftAction[] =>
  splitAtSingles(runsOf(drafts), drafts.length)
    .flatMap((run) => (run.length < REPEATS_MIN ? run.map((index) => [index]) : [run]))
    .sort(([left = 0], [right = 0]) => left - right)
    .map((run) => foldedRun(drafts, run));

/** Chooses the failure, one action of each mark, the faults and further marks, and then whatever happened last. */
export const withShown = (drafts: readonly DraftAction[]): readonly TestAction[] => {
  const latest = drafts.toReversed().sort((left, right) => right.action.until - left.action.until);
  const marked = MARK_NAMES.map((name) =>
    latest.filter(({ action }) => action.marks.some((mark) => mark.name === name)),
  );
  const firsts = marked.flatMap((same) => same.slice(0, 1));
  const faults = drafts
    .filter(({ action }) => action.kind === 'fault')
    .toReversed()
    .sort((left, right) => Number(left.isRestart) - Number(right.isRestart));
  const cited = firsts.flatMap(({ earlier }) => earlier);
  const faultAt = marked[0]?.[0]?.action.at ?? -1;
  const sqlBefore = latest.filter(({ action }) => action.kind === 'sql' && action.at <= faultAt);
  const ranked = new Set([
    ...drafts.filter(({ action }) => action.kind === 'failure'),
    ...firsts,
    ...(marked[0] ?? []).slice(0, FAULTS_MAX),
    ...drafts.filter(({ action, shape }) => shape !== null && cited.includes(action.index)),
    ...faults.slice(0, 1),
    ...[...sqlBefore.filter(({ ending }) => !ending.startsWith('SELECT')), ...sqlBefore].slice(0, SQL_BEFORE_MAX),
    ...latest.filter(({ shape }) => shape !== null).slice(0, 1),
    ...faults.slice(0, FAULTS_MAX),
    ...latest.filter(({ action }) => action.marks.length > 0),
    ...latest.filter(({ isError }) => isError).slice(0, 1),
    ...latest,
  ]);
  const shown = new Set([...ranked].slice(0, SHOWN_MAX));
  return drafts.map((draft) => ({ ...draft.action, isShown: shown.has(draft) }));
};
