/**
 * Records runs of applications under `up`, each with the application's own counts. The nightly run makes new runs in
 * real time, and CI replays the files in `recordings/`. To regenerate them, run this on an idle machine:
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/realtime/generatedApps test/realtime/outsideCounts
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { expect } from 'vitest';
import { type SavedRun, readSavedRun } from '../../../scenarios/index.ts';
import { type AppReport, type RunReport, type Step, runScenario } from '../../../sim/index.ts';
import {
  type GeneratedProgram,
  declaredProblem,
  isHealthy,
  kindOf,
  lineOf,
  observedProblem,
  resultOf,
  truthOf,
} from './programs.ts';

interface RecordedRun {
  readonly saved: SavedRun;
  readonly report: RunReport;
  /**
   * The real time for which `up` stalled. The application waits meanwhile, but the simulated clock does not advance.
   */
  readonly stallMs: number;
}

const IS_RECORDING = process.env['FAULTLINE_GOLDEN'] === 'write';

/** Vitest options for tests that run applications in real time: nightly only, unless they are being recorded. */
export const LIVE = IS_RECORDING ? {} : { tags: 'nightly' };

const fileOf = (name: string): URL => new URL(`recordings/${name.trim().replace(' ', '-')}.json.br`, import.meta.url);

export const record = (name: string, runs: readonly RecordedRun[]): void => {
  if (IS_RECORDING)
    writeFileSync(fileOf(name), brotliCompressSync(JSON.stringify(runs.map((run) => ({ ...run, report: null })))));
};

/** Replays the recorded runs with this build, and returns them with their new reports. */
export const replay = <Run extends RecordedRun>(name: string): readonly Run[] =>
  (JSON.parse(String(brotliDecompressSync(readFileSync(fileOf(name))))) as readonly Run[]).map((run) => {
    const saved = readSavedRun(run.saved, name);
    return { ...run, saved, report: runScenario(saved.scenario, saved.seed) };
  });

export interface GeneratedRun extends RecordedRun {
  readonly program: GeneratedProgram;
  readonly output: string;
}

/**
 * Checks the reports of generated applications. For each healthy application, `healthy` has `figure` if its downtime
 * was measured, or else the reason why not.
 */
export const judgeGenerated = (runs: readonly GeneratedRun[]) => {
  let stopped = 0;
  const wrong: string[] = [];
  const healthy: string[] = [];
  for (const { program, output, saved, report, stallMs } of runs) {
    const { scenario, seed } = saved;
    const truth = truthOf(
      program,
      output.split('\n').flatMap((line) => lineOf(line)),
      Infinity,
    );
    const outside = scenario.workload.outside?.map((client) => ({ ...client, progress: [] })) ?? [];
    const observed = resultOf(runScenario({ ...scenario, workload: { ...scenario.workload, outside } }, seed));
    const problems = [
      declaredProblem(truth, resultOf(report), 200 + stallMs),
      observedProblem(program, truth, observed),
    ];
    wrong.push(...problems.flatMap((problem) => (problem === null ? [] : [`${problem}: ${JSON.stringify(program)}`])));
    stopped += Number(truth.isStopped);
    // `up` cannot observe that a subscriber left deliberately, or that a client is waiting before it reconnects.
    if (isHealthy(program, truth) && program.subscriber !== 'leaves' && program.reaction !== 'slowly')
      healthy.push(observed.downtime.measured ? kindOf(observed) : observed.downtime.reason.text);
  }
  return { wrong, healthy, stopped };
};

/** A run of `test/support/apps/ownCount.cjs`. */
export interface CountedRun extends RecordedRun {
  readonly own: Readonly<Record<'acknowledged' | 'received' | 'receivedTwice' | 'missed' | 'longestGapMs', number>>;
  readonly fault: Step;
}

/** The pairs of client library and usage pattern whose counts are compared. */
export const COUNTED = [
  ['ioredis', 'command'],
  ['ioredis', 'list'],
  ['redis', 'list'],
  ['bull', ''],
  ['bullmq', ''],
  ['ioredis', 'stream'],
  ['redis', 'pubsub'],
] as const;

export const expectOwnCounts = (pattern: string, { report, own, fault, stallMs }: CountedRun): void => {
  const app: AppReport = report.apps?.[0] ?? expect.fail('no report');
  const { acknowledged, received, receivedTwice, missed, longestGapMs } = own;
  expect(acknowledged).toBeGreaterThan(0);
  expect(app).toMatchObject(
    {
      command: { writes: { acknowledged } },
      stream: { streams: { added: acknowledged, processed: received, neverProcessed: missed } },
      pubsub: { messages: { published: acknowledged, received } },
    }[pattern] ?? { jobs: { added: acknowledged, run: received, runTwice: receivedTwice, neverRun: missed } },
  );
  if (pattern === 'command' && fault.do !== 'reset')
    expect(Math.abs(app.outageMs - longestGapMs)).toBeLessThan(500 + stallMs);
};
