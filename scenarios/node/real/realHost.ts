/**
 * Provides sockets and timers to the simulator's own programs (clients, availability probes, entrypoints) in a real
 * run. It is a `NodeHost` with its own address, and it resolves names from the run's DNS records instead of the
 * system's.
 */
import type {
  Bytes,
  ConnectOptions,
  Connection,
  ConnectionHandlers,
  Host,
  Ms,
  NetError,
  Note,
  Timer,
} from '../../../engine/index.ts';
import { bytes } from '../../../engine/core/bytes.ts';
import { NodeHost } from '../../../engine/node/nodeHost.ts';
import type { DnsLookupResult } from './net/dnsRecords.ts';

export interface RealHostOptions {
  /** The source address of the program's connections, by which the run's network identifies the program. */
  readonly address: string;
  /** Returns a name's current addresses and the delay of the lookup. An unknown name has no addresses. */
  lookUp(name: string): DnsLookupResult;
  /** Returns false once the program has been terminated from outside. Its timers then no longer fire. */
  isAlive?(): boolean;
  noted?(note: Note): void;
  /** Called when the program exits. */
  exited?(status: number): void;
}

const IPV4 = /^[0-9]{1,3}(?:\.[0-9]{1,3}){3}$/;

export class RealHost extends NodeHost implements Host {
  private readonly hostOptions: RealHostOptions;
  private readonly connections: Set<Connection> = new Set();
  private isDead = false;

  constructor(hostOptions: RealHostOptions) {
    super({ logFile: '/dev/null', endProcess: (status) => hostOptions.exited?.(status) });
    this.hostOptions = hostOptions;
  }

  override resolve(name: Bytes, done: (addresses: readonly Bytes[]) => void): void {
    const { addresses, delayMs } = IPV4.test(name) ? { addresses: [name], delayMs: 0 } : this.hostOptions.lookUp(name);
    const answer = (): void => this.inTurn(() => done(addresses.map((address) => bytes(address))));
    if (delayMs === 0) setImmediate(answer);
    else setTimeout(answer, delayMs);
  }

  override connect(
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): { cancel(): void } {
    return super.connect(address, port, { ...options, bind: bytes(this.hostOptions.address) }, handlers, (result) => {
      if (typeof result === 'string') opened(result);
      else if (this.isDead) result.close();
      else {
        this.connections.add(result);
        opened(result);
      }
    });
  }

  override setTimer(delay: Ms, callback: () => void): Timer {
    return super.setTimer(delay, () => {
      if (this.hostOptions.isAlive?.() === false) this.kill();
      if (!this.isDead) callback();
    });
  }

  /** Kills the program: its connections are closed and none of its code runs again. */
  kill(): void {
    this.isDead = true;
    for (const connection of this.connections) connection.close();
    this.connections.clear();
  }

  override note(note: Note): void {
    this.hostOptions.noted?.(note);
  }
}
