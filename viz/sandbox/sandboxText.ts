/** The texts of the sandbox in the language of the page. */
import { type Phrase, renderMessage } from '../../sim/base/text/phrase.ts';
import { language, number, text } from '../texts/text.ts';
import { element } from '../ui/dom.ts';
import { english } from './texts/english.ts';
import { korean } from './texts/korean.ts';

type WordsKey = keyof typeof english;

export const sandboxText = (code: WordsKey, values: Phrase['values'] = {}): string =>
  renderMessage({ code, values }, language === 'ko' ? korean : english);

/** Formats a simulated time in seconds. */
export const clockText = (micros: number): string => text('report.seconds', { seconds: number(micros / 1e6, 1) });

/** Creates a button labelled with the sandbox text `code`. */
export const action = (code: WordsKey, pressed: () => void): HTMLButtonElement => {
  const made = element('button', { type: 'button', 'data-action': code }, sandboxText(code));
  made.addEventListener('click', pressed);
  return made;
};
