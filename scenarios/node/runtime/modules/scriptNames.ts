/**
 * Hides the modules of applications and programs from coverage tools. Those would apply the offsets of a wrapped or
 * bundled module to the file of the same name, and count lines that never ran.
 *
 * V8 reports coverage under a script's `sourceURL`. Vitest, Jest, c8 and `node --test` accept only a path or a URL that
 * begins with `file:`, so the scheme is written in capitals. That is still a valid URL for whatever reads a stack.
 */
import inspector from 'node:inspector';
import { fileURLToPath, pathToFileURL } from 'node:url';

const HIDDEN_URL = /FILE:\/\/\S+(?=:\d+:\d+)/g;

/** Whether a debugger can attach, and pause the application for as long as it likes. */
export const isDebugged = (): boolean => inspector.url() !== undefined;

/** Adds the hidden name to the code of `file`. V8 accepts no quotes in it. */
export const withHiddenName = (code: string, file: string): string =>
  `${code}\n//# sourceURL=FILE${pathToFileURL(file).href.slice('file'.length).replaceAll("'", '%27')}`;

/** Replaces the hidden names in a stack with paths. */
export const withPaths = (stack: string): string => stack.replace(HIDDEN_URL, (url) => fileURLToPath(url));
