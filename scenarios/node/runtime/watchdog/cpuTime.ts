/** Reads a thread's CPU time from another thread. */
import { readFileSync, readlinkSync } from 'node:fs';
import { MICROS_PER_MS } from '../../../../engine/core/units.ts';

/** Linux reports CPU time in hundredths of a second. */
const MS_PER_TICK = 10;
/** The index of `utime` among the `/proc` stat fields after the thread's name. `stime` follows it. */
const UTIME = 11;

/** The file with the calling thread's CPU time. Null where there is no `/proc`. */
export const cpuFileOfThread = (): string | null => {
  try {
    const file = `/proc/${readlinkSync('/proc/thread-self')}/stat`;
    return Number.isNaN(cpuMs(file)) ? null : file;
  } catch {
    return null;
  }
};

/** Returns the CPU time from a thread's `/proc` stat file, or that of the whole process if `file` is null. */
export const cpuMs = (file: string | null): number => {
  if (file === null) {
    const { user, system } = process.cpuUsage();
    return (user + system) / MICROS_PER_MS;
  }
  const stat = readFileSync(file, 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[UTIME]) + Number(fields[UTIME + 1])) * MS_PER_TICK;
};
