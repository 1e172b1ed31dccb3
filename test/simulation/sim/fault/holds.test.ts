/** Stored runs keep the meaning that overlapping faults had when they were stored, and stories follow that meaning. */
import { describe, expect, test } from 'vitest';
import { regressionTestText } from '../../../../scenarios/authoring/regressionTest.ts';
import { readSavedRun, saveRun } from '../../../../scenarios/authoring/savedRun.ts';
import { type ExpandedScenario, type PlanEntry, runScenario, shrink } from '../../../../sim/index.ts';
import type { Overlaps } from '../../../../sim/model/scenario.ts';
import { Sandbox } from '../../../../viz/model/sandbox/sandbox.ts';
import { START_MICROS, newScript, readScript } from '../../../../viz/model/sandbox/script.ts';
import { SETUP_PRESETS } from '../../../../viz/model/sandbox/setup.ts';
import { readSource } from '../../../../viz/model/files/source.ts';
import { readSeed, resolvedScenario } from '../../resolvedScenario.ts';

const MODES = ['independent', 'linked'] as const;
const pause = (atMs: number, forMs: number): PlanEntry => ({
  when: { atMs },
  do: 'pause',
  target: 'redis-main',
  forMs,
});
const PAUSES = [pause(1000, 1000), pause(1500, 2000)];
const NAME = 'sentinel/primary-killed';

const scenarioOf = (overlaps: Overlaps, plan: readonly PlanEntry[] = PAUSES): ExpandedScenario => ({
  ...resolvedScenario(NAME),
  plan,
  durationMs: 5000,
  settlingMs: 1000,
  ...(overlaps === 'linked' && { overlaps }),
});
const copy = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('stored runs', () => {
  test('a saved run replays with its recorded overlaps, or with linked overlaps if it has none', () => {
    const [independent = '', linked] = MODES.map((mode) => runScenario(scenarioOf(mode), 1).traceHash);
    const { overlaps, ...older } = saveRun(scenarioOf('independent'), 1, independent);
    const opened = (saved: object) => readSavedRun(copy(saved), 'run.json').scenario;
    const savedAgain = saveRun(opened(older), 1, '');
    expect(independent).not.toBe(linked);
    expect([{ ...older, overlaps }, older, savedAgain].map((saved) => runScenario(opened(saved), 1).traceHash)).toEqual(
      [independent, linked, linked],
    );
  });

  test('an older failure keeps linked overlaps when it is shrunk, saved again and made a regression test', () => {
    const failing = { ...scenarioOf('independent'), expects: { verdicts: {}, failovers: { min: 1 } } };
    const { overlaps: _overlaps, ...older } = saveRun(failing, 1, '');
    const shrunk = shrink(readSavedRun(copy(older), 'run.json').scenario, 1, null, runScenario, { runsMax: 8 });
    expect(saveRun(shrunk.scenario, 1, shrunk.traceHash).overlaps).toBe('linked');
    expect(regressionTestText({ ...shrunk, replay: '', planted: [], own: {}, apps: [] })).toContain(
      "overlaps: 'linked'",
    );
  });

  test('faults that do not overlap have the same trace with either setting', () => {
    const plan = [pause(1000, 400), pause(1500, 2000)];
    const [independent, linked] = MODES.map((mode) => runScenario(scenarioOf(mode, plan), 1).traceHash);
    expect(independent).toBe(linked);
  });

  test.each(MODES)('the web UI opens a report or trace with %s overlaps, and one without them as linked', (mode) => {
    let trace = '';
    const report = runScenario(scenarioOf(mode), 1, { writeTrace: (text) => void (trace += `${text}\n`) });
    const opened = (text: string) => readSource(text, 'file', 1, readSeed).scenario?.overlaps ?? 'independent';
    for (const text of [JSON.stringify({ ...report, plan: PAUSES }), trace])
      expect([opened(text), opened(text.replace(/,"overlaps":"\w+"/, ''))]).toEqual([mode, 'linked']);
  });

  test('a new sandbox session has independent overlaps, and an older link keeps linked ones', () => {
    const moves = [1000, 3000].map((forMs, index) => ({
      at: START_MICROS + 1 + index,
      step: { do: 'pause', target: 'n1', forMs },
    }));
    const { overlaps, ...older } = { ...newScript(SETUP_PRESETS.standalone), moves, now: START_MICROS + 2_000_000 };
    const stateOf = (script: object) => {
      const shared = new Sandbox(readScript(copy(script))).script;
      return new Sandbox(readScript(copy(shared))).run.world.process('n1')?.state;
    };
    expect([stateOf({ ...older, overlaps }), stateOf(older)]).toEqual(['paused', 'running']);
  });
});

test.each([
  ['independent', 1500, 3500],
  ['independent', 2000, 4000],
  ['linked', 1500, 2000],
  ['linked', 2000, 2000],
] as const)(
  'with %s overlaps and a second pause at %i ms, the story resumes the node at %i ms',
  (mode, atMs, endMs) => {
    const { explanation } = runScenario(scenarioOf(mode, [pause(1000, 1000), pause(atMs, 2000)]), 1);
    const steps = explanation?.steps ?? [];
    expect(steps.filter(({ code }) => code === 'resumed').map((step) => step.atMs)).toEqual([endMs]);
    expect(steps.some(({ code }) => code === 'idle.resumed')).toBe(atMs === endMs);
  },
);
