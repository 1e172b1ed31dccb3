/**
 * Locates errors thrown in custom checks, workloads and properties, by keeping only the stack frames in the user's
 * files.
 */
import { sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { messageOf } from '../../../sim/search/explore/failureClass.ts';
import { shownPath } from '../io/files.ts';
import { withPaths } from './modules/scriptNames.ts';

export interface AppSourcePosition {
  readonly path: string;
  /** The line number. Lines and columns start at 1. */
  readonly line: number;
  readonly column: number;
}

/** Matches a stack frame, and captures the function name (if any), file, line and column. */
const FRAME = /^\s+at (?:(.+?) \()?((?:file:\/\/|\/|[A-Za-z]:\\).+?):(\d+):(\d+)\)?$/;
const FAULTLINE_FOLDERS: readonly string[] = ['dist', 'engine', 'sim', 'scenarios'];

/** Whether a path or file URL belongs to Faultline itself. */
export const isFaultlineFile = (place: string): boolean => {
  const path = place.startsWith('file:') ? fileURLToPath(place) : place;
  return FAULTLINE_FOLDERS.some((room) => path.startsWith(`${packageRoot()}${sep}${room}${sep}`));
};

/**
 * Returns an error's stack frames in the user's files, innermost first, in the form `program (work.mjs:3:9)`. If there
 * are none, uses the error's `cause`. `original` maps a position back to its source.
 */
export const userFrames = (
  error: unknown,
  original: (place: AppSourcePosition) => AppSourcePosition = (place) => place,
): readonly string[] => {
  // `instanceof Error` would not work here, because an application's errors come from another realm.
  if (typeof error !== 'object' || error === null || !('stack' in error)) return [];
  const frames = withPaths(String(error.stack))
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
      if (path.split(sep).includes('node_modules') || isFaultlineFile(path)) return [];
      const at = `${shownPath(path)}:${first}:${second}`;
      return [name === undefined ? at : `${name} (${at})`];
    });
  return frames.length > 0 ? frames : userFrames('cause' in error ? error.cause : null, original);
};

/** Formats an error on one line, followed by its stack frames in the user's files. */
export const messageWithLocation = (error: unknown): string =>
  [messageOf(error), ...userFrames(error).map((frame) => `at ${frame}`)].join(', ');
