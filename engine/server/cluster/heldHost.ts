/**
 * A `Host` wrapper that can hold the process: no event is delivered until the release, as during a blocking system
 * call. MIGRATE uses it, because in Redis it blocks clients, replication, the bus and timers, so that half-moved keys
 * are never visible. DNS lookups block in the same way, so an unresponsive DNS server stalls servers and sentinels, and
 * puts sentinels into TILT.
 *
 * Invariant: events that occur during a hold are delivered in order at the release, unless they were cancelled. The
 * code that holds the process uses `inner`, and is not held. Snapshot children and fsyncs, which Redis runs in the
 * background, continue.
 * Source: migrateCommand in cluster.c, syncio.c and anetResolve in anet.c of Redis 7.0, for behaviour.
 */
import type { Obstacle } from '../../core/obstacles.ts';
import type { Ballast } from '../../core/ballast.ts';
import { waitFor } from '../../core/waitFor.ts';
import type {
  Child,
  ChildResult,
  ChildTarget,
  ConnectOptions,
  Connection,
  ConnectionHandlers,
  CostKind,
  Files,
  Host,
  HostTls,
  Listener,
  LogLevel,
  NetError,
  Scripts,
  Timer,
} from '../../host.ts';
import type { Bytes } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import type { Note } from '../../core/notes.ts';
import { numericAddress } from '../../core/numericAddress.ts';
import type { CauseId, Micros, Ms, UnixMs } from '../../core/units.ts';

interface Lookup {
  readonly name: Bytes;
  readonly done: (addresses: readonly Bytes[]) => void;
}

interface Deferred {
  /** The timer that caused this deferred callback, or null for other events. */
  readonly timer: Timer | null;
  run(): void;
}

export class HeldHost implements Host {
  readonly inner: Host;
  readonly pid: number;
  readonly tls: HostTls | null;
  readonly ballast: Ballast | undefined;
  readonly extraLoadMs: number;
  /** The number of `hold` calls that have not been released yet. */
  private holds = 0;
  /** The connection whose data is still delivered while the process is held, if any. */
  private spared: Connection | null = null;
  private deferred: Deferred[] = [];
  private turnEnd: () => void = () => {};
  /** The queue of DNS lookups, which run one at a time. The first is in progress. */
  private readonly lookups: Lookup[] = [];
  /** The connections whose reading is paused while the process is held. */
  private readonly unread: Set<Connection> = new Set();

  constructor(inner: Host) {
    this.inner = inner;
    this.pid = inner.pid;
    this.ballast = inner.ballast;
    this.extraLoadMs = inner.extraLoadMs ?? 0;
    const { tls } = inner;
    this.tls =
      tls === null
        ? null
        : {
            configure: (settings) => tls.configure(settings),
            listen: (address, port, accept, listening) =>
              tls.listen(address, port, this.heldAccept(accept), (result) => this.runOrDefer(() => listening(result))),
          };
  }

  get files(): Files {
    return this.inner.files;
  }

  get scripts(): Scripts {
    return this.inner.scripts;
  }

  get isHeld(): boolean {
    return this.holds > 0;
  }

  /** Defers all events until `release`, except data from `spared`, a connection that the process is waiting for. */
  hold(spared: Connection | null = null): void {
    assert(spared === null || !this.isHeld, 'a held program waits for nothing else');
    this.holds++;
    this.spared = spared;
  }

  /** Defers all events for `totalMs`, calling only `progress` every second. `done` runs just before the release. */
  holdFor(totalMs: number, progress: () => void, done: () => void): void {
    if (totalMs <= 0) return done();
    this.hold();
    waitFor(this.inner, totalMs, progress, () => {
      done();
      this.release();
    });
  }

  /** Returns whether the process is held, and receives only the data of `connection`. */
  isHeldFor(connection: Connection): boolean {
    return this.isHeld && this.spared === connection;
  }

  /**
   * Ends one hold. After the last, delivers the deferred events, which may hold the process again. Pending output is
   * flushed first, so that repeated holds cannot delay replies indefinitely.
   */
  release(): void {
    assert(this.isHeld, 'only a held program is released');
    this.holds--;
    if (this.isHeld) return;
    this.turnEnd();
    for (const connection of this.unread) connection.resume();
    this.unread.clear();
    while (!this.isHeld) {
      const next = this.deferred.shift();
      if (next === undefined) return;
      next.run();
    }
  }

  /** Calls `run` now, or defers it until `release` if the process is held. */
  runOrDefer(run: () => void, timer: Timer | null = null): void {
    if (this.isHeld) this.deferred.push({ timer, run });
    else run();
  }

  /** Stops reading a connection until `release`. Incoming data waits in the kernel's bounded buffer. */
  leaveUnread(connection: Connection): void {
    if (this.unread.has(connection)) return;
    this.unread.add(connection);
    connection.pause();
  }

  wallMs(): UnixMs {
    return this.inner.wallMs();
  }

  wallMicros(): number {
    return this.inner.wallMicros();
  }

  monotonicMicros(): Micros {
    return this.inner.monotonicMicros();
  }

  turnMicros(): Micros {
    return this.inner.turnMicros?.() ?? this.inner.monotonicMicros();
  }

  wallMsAt(now: Micros): UnixMs {
    return this.inner.wallMsAt?.(now) ?? this.inner.wallMs();
  }

  setTimer(delayMs: Ms, callback: () => void): Timer {
    const timer: Timer = this.inner.setTimer(delayMs, () => this.runOrDefer(callback, timer));
    return timer;
  }

  clearTimer(timer: Timer): void {
    this.inner.clearTimer(timer);
    if (this.deferred.length > 0) this.deferred = this.deferred.filter((deferred) => deferred.timer !== timer);
  }

  entropy(count: number): Bytes {
    return this.inner.entropy(count);
  }

  resolve(name: Bytes, done: (addresses: readonly Bytes[]) => void): void {
    if (numericAddress(name) !== null) {
      this.inner.resolve(name, (addresses) => this.runOrDefer(() => done(addresses)));
      return;
    }
    this.lookups.push({ name, done });
    if (this.lookups.length > 1) return;
    this.hold();
    this.lookUp();
  }

  private lookUp(): void {
    const lookup = this.lookups[0];
    if (lookup === undefined) this.release();
    else {
      this.inner.resolve(lookup.name, (addresses) => {
        lookup.done(addresses);
        this.lookups.shift();
        this.lookUp();
      });
    }
  }

  listen(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
  ): void {
    this.inner.listen(address, port, this.heldAccept(accept), (result) => this.runOrDefer(() => listening(result)));
  }

  private heldAccept(
    accept: (connection: Connection) => ConnectionHandlers,
  ): (accepted: Connection) => ConnectionHandlers {
    return (accepted) => {
      const connection = new HeldConnection(accepted);
      const handlers = new HeldHandlers(this, connection);
      this.runOrDefer(() => handlers.use(accept(connection)));
      return handlers;
    };
  }

  listenUnix(
    path: Bytes,
    mode: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | { readonly problem: string }) => void,
  ): void {
    this.inner.listenUnix(path, mode, this.heldAccept(accept), (result) => this.runOrDefer(() => listening(result)));
  }

  connect(
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void } {
    let isCancelled = false;
    const heldHandlers = new HeldHandlers(this, null);
    heldHandlers.use(handlers);
    const attempt = this.inner.connect(address, port, options, heldHandlers, (result) => {
      const connection = typeof result === 'string' ? result : new HeldConnection(result);
      if (typeof connection !== 'string') heldHandlers.connection = connection;
      this.runOrDefer(() => {
        if (!isCancelled) opened(connection);
        else if (typeof connection !== 'string') connection.reset();
      });
    });
    return {
      cancel: () => {
        isCancelled = true;
        attempt.cancel();
      },
    };
  }

  startChild(chunks: Iterator<Bytes, void>, target: ChildTarget, done: (result: ChildResult) => void): Child {
    const heldTarget: ChildTarget =
      target.kind === 'file' ? target : { ...target, onChunk: (chunk) => this.runOrDefer(() => target.onChunk(chunk)) };
    return this.inner.startChild(chunks, heldTarget, (result) => this.runOrDefer(() => done(result)));
  }

  onTurnEnd(handler: () => void): void {
    this.turnEnd = handler;
    this.inner.onTurnEnd(() => {
      if (!this.isHeld) handler();
    });
  }

  cost(kind: CostKind, amount: number): void {
    this.inner.cost(kind, amount);
  }

  block(durationMs: Ms): void {
    this.inner.block(durationMs);
  }

  exit(status: number): void {
    this.inner.exit(status);
  }

  log(level: LogLevel, message: string): void {
    this.inner.log(level, message);
  }

  note(note: Note): void {
    this.inner.note(note);
  }

  voteCounted(voter: Bytes, epoch: number): void {
    this.inner.voteCounted?.(voter, epoch);
  }

  obstacle(obstacle: Obstacle): void {
    this.inner.obstacle?.(obstacle);
  }

  cause(): CauseId {
    return this.inner.cause();
  }
}

/** A connection wrapper that records when the process closes it, so that its deferred events can be dropped. */
class HeldConnection implements Connection {
  readonly localAddress: Bytes;
  readonly localPort: number;
  readonly remoteAddress: Bytes;
  readonly remotePort: number;
  isDone = false;
  private readonly inner: Connection;

  constructor(inner: Connection) {
    this.inner = inner;
    this.localAddress = inner.localAddress;
    this.localPort = inner.localPort;
    this.remoteAddress = inner.remoteAddress;
    this.remotePort = inner.remotePort;
  }

  write(chunk: Bytes): boolean {
    return this.inner.write(chunk);
  }

  close(): void {
    this.isDone = true;
    this.inner.close();
  }

  reset(): void {
    this.isDone = true;
    this.inner.reset();
  }

  pause(): void {
    this.inner.pause();
  }

  resume(): void {
    this.inner.resume();
  }
}

class HeldHandlers implements ConnectionHandlers {
  /** The connection, or null until it is open. */
  connection: HeldConnection | null;
  private readonly host: HeldHost;
  /** The process's handlers, or null until it has been notified of the connection. */
  private handlers: ConnectionHandlers | null = null;

  constructor(host: HeldHost, connection: HeldConnection | null) {
    this.host = host;
    this.connection = connection;
  }

  use(handlers: ConnectionHandlers): void {
    this.handlers = handlers;
  }

  onData(chunk: Bytes): void {
    if (this.host.isHeld && !this.isSpared()) {
      if (this.connection !== null) this.host.leaveUnread(this.connection);
      this.host.runOrDefer(() => this.pass((handlers) => handlers.onData(chunk)));
    } else this.handlers?.onData(chunk);
  }

  onWritable(): void {
    this.host.runOrDefer(() => this.pass((handlers) => handlers.onWritable()));
  }

  onClose(error: NetError | null): void {
    if (this.isSpared()) this.pass((handlers) => handlers.onClose(error));
    else this.host.runOrDefer(() => this.pass((handlers) => handlers.onClose(error)));
  }

  private isSpared(): boolean {
    return this.connection !== null && this.host.isHeldFor(this.connection);
  }

  private pass(deliver: (handlers: ConnectionHandlers) => void): void {
    if (this.handlers !== null && this.connection?.isDone !== true) deliver(this.handlers);
  }
}
