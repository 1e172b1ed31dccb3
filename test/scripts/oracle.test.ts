/**
 * Tests `simulate` with generated scripts: they are deterministic, their recordings replay, and every injected failure
 * is reported.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { readSavedRun, saveRun, savedRunText } from '../../scenarios/index.ts';
import { runScenario } from '../../sim/index.ts';
import { SEED } from '../support/seed.ts';
import { fewerInCi } from '../support/tiers.ts';
import { FAILURES, generateScripts, runGenerated } from './generatedScripts.ts';

const COUNT = fewerInCi(200, 10);
const scripts = generateScripts(SEED, COUNT).map((script, index) => ({ ...script, index }));
const digests: string[] = [];

test.for(scripts)(
  'random test $index ($library on $shape) replays identically, and fails if an error is injected',
  async (script) => {
    const { result, points, digest } = await runGenerated(script);
    digests[script.index] = digest;
    expect(result.failure).toBe(null);
    expect(points).toBeGreaterThan(5);

    const ways = Object.values(FAILURES);
    const error = new Error('planted');
    const planted = await runGenerated(script, (point) => {
      if (point === script.seed % points) ways[script.index % ways.length]?.(error);
    });
    expect(planted.result.failure?.error).toBe(error);

    // Only the report of a failed body comes from the run itself.
    const last = await runGenerated(script, (point) => void (point === points - 1 && FAILURES['throw']?.(error)));
    for (const { recording, report } of [planted.result, last.result]) {
      const text = savedRunText(saveRun(recording ?? expect.fail(), script.seed, ''));
      expect(runScenario(readSavedRun(JSON.parse(text), 'saved').scenario, script.seed)).toEqual(report);
    }
  },
);

test(
  'generated scripts have the same traces when another process starts them four at a time, in reverse',
  { timeout: 3_600_000 },
  async () => {
    const worker = join(import.meta.dirname, 'worker.ts');
    const { stdout } = await promisify(execFile)(process.execPath, [worker, `${SEED}`, `${COUNT}`]);
    expect(JSON.parse(stdout)).toEqual(digests);
    expect(new Set(digests).size).toBe(COUNT);
  },
);

test.for(fewerInCi(scripts.slice(0, 10)))(
  'a failure injected at any point of generated script $index is reported',
  async (given) => {
    const script = { ...given, shape: 'standalone', chaos: 0 } as const;
    const { points } = await runGenerated(script);
    for (let planted = 0; planted < points; planted++)
      for (const [way, fail] of fewerInCi(Object.entries(FAILURES), 2)) {
        const error = new Error(`${way} at point ${planted}`);
        const { result } = await runGenerated(script, (point) => void (point === planted && fail(error)));
        expect(result.failure?.error).toBe(error);
      }
  },
);
