/** Terminates real TLS on the ports of a live deployment that are configured for TLS. */
import type { Socket } from 'node:net';
import { type Server, createServer } from 'node:tls';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { readTextFile } from '../io/files.ts';

/** Paths of PEM files. */
export interface TlsFiles {
  /** The servers' certificate. Clients connect to 127.0.0.1, so it should name that address. */
  readonly cert: string;
  readonly key: string;
  /** The CA certificate. If given, clients need a certificate from this authority; otherwise none is requested. */
  readonly ca?: string;
}

const keyOf = ({ localPort, remotePort }: Socket): string => `${localPort}:${remotePort}`;

export class ServerTls {
  private readonly server: Server;
  private readonly waiting: Map<string, (stream: Socket) => void> = new Map();

  /** Loads the certificate and key. Throws `ConfigError` or `ScenarioError` if the files are unusable. */
  constructor({ cert, key, ca }: TlsFiles) {
    const clients = ca === undefined ? {} : { ca: readTextFile(ca), requestCert: true };
    const options = { cert: readTextFile(cert), key: readTextFile(key), ...clients };
    try {
      this.server = createServer(options, (stream) => this.waiting.get(keyOf(stream))?.(stream));
    } catch (error) {
      throw new ConfigError(
        said`${cert}, ${key}: not a certificate and its key in PEM form (${(error as Error).message})`,
      );
    }
    this.server.on('tlsClientError', (_, stream) => stream.destroy());
  }

  /** Calls `ready` after the handshake. If that fails, the socket is closed. */
  secure(socket: Socket, ready: (stream: Socket) => void): void {
    if (socket.destroyed) return;
    const key = keyOf(socket);
    this.waiting.set(key, ready);
    socket.once('close', () => this.waiting.delete(key));
    this.server.emit('connection', socket);
  }
}
