/** Generates applications and faults, and checks a run's report against the application's own output. */
import assert from 'node:assert';
import * as fc from 'fast-check';
import { rtoBreach } from '../../../scenarios/check/requirements.ts';
import type { AppReport, Downtime, Measurement, RunReport } from '../../../sim/index.ts';

export const FILE = 'test/support/apps/generated.cjs';

const optional = <const Value>(...values: Value[]) => fc.constantFrom<Value | null>(null, null, ...values);

const FAULT_SETUPS = [
  { shape: 'standalone', fault: { do: 'kill', target: 'n1', forMs: 2500 } },
  { shape: 'standalone', fault: { do: 'kill', target: 'n1', forMs: 400 } },
  { shape: 'standalone', fault: { do: 'pause', target: 'n1', forMs: 4000 } },
  { shape: 'managed', fault: { do: 'kill', target: 'n1' } },
  { shape: 'managed', fault: { do: 'power', target: 'n1' } },
  { shape: 'managed', fault: { do: 'command', target: 'n1', with: { argv: ['FAILOVER'] } } },
  { shape: 'sentinel', fault: { do: 'kill', target: 'n1' } },
  { shape: 'sentinel', fault: { do: 'kill', target: 'n2', forMs: 3000 } },
  { shape: 'cluster', fault: { do: 'kill', target: 'n2' } },
] as const;

export const programs = fc
  .record({
    place: fc.constantFrom(...FAULT_SETUPS),
    faultAtMs: fc.integer({ min: 9000, max: 11_000 }),
    // The delay before the fault is repeated. It applies only to standalone deployments.
    againMs: optional(1500, 8000),
    library: fc.constantFrom('ioredis', 'redis'),
    work: fc.record({
      command: fc.constantFrom('set', 'get', 'transaction', 'script'),
      everyMs: fc.constantFrom(50, 100, 250, 1000, 2500),
      // `waits` makes the application await each call. `fails` makes its library reject calls instead of queueing them.
      waits: fc.boolean(),
      fails: fc.boolean(),
      isPlain: fc.constantFrom(false, false, false, true),
    }),
    reaction: fc.constantFrom(
      'resumes',
      'resumes',
      'resumes',
      'slowly',
      'ends',
      'givesUp',
      'hangs',
      'crashes',
      'abandons',
    ),
    heartbeat: optional('SET', 'INCRBY'),
    subscriber: optional(null, 'stays', 'leaves', 'leaves', 'dies'),
    worker: optional(null, null, 'stays', 'stays', 'dies'),
    exitsAtMs: optional(30_000),
    seed: fc.integer({ min: 1, max: 100_000 }),
  })
  .map((program) => {
    const { shape } = program.place;
    if (shape === 'standalone') return program;
    if (shape === 'managed') return { ...program, againMs: null };
    const found = { ...program, againMs: null, library: 'ioredis', work: { ...program.work, isPlain: false } };
    if (shape === 'sentinel') return found;
    // Each shard needs successful calls before the fault. A worker's blocking command would delay the client's other
    // calls.
    const work = { ...found.work, everyMs: Math.min(program.work.everyMs, 250) };
    return { ...found, work, worker: null, subscriber: found.subscriber === 'dies' ? null : found.subscriber };
  });

export type GeneratedProgram = typeof programs extends fc.Arbitrary<infer One> ? One : never;

/** Overrides that reduce a generated application to its main work and a single fault. */
export const WORK_ONLY = { heartbeat: null, subscriber: null, worker: null, againMs: null, exitsAtMs: null };

export const patternOf = ({ work }: GeneratedProgram) =>
  `${{ set: 'SET', get: 'GET', transaction: 'SET', script: 'EVAL' }[work.command]} order:*`;

export interface ProgramLogLine {
  readonly what: string;
  readonly number: number;
  readonly atMs: number;
}

/**
 * Derives what really happened from the application's output. A gap is a pause that exceeds the work interval by half,
 * clamped to 0.1 to 1 s. `endMs` is when the application was last seen running.
 */
export const truthOf = (
  { work, place, subscriber }: GeneratedProgram,
  all: readonly ProgramLogLine[],
  endMs: number,
) => {
  const of = (what: string) => all.filter((line) => line.what === what);
  const shards = place.shape === 'cluster' ? 3 : 1;
  const intervalMs = work.everyMs * shards;
  const untilMs = of('exits')[0]?.atMs ?? endMs;
  const series = Array.from({ length: shards }, (_, shard) =>
    of('ok').flatMap(({ number, atMs }) => (number % shards === shard ? [atMs] : [])),
  );
  const gaps = series.map((times) =>
    times.slice(1).flatMap((atMs, index) => {
      const ms = atMs - (times[index] ?? 0);
      return ms > intervalMs + Math.min(1000, Math.max(100, intervalMs / 2)) + 10 ? [ms] : [];
    }),
  );
  const [worst = []] = gaps.toSorted((left, right) => sum(right) - sum(left));
  const lastStart = all.slice(all.findLastIndex(({ what }) => what === 'started'));
  const settled = new Set(
    lastStart.flatMap(({ what, number }) => (what === 'ok' || what === 'failed' ? [number] : [])),
  );
  const lastResult = (what: string) => of(what).at(-1)?.atMs ?? -Infinity;
  const isOpen = lastStart.some(
    ({ what, number, atMs }) => what === 'asked' && !settled.has(number) && untilMs - atMs > 1500,
  );
  const hasKilled = place.fault.do === 'kill' && place.fault.target === 'n1';
  const isStopped = series.some((times) => untilMs - (times.at(-1) ?? 0) > 2 * intervalMs + 2000);
  return {
    intervalMs,
    gaps: worst,
    isStopped,
    isOpen,
    isFailing: lastResult('failed') > lastResult('ok') && of('ended').length === 0,
    // Only the last start counts, because a restart revives the application's worker and subscriber.
    hasLostOther:
      lastStart.some(({ what }) => what === 'died') ||
      (subscriber === 'dies' && hasKilled && of('started').length === 1),
    crashes: of('started').length - 1,
  };
};

export type ProgramTruth = ReturnType<typeof truthOf>;

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

export const resultOf = ({ apps, outcome }: RunReport) => ({
  app: apps?.[0] ?? assert.fail('no report'),
  downtime:
    outcome?.availability.groups.find(({ kind }) => kind === 'application')?.downtime ?? assert.fail('no group'),
});

type Result = { readonly app: AppReport; readonly downtime: Measurement<Downtime> };

export const kindOf = ({ downtime }: Result) =>
  downtime.measured ? (downtime.value.recovery === 'never' ? 'never' : 'figure') : 'unknown';

/**
 * Returns what is wrong with a result obtained with `--progress`, or null. `slackMs` is the allowed difference between
 * the application's clock and the simulated clock.
 */
export const declaredProblem = (truth: ProgramTruth, result: Result, slackMs = 10): string | null => {
  const kind = kindOf(result);
  if (truth.isStopped) return kind === 'never' ? null : `the work has stopped, but the downtime is ${kind}`;
  if (kind !== 'figure') return truth.isOpen ? null : `the work goes on, but the downtime is ${kind}`;
  // Compare with `outageMs`, which ignores writes that are discarded later, as the application cannot know of them.
  const allowedMs = Math.max(1, truth.gaps.length) * (truth.intervalMs + slackMs);
  const isNear = Math.abs(result.app.outageMs - sum(truth.gaps)) <= allowedMs;
  return isNear ? null : `${result.app.outageMs} ms, but its gaps were ${truth.gaps.join(', ')} ms`;
};

export const isBroken = ({ isStopped, isOpen, isFailing, hasLostOther }: ProgramTruth): boolean =>
  isStopped || isOpen || isFailing || hasLostOther;

/**
 * Returns whether the whole application should recover. Its heartbeat, subscriber and worker have no timeout, so they
 * hang on an unresponsive server and stay connected to a demoted primary.
 */
export const isHealthy = ({ place, heartbeat, subscriber, worker }: GeneratedProgram, truth: ProgramTruth): boolean =>
  !isBroken(truth) &&
  subscriber !== 'dies' &&
  (place.fault.do === 'kill' || place.fault.do === 'pause' || !(heartbeat || subscriber || worker));

/** Whether a result meets some limit on downtime. One that recovers only after the faults have ended has no `totalMs`. */
export const mayPass = ({ downtime }: Result): boolean => rtoBreach(Infinity, downtime) === null;

/** Returns what is wrong with a result obtained without `--progress`, or null. */
export const observedProblem = (program: GeneratedProgram, truth: ProgramTruth, result: Result): string | null => {
  const kind = kindOf(result);
  if (mayPass(result) && isBroken(truth)) return 'a broken program passes';
  return kind === 'never' && isHealthy(program, truth) ? 'a healthy program is said not to have recovered' : null;
};

export const lineOf = (text: string, atMs?: number): readonly ProgramLogLine[] => {
  const [, what, number, ownMs] = /^(\w+) (\d+) (\d+)$/.exec(text) ?? [];
  return what === undefined ? [] : [{ what, number: Number(number), atMs: atMs ?? Number(ownMs) }];
};
