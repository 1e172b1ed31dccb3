/**
 * What an application did to the world, so that the run can be made again without it: every call on its Host, by start
 * and turn. A turn is what it did when the world called it once, and begins with a hash of what it was told, clocks
 * included.
 *
 * Reading clocks and drawing random bytes change nothing for others, so they are not on it.
 */
import type { Bytes, NetError } from '../../engine/index.ts';
import { hashText, mix32 } from '../../engine/core/hash.ts';
import type { RestartPolicy } from '../topology/topology.ts';
import type { AppHost } from './appHost.ts';

/** A recorded call. Timers, DNS lookups, connections and calls are numbered from 0 on each start. */
export type TapedCall =
  | readonly ['timer', delayMs: number]
  | readonly ['clear', timer: number]
  | readonly ['resolve', name: Bytes]
  | readonly ['connect', address: Bytes, port: number, keepAliveMs: number]
  | readonly ['keepAlive', connection: number, idleMs: number]
  | readonly ['write', connection: number, chunk: Bytes]
  | readonly ['cancel' | 'close' | 'shutdown' | 'reset' | 'pause' | 'resume', connection: number]
  | readonly ['say', line: string]
  /** `whole` and `part` are calls with that role. */
  | readonly ['call' | 'whole' | 'part', command: string]
  | readonly ['retried', call: number, command: string]
  | readonly ['written' | 'dropped', call: number]
  | readonly ['subscribes' | 'unsubscribes', channel: Bytes]
  /** `error`: '' for an answer. */
  | readonly ['settled', call: number, error: string]
  | readonly ['exit', status: number];

export type TapedTurn = readonly [heard: number, ...calls: readonly TapedCall[]];

export interface AppTape {
  readonly name: string;
  readonly zone: string;
  readonly restart: RestartPolicy;
  /** The patterns of `--progress`. */
  readonly progress?: readonly string[];
  readonly starts: readonly (readonly TapedTurn[])[];
}

/** Why the world calls an application. */
export type Occasion = 'start' | 'timer' | 'resolved' | 'opened' | 'data' | 'writable' | 'closed' | 'terminate';

const OCCASIONS: readonly Occasion[] = [
  'start',
  'timer',
  'resolved',
  'opened',
  'data',
  'writable',
  'closed',
  'terminate',
];
/** Saved tapes have hashes with this number. Only what has no number of its own may stand behind so many occasions. */
const NUMBERED = 7;

/** A hash of what the application is told: `number` is that of the timer, look-up or connection. */
export const heard = (host: AppHost, occasion: Occasion, number: number, text: string): number =>
  hashText(
    text,
    mix32(number * NUMBERED + OCCASIONS.indexOf(occasion)) ^ mix32(host.monotonicMicros()) ^ mix32(host.wallMs()),
  ) >>> 0;

/** How a connection ended, as text. */
export const problemText = (problem: NetError | null): string => problem ?? '';
