/**
 * Benchmarks whole simulations in virtual seconds per real second: `replication/primary-power-loss`, and 60 seconds of
 * a Sentinel deployment. Each uses one core and three clients at 10 operations per second, with the trace hash and
 * online invariants enabled.
 *
 * These rates have no target. The events per virtual second are listed by kind too, to expose a speed-up that comes
 * from simulating less.
 */
import { join } from 'node:path';
import { appWorkloads } from '../../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../../scenarios/node/app/loadApp.ts';
import { readerIn } from '../../../scenarios/node/io/files.ts';
import { resolve } from '../../../scenarios/index.ts';
import { primaryPowerLoss } from '../../../scenarios/catalog/replication/primaryPowerLoss.ts';
import { primaryKilled } from '../../../scenarios/catalog/sentinel/primaryDies.ts';
import type { OwnParts, Scenario } from '../../../sim/index.ts';
import type { BenchRow } from './server.ts';
import { runAsync } from '../../../scenarios/node/runner/runAsync.ts';

const SENTINEL_MS = 60_000;
const REPETITIONS = 7;
/** The minimum duration of a repetition, which runs successive seeds. A single run is too short to time accurately. */
const REPETITION_MS_MIN = 1000;

export interface ScenarioRow extends BenchRow {
  readonly eventsPerVirtualSecond: Readonly<Record<string, number>>;
}

export const replicationBench = (onProgress: Progress): Promise<ScenarioRow> =>
  measure('replication scenario, three clients', primaryPowerLoss, onProgress);

export const sentinelBench = (onProgress: Progress): Promise<ScenarioRow> =>
  measure(
    'sentinel deployment, three clients',
    { ...primaryKilled, plan: [], durationMs: SENTINEL_MS, settlingMs: 0 },
    onProgress,
  );

/** Benchmarks a Sentinel deployment with three ioredis applications, each sending 10 increments per second. */
export const appsBench = async (onProgress: Progress): Promise<ScenarioRow> => {
  const app = await loadApp(join(import.meta.dirname, '../../support/apps/counter.cjs'), { instances: 3 });
  return measure(
    'sentinel deployment, three processes with ioredis',
    { ...primaryKilled, workload: { clients: [], probes: [] }, plan: [], durationMs: SENTINEL_MS, settlingMs: 0 },
    onProgress,
    { workloads: appWorkloads(app) },
  );
};

export type Progress = (line: string) => void;

export const measure = async (
  name: string,
  unresolved: Scenario,
  onProgress: Progress,
  own: OwnParts = {},
): Promise<ScenarioRow> => {
  const scenario = resolve(unresolved, readerIn(null));
  const repetitions = [];
  let seed = 1;
  // The first repetition only warms up the JIT compiler.
  for (let repetition = 0; repetition <= REPETITIONS; repetition++) {
    const started = performance.now();
    let virtualMs = 0;
    while (performance.now() - started < REPETITION_MS_MIN)
      virtualMs += (await runAsync(scenario, seed++, own)).virtualMs;
    const value = virtualMs / (performance.now() - started);
    if (repetition > 0) repetitions.push({ value, against: 1, ratio: value });
    onProgress(`${name}: ${Math.round(value)} virtual seconds a second`);
  }
  const median = repetitions.sort((left, right) => left.ratio - right.ratio)[Math.floor(REPETITIONS / 2)];
  if (median === undefined) throw new Error('no repetition was measured');
  const report = await runAsync(scenario, 1, own);
  return {
    name,
    unit: 'virtual seconds/second',
    target: 0,
    ...median,
    eventsPerVirtualSecond: Object.fromEntries(
      Object.entries(report.eventsByKind).map(([kind, count]) => [
        kind,
        Math.round((count * 100_000) / report.virtualMs) / 100,
      ]),
    ),
  };
};
