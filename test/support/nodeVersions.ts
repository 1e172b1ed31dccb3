/** The versions of Node.js that tests run programs with. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { reportMissing } from './requireTool.ts';

export const NEWEST_NODE: string = resolve('build/node/bin/node');

/** Registers tests for the Node.js that runs them, and for the newest one. */
export const forEachNode = (tests: (node: string, name: string) => void): void => {
  tests(process.execPath, 'this Node.js');
  if (existsSync(NEWEST_NODE)) tests(NEWEST_NODE, 'the newest Node.js');
  else reportMissing('the newest Node.js: .ci/install');
};
