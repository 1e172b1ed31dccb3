/**
 * Tests assertions in custom checks, workloads and properties. A false `always` fails the run, and a `sometimes` that
 * is never true fails the campaign.
 */
import { describe, expect, test } from 'vitest';
import { expectHolds, explore } from '../../../../scenarios/api/library.ts';
import { defineScenario } from '../../../../scenarios/index.ts';
import { failureClasses } from '../../../../sim/search/explore/failureClass.ts';
import {
  type CheckFactory,
  NO_COVERAGE,
  type Property,
  type Statements,
  addCoverage,
  mergeCoverage,
  neverExercised,
  runScenario,
  withProperty,
} from '../../../../sim/index.ts';

const scenario = defineScenario({
  name: 'x',
  topology: { processes: [{ name: 'n1' }, { name: 'n2', follows: 'n1' }] },
  workload: { clients: [{ name: 'C1' }] },
  plan: [{ when: { atMs: 4000 }, do: 'promote', target: 'n2' }],
  durationMs: 6000,
  settlingMs: 2000,
  expects: { verdicts: { 'service-restored': 'any', convergence: 'any' } },
});

/** Returns a custom check that runs the given assertions at each role change and at the end of the run. */
const stating =
  (say: (statements: Statements, at: 'role' | 'end') => void): CheckFactory =>
  (context) => ({
    name: 'own',
    isSafety: true,
    hears: ['role'],
    note: () => say(context, 'role'),
    finish: () => {
      say(context, 'end');
      return { verdict: 'holds', detail: 'it states' };
    },
  });

const run = (say: Parameters<typeof stating>[0]): ReturnType<typeof runScenario> =>
  runScenario(scenario, 1, { checks: [stating(say)] });

describe('always', () => {
  test('a false always assertion fails the run, with its reason, time and event', () => {
    const report = run(({ always }, at) => always('nobody is promoted', at === 'end', 'somebody was'));
    expect(report.ok).toBe(false);
    expect(report.failures[0]).toMatch(/^nobody is promoted: violated \(somebody was, at \d+ ms \(and \d+ more\)\)$/);
    expect(report.verdicts.find(({ name }) => name === 'nobody is promoted')).toMatchObject({
      verdict: 'violated',
      event: expect.any(Number) as unknown,
    });
    expect(failureClasses(report)[0]).toEqual({
      check: 'nobody is promoted',
      cause: 'somebody was, at * ms',
      code: 'stated.brokenBy(somebody was)',
    });
  });

  test('an always assertion that is true every time holds, and does not change the trace hash', () => {
    const report = run(({ always }) => always('one is one', true));
    expect(report.failures).toEqual([]);
    expect(report.verdicts.at(-2)).toMatchObject({
      name: 'one is one',
      verdict: 'holds',
      detail: expect.stringMatching(/^true \d+ times$/) as unknown,
    });
    expect(report.traceHash).toBe(runScenario(scenario, 1).traceHash);
  });
});

describe('sometimes', () => {
  test('a sometimes assertion never fails a single run, and is counted across runs', () => {
    const [never, once] = [false, true].map((isTrue) =>
      run(({ sometimes }, at) => sometimes('it ends', isTrue && at === 'end')),
    );
    expect([never?.ok, once?.ok]).toEqual([true, true]);
    const [first, second] = [never, once].map((report) =>
      addCoverage(NO_COVERAGE, report as NonNullable<typeof report>),
    );
    expect(neverExercised(first ?? NO_COVERAGE, scenario).sometimes).toEqual(['it ends']);
    const both = mergeCoverage(first ?? NO_COVERAGE, second ?? NO_COVERAGE);
    expect(both.sometimes).toEqual({ 'it ends': 1 });
    expect(neverExercised(both, scenario).sometimes).toBeUndefined();
    expect(both.checks).not.toHaveProperty('it ends');
    expect(addCoverage(NO_COVERAGE, runScenario(scenario, 1))).not.toHaveProperty('sometimes');
  });

  test('expectHolds fails if a sometimes assertion was never true in a campaign', async () => {
    const property: Property = ({ ledger }, statements) =>
      statements?.sometimes('a write is lost', ledger.lost > 1_000_000) ?? null;
    const found = await explore({ scenario, seeds: 2, property, workers: 1, saveTo: null });
    expect([found.failed, found.never.sometimes]).toEqual([[], ['a write is lost']]);
    expect(() => expectHolds(found)).toThrow('x: never true in 2 runs: a write is lost');
  });
});

test('a property can make assertions about the report, and also return its own failure', () => {
  const property = ({ ledger }: ReturnType<typeof runScenario>, { always, sometimes }: Statements): string => {
    always('few writes', ledger.acknowledged < 3, `${ledger.acknowledged} writes`);
    sometimes('writes', ledger.acknowledged > 0);
    return 'wrong as well';
  };
  const report = withProperty(property, runScenario(scenario, 1));
  expect(report.failures).toEqual([
    expect.stringMatching(/^few writes: violated \(\d+ writes, at [\d,]+ ms\)$/),
    'property: wrong as well',
  ]);
  expect(report.verdicts.at(-1)).toMatchObject({ name: 'writes', verdict: 'holds', isSometimes: true });
});

test('a custom workload can assert with `always`', () => {
  const { failures } = runScenario(scenario, 1, {
    workloads: [
      ({ always, every }) => ({
        name: 'W1',
        zone: 'zone-a',
        program: (host) => every(host, 1000, () => always('it never works', false)),
      }),
    ],
  });
  expect(failures).toEqual(['it never works: violated (false at 0 ms (and 5 more))']);
});

test.each<readonly [string, Parameters<typeof stating>[0], string]>([
  [
    'one name for both an always and a sometimes assertion',
    ({ always, sometimes }) => [always, sometimes].forEach((say) => say('a', true)),
    "'a' is asserted with both 'always' and 'sometimes'",
  ],
  [
    'the name of an invariant',
    ({ always }) => always('convergence', true),
    "an assertion and an invariant are both named 'convergence'",
  ],
  [
    'more than 1000 distinct names',
    ({ always }) => Array.from({ length: 1001 }, (_, index) => always(`write ${index}`, true)),
    'more than 1000 distinct assertions',
  ],
])('invalid assertion names are rejected: %s', (_, say, message) => expect(() => run(say)).toThrow(message));
