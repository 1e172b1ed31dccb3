/** The recordings of applications and outside clients. A saved scenario contains them, and `sim/applications` replays them. */
import type { RestartPolicy } from '../topology/topology.ts';
import type { Bytes } from '../../../engine/core/bytes.ts';

/**
 * A recorded action of an application, such as setting a timer or writing to a socket. Timers, DNS lookups, connections
 * and library calls are numbered from 0 on each start.
 */
export type RecordedHostCall =
  | readonly ['timer', delayMs: number]
  | readonly ['clear', timer: number]
  | readonly ['resolve', name: Bytes]
  | readonly ['connect', address: Bytes, port: number, keepAliveMs: number]
  | readonly ['connect', address: Bytes, port: number, keepAliveMs: number, isTls: boolean]
  | readonly ['keepAlive', connection: number, idleMs: number]
  | readonly ['keepAlive', connection: number, idleMs: number, intervalMs: number, probes: number]
  | readonly ['write', connection: number, chunk: Bytes]
  | readonly ['cancel' | 'close' | 'shutdown' | 'reset' | 'pause' | 'resume', connection: number]
  | readonly ['say', line: string]
  /**
   * A call to a client library. `part` marks a command inside a transaction, whose result arrives with the
   * transaction's result. `whole` marks a call that gets its own result.
   */
  | readonly ['call' | 'whole' | 'part', command: string]
  | readonly ['retried', call: number, command: string]
  | readonly ['written' | 'dropped', call: number]
  | readonly ['subscribes' | 'unsubscribes', channel: Bytes]
  /** The result of a library call. `error` is '' if it succeeded. */
  | readonly ['settled', call: number, error: string]
  | readonly ['exit', status: number];

export type RecordedTurn = readonly [heard: number, ...calls: readonly RecordedHostCall[]];

/** The recording of an application that release 1 saved: its reaction to each callback. */
export interface TurnRecording {
  readonly name: string;
  readonly zone: string;
  readonly restart: RestartPolicy;
  /** The `--progress` patterns, which select the commands that measure the application's downtime. */
  readonly progress?: readonly string[];
  readonly starts: readonly (readonly RecordedTurn[])[];
}

/** The recording of an application: its arrivals, as of an outside client. */
export interface ArrivalRecording extends OutsideSpec {
  readonly restart: RestartPolicy;
}

export type AppRecording = ArrivalRecording | TurnRecording;

export const TEXT_NOTICES = [
  'say',
  'call',
  'whole',
  'part',
  'retried',
  'settled',
  'subscribes',
  'unsubscribes',
] as const;
export const PLAIN_NOTICES = ['written', 'dropped'] as const;

/**
 * A line of an application's output, or a step of a call to its client library, as in `RecordedHostCall`. The calls of
 * each start are numbered from 0.
 */
export type AppNotice =
  | readonly [atMicros: number, what: (typeof TEXT_NOTICES)[number], call: number, text: string]
  | readonly [atMicros: number, what: (typeof PLAIN_NOTICES)[number], call: number];

/**
 * A socket operation of an external client on one of its connections, which are numbered from 0. `connect` may end with
 * the client's choice of TLS. `keepAlive` has the idle time, and may end with the time between probes and their number.
 *
 * `listen`, `unlisten`, `dial` and `send` are for connections between external clients. Their data is not recorded.
 * `trap` (the process now handles SIGTERM itself) and `exit` concern its process, and have the connection number 0.
 */
export type Arrival =
  | AppNotice
  | readonly [atMicros: number, what: 'connect', connection: number, host: Bytes, port: number]
  | readonly [atMicros: number, what: 'connect', connection: number, host: Bytes, port: number, isTls: boolean]
  | readonly [atMicros: number, what: 'listen' | 'dial', connection: number, host: Bytes, port: number, isTls: boolean]
  | readonly [atMicros: number, what: 'send', connection: number, length: number, label: string]
  | readonly [atMicros: number, what: 'exit', connection: number, status: number]
  | readonly [atMicros: number, what: 'write', connection: number, chunk: Bytes]
  | readonly [atMicros: number, what: 'keepAlive', connection: number, idleMs: number]
  | readonly [
      atMicros: number,
      what: 'keepAlive',
      connection: number,
      idleMs: number,
      intervalMs: number,
      probes: number,
    ]
  | readonly [
      atMicros: number,
      what: 'close' | 'shutdown' | 'reset' | 'pause' | 'resume' | 'unlisten' | 'trap',
      connection: number,
    ];

/** A period of simulated time that was fast-forwarded, while the external client's own clock hardly moved. */
export type SkippedPeriod = readonly [fromMicros: number, toMicros: number];

/** The results that a client can report for an attempt at its work. `finished` means that no attempt follows. */
export const WORK_RESULTS = ['ok', 'failed', 'finished'] as const;

/** The result of one attempt at a piece of work, as reported by the client itself. */
export type WorkResult = readonly [atMicros: number, work: string, result: (typeof WORK_RESULTS)[number]];

/** A client outside the simulation, such as a test in another language or a console. It has a machine of its own. */
export interface OutsideSpec {
  readonly name: string;
  readonly zone: string;
  /**
   * Set if the client's requests have the random latency of its zone. Otherwise they take 2 µs, as its replies always
   * do.
   */
  readonly hasLatency?: boolean;
  /** The client's socket operations, in chronological order. */
  readonly arrivals: readonly Arrival[];
  /**
   * For each socket operation in `arrivals`, a hash of everything that the client had received by then. A replay stops
   * at the first operation whose hash differs. Without this list, all operations are replayed whatever the replies are.
   */
  readonly heard?: readonly number[];
  /** The fast-forwarded periods, which do not count as the client's downtime. */
  readonly skipped?: readonly SkippedPeriod[];
  /** The `--progress` patterns, which select the commands that measure the client's downtime. */
  readonly progress?: readonly string[];
  /** The work results that the client reported, in chronological order. */
  readonly results?: readonly WorkResult[];
}
