/** Generates random `simulate` tests that use clients, timers, clocks, randomness, files, modules, tasks and faults. */
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { connect as connectSocket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import type { Simulation } from '../../scenarios/api/test.ts';
import { SHAPES, shapeTopology } from '../../scenarios/authoring/shapes.ts';
import { type ScriptResult, runScript } from '../../scenarios/node/script/run/runScript.ts';
import { OutsideState } from '../../scenarios/node/script/outside/outsideState.ts';
import { RunnerState } from '../../scenarios/node/script/testRunner/runnerState.ts';
import { idleScenario, openScenario } from '../../sim/index.ts';
import { type Client, LIBRARIES, connect, ignore } from './clients.ts';
import { sample } from '../support/sample.ts';

interface Scope {
  readonly sim: Simulation;
  readonly client: Client | undefined;
  readonly n: number;
  /** Logs the value, and marks a point in the script where a test can inject a failure. */
  readonly point: (value?: unknown) => void;
}

const FILE = new URL('clients.ts', import.meta.url);
const target = (n: number): string => ['primary', 'n1', 'a', 'b'][n % 4] ?? '';
/** Waits at most two seconds for `work`, because a fault may leave a command without a reply. */
const bounded = (work: Promise<unknown> | undefined): Promise<unknown> =>
  Promise.race([work?.catch(String), sleep(2000)]);

const OPERATIONS = {
  set: ({ client, n }) =>
    bounded(client?.set(`k${n % 3}`, `${Math.random()} ${randomUUID()} ${new Date().toISOString()}`)),
  get: ({ client, n }) => bounded(client?.get(`k${n % 3}`)),
  increments: ({ client }) => bounded(Promise.all([client?.incr('x'), client?.incr('y')])),
  call: ({ sim }) => bounded(sim.node('n1').call('ECHO', randomBytes(4).toString('hex'))),
  socket: ({ point }) =>
    void connectSocket(6379, 'n1')
      .setKeepAlive(true, 1000)
      .on('error', point)
      .on('data', point)
      .on('close', point)
      .end('PING\r\n'),
  sleep: ({ sim, n }) => sim.sleep(n * Math.random()),
  until: ({ sim, point }) => sim.until(() => (point(), Math.random() < 0.5)),
  timeout: ({ point, n }) => void setTimeout(point, n),
  interval: ({ point, n }) => void setInterval(point, 500 + n),
  immediate: ({ point }) => void setImmediate(point),
  tick: ({ point }) => process.nextTick(point),
  microtask: ({ point }) => queueMicrotask(point),
  signal: ({ point, n }) => AbortSignal.timeout(n).addEventListener('abort', () => point()),
  floating: ({ point, n }) => void sleep(n).then(point),
  read: async () => (await readFile(FILE)).length,
  stream: ({ point }) => void createReadStream(FILE).on('close', point).resume(),
  import: async ({ n }) => void (await import(`./modules/random.mjs?${n % 5}`)),
  task: ({ sim, point, n }) => void sim.spawn('b', () => sleep(n).then(point)),
  kill: ({ sim, n }) => sim.kill(target(n), { forMs: 3 * n }).catch(String),
  power: ({ sim, n }) => sim.power(target(n), { forMs: n }).catch(String),
  pause: ({ sim, n }) => sim.pause(target(n), { forMs: 3 * n }).catch(String),
  partition: ({ sim, n }) => sim.partition(target(n), { forMs: 5 * n }).catch(String),
  heal: ({ sim }) => sim.heal(),
} satisfies Record<string, (scope: Scope) => unknown>;

/** The ways to inject a failure into a script: an exception, an unhandled rejection or an `error` event. */
export const FAILURES: Readonly<Record<string, (error: Error) => void>> = {
  throw: (error) => {
    throw error;
  },
  reject: (error) => void Promise.reject(error),
  emit: (error) => process.nextTick(() => new EventEmitter().emit('error', error)),
};

const keysOf = <Table extends object>(table: Table) => Object.keys(table) as (keyof Table)[];
const operations = fc.array(fc.tuple(fc.constantFrom(...keysOf(OPERATIONS)), fc.integer({ min: 1, max: 1000 })), {
  minLength: 3,
  maxLength: 12,
});

type Operations = readonly (readonly [string, number])[];

export interface GeneratedScript {
  readonly seed: number;
  readonly shape: (typeof SHAPES)[number];
  readonly library: (typeof LIBRARIES)[number];
  readonly tasks: Readonly<Record<'test' | 'a' | 'b', Operations>>;
  readonly chaos: number;
}

export const generateScripts = (seed: number, numRuns: number): readonly GeneratedScript[] =>
  sample(
    fc.record({
      seed: fc.nat(1000),
      shape: fc.constantFrom(...SHAPES),
      library: fc.constantFrom(...LIBRARIES),
      tasks: fc.record({ test: operations, a: operations, b: operations }),
      chaos: fc.constantFrom(0, 0, 0, 2),
    }),
    { seed, numRuns, unbiased: true },
  );

export interface Observed {
  readonly result: ScriptResult;
  /** The number of points until the body returned. After that, only an assertion fails a test. */
  readonly points: number;
  /** A hash of the trace, the recording and every value that the script observed. */
  readonly digest: string;
}

/** Runs a generated script. Calls `atPoint` with the index of each failure injection point that the script reaches. */
export const runGenerated = async (
  script: GeneratedScript,
  atPoint: (number: number) => void = ignore,
): Promise<Observed> => {
  const { seed, shape, library, tasks, chaos } = script;
  const log: string[] = [];
  let points = 0;
  const point = (value?: unknown): void =>
    atPoint(log.push(`${Date.now()} ${performance.now()} ${process.hrtime.bigint()} ${String(value)}`) - 1);
  const perform = async (sim: Simulation, list: Operations): Promise<void> => {
    point();
    const client = await Promise.race([connect(library, shape, sim).catch(() => undefined), sleep(2000, undefined)]);
    for (const [name, n] of list) point(await OPERATIONS[name as keyof typeof OPERATIONS]({ sim, client, n, point }));
  };
  const body = async (sim: Simulation): Promise<void> => {
    for (const machine of ['a', 'b'] as const) void sim.spawn(machine, () => perform(sim, tasks[machine]));
    await Promise.all([perform(sim, tasks.test), chaos > 0 && sim.chaos(chaos, { killTasks: true })]);
    await sim.heal();
    await sim.sleep(1000);
    point();
    points = log.length;
  };
  const scenario = openScenario(idleScenario(shapeTopology(shape)), { clients: ['test', 'a', 'b'] });
  const result = await runScript(
    {
      scenario,
      body,
      runner: new RunnerState(),
      outside: new OutsideState(body, ['log']),
      limitMs: 300_000,
      servers: {},
    },
    seed,
  );
  const digest = createHash('md5')
    .update(JSON.stringify([result.report.traceHash, result.recording, log]))
    .digest('hex');
  return { result, points, digest };
};
