/**
 * Tests that the web UI is fully translated: all languages have the same keys and placeholders, every lesson has all
 * its texts, and no source file hard-codes visible text.
 */
import { describe, expect, test } from 'vitest';
import { scenarios } from '../../../../scenarios/index.ts';
import { lessons } from '../../../../scenarios/catalog/lessons/index.ts';
import { LESSON_FIGURES } from '../../../../scenarios/catalog/lessons/lesson.ts';
import { ENGLISH } from '../../../../sim/base/text/phrase.ts';
import { causesKorean } from '../../../../scenarios/locale/ko/causes.ts';
import { CAUSE_WORDS } from '../../../../sim/base/text/causeWords.ts';
import { gateKorean } from '../../../../scenarios/locale/ko/gate.ts';
import { korean } from '../../../../scenarios/locale/ko/index.ts';
import { operatedKorean } from '../../../../scenarios/locale/ko/outcome.ts';
import { phrasesKorean } from '../../../../scenarios/locale/ko/phrases.ts';
import { sentencesEnglish } from '../../../../viz/texts/sentencesEnglish.ts';
import { sentencesKorean } from '../../../../viz/texts/sentencesKorean.ts';
import { teachesKorean } from '../../../../scenarios/locale/ko/teaches.ts';
import { english as sandboxEnglish } from '../../../../viz/sandbox/texts/english.ts';
import { korean as sandboxKorean } from '../../../../viz/sandbox/texts/korean.ts';
import { boardEnglish } from '../../../../viz/texts/boardEnglish.ts';
import { checkEnglish } from '../../../../viz/texts/checkEnglish.ts';
import { teachingEnglish } from '../../../../viz/texts/teachingEnglish.ts';
import { timelineEnglish } from '../../../../viz/texts/timelineEnglish.ts';
import { english } from '../../../../viz/texts/english.ts';
import { LESSON_EXHIBITS } from '../../../../scenarios/catalog/lessons/exhibits.ts';
import { lessonsEnglish } from '../../../../viz/texts/lessonsEnglish.ts';
import { lessonsKorean } from '../../../../viz/texts/lessonsKorean.ts';
import { courseEnglish } from '../../../../viz/texts/courseEnglish.ts';
import { storyEnglish } from '../../../../viz/texts/storyEnglish.ts';
import { toolsEnglish } from '../../../../viz/texts/toolsEnglish.ts';
import { TABLES, textOf } from '../../../../viz/texts/text.ts';

/** The English table for inline messages, each of which uses its English text as its code. */
const OPERATED = Object.fromEntries(Object.keys(operatedKorean).map((code) => [code, code]));

const placesOf = (template: string): readonly string[] =>
  [...template.matchAll(/\{(\w+),?(?::[가-힣]+)?\}/g)].map(([, name = '']) => name).sort();

describe("the web UI's translation tables", () => {
  test('each language has the same keys, in the same order, and no empty text', () => {
    expect(Object.keys(TABLES.ko)).toEqual(Object.keys(TABLES.en));
    for (const table of Object.values(TABLES))
      expect(Object.entries(table).filter(([, said]) => said.trim() === '')).toEqual([]);
  });

  test('each text has the same placeholders in every language', () => {
    const differing = Object.entries(TABLES.en).filter(
      ([key, template]) => placesOf(template).join() !== placesOf(TABLES.ko[key as keyof typeof TABLES.ko]).join(),
    );
    expect(differing.map(([key]) => key)).toEqual([]);
  });

  test('no key appears in two text tables, where one would hide the other', () => {
    const keys = [
      english,
      courseEnglish,
      lessonsEnglish,
      toolsEnglish,
      storyEnglish,
      boardEnglish,
      timelineEnglish,
      checkEnglish,
      teachingEnglish,
    ].flatMap((table) => Object.keys(table));
    expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
  });

  test('Korean texts use one word for each term, as listed in CONTRIBUTING.md', () => {
    const all = [
      TABLES.ko,
      lessonsKorean,
      sandboxKorean,
      sentencesKorean,
      phrasesKorean,
      causesKorean,
      gateKorean,
      teachesKorean,
    ];
    const avoided = /분할|파티션|이야기|죽|머신|장애 조치|(?:승인|확인)된 쓰기/;
    expect(all.flatMap((table) => Object.values(table)).filter((said) => avoided.test(String(said)))).toEqual([]);
    // A text may use a synonym only alongside the preferred term, to explain it.
    const texts = [...all, korean].flatMap((table) => Object.values(table).map(String));
    expect(texts.filter((said) => /레플리카|슬레이브/.test(said) && !said.includes('복제본'))).toEqual([]);
    expect(texts.filter((said) => said.includes('마스터') && !said.includes('프라이머리'))).toEqual([]);
  });

  test('the Korean translation of every longer text contains Hangul', () => {
    const sentences = Object.entries(TABLES.en)
      .filter(([, said]) => (said.replace(/\{\w+(?::[가-힣]+)?\}/g, '').match(/[A-Za-z]{2,}/g) ?? []).length > 4)
      .map(([key]) => key);
    expect(sentences.length).toBeGreaterThan(100);
    expect(sentences.filter((key) => !/[가-힣]/.test(TABLES.ko[key as keyof typeof TABLES.ko]))).toEqual([]);
  });
});

/** The translation tables outside `TABLES`, each as its name, its English table and its Korean table. */
const APART: readonly (readonly [string, Readonly<Record<string, string>>, Readonly<Record<string, string>>])[] = [
  ['sentences', sentencesEnglish, sentencesKorean],
  ['lessons', lessonsEnglish, lessonsKorean],
  ['the sandbox', sandboxEnglish, sandboxKorean],
  ['causes', CAUSE_WORDS, causesKorean],
  ['phrases', { ...ENGLISH, ...OPERATED }, { ...phrasesKorean, ...gateKorean }],
];
/** Prefixes of templates that need no translation, because they contain only placeholders and symbols. */
const NO_WORDS: readonly string[] = ['{sentence}', '+odown {name}'];

describe.each(APART)('the translation table of %s', (_name, english, korean) => {
  test('the English and Korean tables have the same keys and placeholders', () => {
    expect(Object.keys(korean).sort()).toEqual(Object.keys(english).sort());
    const differing = Object.entries(english).filter(
      ([key, template]) => placesOf(template).join() !== placesOf(korean[key] ?? '').join(),
    );
    expect(differing.map(([key]) => key)).toEqual([]);
  });

  test('the Korean table has no untranslated English text', () => {
    const left = Object.entries(korean).filter(
      ([, said]) =>
        /[A-Za-z]{2,}/.test(said.replace(/\{\w+(?::[가-힣]+)?\}/g, '')) &&
        !/[가-힣]/.test(said) &&
        !NO_WORDS.some((part) => said.startsWith(part)),
    );
    expect(left).toEqual([]);
    expect(Object.values(korean).filter((said) => /[가-힣]/.test(said)).length).toBeGreaterThan(15);
  });
});

test('there is a Korean description for every built-in scenario, and for no other', () => {
  expect(Object.keys(teachesKorean).sort()).toEqual(scenarios.map(({ name }) => name).sort());
  expect(Object.entries(teachesKorean).filter(([, said]) => !/[가-힣]/.test(said))).toEqual([]);
});

describe('the lessons', () => {
  test.each(lessons.map((lesson) => [lesson.name, lesson] as const))(
    'the lesson %s has all its texts, and no unused text',
    (name, lesson) => {
      const wanted = [
        'title',
        'about',
        'intro',
        'question',
        'reveal',
        'change',
        'a',
        'b',
        'conclusion',
        'task',
        'hint',
        ...(lesson.change.kind === 'variant' || lesson.change.directive.includes('monitor') ? ['variant'] : []),
        ...(LESSON_EXHIBITS[name]?.['closing'] === undefined ? [] : ['closing']),
        ...lesson.steps.map(({ key }) => `step.${key}`),
        ...lesson.prediction.options.map((option) => `option.${option}`),
      ].map((part) => `lesson.${name}.${part}`);
      expect(
        Object.keys({ ...TABLES.en, ...lessonsEnglish })
          .filter((key) => key.startsWith(`lesson.${name}.`))
          .sort(),
      ).toEqual(wanted.sort());
    },
  );

  test('every lesson metric has a label', () => {
    // `unavailable` needs no label, because downtime is shown as one row for each of its parts.
    for (const figure of LESSON_FIGURES.filter((name) => name !== 'unavailable'))
      expect(textOf(`figure.${figure}`)).not.toBe('');
  });
});

const sources: Readonly<Record<string, string>> = import.meta.glob(
  ['../../../../viz/**/*.ts', '!**/{texts,model,bundling}/**'],
  { query: '?raw', import: 'default', eager: true },
);

/** Returns the arguments of the call whose opening parenthesis is just before the index `from`. */
const argumentsAt = (source: string, from: number): readonly string[] => {
  const parts: string[] = [];
  let depth = 0;
  let start = from;
  for (let at = from; at < source.length; at++) {
    const here = source.charAt(at);
    if (depth === 0 && (here === ',' || here === ')')) {
      parts.push(source.slice(start, at).trim());
      start = at + 1;
      if (here === ')') return parts;
    } else if ('([{'.includes(here)) depth++;
    else if (')]}'.includes(here)) depth--;
  }
  return parts;
};

/** Sizes and names of keyboard keys, which are the same in every language. */
const SAME_EVERYWHERE: readonly string[] = ['20GB', '30MB/s', 'Esc', 'Tab'];
const WORDS = /[A-Za-z]{2,}/;
/**
 * Matches user-facing prose: several words, or a capitalised word. It does not match names of CSS classes, types or
 * kinds.
 */
const PROSE = /^[A-Z][a-z]+(?: |$|[.…!?])|[a-z]{2,} [a-z]+ [a-z]{2,}|[a-z][.!?…]$/;
const ATTRIBUTES_SAID = /(?:'aria-label'|\btitle|\bplaceholder): (?:'([^'\n]*)'|`([^`]*)`)/g;
const CONTENTS_SAID = /textContent = (?:'([^'\n]*)'|`([^`]*)`)/g;

const unfilled = (template: string): string => template.replace(/\$\{[^}]*\}/g, '');

const complaintsIn = (path: string, source: string): readonly string[] => {
  const code = source.replace(/\/\*[\s\S]*?\*\/|(?<!:)\/\/.*$/gm, '');
  const complaints = new Set<string>();
  const complain = (said: string): void => {
    if (!SAME_EVERYWHERE.includes(said)) complaints.add(`${path}: '${said}' stands in no table of texts`);
  };
  for (const { 0: opening, 1: name, index } of code.matchAll(/\b(element|button|Option)\(/g)) {
    const children = argumentsAt(code, index + opening.length).slice(
      name === 'element' ? 2 : 0,
      name === 'Option' ? 1 : undefined,
    );
    for (const child of children) {
      const literal = /^(?:'([^'\n]*)'|`([^`]*)`)$/.exec(child);
      if (literal !== null && WORDS.test(unfilled(literal[1] ?? literal[2] ?? '')))
        complain(literal[1] ?? literal[2] ?? '');
      for (const [, said = ''] of child.matchAll(/'([^'\n]*)'/g)) if (PROSE.test(said)) complain(said);
    }
  }
  for (const [, plain, template] of [...code.matchAll(ATTRIBUTES_SAID), ...code.matchAll(CONTENTS_SAID)]) {
    if (WORDS.test(unfilled(plain ?? template ?? ''))) complain(plain ?? template ?? '');
  }
  return [...complaints];
};

describe("the web UI's source files", () => {
  test('the scan for hard-coded text finds the source files and detects untranslated strings', () => {
    expect(Object.keys(sources).length).toBeGreaterThan(25);
    expect(complaintsIn('x', "element('p', {}, 'Hello there')")).toHaveLength(1);
    expect(complaintsIn('x', "element('p', {}, isDone ? 'It is done.' : text('page.run'))")).toHaveLength(1);
    expect(complaintsIn('x', "element('p', { class: 'quiet', title: 'hello' }, text('page.run'))")).toHaveLength(1);
    expect(complaintsIn('x', 'element("p", {}, `${count} of them`)')).toHaveLength(1);
    expect(complaintsIn('x', "status.textContent = 'Running…'")).toHaveLength(1);
    expect(complaintsIn('x', "element('p', { class: 'quiet' }, text('page.run'), '–')")).toEqual([]);
  });

  test('no source file of the web UI shows text that is not in a translation table', () => {
    expect(Object.entries(sources).flatMap(([path, source]) => complaintsIn(path, source))).toEqual([]);
  });
});
