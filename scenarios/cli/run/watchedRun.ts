/**
 * Executes one run for the CLI. Shows progress if it takes long, and stops with a clear error before memory runs out.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { RunReport } from '../../../sim/model/report.ts';
import type { RunOptions } from '../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { type Progress, progressBar } from '../output/progress.ts';
import { fullHeapMb } from '../../node/io/heap.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import { runAsync } from '../../node/runner/runAsync.ts';

/** The wall time after which a run starts to show its progress. */
const SHOWN_AFTER_MS = 2000;

/** Runs a scenario with a progress display. Throws `ScenarioError` if the input is invalid or the heap is full. */
export const runWatched = async (
  scenario: ResolvedScenario,
  seed: number,
  options: RunOptions,
  quiet: boolean,
): Promise<RunReport> => {
  const wholeMs = scenario.durationMs + scenario.settlingMs;
  const startedAt = performance.now();
  let progress = null as Progress | null;
  let shownSeconds = -1;
  const onStep = (ms: number): void => {
    const seconds = Math.floor(ms / MS_PER_SECOND);
    if (seconds === shownSeconds) return;
    shownSeconds = seconds;
    if (progress === null && performance.now() - startedAt > SHOWN_AFTER_MS)
      progress = progressBar(Math.ceil(wholeMs / MS_PER_SECOND), quiet, 'simulated seconds');
    progress?.update(seconds);
    checkMemory(ms, wholeMs);
  };
  try {
    return await runAsync(scenario, seed, options, onStep);
  } finally {
    progress?.stop();
  }
};

const checkMemory = (reachedMs: number, wholeMs: number): void => {
  const limitMb = fullHeapMb();
  if (limitMb === null) return;
  throw new ScenarioError(
    said`the run needs more than the Node.js heap limit of ${limitMb} MB and stopped at ${Math.floor(reachedMs / MS_PER_SECOND)} s of ${Math.ceil(wholeMs / MS_PER_SECOND)} s; shorten the run, use fewer or slower clients, or raise the limit: NODE_OPTIONS=--max-old-space-size=${2 * limitMb}`,
  );
};
