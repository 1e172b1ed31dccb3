/** Tests slow CLI invocations: complete checks and campaigns. */
import { expect, test } from 'vitest';
import { faultline, faultlineJson as json } from '../support/inProcess.ts';

const SCENARIO = 'replication/primary-power-loss';
const COMPOSE = 'scenarios/seeds/sentinel.compose.yaml';

test('check reports its fault cases, and --require determines the exit status', async () => {
  const words = ['check', COMPOSE, '--only', 'redis-main/power', '--seeds', '2', '--no-findings', '--require'];
  const met = await faultline(...words, 'survives=1machine,outage<=60s', '--json');
  expect(met.status).toBe(0);
  const document = JSON.parse(met.out) as { readonly faults: readonly Record<string, unknown>[] };
  expect(document).toMatchObject({ topology: COMPOSE, ok: true, required: { ok: true, broken: [] } });
  expect(document.faults).toMatchObject([
    { component: 'redis-main', fault: 'power', verdict: 'recovers', runs: 2, recovered: 2 },
  ]);
  const missed = await faultline(...words, 'outage<=1s');
  expect(missed.status).toBe(1);
  expect(missed.out).toContain('not met: outage<=1s');
  expect((await faultline(...words, 'survives=1machine,outage<=60s', '--json', '--workers', '1')).out).toBe(met.out);
});

test('run --seeds gives the same report with any number of workers', { tags: 'nightly' }, async () => {
  const one = await json('run', SCENARIO, '--seeds', '6', '--workers', '1', '--json');
  const three = await json('run', SCENARIO, '--seeds', '6', '--workers', '3', '--json');
  expect({ ...one, wallMs: 0 }).toEqual({ ...three, wallMs: 0 });
  expect(one).toMatchObject({ scenario: SCENARIO, runs: 6, failed: [] });
  const shards = await Promise.all(
    [1, 2].map(
      async (index) => (await json('run', SCENARIO, '--seeds', '6', '--shard', `${index}/2`, '--json'))['runs'],
    ),
  );
  expect(shards).toEqual([3, 3]);
});

test('a search finds no violation in sentinel/chaos and cluster/chaos', { tags: 'nightly' }, async () => {
  const seeds = ['--seed', '65', '--seeds', '16'];
  const said = await faultline('explore', 'sentinel/chaos', 'cluster/chaos', ...seeds, '--no-shrink', '--quiet');
  expect(said.status, said.out).toBe(0);
});
