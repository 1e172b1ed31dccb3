/**
 * The language that the command speaks. Everything is written in English where it is said, and put into other words
 * where it is printed; JSON, files and commands to type are the same in every language.
 *
 * Always holds: the language is settled before the first word is printed, and stays. The locale does not decide: a
 * report is the same on every machine unless somebody asks for another language.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { type SaidValue, said } from '../../../engine/core/said.ts';
import { targetPhrase } from '../../../sim/fault/targetWords.ts';
import { type Phrase, type PhraseTable, type Wording, inWords } from '../../../sim/text/phrase.ts';
import type { PlanEntry, ResolvedScenario } from '../../../sim/scenario.ts';
import { describeTarget } from '../../authoring/describeEntry.ts';
import { LABELS } from '../../locale/labels.ts';

const LANGUAGES = ['en', 'ko'] as const;
export type Language = (typeof LANGUAGES)[number];

const VARIABLE = 'FAULTLINE_LANG';
export const LANGUAGE_FLAG = '--lang';

let table: PhraseTable = LABELS;

export const speak = async (language: Language): Promise<void> => {
  table = language === 'ko' ? (await import('../../locale/ko/index.ts')).korean : LABELS;
};

/**
 * Speaks the language that the arguments or the environment ask for, and answers with the other arguments. What stands
 * behind `server` or `--` belongs to another program. Rejects with `ConfigError` for a language that is not spoken.
 */
export const settleLanguage = async (
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Promise<readonly string[]> => {
  const end = argv.findIndex((argument) => argument === 'server' || argument === '--');
  const place = argv.findIndex((argument) => argument === LANGUAGE_FLAG || argument.startsWith(`${LANGUAGE_FLAG}=`));
  const isGiven = place >= 0 && (end < 0 || place < end);
  const variable = environment[VARIABLE] ?? '';
  if (!isGiven) {
    if (variable !== '') await speak(parseLanguage(variable, VARIABLE));
    return argv;
  }
  const [argument = '', next = ''] = argv.slice(place);
  const isOne = argument !== LANGUAGE_FLAG;
  await speak(parseLanguage(isOne ? argument.slice(LANGUAGE_FLAG.length + 1) : next, LANGUAGE_FLAG));
  return argv.toSpliced(place, isOne ? 1 : 2);
};

const parseLanguage = (text: string, place: string): Language => {
  const found = LANGUAGES.find((language) => language === text);
  if (found === undefined)
    throw new ConfigError(said`${place}: language '${text}' is not supported; expected one of ${LANGUAGES.join(', ')}`);
  return found;
};

/** Words that are made of English ones, as patterns are, say nothing in another language. */
export const isEnglish = (): boolean => table === LABELS;

/** say`${count} of ${total} failed`: the sentence in the language that is spoken. */
export const say = (parts: TemplateStringsArray, ...values: readonly SaidValue[]): string =>
  inWords(said(parts, ...values), table);

/** What a report has as a phrase. `english`: where it has none, or a word of a closed set, such as a state. */
export const worded = (phrase: Wording | undefined, english: string = ''): string =>
  shown(phrase === undefined ? (table[english] ?? english) : inWords(phrase, table));

/** Control characters, and those that turn the direction of what follows. */
const OBEYED = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/**
 * Text of others as it is written: neither a terminal nor a CI system, which reads `::` at the start of a line, does
 * what it says.
 */
export const shown = (text: string): string =>
  text
    .replace(OBEYED, (character) => `\\u{${character.charCodeAt(0).toString(16)}}`)
    .replace(/^(\s*)(?:::|##(?=\[))/gm, (start) => `${start.slice(0, -1)} ${start.slice(-1)}`);

/** A line whose phrase, if it has one, stands in a table of all such lines. */
export const inTheirWords = (line: string, phrases: Readonly<Record<string, Phrase>>): string =>
  worded(phrases[line], line);

/** What an entry of a plan is aimed at, with its parameters. */
export const targetText = (entry: PlanEntry): string =>
  describeTarget(
    entry,
    (seconds) => say`for ${seconds} s`,
    (target) => worded(targetPhrase(target) ?? target),
    (groups) => say`${groups} groups`,
  );

/** In English the scenario says it itself. */
export const teachesText = ({ name, teaches }: Pick<ResolvedScenario, 'name' | 'teaches'>): string =>
  table[`teaches.${name}`] ?? worded(undefined, teaches);

/** A state that a search looks for. */
export const markText = (name: string, means: string): string => table[`mark.${name}`] ?? means;
