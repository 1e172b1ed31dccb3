/** The summary of a run or a check, as the terminal has it. */
import type { SummaryLine } from '../../sim/outcome/outcome.ts';
import type { Phrase } from '../../sim/text/phrase.ts';
import { element } from '../ui/dom.ts';
import { phrased } from '../texts/text.ts';

const CLASS: Readonly<Record<SummaryLine<string>['tone'], string>> = {
  good: 'good',
  neutral: '',
  warning: 'warn',
  bad: 'bad',
};

/** `speak` renders the messages. */
export const summaryView = (
  lines: readonly SummaryLine<string>[],
  speak: (message: Phrase) => string = phrased,
): HTMLElement =>
  element(
    'div',
    { class: 'summary' },
    ...lines.map(({ tone, phrase }) => element('p', { class: CLASS[tone] }, speak(phrase))),
  );
