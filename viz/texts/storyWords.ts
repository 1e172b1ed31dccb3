/** A moment of a story in words: its sentence, and its reason. */
import type { Phrase } from '../../sim/text/phrase.ts';
import type { StoryMoment, StoryValue } from '../model/story/storyMoment.ts';
import { language, number, phrased, text, textOf } from './text.ts';

export interface StoryWords {
  readonly title: string;
  readonly why: string;
}

/** More names than that are counted. */
const NAMES_SHOWN = 5;

export const storyWords = ({ code, values }: Pick<StoryMoment, 'code' | 'values'>): StoryWords => {
  const said = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      { code: '{words}', values: { words: wordsOf(value), count: countOf(value) } },
    ]),
  );
  return { title: capitalised(textOf(`story.${code}`, said)), why: capitalised(textOf(`story.${code}.why`, said)) };
};

/** English verbs go with the number of names, or with the number itself. */
const countOf = (value: StoryValue | undefined): number =>
  Array.isArray(value) ? value.length : typeof value === 'number' ? value : 1;

const wordsOf = (value: StoryValue): string => {
  if (typeof value === 'number') return number(value, Number.isInteger(value) ? 0 : 1);
  if (typeof value === 'string') return value;
  return isNames(value) ? listed(value) : phrased(value);
};

const isNames = (value: Phrase | readonly string[]): value is readonly string[] => Array.isArray(value);

/** `n1, n2 and n3`. */
const listed = (names: readonly string[]): string => {
  const sorted = [...names].sort((left, right) => left.localeCompare(right, language, { numeric: true }));
  if (sorted.length > NAMES_SHOWN)
    return text('story.and', {
      names: sorted.slice(0, NAMES_SHOWN - 2).join(', '),
      count: sorted.length - NAMES_SHOWN + 2,
    });
  return language === 'en' ? new Intl.ListFormat('en-GB', { type: 'conjunction' }).format(sorted) : sorted.join(', ');
};

/** Outcomes begin small, and names of nodes must stay as they are. */
const capitalised = (said: string): string =>
  /^[a-z]+(?:[ ,]|: )/.test(said) ? said.charAt(0).toUpperCase() + said.slice(1) : said;
