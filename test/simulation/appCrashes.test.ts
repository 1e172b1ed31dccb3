/** Checks that an application's own downtime, such as its waits after a crash, is not blamed on the servers. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../scenarios/node/app/loadApp.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';
import { idleScenario } from '../../sim/index.ts';
import { createAppDirectory } from '../support/appRun.ts';
import { sample } from '../support/sample.ts';
import { fewerInCi } from '../support/tiers.ts';
import { type ScenarioSource, app, runScenario } from '../../scenarios/api/library.ts';
import { loadInput } from '../../scenarios/cli/options/inputs.ts';
import { NO_CUSTOM_MODULES } from '../../scenarios/node/replay/customModules.ts';
import { resolvedScenario } from './resolvedScenario.ts';

const FAULT_MS = 20_000;
const FAULT_FOR_MS = 1000;
const file = createAppDirectory().write(
  'app.cjs',
  `const { hostname, port } = new URL(process.env.REDIS_URL);
  const { FROM, UNTIL, LIFE } = process.env;
  const socket = require('net').connect(port, hostname).resume();
  const nowMs = Date.now() - Date.UTC(2023, 10, 14, 22, 13, 20);
  console.log('start');
  setInterval(() => socket.write('INCR n\\r\\n'), 100);
  if (nowMs < UNTIL) setTimeout(() => (console.log('crash'), process.exit(1)), Math.max(LIFE, FROM - nowMs));`,
);

const cases = fc.record({ fromMs: fc.constantFrom(4000, 24_000), lifeMs: fc.integer({ min: 300, max: 900 }) });

test.for(sample(cases, fewerInCi(20, 4)))('an application that keeps crashing from $fromMs ms', async (one) => {
  const env = { FROM: String(one.fromMs), UNTIL: String(one.fromMs + 12_000), LIFE: String(one.lifeMs) };
  const spec = await loadApp(file, { env, progress: ['INCR n'] });
  const lines: { text: string; atMs: number }[] = [];
  const { explanation } = await runAsync(
    {
      ...idleScenario(shapeTopology('standalone')),
      plan: [{ when: { atMs: FAULT_MS }, do: 'pause', target: 'n1', forMs: FAULT_FOR_MS }],
      durationMs: 60_000,
    },
    1,
    { workloads: appWorkloads(spec), onAppLine: (_, line) => lines.push(line) },
  );
  const timesOf = (wanted: string): number[] => lines.flatMap(({ text, atMs }) => (text === wanted ? [atMs] : []));
  const restarts = timesOf('start').slice(1);
  const waitedMs = timesOf('crash').reduce((sum, atMs, index) => sum + (restarts[index] ?? NaN) - atMs, 0);
  const crashedMs = explanation?.accounts?.downtime?.phases.find(({ name }) => name === 'crashed')?.ms ?? 0;
  // The first waits are too short to be outages, and the pause may overlap a later one.
  expect(crashedMs).toBeLessThanOrEqual(waitedMs + 1);
  expect(crashedMs).toBeGreaterThanOrEqual(waitedMs - FAULT_FOR_MS - 1500);
  const headline = explanation?.account?.headline.find(({ topic }) => topic === 'downtime')?.text;
  expect(headline).toContain('mostly because app crashed');
  if (one.fromMs < FAULT_MS) expect(headline).not.toContain('paused');
});

test("an application's downtime breaks the bound of a user's scenario, but not that of a built-in one", async () => {
  const name = 'sentinel/primary-killed';
  const workloads = [app(join(import.meta.dirname, '../support/apps/increments.cjs'))];
  const own = { ...resolvedScenario(name), expects: { verdicts: {}, failovers: { min: 0 }, downtimeMs: { max: 1 } } };
  const boundsOf = async (source: ScenarioSource) =>
    (await runScenario(source, 1, { workloads })).bounds?.map((bound) => bound.name);
  expect(await boundsOf(own)).toContain('downtimeMs');
  expect(await boundsOf(name)).not.toContain('downtimeMs');
  const { expects } = loadInput(name, { ...NO_CUSTOM_MODULES, apps: [await loadApp(file)] }).scenario;
  expect([expects.downtimeMs, loadInput(name).scenario.expects.downtimeMs]).toEqual([undefined, expect.anything()]);
});
