/** What the parser of the command line complains about, as sentences: it has them in English alone. */
import { type Sentence, said } from '../../engine/core/said.ts';

/** `hint`: what it may have been meant to be. */
const COMPLAINTS: readonly (readonly [RegExp, (...found: readonly string[]) => Sentence])[] = [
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

/** As it is where nothing here knows it. */
export const usageSentence = (message: string): Sentence => {
  for (const [pattern, sentence] of COMPLAINTS) {
    const found = pattern.exec(message);
    if (found !== null) return sentence(...found.slice(1));
  }
  return message;
};
