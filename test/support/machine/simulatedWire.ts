/** A connection of the simulated machine, as a stream. */
import { Duplex } from 'node:stream';
import { type Bytes, type Connection, type ConnectionHandlers, type NetError, bytes } from '../../../engine/index.ts';
import type { Wire } from './testMachine.ts';

/** The simulated process that owns a connection. */
export interface Owner {
  /** Runs `call` in an event loop turn of the owning process. */
  submit(call: () => void): void;
  /** Lets the test react before the simulation continues. */
  wake(): void;
}

type Done = (error?: Error | null) => void;

export class SimulatedWire extends Duplex implements Wire, ConnectionHandlers {
  private readonly owner: Owner;
  private connection: Connection | null = null;
  /** The callback to run once the connection is open or writable again. */
  private waiting: (() => void) | null = null;
  private isReset = false;

  constructor(owner: Owner) {
    super({ allowHalfOpen: false });
    this.owner = owner;
  }

  get localPort(): number | undefined {
    return this.connection?.localPort;
  }

  opened(result: Connection | NetError): void {
    if (typeof result === 'string') return this.onClose(result);
    if (this.destroyed) return result.reset();
    this.connection = result;
    this.emit('connect');
    this.onWritable();
  }

  resetAndDestroy(): this {
    this.isReset = true;
    return this.destroy();
  }

  onData(chunk: Bytes): void {
    this.push(Buffer.from(chunk, 'latin1'));
    this.owner.wake();
  }

  onWritable(): void {
    const { waiting } = this;
    this.waiting = null;
    waiting?.();
    this.owner.wake();
  }

  onClose(error: NetError | null): void {
    if (error === null) this.push(null);
    else this.destroy(new Error(`the connection failed: ${error}`));
    this.onWritable();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: Done): void {
    this.whenOpen((connection) => {
      if (connection.write(bytes(chunk.toString('latin1'))) || this.readableEnded) done();
      else this.waiting = done;
    });
  }

  override _final(done: Done): void {
    this.whenOpen((connection) => {
      connection.shutdown?.();
      done();
    });
  }

  override _destroy(error: Error | null, done: Done): void {
    this.owner.submit(() => (this.isReset ? this.connection?.reset() : this.connection?.close()));
    done(error);
  }

  private whenOpen(use: (connection: Connection) => void): void {
    const attempt = (): void => {
      if (this.connection === null) this.waiting = attempt;
      else use(this.connection);
      this.owner.wake();
    };
    this.owner.submit(attempt);
  }
}
