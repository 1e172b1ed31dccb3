/**
 * A port of 127.0.0.1 that accepts, refuses or ignores connections, as the simulated server behind it would.
 *
 * Invariant: one dummy connection to the port always stays open, so that the OS does not assign the port to another
 * program while nothing listens on it.
 */
import { once } from 'node:events';
import { type AddressInfo, type Server, type Socket, connect, createServer } from 'node:net';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { Reach } from '../../../sim/index.ts';
import type { PortSilencer } from './portSilencer.ts';

export const LOOPBACK = '127.0.0.1';

/** Listens on a loopback port, or any free one for 0, and returns the port. Rejects with `ConfigError`. */
export const listenOn = async (server: Server, port: number): Promise<number> => {
  try {
    await once(server.listen({ host: LOOPBACK, port, exclusive: true }), 'listening');
  } catch (error) {
    const { code = String(error) } = error as NodeJS.ErrnoException;
    throw new ConfigError(
      code === 'EADDRINUSE' ? said`port ${port} is already in use` : said`cannot listen on port ${port} (${code})`,
    );
  }
  return (server.address() as AddressInfo).port;
};

export class RealPort {
  number = 0;
  private readonly silence: PortSilencer;
  private readonly accept: (socket: Socket) => void;
  private readonly anchors: Socket[] = [];
  private server: Server | null = null;
  private wanted: Reach = 'open';
  private changing: Promise<void> = Promise.resolve();

  /** `accept` is called with the paused socket of each new connection. */
  constructor(silence: PortSilencer, accept: (socket: Socket) => void) {
    this.silence = silence;
    this.accept = accept;
  }

  /** Starts to accept connections on `port`, or on any free port for 0. Rejects with `ConfigError`. */
  async open(port: number): Promise<void> {
    const server = createServer({ noDelay: true, pauseOnConnect: true });
    this.server = server;
    this.number = await listenOn(server, port);
    const anchor = connect(this.number, LOOPBACK).on('error', () => undefined);
    this.anchors.push(anchor);
    await new Promise<void>((resolve, reject) => {
      anchor.once('error', reject);
      server.on('connection', (socket) => {
        // Drop other connections for now: a client of an earlier deployment may still be retrying this port.
        if (socket.remotePort !== anchor.localPort) return void socket.destroy();
        this.anchors.push(socket.on('error', () => undefined));
        server.removeAllListeners('connection').on('connection', this.accept);
        resolve();
      });
    });
    server.on('error', () => undefined);
  }

  /**
   * Switches the port to accept, refuse or ignore connections. Rejects with `ConfigError` if it cannot listen again.
   */
  setReach(reach: Reach): Promise<void> {
    if (reach !== this.wanted) this.changing = this.changing.then(() => this.change(reach));
    this.wanted = reach;
    return this.changing;
  }

  async close(): Promise<void> {
    await this.setReach('refused').catch(() => undefined);
    this.stopListening();
    for (const anchor of this.anchors) anchor.destroy();
  }

  private async change(reach: Reach): Promise<void> {
    const { silence, number } = this;
    const isSilenced = reach === 'silent' && (await silence.prepare());
    await silence.end(number);
    if (reach === 'refused' || isSilenced) this.stopListening();
    if (reach === 'refused' || (isSilenced && (await silence.begin(number))) || this.server !== null) return;
    // Listen again. This is also the fallback if the port cannot ignore connection attempts: clients connect, but get
    // no reply.
    this.server = createServer({ noDelay: true, pauseOnConnect: true }, this.accept);
    await listenOn(this.server, number);
    this.server.on('error', () => undefined);
  }

  private stopListening(): void {
    this.server?.close();
    this.server = null;
  }
}
