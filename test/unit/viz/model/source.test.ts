import { describe, expect, test } from 'vitest';
import { readerIn } from '../../../../scenarios/node/io/files.ts';
import { saveRun } from '../../../../scenarios/index.ts';
import { runScenario } from '../../../../sim/run/run.ts';
import { namedScenario, readSource } from '../../../../viz/model/files/source.ts';
import { RunStore } from '../../../../viz/model/runStore.ts';
import { resolvedScenario } from '../../../simulation/resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';

const NAME = 'replication/primary-killed';
const seeds = readerIn(null);
const read = (text: string, name = 'file.json'): ReturnType<typeof readSource> => readSource(text, name, 4, seeds);

describe('readSource', () => {
  const scenario = { ...resolvedScenario(NAME), durationMs: 2000, settlingMs: 0, expects: { verdicts: {} }, plan: [] };

  test('opening a saved run restores its seed and trace hash', () => {
    const source = read(JSON.stringify(saveRun(scenario, 9, 'abc')));
    expect(source).toMatchObject({ seed: 9, traceHash: 'abc', trace: null });
    const view = finished(new RunStore().openSource(source));
    expect(view.origin).toEqual({ kind: 'saved', traceHash: 'abc' });
    expect(view.report.traceHash).toBe(runScenario(scenario, 9).traceHash);
  });

  test('opening a saved run keeps its injected bugs', () => {
    const { extras } = read(JSON.stringify(saveRun(scenario, 9, 'abc', { planted: ['votesTwice'] })));
    expect(extras?.planted).toEqual(['votesTwice']);
  });

  test('opening a JSON report reuses its plan and seed', () => {
    const plan = [{ when: { atMs: 500 }, do: 'kill', target: 'the primary' }];
    const source = read(JSON.stringify({ ...runScenario({ ...scenario, plan }, 3), scenario: NAME }));
    expect(source.scenario?.plan).toEqual(plan);
    expect(source.seed).toBe(3);
  });

  test("an opened scenario or deployment file uses the web UI's current seed", () => {
    expect(read(JSON.stringify(scenario))).toMatchObject({ seed: 4, traceHash: null });
    const compose = read(seeds('sentinel.compose.yaml'), 'mine.yaml');
    expect(compose.scenario?.topology.processes.map(({ name }) => name)).toContain('redis-sentinel-1');
    expect(namedScenario(NAME, seeds).name).toBe(NAME);
  });

  test.each([
    ['nonsense', 'file.json: not valid JSON'],
    ['{"a":1}', "file.json: a: no field named 'a'"],
    ['{"trace":"faultline","version":99}', 'trace version 99 is not supported'],
    [
      '{"ledger":{},"traceHash":"a","scenario":"x/y","seed":1}',
      "the report's scenario 'x/y' is not bundled with the web UI",
    ],
    ['{"ledger":{},"traceHash":"a","scenario":"x/y","seed":-1}', 'is missing its scenario, seed or hash'],
  ])('opening a file that contains %s gives a specific error', (text, message) => {
    expect(() => read(text)).toThrow(message);
    expect(() => namedScenario('no/such', seeds)).toThrow("unknown scenario 'no/such'");
  });
});
