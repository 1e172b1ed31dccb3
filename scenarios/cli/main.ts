#!/usr/bin/env node
/** The `faultline` command as a process. */
import { fileURLToPath } from 'node:url';
import { useCodeCache } from './codeCache.ts';
import { runCommandLine } from './commandLine.ts';

// A reader that went away (`faultline list | head -1`) is no error of ours.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

if (process.version.startsWith('v20.') && process.argv[2] !== 'server') useCodeCache(fileURLToPath(import.meta.url));

void runCommandLine(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
});
