/**
 * Runs of programs under `up`, each with what the program counted itself. The nightly run makes new ones in real time,
 * and CI replays those in `recordings/`. To replace those, on an idle machine:
 *
 *     FAULTLINE_GOLDEN=write npx vitest run test/realtime/generatedApps test/realtime/outsideCounts
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { expect } from 'vitest';
import { type SavedRun, readSavedRun } from '../../../scenarios/index.ts';
import { type AppReport, type RunReport, type Step, runScenario } from '../../../sim/index.ts';
import {
  type Program,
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
  /** While `up` stalls, the program waits in real time, and the simulated clock does not advance. */
  readonly stallMs: number;
}

const IS_RECORDING = process.env['FAULTLINE_GOLDEN'] === 'write';

/** The options of a test that makes such runs. */
export const LIVE = IS_RECORDING ? {} : { tags: 'nightly' };

const fileOf = (name: string): URL => new URL(`recordings/${name.trim().replace(' ', '-')}.json.br`, import.meta.url);

export const record = (name: string, runs: readonly RecordedRun[]): void => {
  if (IS_RECORDING)
    writeFileSync(fileOf(name), brotliCompressSync(JSON.stringify(runs.map((run) => ({ ...run, report: null })))));
};

/** The stored runs, with the reports of this build. */
export const replay = <Run extends RecordedRun>(name: string): readonly Run[] =>
  (JSON.parse(String(brotliDecompressSync(readFileSync(fileOf(name))))) as readonly Run[]).map((run) => {
    const saved = readSavedRun(run.saved, name);
    return { ...run, saved, report: runScenario(saved.scenario, saved.seed) };
  });

export interface GeneratedRun extends RecordedRun {
  readonly program: Program;
  readonly output: string;
}

/** `healthy`: for each healthy program, `figure` or the reason why it got none. */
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
    // From outside, nothing shows that a subscriber has left, or that a client waits before it reconnects.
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

/** Libraries and their patterns of use. */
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
