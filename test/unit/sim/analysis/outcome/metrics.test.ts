import { expect, test } from 'vitest';
import { findScenario } from '../../../../../scenarios/index.ts';
import { METRICS, type MetricSource } from '../../../../../sim/analysis/outcome/metrics.ts';
import { boundFailures, boundsOf } from '../../../../../sim/run/judge.ts';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { validateScenario } from '../../../../../sim/run/validate/validateScenario.ts';

const measured: MetricSource = {
  ledger: {
    acknowledged: 10,
    survived: 4,
    superseded: 2,
    lost: 3,
    permitted: 3,
    bugs: 0,
    unknown: 1,
    unacknowledged: 0,
    unacknowledgedEffective: 0,
    waited: { acknowledged: 5, lost: 2 },
    lostWrites: [],
  },
  unavailableMs: 1200,
  syncs: { full: 2, partialOk: 1, partialRefused: 0 },
  staleness: { reads: 0, stale: 0, maxMs: 0, medianMs: 0 },
  strikes: [
    { entry: { when: { atMs: 1 }, do: 'command', target: 'a' }, atMs: 1, resolved: 'a', outcome: 'ERR', refused: true },
  ],
  verdicts: [],
};

test('a scenario can set bounds on metrics, and each metric outside its bounds is a failure', () => {
  const bounds = boundsOf(measured, {
    verdicts: {},
    lost: { max: 2 },
    unknown: { min: 1, max: 1 },
    unavailableMs: { min: 2000 },
  });
  expect(bounds).toEqual([
    { name: 'lost', what: 'lost writes', value: 3, min: null, max: 2 },
    { name: 'unknown', what: 'unverified writes', value: 1, min: 1, max: 1 },
    { name: 'unavailableMs', what: 'unavailable ms', value: 1200, min: 2000, max: null },
  ]);
  expect(boundFailures(bounds).map((failure) => renderMessage(failure))).toEqual([
    'lost writes: 3, expected 0 to 2',
    'unavailable ms: 1,200, expected 2,000 to any',
  ]);
});

test('staleMs and failoverMs are checked as 0 if the run had no stale read or failover', () => {
  expect(
    boundsOf(measured, { verdicts: {}, staleMs: { max: 5 }, failoverMs: { max: 5 } }).map(({ value }) => value),
  ).toEqual([0, 0]);
});

test.each(METRICS.map(({ name }) => name))('scenario validation accepts a bound on the metric %s', (name) => {
  const expects = { verdicts: {}, [name]: { max: 3 } };
  const scenario = { ...findScenario('replication/primary-power-loss'), expects };
  expect(validateScenario(scenario, 'one').expects).toEqual(expects);
});
