/** An application's `net`, `tls` and `dns` modules, on the simulated network. */
import { isIP, isIPv4, isIPv6 } from 'node:net';
import type { Bytes } from '../../../engine/index.ts';
import { utf8 } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import type { NodeCallback } from './callBackOnTick.ts';
import { AppSocket, type SocketDependencies } from './appSocket.ts';
import { mockAdviceFor } from './unsupportedError.ts';

interface Net {
  readonly net: Readonly<Record<string, unknown>>;
  readonly tls: Readonly<Record<string, unknown>>;
}

export const netOf = (world: SocketDependencies): Net => {
  class Socket extends AppSocket {
    constructor() {
      super(world);
    }
  }
  const connect = (...given: readonly unknown[]): AppSocket => new Socket().connect(...given);
  const net = {
    Socket,
    Stream: Socket,
    connect,
    createConnection: connect,
    isIP,
    isIPv4,
    isIPv6,
    createServer: () => world.refuse('net.createServer', 'TCP servers in applications', mockAdviceFor('net')),
  };
  return {
    net,
    tls: {
      ...net,
      TLSSocket: Socket,
      connect: secured(connect),
      createSecureContext: () => ({}),
      DEFAULT_MIN_VERSION: 'TLSv1.2',
      DEFAULT_MAX_VERSION: 'TLSv1.3',
    },
  };
};

/** Implements `tls.connect` as a plain connection that reports itself as secure. Simulated traffic is not encrypted. */
const secured =
  (connect: (...given: readonly unknown[]) => AppSocket) =>
  (...given: readonly unknown[]): AppSocket => {
    const done = given.find((value) => typeof value === 'function') as NodeCallback | undefined;
    const socket = connect(...given.filter((value) => value !== done));
    if (done !== undefined) socket.once('secureConnect', done);
    socket.once('connect', () => void socket.emit('secureConnect'));
    return Object.assign(socket, {
      encrypted: true,
      authorized: true,
      authorizationError: null,
      getPeerCertificate: () => ({}),
      getProtocol: () => 'TLSv1.3',
    });
  };

/**
 * Builds the `dns.resolve*` functions, which clients use to find hosted services such as `mongodb+srv:`. They are
 * unsupported, and abort the run instead of throwing, because the client library would catch an ordinary error.
 */
export const recordsOf = ({ realm, abort }: SocketDependencies): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    ['resolve', 'resolveSrv', 'resolveTxt'].map((call) => [
      call,
      () => {
        abort(
          said`dns.${call}: the simulation has no DNS records of other services; provide a mock for that client (--mocks FILE, or the standIns option of app())`,
        );
        return new (realm.global['Promise'] as PromiseConstructor)(() => {});
      },
    ]),
  );

/** Adapts `dns.lookup` for `promisify`, which takes a single result. */
export const withOneResult =
  (lookup: NodeCallback): NodeCallback =>
  (...given) =>
    lookup(...given.slice(0, -1), (error: unknown, address: unknown, family: unknown) =>
      (given.at(-1) as NodeCallback)(error, family === undefined ? address : { address, family }),
    );

/** libuv's numbers for the errors of a lookup. Node.js reports EAI_NONAME as ENOTFOUND. */
export const LOOKUP_ERRNOS = { ENOTFOUND: -3008, EAI_AGAIN: -3001 } as const;

export const dnsOf = ({
  host,
  realm,
}: Pick<SocketDependencies, 'host' | 'realm'>): { readonly lookup: NodeCallback } => ({
  lookup: (name, ...rest) => {
    const done = rest.at(-1) as NodeCallback;
    const [options] = rest;
    const wantsAll = typeof options === 'object' && options !== null && 'all' in options && options.all === true;
    const report = realm.inContext((addresses: readonly Bytes[], isUnanswered: boolean) => {
      realm.waiting--;
      const found = addresses.map((address) => ({ address, family: isIPv6(address) ? 6 : 4 }));
      if (found[0] !== undefined) return wantsAll ? done(null, found) : done(null, found[0].address, found[0].family);
      const Own = realm.global['Error'] as ErrorConstructor;
      const code = isUnanswered ? 'EAI_AGAIN' : 'ENOTFOUND';
      const fields = { errno: LOOKUP_ERRNOS[code], code, syscall: 'getaddrinfo', hostname: name };
      return done(Object.assign(new Own(`getaddrinfo ${code} ${String(name)}`), fields));
    });
    realm.waiting++;
    host.resolve(utf8(String(name)), (addresses, isUnanswered = false) =>
      realm.enter(() => report(addresses, isUnanswered)),
    );
  },
});
