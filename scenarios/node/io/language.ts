/**
 * The CLI's output language. Messages are written in English in the source, and translated when printed. JSON, files
 * and suggested commands are the same in every language.
 *
 * Invariant: the language is set before any output and never changes. The system locale is ignored, so a report is the
 * same on every machine unless the user selects another language.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { type SaidValue, said } from '../../../engine/core/said.ts';
import { targetPhrase } from '../../../sim/fault/targetPhrase.ts';
import { type Phrase, type PhraseTable, type Wording, renderMessage } from '../../../sim/base/text/phrase.ts';
import type { PlanEntry, ResolvedScenario } from '../../../sim/model/scenario.ts';
import { describeTarget } from '../../authoring/describeTarget.ts';
import { LABELS } from '../../locale/labels.ts';

const LANGUAGES = ['en', 'ko'] as const;
export type Language = (typeof LANGUAGES)[number];

const VARIABLE = 'FAULTLINE_LANG';
export const LANGUAGE_FLAG = '--lang';

let table: PhraseTable = LABELS;

export const setLanguage = async (language: Language): Promise<void> => {
  table = language === 'ko' ? (await import('../../locale/ko/index.ts')).korean : LABELS;
};

/**
 * Sets the language from `--lang` or FAULTLINE_LANG, and returns the remaining arguments. Arguments after `server` or
 * `--` belong to another program. Rejects with `ConfigError` for an unsupported language.
 */
export const applyLanguageOption = async (
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Promise<readonly string[]> => {
  const end = argv.findIndex((argument) => argument === 'server' || argument === '--');
  const place = argv.findIndex((argument) => argument === LANGUAGE_FLAG || argument.startsWith(`${LANGUAGE_FLAG}=`));
  const isGiven = place >= 0 && (end < 0 || place < end);
  const variable = environment[VARIABLE] ?? '';
  if (!isGiven) {
    if (variable !== '') await setLanguage(parseLanguage(variable, VARIABLE));
    return argv;
  }
  const [argument = '', next = ''] = argv.slice(place);
  const isOne = argument !== LANGUAGE_FLAG;
  await setLanguage(parseLanguage(isOne ? argument.slice(LANGUAGE_FLAG.length + 1) : next, LANGUAGE_FLAG));
  return argv.toSpliced(place, isOne ? 1 : 2);
};

const parseLanguage = (text: string, place: string): Language => {
  const found = LANGUAGES.find((language) => language === text);
  if (found === undefined)
    throw new ConfigError(said`${place}: language '${text}' is not supported; expected one of ${LANGUAGES.join(', ')}`);
  return found;
};

/**
 * Whether the output language is English. Text that has no translation, such as failure patterns, is shown only in
 * English output.
 */
export const isEnglish = (): boolean => table === LABELS;

/** A template tag that translates an inline English message into the output language. */
export const translate = (parts: TemplateStringsArray, ...values: readonly SaidValue[]): string =>
  renderMessage(said(parts, ...values), table);

/**
 * Renders the message `phrase` in the output language. If `phrase` is undefined, translates the fixed text `english`
 * instead, such as a table heading.
 */
export const localize = (phrase: Wording | undefined, english: string = ''): string =>
  escapeControls(phrase === undefined ? (table[english] ?? english) : renderMessage(phrase, table));

/** Matches control characters and Unicode bidirectional formatting characters. */
const CONTROL_CHARACTERS = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/**
 * Escapes untrusted text, so that terminals do not act on its control characters, and CI systems do not run lines that
 * start with `::` or `##[` as commands.
 */
export const escapeControls = (text: string): string =>
  text
    .replace(CONTROL_CHARACTERS, (character) => `\\u{${character.charCodeAt(0).toString(16)}}`)
    .replace(/^(\s*)(?:::|##(?=\[))/gm, (start) => `${start.slice(0, -1)} ${start.slice(-1)}`);

/** Translates an English line of a report, using its structured message in `phrases` if there is one. */
export const localizeLine = (line: string, phrases: Readonly<Record<string, Phrase>>): string =>
  localize(phrases[line], line);

/** Describes the target and parameters of a plan step. */
export const targetText = (entry: PlanEntry): string =>
  describeTarget(
    entry,
    (seconds) => translate`for ${seconds} s`,
    (target) => localize(targetPhrase(target) ?? target),
    (groups) => translate`${groups} groups`,
  );

/** Returns a scenario's description (its `teaches` field) in the output language. */
export const teachesText = ({ name, teaches }: Pick<ResolvedScenario, 'name' | 'teaches'>): string =>
  table[`teaches.${name}`] ?? localize(undefined, teaches);

/** Returns a coverage point's description in the output language. `means` is the English description. */
export const markText = (name: string, means: string): string => table[`mark.${name}`] ?? means;
