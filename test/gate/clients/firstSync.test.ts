/** A client that uses WAIT has no downtime during the initial sync, but has downtime when the replica is lost. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { topologyOf } from '../../../scenarios/authoring/topologies.ts';
import { appWorkloads } from '../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../scenarios/node/app/loadApp.ts';
import type { PlanEntry } from '../../../sim/index.ts';
import type { Span } from '../../../sim/model/results/outcome.ts';
import { createAppDirectory, scenario } from '../../support/appRun.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { step } from '../../support/sim/operatorRuns.ts';
import { runAsync } from '../../../scenarios/node/runner/runAsync.ts';

const apps = createAppDirectory();

const SETUP = fc.record({
  syncSeconds: fc.integer({ min: 2, max: 12 }),
  waitMs: fc.constantFrom(0, 2000, 20_000),
  timeoutMs: fc.constantFrom(0, 1000, 3000),
  operationsPerSecond: fc.constantFrom(2, 10, 40),
  loop: fc.constantFrom('open', 'closed'),
});
type Setup = typeof SETUP extends fc.Arbitrary<infer Value> ? Value : never;

const outagesOf = async (who: string, setup: Setup, plan: readonly PlanEntry[], replicas = 1): Promise<Span[]> => {
  const { syncSeconds, waitMs, ...pace } = setup;
  const directives = [
    ['repl-diskless-sync-delay', String(syncSeconds)],
    ['appendonly', 'yes'],
    ['appendfsync', 'always'],
  ];
  const pair = topologyOf('a pair', [
    { name: 'a', directives },
    { name: 'b', follows: 'a', directives },
  ]);
  const topology = { ...pair, processes: pair.processes.map((one) => ({ ...one, version: 'redis-7.4' as const })) };
  const wait = who.endsWith('WAITAOF') ? "'WAITAOF', '0'" : "'WAIT'";
  const place = { zone: 'zone-a', server: 'a:6379' };
  const client = { name: 'C', kind: 'setAdd', wait: { replicas, timeoutMs: waitMs }, ...place, ...pace } as const;
  const text = `const socket = require('node:net').connect(6379, 'a').resume();
    const send = (...words) => socket.write(words.reduce(
      (all, word) => all + '$' + word.length + '\\r\\n' + word + '\\r\\n', '*' + words.length + '\\r\\n'));
    const write = () => { send('INCR', 'n'); send(${wait}, '${replicas}', '${waitMs}'); };
    socket.on('data', (data) => String(data).includes('*2') && setTimeout(write, 200));
    ${who.endsWith('WAITAOF') ? 'write()' : `setInterval(write, ${1000 / pace.operationsPerSecond})`};`;
  const workloads = who === 'a client' ? [] : appWorkloads(await loadApp(apps.write('app.cjs', text)));
  const workload = { clients: who === 'a client' ? [client] : [], probes: [{ name: 'P', ...place }] };
  const { outcome } = await runAsync({ ...scenario, topology, workload, plan, durationMs: 35_000 }, 1, { workloads });
  return (outcome?.availability.groups ?? []).flatMap(({ outages }) => outages);
};

const forAll = (check: (setup: Setup) => Promise<void>): Promise<void> =>
  fc.assert(
    fc.property(SETUP, async (setup) => void (await check(setup))),
    { numRuns: fewerInCi(25, 3), endOnFailure: true },
  );

describe.each(['a client', 'an application with WAIT', 'an application with WAITAOF'])('the downtime of %s', (who) => {
  test('waiting for the initial sync is not counted as an outage', () =>
    forAll(async (setup) => expect(await outagesOf(who, setup, [])).toEqual([])));

  test('the writes that queue up during a long initial sync are not an outage either', async () => {
    const setup = { syncSeconds: 12, waitMs: 0, timeoutMs: 0, operationsPerSecond: 40, loop: 'open' } as const;
    expect(await outagesOf(who, setup, [])).toEqual([]);
  });

  test('a client that waits for its replica has an outage only while the replica is paused', () =>
    forAll(async (setup) => {
      const outages = await outagesOf(who, setup, [step(20, 'pause', 'b', { forMs: 8000 })]);
      expect(outages[0]?.fromMs).toBeGreaterThan(19_000);
      expect(outages[0]?.fromMs).toBeLessThan(23_000);
      expect(outages.at(-1)?.toMs).toBeGreaterThan(25_000);
    }));

  test('a client that waits for more replicas than exist has an outage from the start', () =>
    forAll(async (setup) => expect((await outagesOf(who, setup, [], 2))[0]?.fromMs).toBeLessThan(15_000)));
});
