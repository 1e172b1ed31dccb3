/**
 * Messages with named codes, and their English templates. Reports store the codes, which also identify failures.
 *
 * Invariant: a code and the names of its values never change, but its English text may.
 */
import { type Phrase, type PhraseTable, type Wording, render } from '../../../engine/core/message.ts';
import { Said, type Sentence } from '../../../engine/core/said.ts';
import { ACTIONS } from './actionPhrases.ts';
import { CAUSE_WORDS, causeTable } from './causeWords.ts';
import { COMPARED, FINDINGS } from './checkPhrases.ts';
import { EVIDENCE } from './evidencePhrases.ts';
import { GATE } from './gatePhrases.ts';
import { INSPECTION } from './inspectionPhrases.ts';
import { EXCUSES, FAILURES } from './judgementPhrases.ts';
import { LOSS_CAUSES, LOSS_RULES, LOSS_STEPS } from './lossPhrases.ts';
import { MOMENTS } from './momentPhrases.ts';
import { OUTCOME } from './outcomePhrases.ts';
import { PLAIN } from './plainPhrases.ts';
import { SIZE } from './sizePhrases.ts';
import { STEPS } from './stepPhrases.ts';
import { STEP_OUTCOMES } from './planPhrases.ts';

type Phrases = typeof LOSS_CAUSES &
  typeof LOSS_STEPS &
  typeof LOSS_RULES &
  typeof STEP_OUTCOMES &
  typeof COMPARED &
  typeof FINDINGS &
  typeof EVIDENCE &
  typeof INSPECTION &
  typeof EXCUSES &
  typeof FAILURES &
  typeof MOMENTS &
  typeof JOINED &
  typeof OUTCOME &
  typeof PLAIN &
  typeof SIZE &
  typeof STEPS &
  typeof ACTIONS &
  typeof GATE;

const JOINED = { both: '{first}; {second}', list: '{first}, {second}' } as const;

export const ENGLISH: Phrases = {
  ...LOSS_CAUSES,
  ...LOSS_STEPS,
  ...LOSS_RULES,
  ...STEP_OUTCOMES,
  ...COMPARED,
  ...FINDINGS,
  ...EVIDENCE,
  ...INSPECTION,
  ...EXCUSES,
  ...FAILURES,
  ...MOMENTS,
  ...JOINED,
  ...OUTCOME,
  ...PLAIN,
  ...SIZE,
  ...STEPS,
  ...ACTIONS,
  ...GATE,
};

export type PhraseCode = keyof Phrases;

export type { Phrase, PhraseTable, Wording };

/** The names of the `{placeholders}` in a template. */
type PlaceholderNames<Template extends string> = Template extends `${string}{${infer Name}}${infer Rest}`
  ? PlaceholderName<Name> | PlaceholderNames<Rest>
  : never;
type PlaceholderName<Place extends string> = Place extends `${infer Name}|${string}`
  ? Name
  : Place extends `${infer Name},`
    ? Name
    : Place;
type PlaceholdersOf<Code extends PhraseCode> = PlaceholderNames<Phrases[Code]>;

/** Creates a message from a code and a value for each placeholder, as in `phrase('cause.migrated', { cause })`. */
export const phrase = <Code extends PhraseCode>(
  code: Code,
  ...[values]: [PlaceholdersOf<Code>] extends [never]
    ? []
    : [Readonly<Record<PlaceholdersOf<Code>, string | number | Phrase>>]
): Phrase => ({ code, values: values ?? {} });

const IN_ENGLISH: PhraseTable = { ...ENGLISH, ...causeTable(CAUSE_WORDS) };

/** Renders a message in English, or in the language of `table`. */
export const renderMessage = (message: Wording, table: PhraseTable = IN_ENGLISH): string =>
  render(message, table, IN_ENGLISH);

/** Joins messages without duplicates. The separator is a semicolon, or a comma if `join` is `list`. */
export const joinMessages = (said: readonly Wording[], join: 'both' | 'list' = 'both'): Wording => {
  const [first = '', ...others] = new Map(said.map((wording) => [renderMessage(wording), wording])).values();
  return others.reduce((before, next) => phrase(join, { first: before, second: next }), first);
};

/** Returns the `phrase` field that a report stores next to the English text. A plain string has no such field. */
export const phraseOf = (said: Wording): { readonly phrase?: Phrase } =>
  typeof said === 'string' ? {} : { phrase: said };

/** Indexes the translatable messages in `sentences` by their English text. Plain strings are skipped. */
export const phrasesOf = (sentences: readonly Sentence[]): Readonly<Record<string, Phrase>> =>
  Object.fromEntries(
    sentences.flatMap((sentence) => (sentence instanceof Said ? [[renderMessage(sentence), sentence]] : [])),
  );
