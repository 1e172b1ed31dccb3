/** The Node.js classes that are exposed as globals to a simulated application. */
import { unsupportedError } from './unsupportedError.ts';

/** The outer realm's binary classes. Buffers are created there, so the application needs these for `instanceof`. */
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

/** Unsupported classes, whose promises and messages would arrive only after the run. Only `instanceof` works. */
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
