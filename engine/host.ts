/**
 * The engine's only access to the outside world. There are two implementations: `engine/node` (real sockets, files,
 * clocks) and `sim/machine` (the simulation). It uses callbacks instead of promises, so that the host decides the order
 * of events.
 *
 * A **turn** is the program's work for one batch of input: the host calls some of the callbacks below, then the
 * `onTurnEnd` handler once. Output that is written during a turn is sent at its end. In the simulation, clocks advance
 * by the costs of the turn.
 */
import type { Bytes } from './core/bytes.ts';
import type { Note } from './core/notes.ts';
import type { CauseId, Micros, Ms, UnixMs } from './core/units.ts';

/** `refused`: nobody listens on the port. `timeout`: no answer. `reset`: the peer aborted the connection. */
export type NetError = 'refused' | 'timeout' | 'reset' | 'unreachable' | 'inUse' | 'badAddress';

/** One end of a TCP connection. Data are byte strings, and arrive in order. */
export interface Connection {
  readonly localAddress: Bytes;
  readonly localPort: number;
  readonly remoteAddress: Bytes;
  readonly remotePort: number;
  /**
   * Queues data for sending. Returns false if the send buffer is full: do not write until `onWritable` is called.
   * Ignored after closing.
   */
  write(chunk: Bytes): boolean;
  /** Sends what is queued, then closes the connection. No callback is called any more. */
  close(): void;
  /**
   * Sends what is queued, then FIN, and reads on: `onClose` comes when the peer has closed too. The virtual world alone
   * has it, for applications.
   */
  shutdown?(): void;
  /** Aborts the connection (RST). No callback is called any more. */
  reset(): void;
  /** Stops and resumes reading. Meanwhile data wait in the kernel's buffer. */
  pause(): void;
  resume(): void;
}

export interface ConnectionHandlers {
  onData(chunk: Bytes): void;
  onWritable(): void;
  /**
   * The connection has ended: null if the peer closed it after all its data were delivered, else the error. Called
   * once.
   */
  onClose(error: NetError | null): void;
}

export interface ConnectOptions {
  /** TCP keepalive: idle time before probing; 0: off. */
  readonly keepAliveMs: Ms;
  /** Local address to bind to, or null. */
  readonly bind: Bytes | null;
  /** Use TLS, with the settings of `HostTls.configure`. */
  readonly isTls?: boolean;
}

/**
 * The values of the directives `tls-*`. Empty texts mean that a directive is not set; paths are like those of other
 * files.
 */
export interface TlsSettings {
  readonly certFile: Bytes;
  readonly keyFile: Bytes;
  readonly keyFilePass: Bytes;
  /** For outgoing connections; empty: the server's certificate is used. */
  readonly clientCertFile: Bytes;
  readonly clientKeyFile: Bytes;
  readonly clientKeyFilePass: Bytes;
  readonly caCertFile: Bytes;
  readonly caCertDir: Bytes;
  readonly dhParamsFile: Bytes;
  /** For example `TLSv1.2 TLSv1.3`, which is also the default if it is empty. */
  readonly protocols: Bytes;
  readonly ciphers: Bytes;
  readonly ciphersuites: Bytes;
  readonly prefersServerCiphers: boolean;
  /** Whether clients must have a certificate signed by the configured authorities, or may have one. */
  readonly authClients: 'yes' | 'no' | 'optional';
  readonly keepsSessions: boolean;
  readonly sessionSeconds: number;
}

/** TLS connections. The program uses them like others. */
export interface HostTls {
  /**
   * Call this before the first use, and again when settings change; they apply to new connections. Returns null, or the
   * error.
   */
  configure(settings: TlsSettings): string | null;
  /** Like `Host.listen`. */
  listen(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
  ): void;
}

export interface Listener {
  readonly port: number;
  close(): void;
}

/** Handle of a timer. It is never null, so null can mean "no timer". */
export interface Timer {
  readonly timer: true;
}

export type FileError = 'notFound' | 'exists' | 'full' | 'io' | 'denied' | 'isDirectory';

export class HostFileError extends Error {
  override readonly name = 'HostFileError';
  readonly code: FileError;
  constructor(code: FileError, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * An open file. Written data are not necessarily synced, and a new file's name is not necessarily durable. Sizes and
 * positions are in bytes.
 */
export interface File {
  append(chunk: Bytes): void;
  /** Blocks the process until the data are on disk (`appendfsync always`). Throws `HostFileError` if the disk fails. */
  syncNow(): void;
  /**
   * Syncs everything that was written before the call, in the background. If the process crashes, `done` is never
   * called.
   */
  sync(done: (error: FileError | null) => void): void;
  truncate(size: number): void;
  size(): number;
  read(from: number, length: number): Bytes;
  close(): void;
}

/** Paths are relative to the process's data directory. Every method throws `HostFileError`. */
export interface Files {
  /** Makes `path` the data directory. Returns its absolute path. If it fails, the message is the system's. */
  changeDirectory(path: Bytes): Bytes;
  open(path: Bytes, mode: 'read' | 'append' | 'create'): File;
  exists(path: Bytes): boolean;
  list(directory: Bytes): readonly Bytes[];
  makeDirectory(path: Bytes): void;
  /** Atomic for other processes, but durable only after `syncDirectory`. */
  rename(from: Bytes, to: Bytes): void;
  remove(path: Bytes): void;
  syncDirectory(path: Bytes): void;
}

/** Where a child writes its data. `onChunk` receives them in the parent. */
export type ChildTarget = ChildManner &
  (
    | { readonly kind: 'file'; readonly temporaryPath: Bytes; readonly path: Bytes }
    | { readonly kind: 'pipe'; onChunk(chunk: Bytes): void }
  );

interface ChildManner {
  /** Time to wait between chunks. */
  readonly gapMicros?: number;
  /**
   * The child keeps connections open that were open when it started: if the parent closes one, the peer notices only
   * after the child has ended.
   */
  readonly holdsConnections?: boolean;
}

export type ChildResult = { readonly ok: true } | { readonly ok: false; readonly reason: string };

/**
 * A child process that writes a snapshot. It takes `chunks` in slices. On a real host it is a real process with this
 * `pid`.
 */
export interface Child {
  readonly pid: number;
  /** Aborts the save; `done` is called with the reason. */
  kill(): void;
  /** For a pipe whose reader is slow: stops reading the child's output, and resumes. */
  pause(): void;
  resume(): void;
}

/** How a script ended: exit status, or the signal that killed it (else 0). */
export interface ScriptResult {
  readonly exitStatus: number;
  readonly signal: number;
}

export interface RunningScript {
  readonly pid: number;
  kill(): void;
}

/** Runs programs of the operator, such as Sentinel's notification scripts. */
export interface Scripts {
  /** Whether `path` is an executable file. */
  isExecutable(path: Bytes): boolean;
  /**
   * Starts a script in the background; `done` is called once, when it has ended. Returns null if it could not be
   * started.
   */
  run(path: Bytes, args: readonly Bytes[], done: (result: ScriptResult) => void): RunningScript | null;
}

/** Kinds of work, each of which costs time in the simulation. Real hosts ignore them. */
export type CostKind = 'command' | 'byte' | 'keyLoaded' | 'keySaved' | 'keyFreed' | 'element' | 'instruction';

export type LogLevel = 'debug' | 'verbose' | 'notice' | 'warning';

export interface Host {
  readonly pid: number;
  /** The wall clock in milliseconds, and the same clock in microseconds. It may jump. */
  wallMs(): UnixMs;
  wallMicros(): number;
  /** A clock that never goes back. Only differences of its values have a meaning. */
  monotonicMicros(): Micros;
  /**
   * `wallMs` when `monotonicMicros` said `now`, which was just before. For hosts that need not ask their clock again
   * then.
   */
  wallMsAt?(now: Micros): UnixMs;
  /**
   * What `monotonicMicros` said last, if that was in this turn. For hosts that need not ask their clock again where one
   * command follows the other.
   */
  turnMicros?(): Micros;
  /** Calls back once, after at least `delayMs`. */
  setTimer(delayMs: Ms, callback: () => void): Timer;
  clearTimer(timer: Timer): void;
  /** `count` random bytes. */
  entropy(count: number): Bytes;
  /** Resolves a name to addresses. An address resolves to itself; an unknown name to an empty list. */
  resolve(name: Bytes, done: (addresses: readonly Bytes[]) => void): void;
  /** `listening` is called once, with the listener or the error. Accepted connections can be read from at once. */
  listen(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
  ): void;
  /**
   * Like `listen`, for a unix socket. The socket file is created again, with `mode` unless that is 0. Error messages
   * are the system's. Accepted connections have the path as both addresses, and port 0.
   */
  listenUnix(
    path: Bytes,
    mode: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | { readonly problem: string }) => void,
  ): void;
  /** `opened` is called once, with the connection or the error. The handlers are used after that. */
  connect(
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void };
  /** Null: this host has no TLS, as in the simulation. */
  readonly tls: HostTls | null;
  readonly files: Files;
  readonly scripts: Scripts;
  startChild(chunks: Iterator<Bytes, void>, target: ChildTarget, done: (result: ChildResult) => void): Child;
  /** Sets the handler for the end of every turn. */
  onTurnEnd(handler: () => void): void;
  /** Adds the cost of some work to the simulated time. */
  cost(kind: CostKind, amount: number): void;
  /** Blocks the whole process (DEBUG SLEEP). */
  block(durationMs: Ms): void;
  /** Ends the process at the end of the turn. */
  exit(status: number): void;
  log(level: LogLevel, message: string): void;
  note(note: Note): void;
  /** The simulated event that is being handled, for `because`; `NO_CAUSE` on real hosts. */
  cause(): CauseId;
}
