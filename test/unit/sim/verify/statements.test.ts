/**
 * What a user's own checks, workloads and properties state: what must always be so fails a run, what must be so
 * sometimes a campaign.
 */
import { describe, expect, test } from 'vitest';
import { expectHolds, explore } from '../../../../scenarios/api/library.ts';
import { defineScenario } from '../../../../scenarios/index.ts';
import { failureClasses } from '../../../../sim/explore/failureClass.ts';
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

/** A check that says what it is told to whenever a node gets a role, and at the end. */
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
  test('fails the run where it was false once, with the reason and the time, and names the event', () => {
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

  test('holds where it was true each time, and changes nothing of the run', () => {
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
  test('is no failure of a run, and counted over many', () => {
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

  test('fails a test that explored and never saw it', async () => {
    const property: Property = ({ ledger }, statements) =>
      statements?.sometimes('a write is lost', ledger.lost > 1_000_000) ?? null;
    const found = await explore({ scenario, seeds: 2, property, workers: 1, saveTo: null });
    expect([found.failed, found.never.sometimes]).toEqual([[], ['a write is lost']]);
    expect(() => expectHolds(found)).toThrow('x: never true in 2 runs: a write is lost');
  });
});

test('a property states things of the report, and of its own what is wrong', () => {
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

test('a workload states things too', () => {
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
    'both kinds under one name',
    ({ always, sometimes }) => [always, sometimes].forEach((say) => say('a', true)),
    "'a' is asserted with both 'always' and 'sometimes'",
  ],
  [
    'the name of a check',
    ({ always }) => always('convergence', true),
    "an assertion and an invariant are both named 'convergence'",
  ],
  [
    'a name for each thing that happens',
    ({ always }) => Array.from({ length: 1001 }, (_, index) => always(`write ${index}`, true)),
    'more than 1000 distinct assertions',
  ],
])('refused: %s', (_, say, message) => expect(() => run(say)).toThrow(message));
