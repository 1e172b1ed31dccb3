/**
 * The listening ports of an external client, and the numbers of its connections to other such clients.
 *
 * Invariant: accepted connections are numbered in the order of their acceptance, so a replay needs no record of them.
 */
import type { Bytes, Connection, ConnectionHandlers, Host, Listener } from '../../../engine/index.ts';

/** Connections to servers are numbered from 0. These ranges follow, and end below the limit for all numbers. */
const OWN_FIRST = 0x20_0000;
const ACCEPTED_FIRST = 0x30_0000;

/** Whether this is the number of a port, or of a connection between external clients. */
export const isPeerNumber = (number: number): boolean => number >= OWN_FIRST;

export class OutsidePorts {
  /** For each port's number, the function that is told the number of each accepted connection. */
  readonly acceptors: Map<number, (accepted: number) => void> = new Map();
  private readonly open: Map<number, Listener | null> = new Map();
  private nextOwn = OWN_FIRST;
  private nextAccepted = ACCEPTED_FIRST;

  /** Returns a number for a new port or an outgoing connection. */
  newNumber(): number {
    return this.nextOwn++;
  }

  listen(
    host: Host,
    [number, address, port, isTls]: readonly [number, Bytes, number, boolean],
    adopt: (accepted: number, connection: Connection) => ConnectionHandlers,
  ): void {
    const accept = (connection: Connection): ConnectionHandlers => {
      const accepted = this.nextAccepted++;
      this.acceptors.get(number)?.(accepted);
      return adopt(accepted, connection);
    };
    this.open.set(number, null);
    ((isTls && host.tls) || host).listen(address, port, accept, (result) => {
      if (typeof result === 'string') return;
      if (this.open.has(number)) this.open.set(number, result);
      else result.close();
    });
  }

  /** Forgets the ports of a process that has ended. */
  forget(): void {
    this.open.clear();
    this.acceptors.clear();
  }

  close(number: number): void {
    this.open.get(number)?.close();
    this.open.delete(number);
    this.acceptors.delete(number);
  }
}
