/**
 * Tests that the Korean translation is complete. Every message in the sources has a translation with the same
 * placeholders, and no table has unused entries. Korean reports contain no English sentences.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findClaim } from '../../../../scenarios/catalog/claims/index.ts';
import { runClaim } from '../../../../scenarios/catalog/claims/runClaim.ts';
import { claimsText } from '../../../../scenarios/cli/catalog/claimsText.ts';
import { localize, setLanguage, translate } from '../../../../scenarios/node/io/language.ts';
import { runReportText } from '../../../../scenarios/cli/output/runReport.ts';
import { styleFor } from '../../../../scenarios/node/io/tables.ts';
import { scenarios } from '../../../../scenarios/index.ts';
import { causesKorean } from '../../../../scenarios/locale/ko/causes.ts';
import { SENTENCES, korean } from '../../../../scenarios/locale/ko/index.ts';
import { targetsKorean } from '../../../../scenarios/locale/ko/targets.ts';
import { teachesKorean } from '../../../../scenarios/locale/ko/teaches.ts';
import { wordsKorean } from '../../../../scenarios/locale/ko/words.ts';
import { CHECKS } from '../../../../sim/verify/checkRows.ts';
import { CAUSE_WORDS } from '../../../../sim/base/text/causeWords.ts';
import { METRICS } from '../../../../sim/analysis/outcome/metrics.ts';
import { KINDS } from '../../../../sim/fault/kinds.ts';
import { TARGETS } from '../../../../sim/fault/targetRows.ts';
import { targetPhrase } from '../../../../sim/fault/targetPhrase.ts';
import { runScenario } from '../../../../sim/index.ts';
import { ENGLISH } from '../../../../sim/base/text/phrase.ts';
import { readSeed, resolvedScenario } from '../../../simulation/resolvedScenario.ts';
import { messagesInSources } from '../../../support/messagesInSources.ts';

const placesOf = (template: string): readonly string[] =>
  [...new Set([...template.matchAll(/\{(\w+),?(?::[가-힣]+)?\}/g)].map(([, name = '']) => name))].sort();

/** Returns the codes of messages whose Korean and English templates have different placeholders. */
const differing = (
  english: Readonly<Record<string, string>>,
  said: Readonly<Record<string, string | undefined>>,
): readonly string[] =>
  Object.entries(english)
    .filter(([code, template]) => placesOf(template).join() !== placesOf(said[code] ?? '').join())
    .map(([code]) => code);

const sentences = messagesInSources();

/** The descriptions in the tables of invariants, targets, faults, actions and their parameters. */
const FAULT_SENTENCES = [
  ...[...CHECKS, ...TARGETS].flatMap(({ says, of }) => [says, of]),
  ...KINDS.flatMap(({ says, isOver, takes }) => [
    says,
    ...(isOver === null ? [] : [isOver]),
    ...Object.values(takes).flatMap((taken) => [taken.says, ...(taken.unit === undefined ? [] : [taken.unit])]),
  ]),
];

describe('the Korean translation tables', () => {
  test('every message in the sources has a Korean translation', () => {
    expect(sentences.length).toBeGreaterThan(800);
    expect(sentences.filter(({ code }) => korean[code] === undefined)).toEqual([]);
  });

  test('the Korean tables have no unused or duplicate entries', () => {
    const codes = SENTENCES.flatMap((table) => Object.keys(table));
    expect(codes.filter((code, index) => codes.indexOf(code) !== index)).toEqual([]);
    const said = new Set([
      ...sentences.map(({ code }) => code),
      ...Object.keys(wordsKorean),
      ...Object.keys(targetsKorean),
      ...FAULT_SENTENCES,
    ]);
    expect(codes.filter((code) => !said.has(code))).toEqual([]);
  });

  test('each Korean message has the same placeholders as its English original', () => {
    for (const table of SENTENCES)
      expect(differing(Object.fromEntries(Object.keys(table).map((code) => [code, code])), table)).toEqual([]);
    expect(differing(ENGLISH, korean)).toEqual([]);
    expect(differing(CAUSE_WORDS, causesKorean)).toEqual([]);
  });

  test('there is a Korean description for every built-in scenario, and for no other', () => {
    expect(Object.keys(teachesKorean).sort()).toEqual(scenarios.map(({ name }) => name).sort());
  });

  test('every invariant, target, fault, action and parameter has a Korean description', () => {
    expect(FAULT_SENTENCES.filter((one) => korean[one] === undefined)).toEqual([]);
  });

  test('every metric and target role has a Korean translation', () => {
    expect(METRICS.map(({ what }) => what).filter((what) => korean[what] === undefined)).toEqual([]);
    expect(
      TARGETS.map(({ name }) => name).filter((role) => korean[targetPhrase(role)?.code ?? ''] === undefined),
    ).toEqual([]);
  });

  test('no Korean message uses a two-form grammatical particle such as 은(는)', () => {
    expect(
      Object.entries(korean).filter(([, said]) =>
        /은\(는\)|이\(가\)|을\(를\)|과\(와\)|\(으\)로|\(이\)/.test(said ?? ''),
      ),
    ).toEqual([]);
  });
});

/**
 * Matches four or more English words in a row, which count as a sentence. Names and Redis terms are shorter.
 * `englishIn` removes command lines first, because they are not translated.
 */
const ENGLISH_SENTENCE = /(?:\b[a-z']+,? ){3,}[a-z']+\b/g;
const englishIn = (text: string): readonly string[] =>
  text
    .replace(/npx .*/g, '')
    .replace(/\s+/g, ' ')
    .match(ENGLISH_SENTENCE) ?? [];

describe('CLI output in Korean', () => {
  beforeAll(() => setLanguage('ko'));
  afterAll(() => setLanguage('en'));

  test('messages and fault names are translated into Korean, and plain text is unchanged', () => {
    expect(translate`reproduce: ${'npx faultline list'}`).toBe('다시 실행: npx faultline list');
    expect(localize(undefined, 'kill')).toBe('강제 종료');
    expect(localize('OK')).toBe('OK');
  });

  test.each([
    'replication/primary-power-loss',
    'sentinel/primary-isolated',
    'sentinel/register-not-linearizable',
    'cluster/primary-killed',
    'incidents/redis-4561',
  ])('the Korean report of %s contains no English sentence', (name) => {
    const scenario = resolvedScenario(name);
    const text = runReportText(styleFor({ isTTY: false, columns: 400 }), scenario, runScenario(scenario, 1), {
      verbose: true,
    });
    expect(text).toMatch(/[가-힣]/);
    expect(englishIn(text)).toEqual([]);
  });

  test.each([7, 34])(
    'the Korean report of claim %i has no English sentence, although its result data is English',
    (n) => {
      const claim = findClaim(n);
      if (claim === undefined) throw new Error(`there is a claim ${n}`);
      const result = structuredClone(runClaim(claim, readSeed));
      const text = claimsText(styleFor({}), [result], false);
      expect(result.statement).toBe(String(claim.statement));
      expect(text).toMatch(/다시 실행/);
      expect(englishIn(text)).toEqual([]);
    },
  );
});
