/** Finds the package that has called a Redis client library on behalf of the user's code. */
import { withPaths } from '../../runtime/modules/scriptNames.ts';
import { isFaultlineFile, userFrames } from '../../runtime/userFrames.ts';

/** Captures the innermost package of a stack frame's path. */
const PACKAGE = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)\//;
const PLACE = /(?:file:\/\/|\/|[A-Za-z]:\\).*(?=:\d+:\d+\)?$)/;
const CLIENT_LIBRARY = /^(?:io(?:redis|valkey)(?:-?v?\d+)?|redis|@redis\/.*)$/;

/** Returns the innermost other package in the error's stack, or undefined if the user's own code comes before any. */
export const callingPackageOf = ({ stack }: Error): string | undefined => {
  for (const frame of withPaths(String(stack)).split('\n')) {
    if (userFrames({ stack: frame }).length > 0) return undefined;
    const [place = ''] = PLACE.exec(frame) ?? [];
    const [, name] = PACKAGE.exec(place.replaceAll('\\', '/')) ?? [];
    if (name !== undefined && !CLIENT_LIBRARY.test(name) && !isFaultlineFile(place)) return name;
  }
  return undefined;
};
