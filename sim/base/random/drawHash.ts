/**
 * Random values that depend on an object's identity rather than on the order of calls, such as the latency and loss of
 * a TCP segment, or the duration of an fsync.
 *
 * Each value is a hash of the seed and of numbers that identify the object, such as its link, connection and segment
 * number. So removing a message, a fault or a client leaves all other values unchanged. Shrinking a failed run and
 * comparing two variants of a run rely on that.
 */
import { type Lanes, mix32 } from '../../../engine/core/hash.ts';

/** Returns a signed 32-bit hash of the seed and three integers that identify an object. */
export const drawHash = (seed: Readonly<Lanes>, link: number, connection: number, segment: number): number =>
  nextDraw(flowDraw(seed, link, connection), segment);

/**
 * Computes the part of `drawHash` that is the same for all segments of a TCP connection, so that the connection can
 * cache it. `nextDraw` derives each segment's random value from it.
 */
export const flowDraw = (seed: Readonly<Lanes>, link: number, connection: number): number =>
  mix32(mix32(mix32(seed.lo ^ 0x3c6ef372) ^ seed.hi ^ link) + Math.imul(connection, 0x9e3779b1));

/** Returns the random 32-bit value for one TCP segment. `flow` is its connection's hash, from `flowDraw`. */
export const nextDraw = (flow: number, segment: number): number => mix32(flow + Math.imul(segment, 0x85ebca77));

/** Derives a second, independent random value for the same object. */
export const otherDraw = (draw: number): number => mix32(draw ^ 0x5bd1e995);

/** Maps 32 random bits to an integer from 0 to 999 999. */
export const perMillionOf = (draw: number): number => (draw >>> 0) % 1_000_000;
