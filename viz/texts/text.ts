/**
 * Localises the web UI: `text('key', values)`. There is one table per language, all with the same keys. Redis's own
 * event names, commands and replies are not translated.
 *
 * Invariant: the language is chosen before the first text is requested and never changes. Switching language reloads
 * the page.
 */
import { causesKorean } from '../../scenarios/locale/ko/causes.ts';
import { phrasesKorean } from '../../scenarios/locale/ko/phrases.ts';
import { teachesKorean } from '../../scenarios/locale/ko/teaches.ts';
import { causeTable } from '../../sim/base/text/causeWords.ts';
import { type Phrase, type PhraseTable, type Wording, renderMessage } from '../../sim/base/text/phrase.ts';
import { boardEnglish } from './boardEnglish.ts';
import { boardKorean } from './boardKorean.ts';
import { checkEnglish } from './checkEnglish.ts';
import { checkKorean } from './checkKorean.ts';
import { english } from './english.ts';
import { korean } from './korean.ts';
import type { Language } from './language.ts';
import { courseEnglish } from './courseEnglish.ts';
import { courseKorean } from './courseKorean.ts';
import { storyEnglish } from './storyEnglish.ts';
import { storyKorean } from './storyKorean.ts';
import { teachingEnglish } from './teachingEnglish.ts';
import { teachingKorean } from './teachingKorean.ts';
import { timelineEnglish } from './timelineEnglish.ts';
import { timelineKorean } from './timelineKorean.ts';
import { toolsEnglish } from './toolsEnglish.ts';
import { toolsKorean } from './toolsKorean.ts';

export type TextKey =
  | keyof typeof english
  | keyof typeof courseEnglish
  | keyof typeof checkEnglish
  | keyof typeof teachingEnglish
  | keyof typeof toolsEnglish
  | keyof typeof timelineEnglish
  | keyof typeof storyEnglish
  | keyof typeof boardEnglish;

/** The supported languages with their native names, for the language selector. */
export const LANGUAGES: readonly (readonly [Language, string])[] = [
  ['en', 'English'],
  ['ko', '한국어'],
];

export const TABLES: Readonly<Record<Language, Readonly<Record<TextKey, string>>>> = {
  en: {
    ...english,
    ...courseEnglish,
    ...toolsEnglish,
    ...storyEnglish,
    ...boardEnglish,
    ...timelineEnglish,
    ...checkEnglish,
    ...teachingEnglish,
  },
  ko: {
    ...korean,
    ...courseKorean,
    ...toolsKorean,
    ...storyKorean,
    ...boardKorean,
    ...timelineKorean,
    ...checkKorean,
    ...teachingKorean,
  },
};

const STORAGE_KEY = 'faultline.language';

const isLanguage = (value: string | null): value is Language => LANGUAGES.some(([language]) => language === value);

/** Returns the language saved in local storage, or null if there is none or storage is blocked. */
const remembered = (): string | null => {
  try {
    return localStorage.getItem(STORAGE_KEY);
  } catch {
    return null;
  }
};

/** Returns the language from the URL, else the user's last choice, else the browser's language. */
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

/**
 * Renders a message in the chosen language. Falls back to `english` if the message is missing, as in reports from
 * earlier builds.
 */
export const messageText = (message: Wording | undefined, english: string = ''): string =>
  renderMessage(message ?? english, TABLE);

export const text = (code: TextKey, values: Phrase['values'] = {}): string => messageText({ code, values });

/** Like `text`, for keys built from data, such as lesson or state names. Throws if the key is unknown. */
export const textOf = (key: string, values: Phrase['values'] = {}): string => {
  if (!Object.hasOwn(TABLES.en, key)) throw new Error(`unknown text key: ${key}`);
  return text(key as TextKey, values);
};

/** Returns a scenario's localised description, falling back to the given English text. */
export const scenarioDescription = (name: string, said: string): string =>
  language === 'ko' ? (teachesKorean[name] ?? said) : said;

/** Formats a number with thousands separators and `digits` decimal places. */
export const number = (value: number, digits: number = 0): string =>
  new Intl.NumberFormat(language, { minimumFractionDigits: digits, maximumFractionDigits: digits }).format(value);

/** Fills in the texts of the HTML elements marked with `data-text` or `data-label`. */
export const translatePage = (): void => {
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll<HTMLElement>('[data-text]'))
    element.textContent = textOf(element.dataset['text'] ?? '');
  for (const element of document.querySelectorAll<HTMLElement>('[data-label]')) {
    element.setAttribute('aria-label', textOf(element.dataset['label'] ?? ''));
  }
};

/** Saves the chosen language and reloads the page in it. */
export const setLanguage = (chosen: string): void => {
  try {
    localStorage.setItem(STORAGE_KEY, chosen);
  } catch {
    // Storage is optional, since the URL also carries the language.
  }
  const address = new URL(location.href);
  address.searchParams.set('lang', chosen);
  // Reload the same history entry, whose state has a lesson's answer.
  history.replaceState(history.state, '', address);
  location.reload();
};

/** Creates the language selector. */
export const languageSwitch = (): HTMLSelectElement => {
  const made = document.createElement('select');
  made.setAttribute('aria-label', text('page.language'));
  for (const [value, name] of LANGUAGES) {
    const option = new Option(name, value, value === language, value === language);
    option.lang = value;
    made.append(option);
  }
  made.addEventListener('change', () => setLanguage(made.value));
  return made;
};
