/** Describes where in the user's code a call came from. */
import { isFaultlineFile, userFrames } from '../runtime/userFrames.ts';
import { framesOf } from './callSites.ts';

const FILE = /(?:file:\/\/|\/|[A-Za-z]:\\).+?(?=:\d+:\d+\)?$)/;

const isOwn = (frame: string): boolean => isFaultlineFile(FILE.exec(frame)?.[0] ?? '');

/** Removes the frames of Faultline from the error's stack. */
export const withoutOwnFrames = (error: Error): Error => {
  const stack = error.stack?.replace(/\n +at .*(?=(?:\n +at .*)*$)/g, (frame) => (isOwn(frame) ? '' : frame));
  Reflect.defineProperty(error, 'stack', { value: stack, writable: true, configurable: true });
  return error;
};

/**
 * Returns the user's lines in an error's stack, innermost first, as `file:line`. They end where Faultline called that
 * code, because the frames beyond depend on whether it has awaited anything yet.
 */
export const callPath = (origin: Error | null): readonly string[] => {
  const lines: string[] = [];
  for (const frame of origin === null ? [] : framesOf(origin)) {
    const [own] = userFrames({ stack: frame.replace('at async ', 'at ') });
    if (own !== undefined) lines.push(own.replace(/^.+? \(|:\d+\)?$/g, ''));
    else if (lines.length > 0 && isOwn(frame)) break;
  }
  return lines;
};
