/** The words of one row in the list of a test's actions. */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { TestAction } from '../../model/results/testActions.ts';
import { duration } from '../../base/text/formatValues.ts';
import { type Wording, phrase } from '../../base/text/phrase.ts';

export interface ActionWords {
  /** The machine and the server, as in `worker → n1`. */
  readonly route: Wording;
  readonly text: Wording;
  readonly result: Wording | null;
  /** How long a command, request or SQL statement took. Null for other actions, and for less than a millisecond. */
  readonly time: Wording | null;
  readonly repeats: Wording | null;
}

export const actionWords = ({ kind, at, until, machine, server, text, result, repeats }: TestAction): ActionWords => {
  const ms = (until - at) / MICROS_PER_MS;
  const isSent = kind === 'command' || kind === 'request' || kind === 'sql';
  const last = repeats?.result
    ? phrase('action.result', { text: repeats.text, result: repeats.result })
    : repeats?.text;
  const code = repeats?.isInterleaved === true ? 'action.repeatsInTurn' : 'action.repeats';
  return {
    route: isSent
      ? [machine, ...(server === null ? [] : [server])].join(' → ')
      : kind === 'log'
        ? phrase('action.logLabel', { machine: machine ?? '' })
        : phrase(`action.${kind}Label`),
    text,
    result: !isSent && result !== null ? phrase('action.aside', { text: result }) : result,
    time: isSent && repeats === undefined && ms >= 1 ? duration(ms) : null,
    repeats:
      repeats && last !== undefined
        ? phrase(kind === 'log' ? 'action.logRepeats' : code, {
            count: repeats.count,
            time: duration(Math.max(1, ms)),
            last,
          })
        : null,
  };
};

/** Returns the actions between this one and the previous one that is shown at first. */
export const hiddenBefore = (actions: readonly TestAction[], action: TestAction): readonly TestAction[] => {
  const before = actions.slice(0, actions.indexOf(action));
  return before.slice(before.findLastIndex(({ isShown }) => isShown) + 1);
};

/** Counts actions with their repetitions. */
export const countOf = (actions: readonly TestAction[]): number =>
  actions.reduce((sum, { repeats }) => sum + (repeats?.count ?? 1), 0);

/** Returns the words that stand for hidden actions. Log lines are not counted, since only some are kept. */
export const hiddenWords = (hidden: readonly TestAction[]): Wording => {
  const count = countOf(hidden.filter(({ kind }) => kind !== 'log'));
  if (count === 0) return phrase('action.hiddenLines');
  return phrase(hidden.some(({ kind }) => kind === 'log') ? 'action.hiddenBoth' : 'action.hidden', { count });
};

/** Returns the sentences of an action's marks. The cause of a loss is long, so only its first shown action tells it. */
export const markWords = (actions: readonly TestAction[], action: TestAction): readonly Wording[] =>
  action.marks.map(({ name, text, phrase: what }) => {
    const first = actions.find(({ isShown, marks }) => isShown && marks.some((mark) => mark.text === text));
    return name === 'lost' && action.isShown && first !== action ? phrase('mark.lost.again') : what;
  });
