/** Faults of one kind that overlap in a `simulate` test each last for their own duration. */
import { mkdtempDisposableSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSavedRun } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';
import { failureOf, run } from './helpers.ts';

test.each([{ forMs: 10_000 }, {}])('a pause with %j causes a failover, although a shorter pause overlaps it', (long) =>
  run(
    async (sim) => {
      await sim.pause('n1', { forMs: 1000 });
      await sim.sleep(500);
      await sim.pause('n1', long);
      await sim.sleep(9000);
      expect(sim.node('primary').name).not.toBe('n1');
      expect(sim.state().faults).toMatchObject([{ entry: { do: 'pause', ...long } }]);
      await sim.heal();
      expect(sim.state().faults).toEqual([]);
    },
    { deployment: 'sentinel' },
  ),
);

test('the recording of a test with overlapping pauses replays with its failover', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'faultline-overlaps-'));
  await failureOf(
    async (sim) => {
      for (const forMs of [1000, 10_000]) await sim.pause('n1', { forMs });
      await sim.sleep(9000);
      expect.fail('recorded');
    },
    { deployment: 'sentinel', seeds: [1], saveTo: folder.path },
  );
  const saved = readSavedRun(
    JSON.parse(readFileSync(join(folder.path, readdirSync(folder.path).join()), 'utf8')),
    'recording',
  );
  const { traceHash, failovers } = runScenario(saved.scenario, saved.seed);
  expect([traceHash, failovers?.length]).toEqual([saved.traceHash, 1]);
});

test('a task stays paused until the last of its pauses ends', () =>
  run(async (sim) => {
    const start = Date.now();
    const woken = sim.spawn('a', () => sim.sleep(200).then(() => Date.now() - start));
    await sim.sleep(100);
    await sim.pause('a', { forMs: 1000 });
    await sim.sleep(500);
    await sim.pause('a', { forMs: 3000 });
    expect(await woken).toBeCloseTo(3600, -1);
  }));

test('a disk stays full until the last of its faults ends', () =>
  run(async (sim) => {
    const save = () => sim.node('n1').call('SAVE');
    await sim.fullDisk('n1', { forMs: 1000 });
    await sim.sleep(500);
    await sim.fullDisk('n1', { forMs: 3000 });
    await sim.sleep(2000);
    await expect(save()).rejects.toThrow(/ERR/);
    await sim.sleep(1100);
    expect(await save()).toBe('OK');
  }));

test("a random kill does not end the test's own kill early", () =>
  run(async (sim) => {
    const start = Date.now();
    await sim.kill('n1', { forMs: 30_000 });
    sim.always('n1 stays down', () => sim.state().servers[0]?.state === 'down' || Date.now() - start >= 30_000);
    await sim.chaos(3, { kinds: ['kill'] });
    expect(await sim.node('n1').call('PING')).toBe('PONG');
  }));
