/** The API that `simulate` passes to a test body. */
import type { FaultName } from '../../../../sim/base/text/stepKindName.ts';
import type { LiveEvent, LiveState, RunReport, StrikeReport } from '../../../../sim/index.ts';
import type { Strike } from '../../../../sim/run/validate/planInput.ts';
import type { FaultTarget, Faults } from '../../session/faults.ts';
import type { Outage } from '../../sweep/outages.ts';
import type { EveryFaultOptions } from '../../sweep/sweepPlan.ts';
import type { WaitOptions, WaitedFor } from '../../session/waits.ts';

/** The address at which a server listens. `url` includes the password. */
export interface NodeAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly url: string;
  readonly password?: string;
}

/** A reply. Strings are decoded as UTF-8, and an error appears only inside a list, as in the reply to `EXEC`. */
export type NodeReply = string | number | null | Error | NodeReply[];

/** One server or sentinel. */
export interface SimulatedNode extends NodeAddress {
  /**
   * Sends a command from the caller's machine, without retries or redirections. Consecutive calls share a connection.
   * Rejects on an error reply, if the server cannot be reached, or after 60 s without a reply.
   */
  call<Reply = NodeReply>(command: string, ...args: readonly (string | number | Uint8Array)[]): Promise<Reply>;
}

/** The Sentinel connection settings, in the option format of ioredis and iovalkey. */
export interface SentinelAccess {
  readonly name: string;
  readonly sentinels: { host: string; port: number }[];
  readonly password?: string;
  readonly sentinelPassword?: string;
  /** Set, with `enableTLSForSentinelMode`, if the servers expect TLS. `sentinelTLS` is set if the sentinels do. */
  readonly tls?: object;
  readonly enableTLSForSentinelMode?: boolean;
  readonly sentinelTLS?: object;
}

/** A kind of fault that `chaos` can generate. */
export type ChaosKind =
  | Exclude<FaultName, 'jitter' | 'terminate' | 'atCommand'>
  | 'sentinelFailover'
  | 'clusterFailover';

/** Options for the `chaos` method of `Simulation`. */
export interface ChaosOptions {
  /** The kinds of fault to choose from. Default: `kill`, `power`, `pause`, `partition`, `clog` and `reset`. */
  readonly kinds?: readonly ChaosKind[];
  /** Whether random `kill` faults may also hit the machines that run tasks or programs. Default: false. */
  readonly killTasks?: boolean;
}

/** Options for the `outage` method of `Simulation`. */
export interface OutageOptions {
  /** A key that the function uses. In a cluster, `demoted`, `silent` and `resharded` need it, and strike its shard. */
  readonly key?: string;
  /** A server of the group that gets the outage, if the deployment has independent groups. Default: the main group. */
  readonly target?: FaultTarget;
  /** Whether `restarted` lasts for 120 s, and ends before the call. By default, the call begins during one of 8 s. */
  readonly long?: boolean;
  /** Fails the test if the call takes longer. Default: no limit. */
  readonly withinMs?: number;
}

type Untimed<Entry> = Entry extends unknown ? Omit<Entry, 'when' | 'mayMiss'> : never;

/** A step of the scenario language without its time, such as `{ do: 'promote', target: 'n2' }`. */
export type TypedStep = Untimed<Strike>;

/** Options for `sim.start`. */
export interface StartOptions {
  /** Environment variables. They override those that locate Redis, such as `REDIS_URL`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The command-line arguments. */
  readonly args?: readonly string[];
  /** A port to wait for, until other machines can connect to it. */
  readonly port?: number;
  /** Whether the program starts again a second after it has crashed or exited. By default, a crash fails the test. */
  readonly restart?: boolean;
  /** A module that exports mocks as `modules` and `globals`, like that of `--mocks`. */
  readonly mocks?: string | URL;
  /** The CPU time after which a callback that does not yield is stopped. 0 disables the watchdog. Default: 10,000. */
  readonly watchdogMs?: number;
  /** The memory by which one callback, and the whole run, may grow. Default: 512 for a callback, half the heap for a run. */
  readonly watchdogMemoryMb?: number;
}

/** A program of `sim.start`, over all its starts. */
export interface StartedProgram {
  /** The last 1,000 lines that it has printed. */
  readonly output: readonly string[];
  /** The status of each of its exits. A kill has none. */
  readonly exits: readonly number[];
}

/** The result of `postgres`, for `sim.startDatabase`. */
export interface PreparedDatabase {
  readonly kind: 'postgres';
}

/** A database of `sim.startDatabase`. It accepts any user, password and name of a database. */
export interface StartedDatabase {
  /** The URL on the simulated network, such as `postgres://postgres@db:5432/postgres`. */
  readonly url: string;
  readonly host: string;
  readonly port: number;
  /**
   * Runs SQL on a new connection that no fault affects, and resolves to the rows of its last statement. It waits for an
   * open transaction, so it sees only what is committed.
   */
  query<Row = Record<string, unknown>>(sql: string, parameters?: readonly unknown[]): Promise<{ readonly rows: Row[] }>;
}

/** A simulated deployment, with the methods of `Faults`. All times are simulated. */
export interface Simulation extends Faults {
  /** The seed of this run. */
  readonly seed: number;
  /** The URL of a single server, of a primary without sentinels, or of the endpoint in front of the servers. */
  readonly url: string;
  /** The Sentinel connection options, for `new Redis(sim.sentinel)`. */
  readonly sentinel: SentinelAccess;
  /** The data nodes, for `new Redis.Cluster(sim.nodes)`. */
  readonly nodes: NodeAddress[];
  /** Returns the server that currently has this name or role. */
  node(target: FaultTarget): SimulatedNode;
  /** Returns the servers with their roles, and the active faults. */
  state(): LiveState;
  /** Injects any step. Commands and changes to a cluster resolve when they are complete, and reject if they fail. */
  inject(step: TypedStep): Promise<StrikeReport>;
  /**
   * Injects `count` random faults, about one every 3 s. After they have ended, waits up to a minute for the deployment
   * to be healthy, and then resolves.
   */
  chaos(count: number, options?: ChaosOptions): Promise<void>;
  /**
   * Runs `work`, and resolves to its `PromiseSettledResult` once the deployment and the clients have recovered.
   * `simulate` runs the body once without a fault, and then once for each fault at each command of `work`, and for each
   * outage. A rejection fails the test unless a client's call has failed, or the body looks at the result. After the
   * body, `work` is called again, and must have recovered.
   *
   *     const { status } = await sim.everyFault(() => placeOrder(redis));
   *     if (status === 'fulfilled') expect(await redis.get('stock')).toBe('4');
   */
  everyFault<Result>(work: () => Result, options?: EveryFaultOptions): Promise<PromiseSettledResult<Awaited<Result>>>;
  /**
   * Calls `work` once during one outage of `everyFault`, or after it. Resolves to its `PromiseSettledResult` once the
   * deployment is healthy again. The test fails if `work` has not settled two minutes after the outage.
   *
   *     const { status } = await sim.outage('down', () => priceOf('soup'), { withinMs: 3000 });
   */
  outage<Result>(
    kind: Outage,
    work: () => Result,
    options?: OutageOptions,
  ): Promise<PromiseSettledResult<Awaited<Result>>>;
  /**
   * Runs a task on one of the `machines`. Resolves to its result, or to undefined if it is killed. If the task throws,
   * the test fails.
   */
  spawn<Result>(machine: string, task: () => Result): Promise<Awaited<Result> | undefined>;
  /**
   * Runs a program in JavaScript or TypeScript on one of the `machines`, with fresh modules and its own globals and
   * `process`. `file` is a URL, or a path from the working directory. Resolves after its top-level `await`.
   *
   *     await sim.start('web', 'src/server.ts', { env: { PORT: '3000' }, port: 3000 });
   */
  start(machine: string, file: string | URL, options?: StartOptions): Promise<StartedProgram>;
  /**
   * Serves a database of `postgres` on one of the `machines`. Each run gets it in its prepared state.
   *
   *     const db = await sim.startDatabase('db', shop);
   *     await sim.start('web', 'src/server.ts', { env: { DATABASE_URL: db.url } });
   */
  startDatabase(machine: string, database: PreparedDatabase): Promise<StartedDatabase>;
  /** Waits for `ms` milliseconds of simulated time. */
  sleep(ms: number): Promise<void>;
  /** Waits for `healthy`, or for an event since the last fault, such as `failover`. Rejects after the timeout. */
  wait(event: WaitedFor, options?: WaitOptions): Promise<LiveEvent | null>;
  /** Calls `condition` every 50 ms, and resolves to its first truthy result. Rejects if it throws, or after 60 s. */
  until<Value>(condition: () => Value, options?: { readonly timeoutMs?: number }): Promise<NonNullable<Awaited<Value>>>;
  /** Fails the test if the condition is false. A function is evaluated repeatedly until the test body ends. */
  always(name: string, condition: boolean | (() => boolean), detail?: string): void;
  /** Fails the test unless the condition is true at least once, in any seed. */
  sometimes(name: string, condition: boolean): void;
  /** The report that the run would have if it ended now, for `toLoseNoWrites` and the other matchers. */
  report(): RunReport;
}
