/** Puts the log lines of programs among the actions of a test. They have their own limit, and displace no other action. */
import { groupBy } from '../../base/groupBy.ts';
import type { LoggedLine, TestAction } from '../../model/results/testActions.ts';

/** The most log lines that the terminal prints, and that the web UI shows at first. */
const SHOWN_MAX = 8;
/** The most lines of standard error that take precedence over a program's later lines. */
const ERRORS_MAX = 3;

/** The programs take turns. Each gives its last line, its refusals, its last errors, and then its other lines. */
const shownOf = (lines: readonly LoggedLine[]): ReadonlySet<LoggedLine> => {
  const turns = groupBy(lines.toReversed(), ({ machine }) => machine).flatMap((own) => {
    const refusals = own.filter(({ source }) => source === 'refusal');
    const errors = own.filter(({ source }) => source === 'stderr').slice(0, ERRORS_MAX);
    return [...new Set([own[0], ...refusals, ...errors, ...own])].map((line, turn) => ({ line, turn }));
  });
  turns.sort((left, right) => left.turn - right.turn);
  return new Set(turns.slice(0, SHOWN_MAX).map(({ line }) => line));
};

export const withLog = (
  actions: readonly TestAction[],
  all: readonly LoggedLine[],
  endAt: number,
): readonly TestAction[] => {
  const lines = all.filter(({ at }) => at <= endAt);
  const shown = shownOf(lines);
  const logged = lines.map((line, index): TestAction => {
    const { at, machine, text, place, repeats } = line;
    return {
      ...{ kind: 'log', index, at, until: repeats?.until ?? at, machine, server: null, others: [] },
      ...{ text, result: null, marks: [], isShown: shown.has(line) },
      ...(repeats && { repeats: { count: repeats.count, text, result: null } }),
      ...(place !== undefined && { place }),
    };
  });
  // The sort is stable, so a line follows the other actions of its instant.
  return [...actions, ...logged].sort(
    (left, right) => Number(left.kind === 'failure') - Number(right.kind === 'failure') || left.at - right.at,
  );
};
