/**
 * Random draws that depend on a thing, not on an order: the latency and loss of a segment, or the time of a sync.
 *
 * Such a draw is a hash of the thing's identity. So if a message, a fault or a client is taken away, all other draws
 * stay the same. Shrinking and A/B comparisons need that.
 */
import { type Lanes, mix32 } from '../../engine/core/hash.ts';

/** 32 bits (signed) from the seed and three integers that identify the thing. */
export const drawHash = (seed: Readonly<Lanes>, link: number, connection: number, segment: number): number =>
  nextDraw(flowDraw(seed, link, connection), segment);

/** The part of `drawHash` that is the same for all segments of a connection, which keeps it. */
export const flowDraw = (seed: Readonly<Lanes>, link: number, connection: number): number =>
  mix32(mix32(mix32(seed.lo ^ 0x3c6ef372) ^ seed.hi ^ link) + Math.imul(connection, 0x9e3779b1));

/** The rest of `drawHash`. */
export const nextDraw = (flow: number, segment: number): number => mix32(flow + Math.imul(segment, 0x85ebca77));

/** A second draw for the same thing, independent of the first. */
export const otherDraw = (draw: number): number => mix32(draw ^ 0x5bd1e995);

/** 0 to 999 999 from a draw. */
export const perMillionOf = (draw: number): number => (draw >>> 0) % 1_000_000;
