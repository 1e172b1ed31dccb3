/** Removes secrets from all that a test runner prints of an error: its message, its stack and its other properties. */
import { inspect } from 'node:util';
import type { Redactor } from '../../../../sim/model/secrets/redactor.ts';

const WHOLE = { depth: 10, maxArrayLength: null, maxStringLength: null, customInspect: false } as const;
/** Captures the frames of a stack. They are paths, which a test runner needs in order to show the source. */
const FRAMES = /((?:\n +at .*)+)$/;

/**
 * Changes the error itself, since a runner knows an assertion by its class. An object that contains a secret, such as
 * the `actual` of an assertion, is replaced with its redacted description.
 */
export const redactError = (error: unknown, redactor: Redactor, seen: Set<unknown> = new Set()): void => {
  if (typeof error !== 'object' || error === null || seen.has(error)) return;
  seen.add(error);
  for (const name of Object.getOwnPropertyNames(error)) {
    const value: unknown = Reflect.get(error, name);
    if (Error.isError(value)) {
      redactError(value, redactor, seen);
      continue;
    }
    const whole = typeof value === 'string' ? value : inspect(value, WHOLE);
    const [text = '', frames = ''] = name === 'stack' ? whole.split(FRAMES) : [whole];
    const redacted = redactor.shortened(text);
    if (redacted !== text) Reflect.defineProperty(error, name, { value: redacted + frames, writable: true });
  }
};
