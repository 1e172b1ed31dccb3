/**
 * Tests the regression test file generated for a failure. It must embed the scenario exactly, whatever its strings
 * contain.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type TestedApp, regressionTestText } from '../../../../scenarios/authoring/regressionTest.ts';
import type { OwnNames } from '../../../../scenarios/authoring/savedRun.ts';
import type { ExpandedScenario } from '../../../../sim/model/scenario.ts';
import { entry, scenarioWith } from '../../../support/sim/exploredReports.ts';

const textOf = (
  scenario: ExpandedScenario,
  detail = 'd',
  planted: readonly string[] = [],
  own: OwnNames = {},
  apps: readonly TestedApp[] = [],
): string =>
  regressionTestText({
    scenario,
    seed: 7,
    check: 'convergence',
    cause: 'c',
    detail,
    replay: 'npx faultline replay x.json',
    planted,
    own,
    apps,
  });

/** Evaluates the scenario literal in a generated test's source. */
const literalIn = (source: string): unknown => {
  const literal = /^const scenario: ResolvedScenario = ([^]*?);\n\ntest\(/m.exec(source)?.[1];
  return new Function(`return ${literal ?? ''};`)() as unknown;
};

test('a generated regression test embeds its scenario exactly, with arbitrary names', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), fc.string(), fc.nat(), (name, target, atMs) => {
      const scenario = scenarioWith(
        [entry('kill', atMs, { target, with: { [target]: [[name], ['a-b']], 'odd name': true } })],
        { name },
      ) as ExpandedScenario;
      expect(literalIn(textOf(scenario))).toEqual(JSON.parse(JSON.stringify(scenario)));
    }),
    { examples: [['', '__proto__', 0]] },
  );
});

test('a generated regression test imports and uses the custom modules of the failing run', () => {
  const source = textOf(scenarioWith([]) as ExpandedScenario, 'd', ['votesTwice'], {
    checks: ['../own.mjs', 'checks/more.ts'],
    workloads: ['../own.mjs'],
    property: '../times.js',
  });
  expect(source).toContain(
    [
      '// @ts-ignore',
      "import * as own from '../own.mjs';",
      "import * as own2 from './checks/more.ts';",
      '// @ts-ignore',
      "import * as own3 from '../times.js';",
      '',
    ].join('\n'),
  );
  expect(source).toContain(
    "runScenario(scenario, 7, { checks: [own.check, own2.check], workloads: [own.workload], bugs: ['votesTwice'] });\n",
  );
  expect(source).toContain(
    "  expect((await withProperty(own3.property, report)).failures, 'reproduce: npx faultline replay x.json').toEqual([]);\n",
  );
});

test('a generated regression test is formatted readably, and escapes its header comment', () => {
  const source = textOf(
    scenarioWith([entry('kill', 5000, { target: 'n1' })]) as ExpandedScenario,
    'ends */ the comment\nand more',
    ['votesTwice'],
  );
  expect(source).toContain("import { type ResolvedScenario, runScenario } from 'faultline';");
  expect(source).toContain("  plan: [{ when: { atMs: 5000 }, do: 'kill', target: 'n1' }],");
  expect(source).toContain("const report = runScenario(scenario, 7, { bugs: ['votesTwice'] });");
  expect(source).toContain(' * ends * / the comment and more\n');
  expect(source.split('\n').every((line) => line.length <= 160)).toBe(true);
});

test('a generated regression test runs the application itself, not its recording', () => {
  const text = textOf(scenarioWith([]) as ExpandedScenario, 'd', [], {}, [
    { file: '../worker.ts', instances: 3, env: { A: "it's" } },
  ]);
  expect(text).toContain("import { type ResolvedScenario, app, expectHolds, explore } from 'faultline';");
  expect(text).toContain(
    "workloads: [app(new URL('../worker.ts', import.meta.url), { instances: 3, env: { A: 'it\\'s' } })]",
  );
});
