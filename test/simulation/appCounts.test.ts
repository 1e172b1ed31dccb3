/**
 * Checks that the counts in an application's report equal the application's own, for each library, pattern and fault.
 */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { at } from '../../scenarios/authoring/plan.ts';
import { appWorkloads } from '../../scenarios/node/app/appWorkload.ts';
import { loadApp } from '../../scenarios/node/app/loadApp.ts';
import type { AppReport, PlanEntry } from '../../sim/index.ts';
import { APP_METRICS, UNKNOWN, harmsOf } from '../../sim/analysis/outcome/appMetrics.ts';
import { scenario } from '../support/appRun.ts';
import { resolvedScenario } from './resolvedScenario.ts';
import { fewerInCi } from '../support/tiers.ts';
import { runAsync } from '../../scenarios/node/runner/runAsync.ts';

const FILE = join(import.meta.dirname, '../support/apps/ownCount.cjs');
const RUNS = fewerInCi(20, 2);

/** A plan step that delays replies, so that some are in flight when a fault is injected. */
const SLOW: PlanEntry = { when: at(900), do: 'clog', with: { from: 'redis', to: 'ownCount', delayMs: 120 } };
const FAULTS = {
  reset: (atMs: number): PlanEntry[] =>
    [atMs, atMs + 2500].map((ms) => ({ when: at(ms), do: 'reset', with: { from: 'ownCount', to: 'redis' } })),
  pause: (atMs: number): PlanEntry[] => [{ when: at(atMs), do: 'pause', target: 'redis', forMs: 3500 }],
  // The server restarts with no data.
  restart: (atMs: number): PlanEntry[] => [{ when: at(atMs), do: 'kill', target: 'redis', forMs: 1500 }],
};

const FOR_GOOD: PlanEntry = { when: at(3000), do: 'kill', target: 'redis', forMs: 60_000 };

const cases = fc.record({
  payload: fc.constantFrom('unique', 'equal', 'large', 'awkward'),
  fault: fc.constantFrom(...(Object.keys(FAULTS) as (keyof typeof FAULTS)[])),
  atMs: fc.integer({ min: 2000, max: 3500 }),
  queue: fc.constantFrom('yes', 'no'),
  // Only ioredis and its forks time out a command that was sent.
  timeoutMs: fc.constantFrom('0', '1000'),
  seed: fc.integer({ min: 1, max: 1000 }),
});
type Case = typeof cases extends fc.Arbitrary<infer One> ? One : never;
type Count = 'calls' | 'failed' | 'acknowledged' | 'received' | 'receivedTwice' | 'missed' | 'conflicts';
type Own = Readonly<Record<Count | 'stored' | 'storedTwice' | 'longestGapMs', number>>;

/** A case in which the reply to a call arrives after the call has timed out. */
const LATE_REPLY: Case = { payload: 'unique', fault: 'pause', atMs: 2900, queue: 'yes', timeoutMs: '1000', seed: 1 };
/** A case in which the library rejects calls while it is disconnected, so that they are never sent. */
const NEVER_SENT: Case = { payload: 'unique', fault: 'restart', atMs: 2000, queue: 'no', timeoutMs: '0', seed: 1 };

const holds = (
  library: string,
  pattern: string,
  compare: (app: AppReport, own: Own, given: Case) => void,
  examples: Case[] = [],
) =>
  fc.assert(
    fc.property(cases, async (given) => {
      const { payload, fault, atMs, queue, timeoutMs, seed } = given;
      const env = {
        LIBRARY: library,
        PATTERN: pattern,
        PAYLOAD: payload,
        QUEUE: queue,
        TIMEOUT_MS: timeoutMs,
        TIMES: '1000,9000,14900',
      };
      const plan = [SLOW, ...FAULTS[fault](atMs)];
      const { apps = [] } = await runAsync({ ...scenario, plan, durationMs: 14_000 }, seed, {
        workloads: appWorkloads(await loadApp(FILE, { env })),
      });
      const app = apps[0] ?? expect.fail('no report');
      const own = JSON.parse(app.output.at(-1)?.text ?? '');
      expect(own.acknowledged).toBeGreaterThan(0);
      compare(app, own, given);
    }),
    { numRuns: RUNS + examples.length, examples: examples.map((one): [Case] => [one]), endOnFailure: true },
  );

const failedCalls = ({ calls }: AppReport) => calls && Object.values(calls.errors).reduce((sum, one) => sum + one, 0);

describe.each(['ioredis', 'iovalkey', 'redis'])('an application that uses %s', (library) => {
  test.each(['command', 'script', 'transaction'])(
    "the reported failed calls, duplicates and downtime of a %s match the application's counts",
    (pattern) =>
      holds(library, pattern, (app, own, { payload, fault }) => {
        expect(failedCalls(app)).toBe(own.failed);
        if (payload !== 'equal') expect(app.executedTwice).toBe(own.storedTwice);
        else if (fault !== 'restart' && own.failed === 0) expect(app.executedTwice).toBe(own.stored - own.calls);
        if (fault !== 'reset') expect(Math.abs(app.outageMs - own.longestGapMs)).toBeLessThan(500);
      }),
  );

  test("the reported jobs of a list-based queue match the application's counts", () =>
    holds(
      library,
      'list',
      (app, own, { payload }) => {
        expect(failedCalls(app)).toBe(own.failed);
        expect(app.jobs).toMatchObject({ added: own.acknowledged, run: own.received });
        if (payload !== 'equal') expect(app.jobs).toMatchObject({ runTwice: own.receivedTwice, neverRun: own.missed });
      },
      [LATE_REPLY],
    ));

  test('the report counts as many added and processed stream entries as the application does', () =>
    holds(library, 'stream', (app, own, { payload }) => {
      expect(failedCalls(app)).toBe(own.failed);
      expect(app.streams).toMatchObject({ added: own.acknowledged, processed: own.received });
      if (payload !== 'equal')
        expect(app.streams).toMatchObject({ processedTwice: own.receivedTwice, neverProcessed: own.missed });
    }));

  test("the reported Pub/Sub messages match the application's counts", () =>
    holds(library, 'pubsub', (app, own, { payload }) => {
      expect(app.messages).toMatchObject({ published: own.acknowledged, received: own.received, disconnected: 0 });
      if (payload !== 'equal') expect(app.messages?.missed).toBe(own.missed);
    }));

  test("the reported lock acquisitions and conflicts match the application's counts", () =>
    holds(
      library,
      'lock',
      (app, own, given) => {
        expect(app.locks?.acquired).toBe(own.acknowledged);
        const { conflicts = NaN, atLeast } = app.locks ?? {};
        expect(conflicts).toBeGreaterThanOrEqual(own.conflicts);
        expect(atLeast?.conflicts ?? conflicts).toBeLessThanOrEqual(own.conflicts);
        expect([own.conflicts, null]).toContain(harmsOf([app])['lock-conflicts']);
        // The number of conflicts is uncertain only if a lock release was never sent.
        if (own.failed === 0 || given.queue === 'yes') expect(atLeast).toBeUndefined();
      },
      [LATE_REPLY, NEVER_SENT, { ...NEVER_SENT, atMs: 2001, queue: 'yes', seed: 8 }],
    ));
});

test.each(['bull', 'bullmq'])("the reported jobs of %s match the application's counts", (library) =>
  holds(library, '', (app, own, { payload }) => {
    expect(app.jobs).toMatchObject({ added: own.acknowledged, run: own.received });
    if (payload !== 'equal') expect(app.jobs).toMatchObject({ runTwice: own.receivedTwice, neverRun: own.missed });
  }),
);

test('a Bull job counts as lost if a restart erases its data after the worker has fetched its ID', async () => {
  const env = { LIBRARY: 'bull', PATTERN: '', PAYLOAD: 'unique', TIMES: '1000,5000,44900' };
  const plan: PlanEntry[] = [{ ...SLOW, with: { ...SLOW.with, delayMs: 8 } }, ...FAULTS.restart(2005)];
  const { apps = [] } = await runAsync({ ...scenario, plan, durationMs: 45_000 }, 1, {
    workloads: appWorkloads(await loadApp(FILE, { env })),
  });
  const own = JSON.parse(apps[0]?.output.at(-1)?.text ?? '');
  expect(own).toMatchObject({ empty: 1, missed: 1 });
  expect(apps[0]?.jobs).toMatchObject({ run: own.received, lost: 1, neverRun: 1 });
});

describe.each(['ioredis', 'redis'])('an outage that outlasts the run, with %s', (library) => {
  const downtimeOf = async (untilMs: number, durationMs = 15_000) => {
    const env = {
      LIBRARY: library,
      PATTERN: 'publish',
      PAYLOAD: 'unique',
      QUEUE: 'no',
      TIMES: `1000,${untilMs},${durationMs - 100}`,
    };
    const { apps = [], outcome } = await runAsync({ ...scenario, plan: [FOR_GOOD], durationMs, settlingMs: 0 }, 1, {
      workloads: appWorkloads(await loadApp(FILE, { env })),
    });
    const app = apps[0] ?? expect.fail('no report');
    expect(failedCalls(app)).toBeGreaterThan(0);
    return { figure: APP_METRICS[0]?.of(app), downtime: outcome?.availability.downtime };
  };

  test('an application is reported as never recovered if its calls keep failing', async () => {
    expect(await downtimeOf(20_000)).toMatchObject({
      figure: expect.closeTo(12_000, -3),
      downtime: { value: { recovery: 'never', sinceMs: expect.closeTo(3000, -2) } },
    });
  });

  test('downtime is not measured if the application stops sending during the outage', async () => {
    expect(await downtimeOf(5000, 12_000)).toMatchObject({
      figure: UNKNOWN,
      // Both reasons are true, and each library shows one of them.
      downtime: {
        measured: false,
        reason: { phrase: { code: library === 'ioredis' ? 'unmeasured.undeclared' : 'unmeasured.appGaveUp' } },
      },
    });
  });
});

describe('a paused primary that is replaced', () => {
  const run = async (pattern: string) => {
    const app = await loadApp('test/support/apps/pausedPrimary.cjs', { env: { PATTERN: pattern } });
    const report = await runAsync(resolvedScenario('sentinel/primary-paused'), 1, { workloads: appWorkloads(app) });
    const own = report.apps?.[0] ?? expect.fail('no report');
    return { app: own, printed: Number(own.output.at(-1)?.text), data: report.outcome?.data };
  };

  test('the reported RPO matches the period of lost writes that the application measures', async () => {
    const { printed, data } = await run('writes');
    expect(printed).toBeGreaterThan(10);
    expect(data).toMatchObject({ value: { rpoMs: expect.closeTo(printed * 1000, -3) } });
  });

  test('no call of a BullMQ worker counts as failed when BullMQ abandons its own blocking wait', async () => {
    const { app, printed } = await run('jobs');
    expect([printed, failedCalls(app)]).toEqual([0, 0]);
  });
});
