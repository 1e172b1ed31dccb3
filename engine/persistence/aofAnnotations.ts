/**
 * Annotations: lines of an append-only file that begin with `#`. Redis ignores them when it loads the file.
 *
 *     #TS:<unix seconds>        written by Redis with aof-timestamp-enabled
 *     #FL:<id>:<position>       written for instrumentation: the replication position at which the next unit ends
 *
 * A position precedes its unit and takes effect only after it, so a truncated file never claims more than it contains.
 * Source: aof.c of Redis 7.0 (genAofTimestampAnnotationIfNeeded), for the form.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import type { NotePosition } from './snapshotSaver.ts';

export const timestampAnnotation = (unixSeconds: number): Bytes => bytes(`#TS:${unixSeconds}\r\n`);

export const positionAnnotation = (at: NotePosition): Bytes => bytes(`#FL:${at.id}:${at.position}\r\n`);

/** The position in an annotation; null for any other line. */
export const parsePosition = (line: Bytes): NotePosition | null => {
  const fields = /^#FL:([0-9a-f]{40}):([0-9]{1,15})\r?$/.exec(line);
  return fields === null ? null : { id: bytes(fields[1] as string), position: Number(fields[2]) };
};
