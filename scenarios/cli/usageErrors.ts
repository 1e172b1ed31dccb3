/** Converts commander's usage errors, which exist only in English, to translatable messages. */
import { type Sentence, said } from '../../engine/core/said.ts';

/** Patterns of commander's errors, each with a function that builds the translatable message from the captures. */
const USAGE_ERRORS: readonly (readonly [RegExp, (...found: readonly string[]) => Sentence])[] = [
  [
    /^(.+) \(Did you mean (.+)\?\)$/,
    (complaint = '', hint = '') => said`${usageSentence(complaint)} (Did you mean ${hint}?)`,
  ],
  [/^unknown option '(.+)'$/, (option = '') => said`unknown option '${option}'`],
  [/^missing required argument '(.+)'$/, (name = '') => said`missing required argument '${name}'`],
  [/^option '(.+)' argument missing$/, (option = '') => said`option '${option}' argument missing`],
  [
    /^too many arguments.*\. Expected (\d+) arguments? but got (\d+)\.$/,
    (expected = '', given = '') => said`too many arguments: expected at most ${expected}, got ${given}`,
  ],
];

/** Returns the translatable form of a commander error, or the message unchanged if no pattern matches. */
export const usageSentence = (message: string): Sentence => {
  for (const [pattern, sentence] of USAGE_ERRORS) {
    const found = pattern.exec(message);
    if (found !== null) return sentence(...found.slice(1));
  }
  return message;
};
