/**
 * TLS with node:tls, configured by Redis's directives.
 *
 * Invariant: for outgoing connections, the server's certificate must be signed by a configured CA; its name is not
 * checked. Clients need such a certificate too, unless `tls-auth-clients` is relaxed. New settings apply only to new
 * connections.
 * Source: tls.c of Redis 7.0 (createSSLContext, tlsConfigure), for behaviour; node:tls.
 */
import { constants, createPrivateKey } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import { type Server as TcpServer, type TcpNetConnectOpts, createServer as createTcpServer } from 'node:net';
import { join } from 'node:path';
import {
  type ConnectionOptions,
  type SecureContextOptions,
  type SecureVersion,
  type Server,
  type TLSSocket,
  type TlsOptions,
  connect,
  createSecureContext,
  createServer,
} from 'node:tls';
import type { Bytes } from '../core/bytes.ts';
import type { TlsSettings } from '../host.ts';

/** The TLS versions, oldest first, each with the OpenSSL option that disables it when it is not configured. */
const PROTOCOLS: readonly { readonly word: string; readonly version: SecureVersion; readonly refusal: number }[] = [
  { word: 'tlsv1', version: 'TLSv1', refusal: constants.SSL_OP_NO_TLSv1 },
  { word: 'tlsv1.1', version: 'TLSv1.1', refusal: constants.SSL_OP_NO_TLSv1_1 },
  { word: 'tlsv1.2', version: 'TLSv1.2', refusal: constants.SSL_OP_NO_TLSv1_2 },
  { word: 'tlsv1.3', version: 'TLSv1.3', refusal: constants.SSL_OP_NO_TLSv1_3 },
];
const DEFAULT_PROTOCOLS = 'TLSv1.2 TLSv1.3';
/** OpenSSL's default TLS 1.3 cipher suites and older ciphers. Node.js takes both in one list. */
const DEFAULT_CIPHERSUITES = 'TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256';
const DEFAULT_CIPHERS = 'DEFAULT';

/** Thrown for an unusable TLS file or setting. The message is written to the log. */
class TlsConfigError extends Error {
  override readonly name = 'Unusable';
}

const reason = (failure: unknown): string => (failure instanceof Error ? failure.message : String(failure));

/** The connection callbacks and the handshake server of one TLS listening socket. */
interface TlsListener {
  readonly accepted: (socket: TLSSocket) => void;
  readonly refused: (error: Error, socket: TLSSocket) => void;
  /** The server that performs TLS handshakes. Null only while the listener is being created. */
  handshakes: Server | null;
}

export class NodeTls {
  private readonly resolvePath: (path: Bytes) => string;
  private serverOptions: TlsOptions = {};
  private clientOptions: SecureContextOptions = {};
  private readonly listeners: Set<TlsListener> = new Set();

  /** `resolvePath` resolves a configured path against the data directory. */
  constructor(resolvePath: (path: Bytes) => string) {
    this.resolvePath = resolvePath;
  }

  configure(settings: TlsSettings): string | null {
    let common: SecureContextOptions;
    let server: TlsOptions;
    let client: SecureContextOptions;
    try {
      common = this.commonOptions(settings);
      server = {
        ...common,
        ...this.identity(settings.certFile, settings.keyFile, settings.keyFilePass),
        requestCert: settings.authClients !== 'no',
        rejectUnauthorized: settings.authClients === 'yes',
        sessionTimeout: settings.sessionSeconds,
      };
      client =
        settings.clientCertFile === ''
          ? { ...common, ...this.identity(settings.certFile, settings.keyFile, settings.keyFilePass) }
          : {
              ...common,
              ...this.identity(settings.clientCertFile, settings.clientKeyFile, settings.clientKeyFilePass),
            };
      // Detect mismatched keys and unknown ciphers now, instead of at each connection.
      createSecureContext(server);
      createSecureContext(client);
    } catch (failure) {
      return failure instanceof TlsConfigError ? failure.message : `Failed to configure TLS: ${reason(failure)}`;
    }
    this.serverOptions = server;
    this.clientOptions = client;
    for (const listener of this.listeners) listener.handshakes = this.createHandshakeServer(listener);
    return null;
  }

  /** Creates a server that does not listen yet. `accepted` gets each connection after a successful handshake. */
  createServer(
    keepAliveMs: number,
    accepted: (socket: TLSSocket) => void,
    refused: (error: Error, socket: TLSSocket) => void,
  ): TcpServer {
    const listener: TlsListener = { accepted, refused, handshakes: null };
    listener.handshakes = this.createHandshakeServer(listener);
    const server = createTcpServer(
      { allowHalfOpen: true, noDelay: true, keepAlive: keepAliveMs > 0, keepAliveInitialDelay: keepAliveMs },
      (socket) => void listener.handshakes?.emit('connection', socket),
    );
    this.listeners.add(listener);
    server.on('close', () => this.listeners.delete(listener));
    return server;
  }

  /**
   * A server that only does handshakes. The listening socket passes connections to it, so it can be replaced when
   * settings change.
   */
  private createHandshakeServer({ accepted, refused }: TlsListener): Server {
    const server = createServer({ ...this.serverOptions, allowHalfOpen: true }, accepted);
    server.on('tlsClientError', refused);
    return server;
  }

  connect(address: string, port: number, local: string | null, keepAliveMs: number): TLSSocket {
    const options: ConnectionOptions & Pick<TcpNetConnectOpts, 'localAddress' | 'allowHalfOpen'> = {
      ...this.clientOptions,
      host: address,
      port,
      rejectUnauthorized: true,
      checkServerIdentity: () => undefined,
      allowHalfOpen: true,
      ...(local === null ? {} : { localAddress: local }),
    };
    const socket = connect(options);
    socket.setNoDelay(true);
    if (keepAliveMs > 0) socket.setKeepAlive(true, keepAliveMs);
    return socket;
  }

  private commonOptions(settings: TlsSettings): SecureContextOptions {
    const { ciphers, ciphersuites } = settings;
    const ca = [
      ...(settings.caCertFile === '' ? [] : [this.read(settings.caCertFile, 'CA certificate(s) file')]),
      ...(settings.caCertDir === '' ? [] : this.readDirectory(settings.caCertDir)),
    ];
    return {
      ...protocolOptions(settings),
      ...(ca.length === 0 ? {} : { ca }),
      ciphers: `${ciphersuites === '' ? DEFAULT_CIPHERSUITES : ciphersuites}:${ciphers === '' ? DEFAULT_CIPHERS : ciphers}`,
      honorCipherOrder: settings.prefersServerCiphers,
      ...(settings.dhParamsFile === '' ? {} : { dhparam: this.read(settings.dhParamsFile, 'DH params file') }),
    };
  }

  private identity(certFile: Bytes, keyFile: Bytes, passphrase: Bytes): SecureContextOptions {
    const cert = this.read(certFile, 'certificate');
    const key = this.read(keyFile, 'private key');
    const pass = Buffer.from(passphrase, 'latin1').toString();
    try {
      createPrivateKey(pass === '' ? key : { key, passphrase: pass });
    } catch (failure) {
      throw new TlsConfigError(`Failed to load private key: ${keyFile}: ${reason(failure)}`);
    }
    return { cert, key, ...(pass === '' ? {} : { passphrase: pass }) };
  }

  private read(path: Bytes, what: string): string {
    try {
      return readFileSync(this.resolvePath(path), 'latin1');
    } catch (failure) {
      throw new TlsConfigError(`Failed to load ${what}: ${path}: ${reason(failure)}`);
    }
  }

  private readDirectory(path: Bytes): string[] {
    const directory = this.resolvePath(path);
    try {
      return readdirSync(directory, { withFileTypes: true })
        .filter((entry) => !entry.isDirectory())
        .map((entry) => readFileSync(join(directory, entry.name), 'latin1'))
        .filter((text) => text.includes('BEGIN CERTIFICATE'));
    } catch (failure) {
      throw new TlsConfigError(`Failed to configure CA certificate(s) directory: ${path}: ${reason(failure)}`);
    }
  }
}

const protocolOptions = ({ protocols, keepsSessions }: TlsSettings): SecureContextOptions => {
  const words = (protocols === '' ? DEFAULT_PROTOCOLS : protocols)
    .toLowerCase()
    .split(' ')
    .filter((word) => word !== '');
  const chosen = PROTOCOLS.filter(({ word }) => words.includes(word));
  const [oldest] = chosen;
  const newest = chosen.at(-1);
  if (oldest === undefined || newest === undefined || chosen.length < new Set(words).size) {
    throw new TlsConfigError(
      'Invalid tls-protocols specified. Use a combination of TLSv1, TLSv1.1, TLSv1.2 and TLSv1.3.',
    );
  }
  const refused = PROTOCOLS.filter((protocol) => !chosen.includes(protocol)).reduce(
    (mask, { refusal }) => mask | refusal,
    0,
  );
  return {
    minVersion: oldest.version,
    maxVersion: newest.version,
    secureOptions: refused | (keepsSessions ? 0 : constants.SSL_OP_NO_TICKET),
  };
};
