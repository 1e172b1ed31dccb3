/** Renders the summary of a run or a check, with the same text as on the terminal. */
import type { SummaryLine } from '../../sim/model/results/outcome.ts';
import type { Phrase } from '../../sim/base/text/phrase.ts';
import { element } from '../ui/dom.ts';
import { messageText } from '../texts/text.ts';

const CLASS: Readonly<Record<SummaryLine<string>['tone'], string>> = {
  good: 'good',
  neutral: '',
  warning: 'warn',
  bad: 'bad',
};

/** Renders summary lines. `speak` localises their messages. */
export const summaryView = (
  lines: readonly SummaryLine<string>[],
  speak: (message: Phrase) => string = messageText,
): HTMLElement =>
  element(
    'div',
    { class: 'summary' },
    ...lines.map(({ tone, phrase }) => element('p', { class: CLASS[tone] }, speak(phrase))),
  );
