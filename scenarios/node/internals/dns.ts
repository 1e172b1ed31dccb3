/** The native resolver and its requests. Source: `lib/dns.js`. */
import dns from 'node:dns';
import { runInThisContext } from 'node:vm';
import { nodeBinding } from './process.ts';

/** A request of the resolver. Node.js sets its `hostname` before it sends it. */
export interface DnsRequest {
  /** The caller's callback. Absent in requests from `dns.promises`. */
  readonly callback?: (...args: readonly unknown[]) => unknown;
  oncomplete(status: number, addresses: readonly string[]): void;
}

/** The binding whose `getaddrinfo` every lookup calls, or null under the permission model. */
export const resolverBinding: object | null = nodeBinding('cares_wrap');

/** The prototypes of Node's requests by the name of their call, shared by all copies of this module in the process. */
const PROTOTYPES = Symbol.for('faultline.dnsRequests');

/** Returns the prototype of the request that `start` creates. It stops that request when its `hostname` is set. */
const requestPrototypeOf = (start: () => unknown): object => {
  const root = runInThisContext('Object.prototype') as object;
  let prototype = {};
  // oxlint-disable-next-line no-extend-native
  Object.defineProperty(root, 'hostname', {
    configurable: true,
    set(this: object) {
      prototype = Object.getPrototypeOf(this) as object;
      throw new Error('stopped');
    },
  });
  try {
    start();
  } catch {
    // The request has been stopped.
  }
  Reflect.deleteProperty(root, 'hostname');
  return prototype;
};

const ignore = (): void => {};

export const requestPrototypes = (): Readonly<Record<string, object>> => {
  const known = dns as { [PROTOTYPES]?: Readonly<Record<string, object>> };
  const prototypeOf = (type: string, start: () => unknown): object =>
    resolverBinding === null
      ? requestPrototypeOf(start)
      : (Reflect.get(resolverBinding, type) as { prototype: object }).prototype;
  return (known[PROTOTYPES] ??= {
    'dns.lookup': prototypeOf('GetAddrInfoReqWrap', () => dns.lookup('localhost', ignore)),
    'dns.lookupService': prototypeOf('GetNameInfoReqWrap', () => dns.lookupService('127.0.0.1', 0, ignore)),
    'dns.resolve': prototypeOf('QueryReqWrap', () => dns.resolve4('localhost', ignore)),
  });
};
