/**
 * A server that restarts with `appendonly yes` ignores its snapshot. `test/realtime/rolloutSteps.test.ts` confirms this
 * on real Redis.
 */
import { expect, test } from 'vitest';
import { resolve } from '../../scenarios/index.ts';
import { runScenario, validateScenario } from '../../sim/index.ts';

test('restarting with appendonly newly enabled loses the dataset, and the ignored snapshot is blamed', () => {
  const written = {
    name: 'aof-switched-on',
    topology: { processes: [{ name: 'n1', next: { directives: [['appendonly', 'yes']] } }] },
    plan: [{ when: { atMs: 10_000 }, do: 'recreate', target: 'n1', forMs: 1000, with: { graceMs: 10_000 } }],
    durationMs: 15_000,
  };
  const scenario = resolve(validateScenario(written, 'scenario'), () => '');
  const { failures, ledger, outcome } = runScenario(scenario, 1);
  expect(failures).toEqual([]);
  expect(ledger).toMatchObject({ lost: 300, bugs: 0 });
  expect(ledger.lostWrites[0]?.cause).toContain('snapshot that was ignored');
  expect(outcome?.data).toMatchObject({ value: { extent: 'dataset' } });
});
