/** A step as two messages: what happened, and a detail or reason. */
import { type Phrase, phrase } from '../text/phrase.ts';
import { duration } from '../text/wording.ts';
import type { ExplanationStep, StepValue } from './step.ts';

export interface StepPhrases {
  readonly title: Phrase;
  readonly reason: Phrase;
}

/** Of more names, only the first `NAMES_SHOWN` are listed. */
const NAMES_MAX = 5;
const NAMES_SHOWN = 3;

export const stepPhrases = ({ code, values }: Pick<ExplanationStep, 'code' | 'values'>): StepPhrases => {
  const shown = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, wordsOf(name, value)]));
  return { title: { code: `story.${code}`, values: shown }, reason: { code: `story.${code}.why`, values: shown } };
};

const wordsOf = (name: string, value: StepValue): string | number | Phrase => {
  if (typeof value === 'number') return name.endsWith('Ms') ? duration(value) : value;
  return isNames(value) ? { code: '{names}', values: { names: listed(value), count: value.length } } : value;
};

const isNames = (value: StepValue): value is readonly string[] => Array.isArray(value);

const listed = (names: readonly string[]): string | Phrase => {
  if (names.length > NAMES_MAX)
    return phrase('list.more', { names: names.slice(0, NAMES_SHOWN).join(', '), count: names.length - NAMES_SHOWN });
  const last = names.at(-1) ?? '';
  return names.length < 2 ? last : phrase('story.and', { names: names.slice(0, -1).join(', '), last });
};
