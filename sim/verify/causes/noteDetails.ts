/** Converts the English `detail` text of instrumentation events, as stored in traces, to localisable messages. */
import type { Wording } from '../../base/text/phrase.ts';
import { CAUSE_WORDS, type CauseWord, causePhrase } from '../../base/text/causeWords.ts';

const PLACEHOLDER = /\{(\w+)\}/g;

const FORMS: readonly (readonly [word: CauseWord, names: readonly string[], form: RegExp])[] = Object.entries(
  CAUSE_WORDS,
)
  .filter(([word]) => word.startsWith('detail.'))
  .map(([word, words]) => [
    word as CauseWord,
    [...words.matchAll(PLACEHOLDER)].map(([, name = '']) => name),
    new RegExp(`^${words.replace(PLACEHOLDER, '(\\w+)')}$`),
  ]);

/** Returns the message for a known detail. Other text, such as a socket error or an address, is returned unchanged. */
export const noteDetail = (detail: string): Wording => {
  for (const [word, names, form] of FORMS) {
    const found = form.exec(detail);
    if (found !== null)
      return causePhrase(word, Object.fromEntries(names.map((name, index) => [name, found[index + 1] ?? ''])));
  }
  return detail;
};
