/** Generates programs and their faults, and judges a report by what the program itself has printed. */
import assert from 'node:assert';
import fc from 'fast-check';
import type { AppReport, Downtime, Measurement, RunReport } from '../../../sim/index.ts';

export const FILE = 'test/support/apps/generated.cjs';

const optional = <const Value>(...values: Value[]) => fc.constantFrom<Value | null>(null, null, ...values);

const PLACES = [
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
    place: fc.constantFrom(...PLACES),
    faultAtMs: fc.integer({ min: 9000, max: 11_000 }),
    // The server of a standalone deployment fails again this much later.
    againMs: optional(1500, 8000),
    library: fc.constantFrom('ioredis', 'redis'),
    work: fc.record({
      command: fc.constantFrom('set', 'get', 'transaction', 'script'),
      everyMs: fc.constantFrom(50, 100, 250, 1000, 2500),
      // Whether it awaits each call, and whether its library fails calls instead of queueing them.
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
    // Each shard needs some successes before the fault, and a blocking command would hold up a cluster client's others.
    const work = { ...found.work, everyMs: Math.min(program.work.everyMs, 250) };
    return { ...found, work, worker: null, subscriber: found.subscriber === 'dies' ? null : found.subscriber };
  });

export type Program = typeof programs extends fc.Arbitrary<infer One> ? One : never;

/** Leaves a program only its work, and one fault. */
export const alone = { heartbeat: null, subscriber: null, worker: null, againMs: null, exitsAtMs: null };

export const patternOf = ({ work }: Program) =>
  `${{ set: 'SET', get: 'GET', transaction: 'SET', script: 'EVAL' }[work.command]} order:*`;

export interface Line {
  readonly what: string;
  readonly number: number;
  readonly atMs: number;
}

/** The program's own count: a gap is half an interval too long, within 0.1 to 1 s. `endMs`: when it was last seen running. */
export const truthOf = ({ work, place, subscriber }: Program, all: readonly Line[], endMs: number) => {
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
    // A restart brings its other parts back.
    hasLostOther:
      lastStart.some(({ what }) => what === 'died') ||
      (subscriber === 'dies' && hasKilled && of('started').length === 1),
    crashes: of('started').length - 1,
  };
};

export type Truth = ReturnType<typeof truthOf>;

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

export const resultOf = ({ apps, outcome }: RunReport) => ({
  app: apps?.[0] ?? assert.fail('no report'),
  downtime:
    outcome?.availability.groups.find(({ kind }) => kind === 'application')?.downtime ?? assert.fail('no group'),
});

type Result = { readonly app: AppReport; readonly downtime: Measurement<Downtime> };

export const kindOf = ({ downtime }: Result) =>
  downtime.measured ? (downtime.value.recovery === 'never' ? 'never' : 'figure') : 'unknown';

/** With `--progress`. `slackMs`: by how much the program's clock may differ from the simulated one. */
export const declaredProblem = (truth: Truth, result: Result, slackMs = 10): string | null => {
  const kind = kindOf(result);
  if (truth.isStopped) return kind === 'never' ? null : `the work has stopped, but the downtime is ${kind}`;
  if (kind !== 'figure') return truth.isOpen ? null : `the work goes on, but the downtime is ${kind}`;
  // The program cannot know which of its writes are discarded later, and `outageMs` leaves those out.
  const allowedMs = Math.max(1, truth.gaps.length) * (truth.intervalMs + slackMs);
  const isNear = Math.abs(result.app.outageMs - sum(truth.gaps)) <= allowedMs;
  return isNear ? null : `${result.app.outageMs} ms, but its gaps were ${truth.gaps.join(', ')} ms`;
};

export const isBroken = ({ isStopped, isOpen, isFailing, hasLostOther }: Truth): boolean =>
  isStopped || isOpen || isFailing || hasLostOther;

/** Other clients than that of the work have no timeout, so they hang on a silent server and stay on a replica. */
export const isHealthy = ({ place, heartbeat, subscriber, worker }: Program, truth: Truth): boolean =>
  !isBroken(truth) &&
  subscriber !== 'dies' &&
  (place.fault.do === 'kill' || place.fault.do === 'pause' || !(heartbeat || subscriber || worker));

/** Without `--progress`. */
export const observedProblem = (program: Program, truth: Truth, result: Result): string | null => {
  const kind = kindOf(result);
  // One that recovers only once the faults are ended meets no bound.
  const mayPass = result.downtime.measured && 'totalMs' in result.downtime.value;
  if (mayPass && isBroken(truth)) return 'a broken program passes';
  return kind === 'never' && isHealthy(program, truth) ? 'a healthy program is said not to have recovered' : null;
};

export const lineOf = (text: string, atMs?: number): readonly Line[] => {
  const [, what, number, ownMs] = /^(\w+) (\d+) (\d+)$/.exec(text) ?? [];
  return what === undefined ? [] : [{ what, number: Number(number), atMs: atMs ?? Number(ownMs) }];
};
