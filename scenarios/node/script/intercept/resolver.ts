/**
 * The DNS of a script. A library may keep a function of `node:dns` from before Faultline was loaded, as ioredis does with
 * `lookup`. So the guard is in the binding that all those functions use.
 *
 * Always holds: a script reaches no real resolver, and no other code reaches one with a simulated name.
 */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { utf8 } from '../../../../engine/index.ts';
import { dnsOf, withOneResult } from '../../app/js/appNet.ts';
import { currentProcess } from '../context.ts';
import { type AnyFunction, type Invocation, intercept, realProcess } from './replace.ts';
import { isSimulatedAddress, onlySimulated } from './simulatedAddresses.ts';

/** libuv's code for an unknown name, which Node.js reports as ENOTFOUND. */
const EAI_NONAME = -3008;

interface Request {
  /** Absent in the requests of `dns.promises`. */
  readonly callback?: AnyFunction;
  oncomplete(status: number, addresses: readonly string[]): void;
}

const CALLS = {
  GetAddrInfoReqWrap: 'dns.promises.lookup',
  GetNameInfoReqWrap: 'dns.lookupService',
  QueryReqWrap: 'dns.resolve',
};

const binding = (realProcess as unknown as { binding(name: string): object }).binding('cares_wrap');

/** Node.js sets `hostname` on each request before it sends it. */
const guardRequests = (type: string, call: string): void => {
  const isLookup = call === CALLS.GetAddrInfoReqWrap;
  Object.defineProperty((Reflect.get(binding, type) as { prototype: object }).prototype, 'hostname', {
    configurable: true,
    set(this: Request, value: string) {
      Object.defineProperty(this, 'hostname', { value, writable: true, enumerable: true, configurable: true });
      // Such a request goes on to `getaddrinfo`, which is replaced.
      if (isLookup && this.callback !== undefined) return;
      const wayOut = isLookup
        ? "import 'faultline/test' before the library that calls it"
        : 'use dns.lookup, or mock it';
      currentProcess()?.refuse(call, 'real DNS', wayOut);
      if (isSimulatedAddress(value)) throw onlySimulated(call, value);
    },
  });
};

/** Looking up an IP address asks no resolver. */
const lookUpUnlessSimulated = ({ args, real }: Invocation, host: string, done: unknown): unknown =>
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
  // A test's own ban on real lookups must not see the simulated ones.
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
