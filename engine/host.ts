/**
 * The engine's only access to the outside world. There are two implementations: `engine/node` (real sockets, files,
 * clocks) and `sim/world/machine` (the simulation). It uses callbacks instead of promises, so that the host decides the order
 * of events.
 *
 * A **turn** is the program's work for one batch of input: the host calls some of the callbacks below, then the
 * `onTurnEnd` handler once. Output that is written during a turn is sent at its end. In the simulation, clocks advance
 * by the costs of the turn.
 */
import type { Ballast } from './core/ballast.ts';
import type { Bytes } from './core/bytes.ts';
import type { Note } from './core/notes.ts';
import type { LogLevel } from './core/logLine.ts';
import type { Obstacle } from './core/obstacles.ts';
import type { CauseId, Micros, Ms, UnixMs } from './core/units.ts';

/**
 * A network error. `refused`: nothing is listening on the port. `timeout`: there was no response. `reset`: the peer
 * aborted the connection.
 */
export type NetError = 'refused' | 'timeout' | 'reset' | 'unreachable' | 'inUse' | 'badAddress';

/**
 * The idle time before the first TCP keepalive probe, the time between probes, and the number of unanswered probes after
 * which the connection fails. Without the last two, Redis's values apply.
 */
export type KeepAliveTiming = [idleMs: Ms] | [idleMs: Ms, intervalMs: Ms, probes: number];

/** One end of a TCP connection. Data is passed as byte strings and arrives in order. */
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
  /** Sends the queued data, then closes the connection. No further callbacks are invoked. */
  close(): void;
  /**
   * Half-closes the connection: sends the queued data and FIN, but keeps reading. `onClose` is called once the peer has
   * closed too. Available only in the simulation, for applications.
   */
  shutdown?(): void;
  /** Sends TCP keepalive probes, or stops them if the idle time is 0. Available only in the simulation. */
  keepAlive?(...timing: KeepAliveTiming): void;
  /** Aborts the connection with a RST. No further callbacks are invoked. */
  reset(): void;
  /** Stops reading until `resume` is called. Incoming data waits in the kernel buffer. */
  pause(): void;
  resume(): void;
}

export interface ConnectionHandlers {
  onData(chunk: Bytes): void;
  onWritable(): void;
  /**
   * Called when the peer has finished sending. If it returns true, the connection stays open for writing, and `onClose`
   * follows only on an error. Available only in the simulation.
   */
  onEnd?(): boolean;
  /** Called once when the connection ends. `error` is `null` if the peer closed it after all its data was delivered. */
  onClose(error: NetError | null): void;
}

export interface ConnectOptions {
  /** Idle time before TCP keepalive probes are sent. 0 disables them. */
  readonly keepAliveMs: Ms;
  /** Local address to bind to, or null. */
  readonly bind: Bytes | null;
  /** Use TLS, with the settings passed to `HostTls.configure`. */
  readonly isTls?: boolean;
}

/**
 * The values of the `tls-*` directives. An empty string means that the directive is not set. Paths are resolved like
 * other file paths.
 */
export interface TlsSettings {
  readonly certFile: Bytes;
  readonly keyFile: Bytes;
  readonly keyFilePass: Bytes;
  /** The certificate for outgoing connections. If empty, the server certificate is used. */
  readonly clientCertFile: Bytes;
  readonly clientKeyFile: Bytes;
  readonly clientKeyFilePass: Bytes;
  readonly caCertFile: Bytes;
  readonly caCertDir: Bytes;
  readonly dhParamsFile: Bytes;
  /** The enabled protocols. If empty, defaults to `TLSv1.2 TLSv1.3`. */
  readonly protocols: Bytes;
  readonly ciphers: Bytes;
  readonly ciphersuites: Bytes;
  readonly prefersServerCiphers: boolean;
  /** Whether a client certificate signed by the configured authorities is required or optional. */
  readonly authClients: 'yes' | 'no' | 'optional';
  readonly keepsSessions: boolean;
  readonly sessionSeconds: number;
}

/** TLS support. TLS connections are used like any other connection. */
export interface HostTls {
  /**
   * Applies TLS settings to new connections. Call it before first use and whenever the settings change. Returns `null`
   * on success, or the error.
   */
  configure(settings: TlsSettings): string | null;
  /** Like `Host.listen`, for TLS connections. */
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

/** A timer handle. It is never `null`, so `null` can mean "no timer". */
export interface Timer {
  readonly timer: true;
}

export type FileError = 'notFound' | 'exists' | 'full' | 'io' | 'denied' | 'isDirectory';

/** Thrown by a host when a file operation fails. */
export class HostFileError extends Error {
  override readonly name = 'HostFileError';
  readonly code: FileError;
  constructor(code: FileError, message: string) {
    super(message);
    this.code = code;
  }
}

/**
 * An open file. Written data is not necessarily synced, and the directory entry of a new file is not necessarily
 * durable. Sizes and positions are in bytes.
 */
export interface File {
  append(chunk: Bytes): void;
  /** Blocks the process until the data is on disk (`appendfsync always`). Throws `HostFileError` if the disk fails. */
  syncNow(): void;
  /**
   * Syncs everything that was written before the call, in the background. If the process crashes, `done` is never
   * called.
   */
  sync(done: (error: FileError | null) => void): void;
  truncate(size: number): void;
  size(): number;
  /** Returns the size that the file's placeholder data (ballast) represents, which `size` does not include. */
  ballastBytes?(): number;
  read(from: number, length: number): Bytes;
  close(): void;
}

/** File system access. Paths are relative to the process's data directory. Every method can throw `HostFileError`. */
export interface Files {
  /**
   * Makes `path` the data directory and returns its absolute path. On failure, the error has the operating system's
   * message.
   */
  changeDirectory(path: Bytes): Bytes;
  open(path: Bytes, mode: 'read' | 'append' | 'create'): File;
  exists(path: Bytes): boolean;
  list(directory: Bytes): readonly Bytes[];
  makeDirectory(path: Bytes): void;
  /** Renames a file. The rename is atomic for other processes, but durable only after `syncDirectory`. */
  rename(from: Bytes, to: Bytes): void;
  remove(path: Bytes): void;
  syncDirectory(path: Bytes): void;
}

/** Where a child process writes its data. `onChunk` receives the data in the parent. */
export type ChildTarget = ChildOptions &
  (
    | {
        readonly kind: 'file';
        readonly temporaryPath: Bytes;
        readonly path: Bytes;
        /** Whether to skip the directory fsync, so that the rename may not be durable when the child exits. */
        readonly skipsDirectorySync?: boolean;
      }
    | { readonly kind: 'pipe'; onChunk(chunk: Bytes): void }
  );

interface ChildOptions {
  /** Time to wait between chunks. */
  readonly gapMicros?: number;
  /**
   * Whether the child inherits the connections that were open when it started. If the parent closes one, the peer
   * notices only after the child exits.
   */
  readonly holdsConnections?: boolean;
}

export type ChildResult = { readonly ok: true } | { readonly ok: false; readonly reason: string };

/**
 * A child process that writes a snapshot, consuming `chunks` in slices. On a real host, it is a real process with this
 * `pid`.
 */
export interface Child {
  readonly pid: number;
  /** Aborts the save. `done` is called with the reason. */
  kill(): void;
  /** Stops reading the child's output until `resume` is called. Use it when the reader of a pipe is slow. */
  pause(): void;
  resume(): void;
}

/** How a script ended: its exit status, or the signal that killed it (0 if none). */
export interface ScriptResult {
  readonly exitStatus: number;
  readonly signal: number;
}

export interface RunningScript {
  readonly pid: number;
  kill(): void;
}

/** Runs operator-supplied programs, such as Sentinel notification scripts. */
export interface Scripts {
  /** Returns whether `path` is an executable file. */
  isExecutable(path: Bytes): boolean;
  /**
   * Starts a script in the background and calls `done` once when it exits. Returns `null` if it could not be started.
   */
  run(path: Bytes, args: readonly Bytes[], done: (result: ScriptResult) => void): RunningScript | null;
}

/** The kinds of work that take time in the simulation. Real hosts ignore them. */
export type CostKind = 'command' | 'byte' | 'keyLoaded' | 'keySaved' | 'keyFreed' | 'element' | 'instruction';

export type { LogLevel };

export interface Host {
  readonly pid: number;
  /**
   * Returns the wall-clock time in milliseconds. `wallMicros` reads the same clock in microseconds. The clock may jump.
   */
  wallMs(): UnixMs;
  wallMicros(): number;
  /** Returns the time on a monotonic clock. Only differences between its values are meaningful. */
  monotonicMicros(): Micros;
  /**
   * Returns the value of `wallMs` for `now`, a value just returned by `monotonicMicros`. Lets a host avoid reading its
   * clock again.
   */
  wallMsAt?(now: Micros): UnixMs;
  /**
   * Returns the last value of `monotonicMicros`, if it was read in this turn. Lets a host avoid reading its clock
   * between consecutive commands.
   */
  turnMicros?(): Micros;
  /** Calls `callback` once, after at least `delayMs`. */
  setTimer(delayMs: Ms, callback: () => void): Timer;
  clearTimer(timer: Timer): void;
  /** Returns `count` random bytes. */
  entropy(count: number): Bytes;
  /** Resolves a name to addresses. An address resolves to itself; an unknown name to an empty list. */
  resolve(name: Bytes, done: (addresses: readonly Bytes[]) => void): void;
  /**
   * Listens for connections. `listening` is called once, with the listener or the error. Accepted connections are
   * readable immediately.
   */
  listen(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
  ): void;
  /**
   * Like `listen`, for a Unix socket. The socket file is recreated, with `mode` unless that is 0. Errors have the
   * operating system's messages. Accepted connections use the path as both addresses, and port 0.
   */
  listenUnix(
    path: Bytes,
    mode: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | { readonly problem: string }) => void,
  ): void;
  /** Opens a connection. `opened` is called once, with the connection or the error. The handlers apply from then on. */
  connect(
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void };
  /** TLS support, or `null` if this host has none, as in the simulation. */
  readonly tls: HostTls | null;
  /** The cost model for placeholder data. Present only in a simulation with a declared dataset size. */
  readonly ballast?: Ballast | undefined;
  /** How much longer the first load takes, as if the dataset were large. Present only in a simulation. */
  readonly extraLoadMs?: number;
  readonly files: Files;
  readonly scripts: Scripts;
  startChild(chunks: Iterator<Bytes, void>, target: ChildTarget, done: (result: ChildResult) => void): Child;
  /** Sets the handler that is called at the end of every turn. */
  onTurnEnd(handler: () => void): void;
  /** Adds the cost of some work to the simulated time. */
  cost(kind: CostKind, amount: number): void;
  /** Blocks the whole process (DEBUG SLEEP). */
  block(durationMs: Ms): void;
  /** Exits the process at the end of the turn. */
  exit(status: number): void;
  log(level: LogLevel, message: string): void;
  note(note: Note): void;
  /** Receives the reasons why the program could not do something, for explanations. */
  obstacle?(obstacle: Obstacle): void;
  /**
   * Called for each vote that a cluster node counts, with the epoch of its message. It is not recorded in the trace.
   */
  voteCounted?(voter: Bytes, epoch: number): void;
  /** Returns the simulated event being handled, for use in `because`. Returns `NO_CAUSE` on real hosts. */
  cause(): CauseId;
}
