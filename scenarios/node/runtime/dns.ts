/** `dns.lookup` on the simulated network. */
import { isIPv6 } from 'node:net';
import { type Bytes, utf8 } from '../../../engine/index.ts';
import type { NodeCallback } from './callBackOnTick.ts';
import type { RuntimeHost, RuntimeRealm } from './runtime.ts';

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
}: {
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
}): { readonly lookup: NodeCallback } => ({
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
    host.resolve(utf8(String(name)), (addresses, isUnanswered = false) => report(addresses, isUnanswered));
  },
});
