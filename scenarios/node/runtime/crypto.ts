/**
 * An application's `crypto` and `zlib`. Randomness comes from the simulation, and work that Node would send to its
 * thread pool runs on the next tick.
 */
import crypto from 'node:crypto';
import zlib from 'node:zlib';
import { type NodeCallback, callBackOnTick } from './callBackOnTick.ts';
import type { RuntimeHost, RuntimeRealm } from './runtime.ts';

interface CryptoDependencies {
  readonly host: RuntimeHost;
  readonly realm: RuntimeRealm;
}

const randomBytes = (host: RuntimeHost, count: number): Buffer => Buffer.from(host.entropy(count), 'latin1');

/** Returns a number in [0, 1) made of 53 simulated random bits, as a replacement for `Math.random`. */
export const randomFraction = (host: RuntimeHost): number => {
  const bytes = randomBytes(host, 7);
  return ((bytes[0] ?? 0) & 0x1f) / 2 ** 5 + bytes.readUIntBE(1, 6) / 2 ** 53;
};

/** Builds the `crypto` module. Random values come from the simulation; hashes and ciphers are Node's own. */
export const cryptoOf = ({ host, realm }: CryptoDependencies): Readonly<Record<string, unknown>> => {
  // As in Node.js, `offset` and `size` count the elements of a typed array.
  const fill = (target: ArrayBufferView, offset = 0, size = Infinity): ArrayBufferView => {
    const width = 'BYTES_PER_ELEMENT' in target ? Number(target.BYTES_PER_ELEMENT) : 1;
    const all = new Uint8Array(target.buffer, target.byteOffset, target.byteLength);
    const range = all.subarray(offset * width, (offset + size) * width);
    range.set(randomBytes(host, range.length));
    return target;
  };
  const uuid = (): string => {
    const bytes = randomBytes(host, 16);
    bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40;
    bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80;
    return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  };
  const atOnce =
    (done: (...values: readonly never[]) => unknown) =>
    (...given: readonly unknown[]): void =>
      callBackOnTick(realm, given, () => done(...(given.slice(0, -1) as never[])));
  const below = (min: number, max: number): number => min + (randomBytes(host, 6).readUIntBE(0, 6) % (max - min));
  const integer = (first: number, second?: number): number =>
    second === undefined ? below(0, first) : below(first, second);
  return {
    ...crypto,
    randomBytes: (count: number, done?: NodeCallback) => {
      const bytes = randomBytes(host, count);
      if (done === undefined) return bytes;
      realm.tick(() => done(null, bytes));
      return undefined;
    },
    randomInt: (...args: Parameters<typeof integer>) =>
      typeof args.at(-1) === 'function' ? atOnce(integer)(...args) : integer(...args),
    randomFillSync: fill,
    getRandomValues: fill,
    randomUUID: uuid,
    randomFill: atOnce(fill),
    pbkdf2: atOnce(crypto.pbkdf2Sync),
    scrypt: atOnce(crypto.scryptSync),
    hkdf: atOnce(crypto.hkdfSync),
    webcrypto: { getRandomValues: fill, randomUUID: uuid },
  };
};

/**
 * Builds the `zlib` module with its one-shot functions only, since Node's zlib streams make no progress during a run.
 */
export const zlibOf = (realm: RuntimeRealm): Readonly<Record<string, unknown>> => {
  const calls = Object.entries(zlib).filter(([name, call]) => name.endsWith('Sync') && typeof call === 'function') as [
    string,
    (...given: unknown[]) => unknown,
  ][];
  return Object.fromEntries([
    ['constants', zlib.constants],
    ...calls,
    ...calls.map(([name, call]) => [
      name.slice(0, -'Sync'.length),
      (...given: readonly unknown[]) => callBackOnTick(realm, given, () => call(...given.slice(0, -1))),
    ]),
  ]);
};
