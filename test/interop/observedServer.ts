/**
 * Helpers for tests that expect the same of redis-server and the engine: a server process, its INFO and raw sockets.
 */
import { type Socket, connect } from 'node:net';
import { RawClient } from '../support/rawClient.ts';
import { type ServerKind, type ServerProcess, startServerProcess } from '../support/redisServer.ts';

export const KINDS: readonly ServerKind[] = ['redis', 'faultline'];
/** Options of `expect.poll` that allow for a loaded machine. */
export const SLOW_POLL_OPTIONS = { timeout: 30_000, interval: 10 } as const;

/** A raw connection and the text received on it. Nothing is collected while its socket is paused. */
export interface Peer {
  readonly socket: Socket;
  text: string;
}

export class ObservedServer {
  readonly process: ServerProcess;
  readonly client: RawClient;
  private readonly sockets: Socket[] = [];

  private constructor(process: ServerProcess, client: RawClient) {
    this.process = process;
    this.client = client;
  }

  /** Starts a server for the duration of `use`. */
  static async during<Result>(
    kind: ServerKind,
    directives: string,
    use: (server: ObservedServer) => Promise<Result>,
  ): Promise<Result> {
    const process = await startServerProcess(kind, `--enable-debug-command local ${directives}`.trim().split(' '));
    let server: ObservedServer | null = null;
    try {
      server = new ObservedServer(process, await RawClient.open(process.port));
      return await use(server);
    } finally {
      server?.client.close();
      for (const socket of server?.sockets ?? []) socket.destroy();
      await process.stop();
    }
  }

  async info(): Promise<Record<string, string>> {
    const text = String(await this.client.run('INFO', 'all'));
    return Object.fromEntries([...text.matchAll(/^([^:\r\n]+):(.*)$/gm)].map(([, name, value]) => [name, value]));
  }

  /** Returns an INFO field as a number, or NaN if the field is missing. */
  async number(name: string): Promise<number> {
    return Number((await this.info())[name]);
  }

  send(text: string): Peer {
    const socket = connect(this.process.port, '127.0.0.1').setEncoding('latin1');
    const peer = { socket, text: '' };
    this.sockets.push(socket);
    socket.on('data', (chunk: string) => (peer.text += chunk));
    // A server that drops a client may reset the connection.
    socket.on('error', () => {});
    socket.write(text, 'latin1');
    return peer;
  }

  /**
   * Connects a mock replica that receives a diskless snapshot and never acknowledges it, so that the server buffers the
   * whole replication stream. The server needs `repl-diskless-sync-delay 0`.
   */
  async stalledReplica(): Promise<Peer> {
    const peer = this.send('REPLCONF capa eof\r\n');
    const until = async (pattern: RegExp): Promise<void> => {
      while (!pattern.test(peer.text)) await new Promise((resolve) => peer.socket.once('data', resolve));
    };
    await until(/^\+OK\r\n/);
    peer.socket.write('PSYNC ? -1\r\n');
    await until(/\$EOF:(\w{40})[^]*\1/);
    return peer;
  }
}
