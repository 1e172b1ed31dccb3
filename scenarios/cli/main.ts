#!/usr/bin/env node
/** The entry point of the `faultline` executable. */
import { runCommandLine } from './commandLine.ts';

// Exit quietly if the reader closes the pipe, as in `faultline list | head -1`.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

void runCommandLine(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
});
