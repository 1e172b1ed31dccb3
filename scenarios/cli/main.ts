#!/usr/bin/env node
/** The `faultline` command as a process. */
import { runCommandLine } from './commandLine.ts';

// A reader that went away (`faultline list | head -1`) is no error of ours.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
});

void runCommandLine(process.argv.slice(2)).then((status) => {
  process.exitCode = status;
});
