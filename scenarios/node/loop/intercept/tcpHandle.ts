/**
 * Stands in for the native TCP handle of a `net.Socket` in a script. It does what libuv and
 * the kernel would, on a simulated connection. Source: the calls that `lib/net.js` makes in Node.js 26.
 *
 * Invariant: callbacks run in the asynchronous context of the call that connected, each in its own turn, and none
 * follows that of `close`.
 */
import type net from 'node:net';
import timers from 'node:timers';
import { getSystemErrorMap } from 'node:util';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { KeepAliveTiming } from '../../../../engine/host.ts';
import { type Bytes, type Connection, type NetError, bytes, ms } from '../../../../engine/index.ts';
import { READ_BYTES_MAX } from '../../../../sim/world/net/limits.ts';
import { Handle } from '../../runtime/handle.ts';
import { SOCKET_ERROR_CODES, keepAliveOf } from '../../runtime/nodeTcp.ts';
import { checkUse } from '../borrowing.ts';
import { currentClient, currentProcess, runOutsideScript } from '../context.ts';
import { PHASE, type Phase } from '../eventLoop.ts';
import type { PeerEnd } from '../peers.ts';
import type { ScriptProcess } from '../scriptProcess.ts';
import { onReadOf, restartTimeout } from '../../internals/sockets.ts';

export type WriteCallback = (error?: Error | null) => void;

interface Request {
  oncomplete?(status: number, ...others: readonly unknown[]): void;
}

interface Endpoint {
  readonly address: string;
  readonly port: number;
}

const ERRNOS = new Map([...getSystemErrorMap()].map(([errno, [code]]) => [code, errno]));

export const errnoOf = (code: string): number => ERRNOS.get(code) as number;

const systemError = (syscall: string, code: string): Error =>
  Object.assign(new Error(`${syscall} ${code}`), { errno: errnoOf(code), code, syscall });

export const describeEndpoint = (out: object, endpoint: Endpoint | null): number => {
  if (endpoint === null) return errnoOf('ENOTCONN');
  const { address, port } = endpoint;
  Object.assign(out, { address, family: address.includes(':') ? 'IPv6' : 'IPv4', port });
  return 0;
};

/** Returns a function that runs calls as code of the process, in the current asynchronous context. */
export const contextOf = (process: ScriptProcess): ((call: () => void) => void) =>
  process.realm.inContext((call: () => void) => call());

export class TcpHandle {
  /** Whether the socket wants data. Node.js sets it. */
  reading = false;
  bytesRead = 0;
  bytesWritten = 0;
  /** Called after the socket has been handed data. */
  afterRead: (() => void) | null = null;
  readonly #process: ScriptProcess;
  #socket: net.Socket;
  readonly #inContext: (call: () => void) => void;
  readonly #alive: Handle;
  #attempt: { cancel(): void } | null = null;
  #connection: Connection | null = null;
  #local: Endpoint | null = null;
  #remote: Endpoint | null = null;
  #keepAlive: KeepAliveTiming | null = null;
  #unread = '';
  /** How the peer has ended the connection: null for a FIN. Undefined until it has. */
  #ending: NetError | null | undefined;
  /** Whether the peer has only finished sending, so that it may still read. */
  #isHalfClosed = false;
  #isEndReported = false;
  /** Whether the peer's machine has reset the connection, and the program has been told or has caused it. */
  #isBroken = false;
  #isToServer = false;
  #isShut = false;
  #isPaused = false;
  #isClosed = false;
  #blockedWrite: WriteCallback | null = null;
  #lastWriter: ScriptProcess;
  /** The buffer of the option `onread`. */
  #userBuffer: Uint8Array | null = null;

  /** An accepted connection gets its socket later. */
  constructor(process: ScriptProcess, socket?: net.Socket, inContext: (call: () => void) => void = contextOf(process)) {
    this.#process = process;
    this.#socket = socket as net.Socket;
    this.#lastWriter = process;
    this.#inContext = inContext;
    this.#alive = new Handle(process.realm);
  }

  connect(request: Request, address: string, port: number): number {
    const { host, destinations, peers, abort, loop } = this.#process;
    const isSecure = 'encrypted' in this.#socket;
    const peer = peers.addressOf(address, port);
    const route = peer === undefined ? destinations.route(address, port) : { name: address, port };
    if ('problem' in route) abort(route.problem);
    if ('problem' in route || loop.state === 'ended') return 0;
    const client = currentClient();
    const end = this.endFor({ address, port }, (status) => {
      if (client !== undefined && this.#connection !== null)
        loop.hooks.traffic?.clients?.opened(client, this.#connection.localPort);
      request.oncomplete?.(status, this, request, status === 0, status === 0);
    });
    this.#local ??= { address: this.#process.simulated.machine.address, port: 0 };
    if (peer !== undefined) {
      this.#attempt = peers.dial({ address: peer, port, isTls: isSecure }, end);
      return 0;
    }
    const target = loop.run.world.process(route.name)?.machine.address ?? route.name;
    const isTls = destinations.tlsFor(target, route.port, isSecure);
    this.#isToServer = true;
    this.#attempt = host.connect(bytes(target), route.port, ms(0), end.handlers, end.opened, isTls);
    return 0;
  }

  /** Returns the callbacks for this handle's connection. `done` gets libuv's status for opening it. */
  endFor(remote: Endpoint | null, done: (status: number) => void): PeerEnd {
    this.#alive.setActive(true);
    this.#process.cleanups.add(this.#freeParser);
    const handlers = {
      onData: (chunk: Bytes) => this.#enter(() => this.#receive(chunk)),
      onWritable: () => this.#enter(() => this.#finishWrite(null)),
      onEnd: () => (this.#enter(() => this.#halfClose()), true),
      onClose: (problem: NetError | null) => this.#enter(() => this.#end(problem)),
    };
    const opened = (result: Connection | NetError): void =>
      this.#enter(() => {
        if (typeof result === 'string') return done(errnoOf(SOCKET_ERROR_CODES[result]));
        this.#connection = result;
        if (this.#keepAlive !== null) result.keepAlive?.(...this.#keepAlive);
        this.#remote = remote ?? { address: result.remoteAddress, port: result.remotePort };
        this.#local = { address: result.localAddress, port: this.#local?.port || result.localPort };
        done(0);
      });
    return { handlers, opened };
  }

  /** Gives an accepted connection its socket. */
  adopt(socket: net.Socket): void {
    this.#socket = socket;
  }

  connect6(request: Request, address: string, port: number): number {
    return this.connect(request, address, port);
  }

  bind(address: string, port: number): number {
    this.#local = { address, port };
    return 0;
  }

  bind6(address: string, port: number): number {
    return this.bind(address, port);
  }

  getsockname(out: object): number {
    return describeEndpoint(out, this.#local);
  }

  getpeername(out: object): number {
    const isOver = this.#ending === null ? this.#isShut || this.#isBroken : this.#ending !== undefined;
    return describeEndpoint(out, isOver ? null : this.#remote);
  }

  /** Linux's default idle time of two hours, which applies if none is given, is not simulated. */
  setKeepAlive(isOn: boolean, idleSeconds: number, intervalSeconds?: number, probes?: number): number {
    if (isOn && idleSeconds <= 0) return 0;
    const intervalMs = intervalSeconds ? intervalSeconds * MS_PER_SECOND : undefined;
    this.#keepAlive = keepAliveOf(isOn ? idleSeconds * MS_PER_SECOND : 0, intervalMs, probes || undefined);
    if (this.#process.loop.state !== 'ended') this.#connection?.keepAlive?.(...this.#keepAlive);
    return 0;
  }

  /** The handle is no async resource. Its callbacks get their context from `#inContext`. */
  getAsyncId(): number {
    return 0;
  }

  ref(): void {
    this.#alive.setRef(true);
  }

  unref(): void {
    this.#alive.setRef(false);
  }

  hasRef(): boolean {
    return this.#alive.isRef;
  }

  useUserBuffer(buffer: Uint8Array): void {
    this.#userBuffer = buffer;
  }

  readStart(): number {
    if (this.#isPaused) this.#connection?.resume();
    this.#isPaused = false;
    this.#readLater();
    return 0;
  }

  /** The connection is paused only when much data arrives meanwhile, so that its end is still noticed. */
  readStop(): number {
    return 0;
  }

  /** Calls `done` at once if the data fits into the send buffer, and otherwise when there is room again. */
  write(data: Buffer, done: WriteCallback): void {
    this.#lastWriter = currentProcess() ?? this.#process;
    checkUse(this.#process, this.#lastWriter);
    restartTimeout(this.#socket);
    if (this.#isBroken || this.#isShut) return done(systemError('write', 'EPIPE'));
    // A peer that has closed answers the first data with a reset.
    this.#isBroken = this.#ending === null ? data.length > 0 && !this.#isHalfClosed : this.#ending !== undefined;
    if (this.#ending) return done(systemError('write', SOCKET_ERROR_CODES[this.#ending]));
    this.bytesWritten += data.length;
    if (data.length > 0) this.#process.loop.hooks.traffic?.writing(this.#process, this.#socket);
    if (data.length > 0 && this.#connection?.write(data.toString('latin1') as Bytes) === false)
      this.#blockedWrite = done;
    // A process that is killed before a command must not see its write succeed.
    else if (this.#process.loop.state !== 'ended' && this.#process.isDying) this.#later(PHASE.poll, done);
    else done();
  }

  shutdown(request: Request): number {
    this.#connection?.shutdown?.();
    this.#isShut = true;
    this.#later(PHASE.poll, () => request.oncomplete?.(0));
    return 0;
  }

  /** As in the kernel, closing with unread data resets the connection. */
  close(done?: () => void): void {
    this.#close(this.#unread === '' ? 'close' : 'reset', done);
  }

  reset(done: () => void): number {
    this.#close('reset', done);
    return 0;
  }

  #close(how: 'close' | 'reset', done?: () => void): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#alive.setActive(false);
    this.#process.cleanups.delete(this.#freeParser);
    if (this.#connection === null) this.#attempt?.cancel();
    else this.#connection[how]();
    this.#later(PHASE.close, () => {
      this.#finishWrite(systemError('write', 'ECANCELED'));
      done?.();
    });
  }

  /** The native HTTP parser of a socket that is never closed would keep its whole process in memory. */
  readonly #freeParser = (): void => {
    const socket = this.#socket as { parser?: { remove?(): void; close(): void } | null } | undefined;
    if (!socket?.parser) return;
    socket.parser.remove?.();
    socket.parser.close();
    socket.parser = null;
  };

  #enter(call: () => void): void {
    if (!this.#isClosed) this.#inContext(call);
  }

  /** A socket that has outlived its run gets its callbacks from the real event loop, so that it can still be closed. */
  #later(phase: Phase, call: () => void): void {
    if (this.#process.loop.state === 'ended') runOutsideScript(() => timers.setImmediate(this.#inContext, call));
    else this.#process.post(() => this.#inContext(call), 0, phase);
  }

  #finishWrite(error: Error | null): void {
    const done = this.#blockedWrite;
    this.#blockedWrite = null;
    if (done !== null && error === null) restartTimeout(this.#socket);
    done?.(error);
  }

  #receive(chunk: Bytes): void {
    this.#process.destinations.hasReceived ||= this.#isToServer;
    checkUse(this.#process, this.#lastWriter);
    this.#unread += chunk;
    if (this.reading) return this.#read();
    if (this.#isPaused || this.#unread.length < READ_BYTES_MAX) return;
    this.#connection?.pause();
    this.#isPaused = true;
  }

  #halfClose(): void {
    this.#isHalfClosed = true;
    this.#ending = null;
    if (this.reading) this.#read();
  }

  #end(problem: NetError | null): void {
    // A reset that follows the peer's FIN shows only at the next write.
    if (this.#isHalfClosed) this.#isBroken = true;
    else this.#ending = problem;
    if (this.reading) this.#read();
    this.#finishWrite(
      systemError('write', this.#ending === null || problem === null ? 'EPIPE' : SOCKET_ERROR_CODES[problem]),
    );
  }

  #readLater(): void {
    if (this.#unread !== '' || (this.#ending !== undefined && !this.#isEndReported))
      this.#later(PHASE.poll, () => void (this.reading && !this.#isClosed && this.#read()));
  }

  /** Hands the socket one chunk, or else the end of the connection. */
  #read(): void {
    const socket = this.#socket;
    if (this.#unread !== '') {
      const chunk = Buffer.from(this.#unread.slice(0, this.#userBuffer?.length ?? READ_BYTES_MAX), 'latin1');
      this.#unread = this.#unread.slice(chunk.length);
      this.bytesRead += chunk.length;
      restartTimeout(socket);
      if (!(this.#userBuffer === null ? socket.push(chunk) : this.#fill(this.#userBuffer, chunk))) this.reading = false;
      else this.#readLater();
      this.afterRead?.();
    } else if (this.#ending !== undefined && !this.#isEndReported) {
      this.#isEndReported = true;
      restartTimeout(socket);
      if (this.#ending !== null) return void socket.destroy(systemError('read', SOCKET_ERROR_CODES[this.#ending]));
      socket.push(null);
      socket.read(0);
    }
  }

  /** Delivers a chunk as the option `onread` asks, and returns whether its callback wants more. */
  #fill(buffer: Uint8Array, chunk: Buffer): boolean {
    const { callback, nextBuffer } = onReadOf(this.#socket);
    buffer.set(chunk);
    const wantsMore = callback.call(this.#socket, chunk.length, buffer) !== false;
    this.#userBuffer = nextBuffer?.() ?? buffer;
    return wantsMore;
  }
}
