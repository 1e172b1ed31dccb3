/** The CPU time and memory of `simulate`. Each ratio is `against / value`: higher is better. */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { BenchRow } from './server.ts';

const MAIN = fileURLToPath(new URL('scriptsMain.js', import.meta.url));

const measure = (kind: string, seeds: number): { msPerSeed: number; mb: number } =>
  JSON.parse(execFileSync(process.execPath, [MAIN, kind, `${seeds}`], { encoding: 'utf8' }));

export const scriptsBench = (progress: (line: string) => void): readonly BenchRow[] => {
  progress('simulate: 100 and 1,000 seeds');
  const [scenario, few, many] = [measure('scenario', 100), measure('script', 100), measure('script', 1000)];
  return [
    {
      name: 'simulate: a seed, against sentinel/primary-killed',
      unit: 'CPU ms',
      value: few.msPerSeed,
      against: scenario.msPerSeed,
      target: 1,
    },
    { name: 'simulate: 1,000 seeds, against 100', unit: 'MB', value: many.mb, against: few.mb, target: 0.5 },
  ].map((row) => ({ ...row, ratio: row.against / row.value }));
};
