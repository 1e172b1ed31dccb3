/**
 * A line of a server's log: `pid:R dd Mon yyyy hh:mm:ss.mmm L message`. R is the role, L the level.
 * Source: server.c serverLogRaw.
 */
import { ctimeText } from './dateText.ts';

export type LogLevel = 'debug' | 'verbose' | 'notice' | 'warning';

export interface LogLine {
  /** `M` for a primary, `S` for a replica, `C` for a child and `X` for a sentinel; empty if the line has no prefix. */
  readonly role: string;
  readonly level: LogLevel;
  readonly message: string;
}

const SIGNS: Readonly<Record<LogLevel, string>> = { debug: '.', verbose: '-', notice: '*', warning: '#' };

/** Formats a log line. `localMs` is milliseconds since 1970 in the time zone to print. */
export const logLineText = (pid: number, localMs: number, { role, level, message }: LogLine): string => {
  const [, month, day = '', time, year] = ctimeText(localMs).split(/ +/);
  const millis = String(localMs % 1000).padStart(3, '0');
  return `${pid}:${role} ${day.padStart(2, '0')} ${month} ${year} ${time}.${millis} ${SIGNS[level]} ${message}`;
};

export const parseLogLine = (line: string): LogLine => {
  const [, role = '', sign, message = line] = /^\d+:([MSCX]) \d+ \w+ \d+ [\d:.]+ ([-.*#]) (.*)$/s.exec(line) ?? [];
  const level = (Object.keys(SIGNS) as LogLevel[]).find((name) => SIGNS[name] === sign) ?? 'warning';
  return { role, level, message };
};
