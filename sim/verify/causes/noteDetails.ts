/** What notes of the engine say beside their names, in the words in which they say it: a trace has them so. */
import type { Wording } from '../../text/phrase.ts';
import { CAUSE_WORDS, type CauseWord, causePhrase } from '../../text/causeWords.ts';

const PLACE = /\{(\w+)\}/g;

const FORMS: readonly (readonly [word: CauseWord, names: readonly string[], form: RegExp])[] = Object.entries(
  CAUSE_WORDS,
)
  .filter(([word]) => word.startsWith('detail.'))
  .map(([word, words]) => [
    word as CauseWord,
    [...words.matchAll(PLACE)].map(([, name = '']) => name),
    new RegExp(`^${words.replace(PLACE, '(\\w+)')}$`),
  ]);

/** Other words are the engine's own in every language: an error of a socket, an address. */
export const noteDetail = (detail: string): Wording => {
  for (const [word, names, form] of FORMS) {
    const found = form.exec(detail);
    if (found !== null)
      return causePhrase(word, Object.fromEntries(names.map((name, index) => [name, found[index + 1] ?? ''])));
  }
  return detail;
};
