/** Tests the search for causes of `--why`, with fake results instead of runs. */
import { describe, expect, test } from 'vitest';
import type { ExpandedScenario } from '../../../../../sim/model/scenario.ts';
import type { Change } from '../../../../../sim/search/why/change.ts';
import { ExperimentRunner } from '../../../../../sim/search/why/experimentRunner.ts';
import { harmsIn } from '../../../../../sim/search/why/observation.ts';
import type { RunObservation } from '../../../../../sim/model/results/experiments.ts';
import { Search } from '../../../../../sim/search/why/search.ts';

const WELL: RunObservation = {
  traceHash: '',
  acknowledged: 1000,
  lost: 0,
  unverified: 0,
  lossSpanMs: 0,
  downtimeMs: 0,
  isEndless: false,
  isOneOutage: true,
  isTotalLoss: false,
  probesLostMs: 0,
  missingReplicas: 0,
  violated: [],
  wasServed: true,
  misses: 0,
};
const LOSS: RunObservation = { ...WELL, lost: 300, lossSpanMs: 10_000 };

const change = (id: string, kind: Change['kind'] = 'setting'): Change => ({
  id,
  kind,
  label: id,
  apply: (scenario) => ({ ...scenario, name: `${scenario.name} ${id}` }),
});
const settings = (count: number): Change[] => Array.from({ length: count }, (_, index) => change(`s${index}`));

const search = (
  changes: readonly Change[],
  run: (ids: string[], seed: number) => RunObservation | null,
  runsMax = 39,
) => {
  const original = run([], 1) as RunObservation;
  const lab = new ExperimentRunner(
    { name: '', expects: { verdicts: {} } } as ExpandedScenario,
    changes,
    1,
    original,
    runsMax,
  );
  const trials = new Search(lab, 1).find(harmsIn(original), changes, true);
  let step = trials.next();
  while (step.done !== true)
    step = trials.next(step.value.map(({ scenario, seed }) => run(scenario.name.split(' ').slice(1), seed)));
  const [finding] = step.value;
  return { ...finding, runs: lab.runs, found: finding?.causes.map((set) => set.map(({ id }) => id).join('+')) };
};

describe('causes', () => {
  test('each setting whose change alone prevents the loss is a separate cause', () => {
    const { found } = search(settings(10), (ids) => (ids.includes('s2') || ids.includes('s7') ? WELL : LOSS));
    expect(found).toEqual(['s2', 's7']);
  });

  test.each([
    [16, 39, ['s0', 's15']],
    [60, 119, ['s3', 's41']],
    [60, 119, ['s11', 's12', 's59']],
  ])(
    'among %i settings and within %i runs, --why finds that only changing all of %j prevents the loss',
    (count, runsMax, needed) => {
      const { found, runs } = search(
        settings(count),
        (ids) => (needed.every((id) => ids.includes(id)) ? WELL : LOSS),
        runsMax,
      );
      expect(found).toEqual([needed.join('+')]);
      expect(runs).toBeLessThanOrEqual(runsMax);
    },
  );

  test('--why reports no cause if it runs out of runs before narrowing down the settings', () => {
    expect(search(settings(16), (ids) => (ids.includes('s0') && ids.includes('s15') ? WELL : LOSS), 30).found).toEqual(
      [],
    );
  });
});

describe('results that depend on the seed', () => {
  test('--why does not blame a setting if changing it prevents the loss with only one seed', () => {
    expect(search(settings(3), (ids, seed) => (ids.includes('s1') && seed === 1 ? WELL : LOSS)).found).toEqual([]);
  });

  test('no change is tried for a loss that does not occur with most seeds', () => {
    const result = search(settings(3), (ids, seed) => (ids.length === 0 && seed === 1 ? LOSS : WELL));
    expect(result).toMatchObject({ isSteady: false, harmed: [1], found: [], runs: 4 });
  });

  test('an improvement counts only if it exceeds the variation between seeds', () => {
    const lostWith = (seed: number): number => [300, 100, 280][seed - 1] ?? 0;
    const { found } = search(settings(2), (ids, seed) => ({
      ...LOSS,
      lost: lostWith(seed) * (ids.length > 0 ? 0.6 : 1),
    }));
    expect(found).toEqual([]);
  });
});

test.each<[string, Partial<RunObservation> | null]>([
  ['serves no client', { wasServed: false }],
  ['never recovers', { isEndless: true }],
  ['leaves writes unverified', { unverified: 300 }],
  ['makes the fault miss its target', { misses: 1 }],
  ['rejects writes for longer than the loss lasted', { downtimeMs: 30_000 }],
  ['violates an invariant', { violated: ['linearizable'] }],
  ['cannot be run', null],
])('the search rejects a fix that %s', (_, result) => {
  const fixed = result && { ...WELL, ...result };
  expect(search([change('fix', 'fix')], (ids) => (ids.length > 0 ? fixed : LOSS)).found).toEqual([]);
});

test('losing fewer writes is no improvement if the whole dataset is still lost', () => {
  const all = { ...LOSS, isTotalLoss: true };
  const run = (ids: string[]) => (ids.includes('s0') ? { ...all, lost: 100 } : ids.includes('s1') ? WELL : all);
  expect(search(settings(2), run).found).toEqual(['s1']);
});

test('a change is no improvement if the availability probes still lose writes', () => {
  const run = (ids: string[]) =>
    ids.includes('s0') ? { ...WELL, probesLostMs: 11_000 } : ids.includes('s1') ? WELL : LOSS;
  expect(search(settings(2), run).found).toEqual(['s1']);
});

test('a setting is not a cause of missing replicas if changing it loses data instead', () => {
  const missing = { ...WELL, missingReplicas: 1 };
  const run = (ids: string[]) => (ids.includes('s0') ? LOSS : ids.includes('s1') ? WELL : missing);
  expect(search(settings(2), run).found).toEqual(['s1']);
});
