#!/usr/bin/env node
/** The entry point of the `faultline` executable. */
import { fileURLToPath } from 'node:url';
import { useCodeCache } from './codeCache.ts';
import { runCommandLine } from './commandLine.ts';

// Exit quietly if the reader closes the pipe, as in `faultline list | head -1`.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

if (process.version.startsWith('v20.') && process.argv[2] !== 'server') useCodeCache(fileURLToPath(import.meta.url));

void runCommandLine(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
});
