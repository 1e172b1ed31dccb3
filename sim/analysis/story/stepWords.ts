/**
 * Renders an explanation step as three messages: a title, a detail or reason, and a clause. The clause exists for
 * faults, so that another sentence can name the fault as a cause.
 */
import { type Phrase, type Wording, joinMessages, phrase } from '../../base/text/phrase.ts';
import { duration } from '../../base/text/formatValues.ts';
import { plainReason } from './plainReason.ts';
import type { ExplanationStep, StepValue } from '../../model/results/explanation.ts';

export interface StepPhrases {
  readonly title: Phrase;
  readonly reason: Phrase;
  readonly clause: Phrase;
}

/** The most names that are listed in full. A longer list shows only the first `NAMES_SHOWN`. */
const NAMES_MAX = 5;
const NAMES_SHOWN = 3;

export const stepPhrases = ({ code, values }: Pick<ExplanationStep, 'code' | 'values'>): StepPhrases => {
  const shown = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, formatValue(name, value)]));
  const of = (suffix: string): Phrase => ({ code: `story.${code}${suffix}`, values: shown });
  return { title: of(''), reason: plainReason(code, shown) ?? of('.why'), clause: of('.past') };
};

export const sentences = (parts: readonly Wording[]): Wording =>
  parts.reduce((first, second) => phrase('why.sentences', { first, second }));

export const sentenceOf = (step: Pick<ExplanationStep, 'code' | 'values'>): Phrase => {
  const { title, reason } = stepPhrases(step);
  return phrase('why.sentences', { first: title, second: reason });
};

const formatValue = (name: string, value: StepValue): string | number | Phrase => {
  if (typeof value === 'number') return name.endsWith('Ms') ? duration(value) : value;
  return isNames(value) ? namesPhrase(value) : value;
};

const isNames = (value: StepValue): value is readonly string[] => Array.isArray(value);

/** Formats a list of names, as in `a, b and c`. */
export const namesPhrase = (names: readonly Wording[], max: number = NAMES_MAX): Phrase => {
  const last = names.at(-1) ?? '';
  const listed =
    names.length > max
      ? phrase('list.more', {
          names: joinMessages(names.slice(0, NAMES_SHOWN), 'list'),
          count: names.length - NAMES_SHOWN,
        })
      : phrase('story.and', { names: joinMessages(names.slice(0, -1), 'list'), last });
  return { code: '{names}', values: { names: names.length < 2 ? last : listed, count: names.length } };
};

/** Returns whether all clients have default names such as `C1`. Such clients are counted instead of named. */
export const areNumbered = (names: readonly string[]): boolean => names.every((name) => /^C\d+$/.test(name));

export const clientsPhrase = (names: readonly string[]): Phrase =>
  areNumbered(names) ? phrase('story.clients', { count: names.length }) : namesPhrase(names);
