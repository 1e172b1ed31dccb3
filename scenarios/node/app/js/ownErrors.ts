/**
 * Errors that are thrown in the user's own checks, workloads and properties: where that was, in his files and not in
 * ours.
 */
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../../../engine/node/packageRoot.ts';
import { messageOf } from '../../../../sim/explore/failureClass.ts';
import type { Place } from './sources.ts';
import { shownPath } from '../../io/files.ts';

/** The function, where it has a name; then file, line and column. */
const FRAME = /^\s+at (?:(.+?) \()?((?:file:\/\/|\/|[A-Za-z]:\\).+?):(\d+):(\d+)\)?$/;
const OUR_ROOMS: readonly string[] = ['dist', 'engine', 'sim', 'scenarios'];

/** The file, by its path or address, is a part of this package. */
export const isOurs = (place: string): boolean => {
  const path = place.startsWith('file:') ? fileURLToPath(place) : place;
  return OUR_ROOMS.some((room) => path.startsWith(`${packageRoot()}${sep}${room}${sep}`));
};

/**
 * The frames of an error, or of what caused it, that stand in the user's files: `program (work.mjs:3:9)`. Innermost
 * first. `original`: where a place came from.
 */
export const ownFrames = (error: unknown, original: (place: Place) => Place = (place) => place): readonly string[] => {
  // Not by its class: an application's errors come from another realm.
  if (typeof error !== 'object' || error === null || !('stack' in error)) return [];
  const frames = String(error.stack)
    .split('\n')
    .flatMap((line) => {
      const [, name, place = '', row = '', column = ''] = FRAME.exec(line) ?? [];
      if (place === '') return [];
      const {
        path,
        line: first,
        column: second,
      } = original({
        path: place.startsWith('file:') ? fileURLToPath(place) : place,
        line: Number(row),
        column: Number(column),
      });
      if (path.split(sep).includes('node_modules') || isOurs(path)) return [];
      const at = `${shownPath(path)}:${first}:${second}`;
      return [name === undefined ? at : `${name} (${at})`];
    });
  return frames.length > 0 ? frames : ownFrames('cause' in error ? error.cause : null, original);
};

/** An error in one line, with where it was thrown. */
export const placedMessage = (error: unknown): string =>
  [messageOf(error), ...ownFrames(error).map((frame) => `at ${frame}`)].join(', ');
