/**
 * Redirects the DNS lookups of a script (a `simulate()` test body) to the simulation. A library may keep a `node:dns`
 * function from before Faultline was loaded, as ioredis does with `lookup`. Lookups are therefore also intercepted in
 * Node's internal `cares_wrap` binding, which all these functions use.
 *
 * Invariant: a script never queries a real resolver, and other code never sends a simulated name to a real resolver.
 */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { utf8 } from '../../../../engine/index.ts';
import { dnsOf, withOneResult } from '../../app/js/appNet.ts';
import { currentProcess } from '../context.ts';
import { type AnyFunction, type InterceptedCall, intercept, realProcess } from './replace.ts';
import { isSimulatedAddress, onlySimulated } from './simulatedAddresses.ts';

/** libuv's code for an unknown name, which Node.js reports as ENOTFOUND. */
const EAI_NONAME = -3008;

interface Request {
  /** The caller's callback. Absent in requests from `dns.promises`. */
  readonly callback?: AnyFunction;
  oncomplete(status: number, addresses: readonly string[]): void;
}

const CALLS = {
  GetAddrInfoReqWrap: 'dns.promises.lookup',
  GetNameInfoReqWrap: 'dns.lookupService',
  QueryReqWrap: 'dns.resolve',
};

const binding = (realProcess as unknown as { binding(name: string): object }).binding('cares_wrap');

/** Guards DNS requests with a setter for `hostname`, which Node.js sets on each request before sending it. */
const guardRequests = (type: string, call: string): void => {
  const isLookup = call === CALLS.GetAddrInfoReqWrap;
  Object.defineProperty((Reflect.get(binding, type) as { prototype: object }).prototype, 'hostname', {
    configurable: true,
    set(this: Request, value: string) {
      Object.defineProperty(this, 'hostname', { value, writable: true, enumerable: true, configurable: true });
      // A lookup with a callback continues to `getaddrinfo`, which is intercepted separately.
      if (isLookup && this.callback !== undefined) return;
      const wayOut = isLookup
        ? "import 'faultline/test' before the library that calls it"
        : 'use dns.lookup, or mock it';
      currentProcess()?.refuse(call, 'real DNS', wayOut);
      if (isSimulatedAddress(value)) throw onlySimulated(call, value);
    },
  });
};

/** Performs a real lookup unless the name is simulated. IP addresses are allowed, since they need no resolver. */
const lookUpUnlessSimulated = ({ args, real }: InterceptedCall, host: string, done: unknown): unknown =>
  isSimulatedAddress(host) && isIP(host) === 0
    ? void setImmediate(done as AnyFunction, onlySimulated('dns.lookup', host))
    : real(...args);

export const interceptResolver = (): void => {
  for (const [type, call] of Object.entries(CALLS)) guardRequests(type, call);
  intercept(
    binding,
    'getaddrinfo',
    ({ host }, { args: [request, name] }) =>
      host.resolve(utf8(String(name)), (addresses) =>
        (request as Request).oncomplete(addresses.length === 0 ? EAI_NONAME : 0, [...addresses]),
      ),
    (call) => lookUpUnlessSimulated(call, String(call.args[1]), (call.args[0] as Request).callback),
  );
  // Intercept `dns.lookup` too, so that a test's own ban on real lookups does not block simulated lookups.
  intercept(
    dns,
    'lookup',
    (process, { args }) => dnsOf(process).lookup(...args),
    (call) => lookUpUnlessSimulated(call, String(call.args[0]), call.args.at(-1)),
  );
  intercept(dns.promises, 'lookup', (process, { args }) =>
    (promisify(withOneResult(dnsOf(process).lookup)) as AnyFunction)(...args),
  );
};
