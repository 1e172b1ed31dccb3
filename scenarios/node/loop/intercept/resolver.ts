/**
 * Redirects the DNS lookups of a script to the simulation. A library may keep a `node:dns`
 * function from before Faultline was loaded, as ioredis does with `lookup`. Lookups are therefore also intercepted in
 * Node's internal `cares_wrap` binding, which all these functions use. Node's permission model denies access to that
 * binding, and a lookup through a kept function is then refused.
 *
 * Invariant: a script never queries a real resolver, and other code never sends a simulated name to a real resolver.
 */
import dns from 'node:dns';
import { isIP } from 'node:net';
import timers from 'node:timers';
import { promisify } from 'node:util';
import { utf8 } from '../../../../engine/index.ts';
import { LOOKUP_ERRNOS, dnsOf, withOneResult } from '../../runtime/dns.ts';
import { type DnsRequest, requestPrototypes, resolverBinding } from '../../internals/dns.ts';
import { currentProcess } from '../context.ts';
import { type AnyFunction, type InterceptedCall, intercept } from '../replace.ts';
import { isSimulatedAddress, onlySimulated } from '../simulatedAddresses.ts';
import { unsupportedError } from '../../runtime/unsupportedError.ts';

/** Guards DNS requests with a setter for `hostname`, which Node.js sets on each request before sending it. */
const guardRequests = (name: string, prototype: object): void => {
  const isLookup = name === 'dns.lookup';
  Object.defineProperty(prototype, 'hostname', {
    configurable: true,
    set(this: DnsRequest, value: string) {
      Object.defineProperty(this, 'hostname', { value, writable: true, enumerable: true, configurable: true });
      // A lookup with a callback continues to `getaddrinfo`, which is intercepted separately.
      if (isLookup && this.callback !== undefined && resolverBinding !== null) return;
      const call = isLookup && this.callback === undefined ? 'dns.promises.lookup' : name;
      const wayOut = isLookup
        ? "import 'faultline/test' before the library that calls it"
        : 'use dns.lookup, or mock it';
      const process = currentProcess();
      // A client would catch the error, as it does for a service that is down, and retry for ever.
      if (process?.program) process.abort(unsupportedError(call, 'real DNS', wayOut).message);
      process?.refuse(call, 'real DNS', wayOut);
      if (isSimulatedAddress(value)) throw onlySimulated(call, value);
    },
  });
};

/** Performs a real lookup unless the name is simulated. IP addresses are allowed, since they need no resolver. */
const lookUpUnlessSimulated = ({ args, real }: InterceptedCall, host: string, done: unknown): unknown =>
  isSimulatedAddress(host) && isIP(host) === 0
    ? void timers.setImmediate(done as AnyFunction, onlySimulated('dns.lookup', host))
    : real(...args);

export const interceptResolver = (): void => {
  for (const [name, prototype] of Object.entries(requestPrototypes())) guardRequests(name, prototype);
  intercept(
    resolverBinding ?? {},
    'getaddrinfo',
    ({ host, realm }, { args: [request, name] }) =>
      host.resolve(
        utf8(String(name)),
        realm.inContext((addresses, isUnanswered) => {
          const status = addresses.length > 0 ? 0 : LOOKUP_ERRNOS[isUnanswered === true ? 'EAI_AGAIN' : 'ENOTFOUND'];
          (request as DnsRequest).oncomplete(status, [...addresses]);
        }),
      ),
    (call) => lookUpUnlessSimulated(call, String(call.args[1]), (call.args[0] as DnsRequest).callback),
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
