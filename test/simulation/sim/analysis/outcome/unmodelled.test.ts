/** Checks that a report lists exactly the unmodelled server behaviour that could affect its run. */
import { expect, test } from 'vitest';
import { MARKS, UNMODELLED, type VersionName } from '../../../../../engine/index.ts';
import { runAs } from '../../../../../scenarios/cli/options/versionFlag.ts';
import { defineScenario, resolve } from '../../../../../scenarios/index.ts';
import { KINDS } from '../../../../../sim/fault/kinds.ts';
import { NO_COVERAGE, type ScenarioFile, addCoverage, runScenario } from '../../../../../sim/index.ts';
import { resolvedScenario } from '../../../resolvedScenario.ts';

const run = (name: string, version: VersionName) => runScenario(runAs(resolvedScenario(name), version), 1);

test("a report lists an unmodelled server feature only if the run's version and faults would involve it", () => {
  const added = run('cluster/adding-a-node', 'valkey-8');
  expect(added.outcome?.scope.unmodelled).toContain('meet-retry');
  expect(added.outcome?.summary.at(-1)?.text).toMatch(/^Server behaviour not modelled .*meet-retry/);
  expect(run('cluster/adding-a-node', 'redis-7.0').outcome?.scope).not.toHaveProperty('unmodelled');
  const killed = run('cluster/primary-killed', 'valkey-8');
  expect(killed.outcome?.scope.unmodelled ?? []).not.toContain('meet-retry');
  expect([added, killed].reduce(addCoverage, NO_COVERAGE).unmodelled).toContain('meet-retry');
});

test('every coverage point and plan step named in UNMODELLED exists', () => {
  const known = [...Object.keys(MARKS).map((name) => `mark ${name}`), ...KINDS.map(({ name }) => `step ${name}`)];
  const named = Object.values(UNMODELLED).flatMap(
    ({ when }) => when?.filter((one) => /^(?:mark|step) /.test(one)) ?? [],
  );
  expect(named.length).toBeGreaterThan(10);
  expect(named.filter((one) => !known.includes(one))).toEqual([]);
});

const namedBy = (directives: string[][], plan: ScenarioFile['plan'] = []) => {
  const topology = { processes: [{ name: 'n1', version: 'valkey-9' as const, directives }] };
  const file = defineScenario({ name: 'small', durationMs: 2000, settlingMs: 2000, topology, plan });
  return runScenario(
    resolve(file, () => ''),
    1,
  ).outcome?.scope.unmodelled;
};

test('an unmodelled setting is reported unless it has its default value', () => {
  expect(namedBy([['import-mode', 'yes']])).toEqual(['import-mode']);
  expect(
    namedBy([
      ['import-mode', 'NO'],
      ['io-threads', '4'],
    ]),
  ).toBeUndefined();
  const argv = ['CONFIG', 'SET', 'hz', '20', 'rdb-version-check', 'relaxed'];
  expect(namedBy([], [{ when: { atMs: 500 }, do: 'command', target: 'n1', with: { argv } }])).toEqual([
    'rdb-version-check',
  ]);
});
