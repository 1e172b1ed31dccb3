/** Tests replaying a run from the recordings of its applications, without running the applications. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findScenario, resolve } from '../../../../../scenarios/index.ts';
import { loadApp } from '../../../../../scenarios/node/app/loadApp.ts';
import { appWorkloads } from '../../../../../scenarios/node/app/appWorkload.ts';
import { readerIn } from '../../../../../scenarios/node/io/files.ts';
import { at } from '../../../../../scenarios/authoring/plan.ts';
import { type PlanEntry, type Scenario, runScenario, validateScenario } from '../../../../../sim/index.ts';
import { Tapes } from '../../../../../sim/applications/tapes.ts';
import type { ResolvedScenario } from '../../../../../sim/model/scenario.ts';
import { fewerInCi } from '../../../../support/tiers.ts';
import { runAsync } from '../../../../../scenarios/node/runner/runAsync.ts';

const SLOW_MS = 120_000;

/** The base scenario, shortened to end soon after its failover. */
const usual = {
  ...resolve(findScenario('sentinel/primary-killed') as Scenario, readerIn(null)),
  durationMs: 35_000,
  settlingMs: 5000,
};
const app = (file: string): Promise<Parameters<typeof appWorkloads>[0]> =>
  loadApp(join(import.meta.dirname, `../../../../support/apps/${file}`), { instances: 2 });

/** Returns the scenario with recordings instead of the applications, after a JSON round trip as in a saved file. */
const taped = (scenario: ResolvedScenario, tapes: Tapes): ResolvedScenario => {
  const text = JSON.stringify({ ...scenario, workload: { ...scenario.workload, apps: tapes.all } });
  return { ...scenario, workload: validateScenario(JSON.parse(text), 'saved').workload };
};

const recorded = async (file: string, scenario: ResolvedScenario) => {
  const tapes = new Tapes();
  const report = await runAsync(scenario, 1, { workloads: appWorkloads(await app(file)), tapes });
  return { report, again: taped(scenario, tapes) };
};

describe('the recording of an application', () => {
  test.each(fewerInCi(['counter.cjs', 'client.mjs', 'mails.ts']))(
    'replaying the recording of %s gives the same report as the original run',
    async (file) => {
      const { report, again } = await recorded(file, usual);
      expect(runScenario(again, 1)).toEqual(report);
    },
    SLOW_MS,
  );

  test(
    'a recording replays identically when the application is paused, killed and terminated',
    async () => {
      const plan: readonly PlanEntry[] = [
        ...(usual.plan as readonly PlanEntry[]),
        { when: at(12_000), do: 'pause', target: 'counter-1', forMs: 4000 },
        { when: at(25_000), do: 'kill', target: 'counter-2' },
        { when: at(28_000), do: 'terminate', target: 'counter-1', forMs: 1000 },
      ];
      const { report, again } = await recorded('counter.cjs', { ...usual, plan });
      expect(report.apps?.map(({ starts }) => starts)).toEqual([2, 2]);
      expect(runScenario(again, 1)).toEqual(report);
    },
    SLOW_MS,
  );

  test(
    'a recording stops when the run diverges from the original, and the report gives the time',
    async () => {
      const { again } = await recorded('counter.cjs', usual);
      const changed: PlanEntry = { when: at(30_000), do: 'pause', target: 'the primary' };
      const { apps = [] } = runScenario({ ...again, plan: [...(again.plan as readonly PlanEntry[]), changed] }, 1);
      for (const { silentFromMs = 0, output } of apps) {
        expect(silentFromMs).toBeGreaterThanOrEqual(30_000);
        expect(silentFromMs).toBeLessThan(33_000);
        expect(output.at(-1)?.text).toContain('not here to react');
      }
      expect(apps).toHaveLength(2);
    },
    SLOW_MS,
  );
});
