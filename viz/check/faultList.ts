/** Lists the faults of a check, as on the terminal. Clicking a fault opens its worst run. */
import {
  type FaultLine,
  type HarmCell,
  bySubject,
  closingSentences,
  faultLines,
  withoutLine,
} from '../../scenarios/check/summary/faultLines.ts';
import type { CheckDocument } from '../../scenarios/check/checkDocument.ts';
import type { CheckRow } from '../../scenarios/check/table.ts';
import type { Localize } from '../texts/localizer.ts';
import { text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';

const CLASS = { neutral: '', warning: 'warn', bad: 'bad' } as const;

/** Renders a labelled impact of a fault, such as `Data lost: the last 0.2 s`. */
export const harmView = (label: string, { words, tone }: HarmCell, localize: Localize): HTMLElement =>
  element(
    'span',
    { class: 'harm' },
    element('small', {}, `${label}:`),
    ' ',
    element('span', { class: CLASS[tone] }, localize(words)),
    ' ',
  );

export const faultList = (
  { report, topology }: CheckDocument,
  watch: (row: CheckRow) => void,
  localize: Localize,
): readonly HTMLElement[] => {
  const lines = faultLines(report, topology);
  const lineView = ({ events, marks, lost, fail, rows: [worst] }: FaultLine): HTMLElement => {
    const made = element(
      'button',
      { type: 'button', class: 'fault-line' },
      element(
        'span',
        { class: 'fault-events' },
        [localize(events), ...marks.map((mark) => `(${localize(mark)})`)].join(' '),
      ),
      ' ',
      harmView(text('check.lost'), lost, localize),
      harmView(text('check.fail'), fail, localize),
    );
    made.addEventListener('click', () => watch(worst));
    return element('li', {}, made);
  };
  const closing = closingSentences(withoutLine(report.faults, lines), report, topology);
  return [
    ...bySubject(lines).flatMap((own) => [
      element('h3', {}, localize(own[0].subject)),
      element('ul', { class: 'fault-list' }, ...own.map(lineView)),
    ]),
    ...closing.map((sentence) => element('p', { class: 'survived' }, localize(sentence))),
  ];
};
