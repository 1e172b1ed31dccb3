/**
 * Tests the claims about Redis: verdicts follow from observations, and the manual page matches the runs.
 * `test/command/claims.test.ts` checks all claims and the whole page.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type CaseResult, type Claim, type ClaimResult, judge } from '../../../../../scenarios/catalog/claims/claim.ts';
import { claims, findClaim } from '../../../../../scenarios/catalog/claims/index.ts';
import { claimScenarios } from '../../../../../scenarios/catalog/claims/claimScenarios.ts';
import { runClaim } from '../../../../../scenarios/catalog/claims/runClaim.ts';
import { infoField, joinValues, listField, replyTo } from '../../../../../scenarios/catalog/claims/observedRun.ts';
import { claimsPage, firstDifference } from '../../../../../scenarios/cli/catalog/claimsPage.ts';
import { claimsText } from '../../../../../scenarios/cli/catalog/claimsText.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { scenarios } from '../../../../../scenarios/index.ts';
import type { ReadText } from '../../../../../sim/model/topology/topology.ts';

const readSeed: ReadText = (file) =>
  readFileSync(new URL(`../../../../../scenarios/seeds/${file}`, import.meta.url), 'utf8');
const PAGE = readFileSync(new URL('../../../../../docs/reference/claims.md', import.meta.url), 'utf8');

/** The numbers of claims that run quickly, including one for each verdict. */
const QUICK = [2, 7, 14, 34];

const ran = new Map<number, ClaimResult>();
const result = (n: number): ClaimResult => {
  const claim = findClaim(n) as Claim;
  const known = ran.get(n) ?? runClaim(claim, readSeed);
  ran.set(n, known);
  return known;
};

describe("the claims' statements", () => {
  test('the 35 claims are numbered in order, and the manual has the text of each', () => {
    expect(claims.map(({ n }) => n)).toEqual(Array.from({ length: 35 }, (_, index) => index + 1));
    for (const { statement } of claims) expect(PAGE).toContain(String(statement));
  });

  test('a conditional claim about Redis is tested both with and without its condition', () => {
    for (const { n, condition, cases, expected } of claims) {
      expect([n, condition !== undefined]).toEqual([n, expected === 'holds if']);
      expect([n, cases.some((one) => one.condition === 'not met')]).toEqual([n, condition !== undefined]);
      if (condition !== undefined) expect([n, cases.some((one) => one.condition === 'met')]).toEqual([n, true]);
    }
  });

  test('every scenario that a claim runs is in the catalogue, and every claim scenario is used', () => {
    const used = claims
      .flatMap(({ cases }) => cases)
      .flatMap(({ scenario, ...rest }) => [scenario, 'against' in rest ? rest.against : undefined])
      .filter((scenario) => scenario !== undefined);
    for (const scenario of used) expect(scenarios).toContain(scenario);
    for (const scenario of claimScenarios) expect(used).toContain(scenario);
  });
});

describe("a claim's verdict", () => {
  const seen = (holds: boolean, condition?: CaseResult['condition']): CaseResult => ({
    holds,
    evidence: '',
    replay: String(condition),
    ...(condition === undefined ? {} : { condition }),
  });

  test.each<[string, readonly CaseResult[], string]>([
    ['all cases support the claim', [seen(true), seen(true)], 'holds'],
    ['one case contradicts the claim', [seen(true), seen(false)], 'refuted'],
    ['the claim holds only when its condition is met', [seen(true, 'met'), seen(false, 'not met')], 'holds if'],
    ['the claim holds with or without its condition', [seen(true, 'met'), seen(true, 'not met')], 'holds'],
    ['the claim fails even when its condition is met', [seen(false, 'met'), seen(false, 'not met')], 'refuted'],
    [
      'the claim fails in one of several cases that do not meet its condition',
      [seen(true, 'met'), seen(true, 'not met'), seen(false, 'not met')],
      'holds if',
    ],
  ])('the verdict on a claim about Redis follows from its test cases: %s', (_what, cases, verdict) => {
    expect(judge(cases).verdict).toBe(verdict);
  });

  test("judge returns the test case that decided a claim's verdict, with its replay command", () => {
    expect(judge([seen(true, 'met'), seen(false, 'not met')]).decisive?.replay).toBe('not met');
    expect(judge([seen(false), seen(true, 'met')]).decisive?.replay).toBe('undefined');
  });
});

describe('runs of claims', () => {
  test.each(QUICK)('claim %i gets its expected verdict, and claims.md has its evidence', (n) => {
    const { verdict, expected, cases, condition } = result(n);
    expect(verdict).toBe(expected);
    expect(condition !== undefined).toBe(verdict === 'holds if');
    for (const { evidence, replay } of cases) expect(PAGE).toContain(`- ${evidence}. \`${replay}\``);
  });

  test.each([2, 21])('while claim %i is tested, the reported progress never falls and ends at 100 percent', (n) => {
    const fractions: number[] = [];
    runClaim(findClaim(n) as Claim, readSeed, (fraction) => fractions.push(fraction));
    expect(fractions).toEqual([...fractions].sort((left, right) => left - right));
    expect(fractions[0]).toBeLessThan(0.2);
    expect(fractions.at(-1)).toBe(1);
  });

  test('a case whose observation contradicts a claim changes the verdict to refuted', () => {
    const claim = findClaim(7) as Claim;
    const [scenario] = claim.cases.map((one) => one.scenario);
    if (scenario === undefined) throw new Error('claim 7 runs a scenario');
    const turned = runClaim(
      { ...claim, cases: [{ scenario, observe: () => ({ holds: false, evidence: 'it did not move' }) }] },
      readSeed,
    );
    expect(turned).toMatchObject({ verdict: 'refuted', expected: 'holds', evidence: 'it did not move' });
    expect(claimsText(styleFor({}), [turned], false)).toContain('unexpected verdicts: 7');
  });
});

describe('the manual page of claims', () => {
  test('claims.md has a section for each claim, and no trailing whitespace', () => {
    for (const { n, statement } of claims) expect(PAGE).toContain(`### ${n}. ${statement}\n`);
    expect(PAGE.split('\n').filter((line) => line.length > 0 && line.trimEnd() !== line)).toEqual([]);
  });

  test('firstDifference reports the first line at which the claims page differs from the runs', () => {
    const page = claimsPage([result(2), result(7)]);
    expect(firstDifference(`${page}\n`, page)).toBeNull();
    const changed = { ...result(7), verdict: 'refuted' as const };
    const other = claimsPage([result(2), changed]);
    expect(firstDifference(page, other)).toMatchObject({
      page: 'Of 2 claims, 1 hold, 1 hold conditionally and 0 are refuted.',
    });
    expect(firstDifference(page, `${page}\nmore`)).toMatchObject({ page: '(end of file)', run: 'more' });
  });
});

describe('helpers that read replies for claims', () => {
  test('the claim helpers parse INFO fields and name-value lists, and join lists with "and"', () => {
    expect(infoField('role:master\r\nmaster_repl_offset:64\r\n', 'master_repl_offset')).toBe('64');
    expect(infoField('role:master\r\n', 'nothing')).toBe('');
    expect(listField('name mymain num-other-sentinels 2 quorum 2', 'num-other-sentinels')).toBe('2');
    expect(String(joinValues([3, 0, 12]))).toBe('3, 0 and 12');
    expect(joinValues([])).toBe('');
    expect(String(joinValues(['a', 'b']))).toBe('a and b');
  });

  test('the reply to a command that was never executed is an empty string', () => {
    expect(replyTo({ report: { strikes: [] } } as unknown as Parameters<typeof replyTo>[0], 'n1', 'GET k')).toBe('');
  });
});
