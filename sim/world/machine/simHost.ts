/**
 * The Host for simulated programs: a thin layer over `Incarnation`, the machine and the disk. Each start of a process
 * gets a new Host, which does nothing once the process has exited.
 */
import type { Obstacle } from '../../../engine/core/obstacles.ts';
import { type Bytes } from '../../../engine/core/bytes.ts';
import { logLineText } from '../../../engine/core/logLine.ts';
import type { Note } from '../../../engine/core/notes.ts';
import { type CauseId, type Micros, type Ms, type UnixMs, micros, unixMs } from '../../../engine/core/units.ts';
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
} from '../../../engine/host.ts';
import { SimSocket } from '../net/simSocket.ts';
import { SimListener } from '../net/simListener.ts';
import { KIND } from '../../base/time/kinds.ts';
import { isAddress } from '../../model/topology/addresses.ts';
import { COST_NANOS } from './costs.ts';
import { observeNote } from './observeNote.ts';
import { Callback, type Incarnation } from './incarnation.ts';
import { SimBallast } from './simBallast.ts';
import { SimChild } from './simChild.ts';
import { SimFiles } from './simFiles.ts';
import { SimScripts } from './simScripts.ts';
import { SimTimer } from './simTimer.ts';
import { HANDSHAKE_NANOS, type TlsParty, acceptTls, connectTls } from './tls.ts';

/** A real server blocks during a DNS lookup, so a lookup that takes longer than this counts as a pause. */
const BLOCKING_LOOKUP_MICROS = 100_000;

const NO_IDS: readonly CauseId[] = [];
const LOG_LEVELS: readonly LogLevel[] = ['debug', 'verbose', 'notice', 'warning'];

export class SimHost implements Host {
  readonly pid: number;
  readonly tls: HostTls;
  readonly ballast: SimBallast | undefined;
  readonly extraLoadMs: number;
  readonly files: Files;
  readonly scripts: Scripts;
  private readonly running: Incarnation;
  private readonly party: TlsParty;

  constructor(running: Incarnation) {
    this.running = running;
    this.pid = running.pid;
    const { size } = running.machine.network;
    this.ballast = size === undefined ? undefined : new SimBallast(running, size);
    this.extraLoadMs = running.process.nextLoadMs;
    running.process.nextLoadMs = 0;
    this.files = new SimFiles(running, this.ballast);
    this.scripts = new SimScripts(running);
    this.party = {
      isInTime: () => this.wallMicros() < running.kernel.startMicros + running.machine.network.certificatesEndMicros,
      work: () => running.cost(HANDSHAKE_NANOS),
    };
    // Certificate files are not read, and are assumed to be correct.
    this.tls = {
      configure: () => null,
      listen: (address, port, accept, listening) =>
        this.listenAt(address, port, acceptTls(accept, this.party), listening, true),
    };
  }

  wallMs(): UnixMs {
    return unixMs(Math.floor(this.wallMicros() / 1000));
  }

  wallMicros(): number {
    return this.running.machine.clock.wallMicros(this.running.currentMicros());
  }

  monotonicMicros(): Micros {
    return this.running.machine.clock.monotonicMicros(this.running.currentMicros());
  }

  setTimer(delayMs: Ms, callback: () => void): Timer {
    const { running } = this;
    const timer = new SimTimer(running, delayMs, callback);
    const delay = running.machine.clock.virtualDelay(Math.max(0, Math.ceil(delayMs * 1000)));
    if (running.isAlive) running.kernel.schedule(timer, micros(running.currentMicros() + delay));
    return timer;
  }

  clearTimer(timer: Timer): void {
    if (timer instanceof SimTimer) timer.clear();
  }

  entropy(count: number): Bytes {
    return this.running.kernel.streams.named(`entropy/${this.running.process.name}`).bytes(count);
  }

  resolve(name: Bytes, done: (addresses: readonly Bytes[]) => void): void {
    const { addresses, delayMicros } = this.running.machine.resolver.lookup(name);
    const { process } = this.running;
    if (process.hasRunBinary && delayMicros > BLOCKING_LOOKUP_MICROS) process.wasHindered = true;
    this.callBack(KIND.resolved, addresses.length, delayMicros, () => done(this.inAnyOrder(name, addresses)));
  }

  private inAnyOrder(name: Bytes, addresses: readonly Bytes[]): readonly Bytes[] {
    const { machine, kernel, process } = this.running;
    if (addresses.length < 2 || !machine.network.names.balanced.has(name)) return addresses;
    const first = kernel.streams.named(`balancing/${process.name}`).below(addresses.length);
    return [...addresses.slice(first), ...addresses.slice(0, first)];
  }

  listen(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
  ): void {
    this.listenAt(address, port, accept, listening, false);
  }

  private listenAt(
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | NetError) => void,
    isTls: boolean,
  ): void {
    if (!this.running.isAlive) return;
    const result = this.running.machine.stack.listen(this.running, address, port, accept);
    if (result instanceof SimListener) result.isTls = isTls;
    this.callBack(KIND.listening, result instanceof SimListener ? result.port : 0, 0, () => listening(result));
  }

  /** Pretends to listen on a Unix socket. No simulated client connects to it. */
  listenUnix(
    _path: Bytes,
    _mode: number,
    _accept: (connection: Connection) => ConnectionHandlers,
    listening: (result: Listener | { readonly problem: string }) => void,
  ): void {
    this.callBack(KIND.listening, 0, 0, () => listening({ port: 0, close: (): void => undefined }));
  }

  connect(
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void } {
    const { running } = this;
    if (!running.isAlive) return { cancel: (): void => undefined };
    // A cluster node may announce a name instead of an address, which is then resolved at each connection.
    const found = isAddress(address) ? address : (running.machine.resolver.lookup(address).addresses[0] ?? address);
    const { stack } = running.machine;
    // Unless the options specify it, a client uses TLS exactly if the server's port does.
    const secured =
      (options.isTls ?? stack.network.stackAt(stack, found)?.listenerAt(found, port)?.isTls === true)
        ? connectTls(handlers, opened, this.party)
        : null;
    const socket = stack.connect(
      running,
      found,
      port,
      options,
      secured?.handlers ?? handlers,
      secured?.opened ?? opened,
    );
    if (socket instanceof SimSocket) {
      return {
        cancel: (): void => {
          socket.cancel();
          secured?.cancel();
        },
      };
    }
    const failure = this.callBack(KIND.connectFailed, port, 0, () => opened(socket));
    return { cancel: (): void => failure.cancel() };
  }

  startChild(chunks: Iterator<Bytes, void>, target: ChildTarget, done: (result: ChildResult) => void): Child {
    return new SimChild(this.running, chunks, target, done, this.ballast);
  }

  onTurnEnd(handler: () => void): void {
    this.running.onTurnEnd = handler;
  }

  cost(kind: CostKind, amount: number): void {
    // The two most frequent cases are tested here, since looking up many different names in a table is slow in V8.
    const nanos = kind === 'byte' ? COST_NANOS.byte : kind === 'command' ? COST_NANOS.command : COST_NANOS[kind];
    this.running.cost(nanos * amount);
  }

  block(durationMs: Ms): void {
    this.running.costExact(durationMs * 1_000_000);
  }

  exit(status: number): void {
    if (this.running.exitStatus === null) this.running.exitStatus = status;
  }

  log(level: LogLevel, message: string, line?: string): void {
    const { kernel, node, process } = this.running;
    process.onLog?.(
      message,
      (role) => line ?? logLineText(this.pid, Math.floor(this.wallMicros() / 1000), { role, level, message }),
    );
    kernel.observe(
      KIND.log,
      node,
      LOG_LEVELS.indexOf(level),
      message.length,
      kernel.tracing ? { level, message } : null,
    );
  }

  note(note: Note): void {
    const { process, kernel, node } = this.running;
    const { notes } = process;
    const because = notes?.because === undefined ? NO_IDS : notes.because(process, note);
    const event = observeNote(kernel, node, note, because);
    if (notes !== null) notes.note(process, note, event);
  }

  voteCounted(voter: Bytes, epoch: number): void {
    const { process } = this.running;
    process.notes?.voteCounted?.(process, voter, epoch);
  }

  obstacle(obstacle: Obstacle): void {
    const { process } = this.running;
    process.notes?.obstacle?.(process, obstacle);
  }

  cause(): CauseId {
    return this.running.kernel.cause();
  }

  private callBack(kind: number, a: number, delayMicros: number, call: () => void): Callback {
    const { running } = this;
    const callback = new Callback(kind, running, a, call);
    if (running.isAlive) running.kernel.schedule(callback, micros(running.currentMicros() + delayMicros));
    return callback;
  }
}
