/** Reads a promise without a callback, which would count as handling its rejection. */
import { inspect } from 'node:util';

/** Returns `<pending>`, `<rejected>` with the first line of the reason, or '' for a promise that is fulfilled. */
export const promiseState = (promise: unknown): string =>
  /^[^{]+\{\s+(<pending>|<rejected>.*)/.exec(inspect(promise, { depth: 0, maxStringLength: 0 }))?.[1] ?? '';
