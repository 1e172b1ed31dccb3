/**
 * The bytes that stand for traffic between users' machines, such as HTTP. They have the length of the real data and a
 * short label, so a run and its recording never contain that data.
 */
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';

/** The longest piece of data in one socket operation, and the longest label. */
export const OPAQUE_BYTES_MAX: number = 1024 * 1024;
export const LABEL_LENGTH_MAX = 80;

const START = '\u0001';
const FILLER = '\u0002';

export const opaqueData = (length: number, label: string): Bytes =>
  bytes(`${START}${label}`.slice(0, length).padEnd(length, FILLER));

/** Whether these first bytes of a connection are opaque data. */
export const beginsOpaque = (chunk: string): boolean => chunk.startsWith(START);

/** Returns the labels in a segment of opaque data. */
export const labelsIn = (chunk: string): readonly string[] =>
  chunk
    .split(START)
    .slice(1)
    .flatMap((piece) => piece.slice(0, LABEL_LENGTH_MAX).split(FILLER, 1)[0] || []);
