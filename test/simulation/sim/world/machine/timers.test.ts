import { expect, test } from 'vitest';
import { readSavedRun, saveRun } from '../../../../../scenarios/authoring/savedRun.ts';
import { loadInput } from '../../../../../scenarios/cli/options/inputs.ts';
import { runScenario } from '../../../../../sim/index.ts';
import type { Timers } from '../../../../../sim/model/scenario.ts';

const scenario = { ...loadInput('cluster/primary-killed').scenario, durationMs: 30_000, settlingMs: 1000 };
const hashOf = (timers: Timers) => runScenario({ ...scenario, timers }, 1).traceHash;

test('a saved run replays with its recorded timers mode, or with aligned timers if it has none', () => {
  const [spread, aligned] = [hashOf('spread'), hashOf('aligned')];
  const { timers, ...older } = saveRun(scenario, 1, spread);
  const replayed = (saved: object) => runScenario(readSavedRun(saved, 'run.json').scenario, 1).traceHash;
  expect(spread).not.toBe(aligned);
  expect([replayed({ ...older, timers }), replayed(older)]).toEqual([spread, aligned]);
});
