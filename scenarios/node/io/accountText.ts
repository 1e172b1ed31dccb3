/**
 * Formats the summary of a run (its headline, events and causes) as text, for the CLI, the test matchers and the
 * control API.
 */
import stringWidth from 'string-width';
import type { AccountEvent, RunAccount } from '../../../sim/model/results/explanation.ts';
import { instant } from '../../../sim/base/text/formatValues.ts';
import { localize, translate } from './language.ts';
import { type Style, styleFor, toned, wrap } from './tables.ts';

/** The minimum number of events shown, even if the report then exceeds its line limit. */
const EVENTS_MIN = 4;
/** The maximum number of lines of a run's summary when it is quoted in another message, such as an assertion error. */
const QUOTED_LINES_MAX = 24;

export interface AccountLayout {
  /**
   * The line limit. The least important events are hidden until the text fits. If there is no limit, all events are
   * shown, including minor ones.
   */
  readonly linesMax?: number;
  /** A timeline chart to show below the events, if it fits without hiding any of them. */
  readonly chart?: string;
}

export const lineCount = (text: string): number => (text === '' ? 0 : text.split('\n').length);

export const paragraphs = (parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n');

export const accountText = (
  style: Style,
  account: RunAccount,
  { linesMax = Infinity, chart = '' }: AccountLayout,
): string => {
  const { headline, setup, events, reasons } = account;
  const sentences = headline.map(({ tone, phrase }) => toned(style, tone, localize(phrase)));
  const [first = '', ...others] = headline[0]?.tone === 'good' ? [sentences.join(' ')] : sentences;
  const candidateEvents = events.filter(({ rank }) => rank >= 0 || linesMax === Infinity);
  const ranked = candidateEvents.toSorted((left, right) => right.rank - left.rank);
  const textOf = (count: number, picture: string): string => {
    const kept = new Set(ranked.slice(0, count));
    const folded = candidateEvents.length - kept.size;
    return paragraphs([
      `${style.colours.bold(wrap(style, first))}\n${wrap(style, others.join(' '))}`.trim(),
      wrap(style, `  ${style.colours.dim(translate`Setup`)}  ${localize(setup.phrase)}`, 4).replace(/^ */, '  '),
      [
        ...eventLines(
          style,
          candidateEvents.filter((event) => kept.has(event)),
        ),
        ...(folded === 0
          ? []
          : [style.colours.dim(`  ${translate`--verbose shows ${folded} more {0|event|events}.`}`)]),
      ].join('\n'),
      picture,
      reasons.map(({ phrase }) => wrap(style, localize(phrase))).join('\n'),
    ]);
  };
  if (lineCount(textOf(candidateEvents.length, chart)) <= linesMax) return textOf(candidateEvents.length, chart);
  // Hide events until the text fits, always reserving one line for the count of hidden events.
  let count = Math.min(candidateEvents.length, Math.max(EVENTS_MIN, 2 * linesMax));
  while (count > EVENTS_MIN && lineCount(textOf(count, '')) > linesMax - Number(count === candidateEvents.length))
    count--;
  return textOf(count, '');
};

/**
 * Formats the summary of what happened in a run, without colours and short enough for an assertion message. Returns ''
 * if there is none.
 */
export const quotedAccount = (account: RunAccount | undefined): string =>
  account === undefined ? '' : accountText(styleFor({}), account, { linesMax: QUOTED_LINES_MAX });

const eventLines = (style: Style, events: readonly AccountEvent[]): readonly string[] => {
  const { red, yellow } = style.colours;
  const marks = { fault: yellow(translate`FAULT`), lost: red(translate`LOST`) };
  const rows = events.map(({ atMs, mark, phrase }) => ({
    time: localize(instant(atMs)),
    mark: mark === undefined ? '' : marks[mark],
    text: localize(phrase),
  }));
  const [timeWidth = 0, markWidth = 0] = (['time', 'mark'] as const).map((name) =>
    Math.max(...rows.map((row) => stringWidth(row[name]))),
  );
  return rows.map(({ time, mark, text }, index) => {
    const shown = time === rows[index - 1]?.time && mark === '' ? '' : time;
    const head = `  ${' '.repeat(timeWidth - stringWidth(shown))}${shown}  ${mark}${' '.repeat(markWidth - stringWidth(mark))}${markWidth === 0 ? '' : '  '}`;
    const hanging = stringWidth(head);
    return (
      head + wrap({ ...style, width: style.width - hanging + 2 }, text).replaceAll('\n', `\n${' '.repeat(hanging)}`)
    );
  });
};
