/** Writes the log. The file is opened for each line, so that it can be rotated. */
import { appendFileSync } from 'node:fs';
import { logLineText } from '../core/logLine.ts';
import type { LogLevel } from '../host.ts';

const LEVELS: readonly LogLevel[] = ['debug', 'verbose', 'notice', 'warning'];

/** Whether a message of `level` is logged when the minimum level is `least`. Always false with `loglevel nothing`. */
export const isAtLeast = (level: LogLevel, least: LogLevel): boolean =>
  LEVELS.includes(least) && LEVELS.indexOf(level) >= LEVELS.indexOf(least);

/** Formats a log line in the machine's local time, including its line feed. */
export const formatLogLine = (pid: number, role: string, at: Date, level: LogLevel, message: string): string =>
  `${logLineText(pid, at.getTime() - at.getTimezoneOffset() * 60_000, { role, level, message })}\n`;

/** Writes to `file`, or to standard output if it is null. As in Redis, errors are ignored. */
export const writeLogLine = (file: string | null, line: string): void => {
  if (file === null) {
    process.stdout.write(line, 'latin1');
    return;
  }
  try {
    appendFileSync(file, line, 'latin1');
  } catch {
    // A full or missing log directory must not stop the server.
  }
};
