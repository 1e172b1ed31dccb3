/** Reads the stack without formatting it, and without touching the `Error` of the test runner. */
import { fileURLToPath } from 'node:url';
import { runInNewContext } from 'node:vm';
import { LOADER_FILE } from '../internals/asyncResources.ts';
import { withPaths } from '../runtime/modules/scriptNames.ts';
import { isFaultlineFile } from '../runtime/userFrames.ts';
import { withLongStacks } from '../runtime/longStacks.ts';

type Capture = (below: (...args: never) => unknown, count: number) => readonly NodeJS.CallSite[];

/** Returns at most `count` frames, beginning with the caller of the function `below`. */
export const callSites: Capture = runInNewContext(`
  Error.prepareStackTrace = (_, sites) => sites;
  (below, count) => {
    const holder = {};
    Error.stackTraceLimit = count;
    Error.captureStackTrace(holder, below);
    return holder.stack;
  }
`) as Capture;

/** Returns the path of the innermost of those frames that belongs neither to Node.js nor to Faultline. */
export const callerFile = (...frames: Parameters<Capture>): string | undefined => {
  const file = callSites(...frames)
    .map((site) => site.getFileName() ?? '')
    .find((one) => !/^node:|^$/.test(one) && !isFaultlineFile(one));
  return file?.startsWith('file:') === true ? fileURLToPath(file) : file;
};

const RUNNER_LOADER_FILE = /[\\/](?:vite-node|jest-runtime)[\\/]|[\\/]vite(?:st)?[\\/].*module-(?:runner|evaluator)/;

/** Whether the frame belongs to the module loader of Node.js, Vitest or Jest. */
export const isInLoader = (site: NodeJS.CallSite): boolean =>
  [LOADER_FILE, RUNNER_LOADER_FILE].some((file) => file.test(site.getFileName() ?? ''));

/** Replaces the frames of the error's stack with `frames`. */
export const withFrames = <Failure extends Error>(error: Failure, frames: readonly string[]): Failure =>
  Object.assign(error, { stack: [`${error.name}: ${error.message}`, ...frames].join('\n') });

/** The lines of the error's stack that are frames. */
export const framesOf = ({ stack = '' }: Error): readonly string[] =>
  withPaths(stack)
    .split('\n')
    .filter((line) => /^\s+at /.test(line));

/** Matches a frame that has a file, other than one of Node.js. */
const FRAME_WITH_FILE = /^(?!.*[( ]node:).*[\\/].*:\d+:\d+\)?$/;

/** Returns the stack of the running code, without the frames of Node.js, or of the sampler if that `isInterrupting`. */
export const locatedFrames = (Own: ErrorConstructor, isInterrupting: boolean = false): readonly string[] => {
  const frames = withLongStacks(Own, () => framesOf(new Own()));
  const sampler = isInterrupting ? frames.findIndex((frame) => /^\s+at <anonymous>:/.test(frame)) : -1;
  return frames.slice(sampler + 1).filter((frame) => FRAME_WITH_FILE.test(frame));
};
