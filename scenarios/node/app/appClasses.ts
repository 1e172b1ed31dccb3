/** The Node.js classes that are exposed as globals to a simulated application. */
import { unsupportedError } from '../runtime/unsupportedError.ts';

/**
 * The binary data classes of Node's main context. Buffers are created there, so `instanceof` in the application's `vm`
 * context needs these same classes.
 */
const BINARY = {
  ArrayBuffer,
  SharedArrayBuffer,
  DataView,
  Uint8Array,
  Uint8ClampedArray,
  Uint16Array,
  Uint32Array,
  Int8Array,
  Int16Array,
  Int32Array,
  Float32Array,
  Float64Array,
  BigInt64Array,
  BigUint64Array,
  Buffer,
} as const;
const WEB = {
  URL,
  URLSearchParams,
  TextEncoder,
  TextDecoder,
  AbortController,
  AbortSignal,
  Event,
  EventTarget,
  DOMException,
  structuredClone,
  atob,
  btoa,
} as const;

/**
 * Classes that an application can use with `instanceof` but cannot construct, because their promises and messages would
 * arrive only after the simulation has ended.
 */
const UNSUPPORTED_CLASSES = {
  Blob,
  BroadcastChannel,
  MessageChannel,
  ReadableStream,
  TransformStream,
  WritableStream,
} as const;

/** Returns stubs whose constructors throw. Nothing is logged, because packages probe for these classes. */
const unsupportedClassStubs = (): Readonly<Record<string, unknown>> =>
  Object.fromEntries(
    Object.entries(UNSUPPORTED_CLASSES).map(([name, Real]) => [
      name,
      Object.assign(
        function made() {
          throw unsupportedError(`new ${name}`, 'web streams and channels', 'use node:stream, buffers and events');
        },
        { prototype: Real.prototype as unknown },
      ),
    ]),
  );

export const CLASSES: Readonly<Record<string, unknown>> = { ...BINARY, ...WEB, ...unsupportedClassStubs() };

/**
 * Returns lazy getters for the fetch classes. Reading one makes Node load its HTTP client, whose WebAssembly reserves
 * gigabytes of address space.
 */
export const fetchClasses = (): PropertyDescriptorMap =>
  Object.fromEntries(
    (['FormData', 'Headers', 'Request'] as const).map((name) => {
      let replacement: unknown;
      const set = (value: unknown): void => void (replacement = value);
      return [name, { configurable: true, enumerable: true, get: () => replacement ?? globalThis[name], set }];
    }),
  );
