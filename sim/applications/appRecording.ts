/**
 * The recording of an application, which lets a run be replayed without it: every call on its Host, grouped by process
 * start and turn. A turn holds the calls made during one callback, preceded by a hash of that callback's input and the
 * clocks.
 *
 * Clock reads and random bytes do not affect the simulation, so they are not recorded.
 */
import type { NetError } from '../../engine/index.ts';
import { hashText, mix32 } from '../../engine/core/hash.ts';
import type { AppHost } from './appHost.ts';

/** The kinds of callback through which the simulation invokes an application. */
export type AppCallbackKind = 'start' | 'timer' | 'resolved' | 'opened' | 'data' | 'writable' | 'closed' | 'terminate';

const CALLBACK_KINDS: readonly AppCallbackKind[] = [
  'start',
  'timer',
  'resolved',
  'opened',
  'data',
  'writable',
  'closed',
  'terminate',
];
/**
 * The multiplier for timer, lookup and connection numbers in the input hash. Changing it would invalidate saved
 * recordings. Only callback kinds that have no such number may therefore follow the first seven in `CALLBACK_KINDS`;
 * otherwise two different callbacks could get the same hash.
 */
const NUMBERED_CALLBACK_KINDS = 7;

/** Hashes the input of one callback and the current time. `number` identifies the timer, DNS lookup or connection. */
export const hashCallbackInput = (host: AppHost, callbackKind: AppCallbackKind, number: number, text: string): number =>
  hashText(
    text,
    mix32(number * NUMBERED_CALLBACK_KINDS + CALLBACK_KINDS.indexOf(callbackKind)) ^
      mix32(host.monotonicMicros()) ^
      mix32(host.wallMs()),
  ) >>> 0;

/** Returns the error with which a connection ended, or '' for a clean close. */
export const problemText = (problem: NetError | null): string => problem ?? '';
