/** Process and machine metrics for INFO. */
import { machine, release, totalmem, type } from 'node:os';
import type { MachineFigures } from '../index.ts';

export const machineMetrics = (): MachineFigures => {
  const { user, system } = process.cpuUsage();
  return {
    system: `${type()} ${release()} ${machine()}`,
    executable: process.argv[1] ?? process.execPath,
    residentBytes: process.memoryUsage.rss(),
    machineBytes: totalmem(),
    userMicros: user,
    systemMicros: system,
  };
};
