/**
 * What people read on the page, in their language: `text('key', values)`. One table a language, all with the same keys;
 * what Redis itself says (event names, commands, replies) is in no table and stays as it is.
 *
 * Always holds: the language is settled before the first text is asked for and stays for the life of the page; another
 * one is a new load of the same address.
 */
import { causesKorean } from '../../scenarios/locale/ko/causes.ts';
import { phrasesKorean } from '../../scenarios/locale/ko/phrases.ts';
import { teachesKorean } from '../../scenarios/locale/ko/teaches.ts';
import { causeTable } from '../../sim/text/causeWords.ts';
import { type Phrase, type PhraseTable, type Wording, inWords } from '../../sim/text/phrase.ts';
import { boardEnglish } from './boardEnglish.ts';
import { boardKorean } from './boardKorean.ts';
import { english } from './english.ts';
import { korean } from './korean.ts';
import type { Language } from './language.ts';
import { courseEnglish } from './courseEnglish.ts';
import { courseKorean } from './courseKorean.ts';
import { storyEnglish } from './storyEnglish.ts';
import { storyKorean } from './storyKorean.ts';
import { timelineEnglish } from './timelineEnglish.ts';
import { timelineKorean } from './timelineKorean.ts';
import { useEnglish } from './useEnglish.ts';
import { useKorean } from './useKorean.ts';

export type TextKey =
  | keyof typeof english
  | keyof typeof courseEnglish
  | keyof typeof useEnglish
  | keyof typeof timelineEnglish
  | keyof typeof storyEnglish
  | keyof typeof boardEnglish;

/** Each in its own language, for the switch. */
export const LANGUAGES: readonly (readonly [Language, string])[] = [
  ['en', 'English'],
  ['ko', '한국어'],
];

export const TABLES: Readonly<Record<Language, Readonly<Record<TextKey, string>>>> = {
  en: { ...english, ...courseEnglish, ...useEnglish, ...storyEnglish, ...boardEnglish, ...timelineEnglish },
  ko: { ...korean, ...courseKorean, ...useKorean, ...storyKorean, ...boardKorean, ...timelineKorean },
};

const REMEMBERED = 'faultline.language';

const isLanguage = (value: string | null): value is Language => LANGUAGES.some(([language]) => language === value);

/** The browser may keep nothing from one page to the next, or forbid to ask. */
const remembered = (): string | null => {
  try {
    return localStorage.getItem(REMEMBERED);
  } catch {
    return null;
  }
};

/** The link decides, then what was chosen last, then the browser. */
const chosenLanguage = (): Language => {
  if (typeof location === 'undefined') return 'en';
  const asked = new URLSearchParams(location.search).get('lang');
  if (isLanguage(asked)) return asked;
  const before = remembered();
  if (isLanguage(before)) return before;
  return navigator.language.startsWith('ko') ? 'ko' : 'en';
};

export const language: Language = chosenLanguage();

/** The templates of the web UI and of reports, in the chosen language. */
const TABLE: PhraseTable =
  language === 'ko' ? { ...phrasesKorean, ...causeTable(causesKorean), ...TABLES.ko } : TABLES.en;

/** A message in the chosen language; `english` if there is none, as in a report of an earlier build. */
export const phrased = (message: Wording | undefined, english: string = ''): string =>
  inWords(message ?? english, TABLE);

export const text = (code: TextKey, values: Phrase['values'] = {}): string => phrased({ code, values });

/** For keys that are put together from data: lessons, names of states. Throws when no table has it. */
export const textOf = (key: string, values: Phrase['values'] = {}): string => {
  if (!Object.hasOwn(TABLES.en, key)) throw new Error(`unknown text key: ${key}`);
  return text(key as TextKey, values);
};

/** What a scenario teaches; `said` in its own words. */
export const teachesOf = (name: string, said: string): string =>
  language === 'ko' ? (teachesKorean[name] ?? said) : said;

/** A whole number with separators, or one with so many digits behind the point. */
export const number = (value: number, digits: number = 0): string =>
  new Intl.NumberFormat(language, { minimumFractionDigits: digits, maximumFractionDigits: digits }).format(value);

/** Puts the texts into what the page's HTML marks by `data-text` and `data-label`. */
export const translatePage = (): void => {
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll<HTMLElement>('[data-text]'))
    element.textContent = textOf(element.dataset['text'] ?? '');
  for (const element of document.querySelectorAll<HTMLElement>('[data-label]')) {
    element.setAttribute('aria-label', textOf(element.dataset['label'] ?? ''));
  }
};

/** Loads the same address anew in another language, and remembers it. */
export const speak = (chosen: string): void => {
  try {
    localStorage.setItem(REMEMBERED, chosen);
  } catch {
    // The link says it too.
  }
  const address = new URL(location.href);
  address.searchParams.set('lang', chosen);
  location.assign(address);
};

/** A select of the languages. */
export const languageSwitch = (): HTMLSelectElement => {
  const made = document.createElement('select');
  made.setAttribute('aria-label', text('page.language'));
  for (const [value, name] of LANGUAGES) {
    const option = new Option(name, value, value === language, value === language);
    option.lang = value;
    made.append(option);
  }
  made.addEventListener('change', () => speak(made.value));
  return made;
};
