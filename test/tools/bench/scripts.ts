/** The CPU time and memory of `simulate`. Each ratio is `against / value`: higher is better. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import { buildRelease } from './buildRelease.ts';
import type { BenchRow } from './server.ts';

const MAIN = join(import.meta.dirname, 'scriptsMain.ts');

const measure = (kind: string, seeds: number): { msPerSeed: number; mb: number } =>
  JSON.parse(execFileSync(process.execPath, [MAIN, kind, `${seeds}`], { encoding: 'utf8' }));

const STARTS_MAIN = join(import.meta.dirname, 'startsMain.ts');
const BASELINE = 'e167be39';

const measureStarts = (kind: string, root: string): Record<'ms' | 'fewMb' | 'manyMb', number> =>
  JSON.parse(execFileSync(process.execPath, ['--expose-gc', STARTS_MAIN, kind, root], { encoding: 'utf8' }));

export const scriptsBench = (progress: (line: string) => void): readonly BenchRow[] => {
  progress('simulate: 100 and 1,000 seeds');
  const [scenario, few, many] = [measure('scenario', 100), measure('script', 100), measure('script', 1000)];
  progress('sim.start: 200 starts of an Express service');
  const [seed, start] = [measureStarts('seed', buildRelease(BASELINE)), measureStarts('start', packageRoot())];
  return [
    {
      name: 'simulate: a seed, against sentinel/primary-killed',
      unit: 'CPU ms',
      value: few.msPerSeed,
      against: scenario.msPerSeed,
      target: 1,
    },
    { name: 'simulate: 1,000 seeds, against 100', unit: 'MB', value: many.mb, against: few.mb, target: 0.5 },
    {
      name: `sim.start: a later start, against a seed at ${BASELINE}`,
      unit: 'CPU ms',
      value: start.ms,
      against: seed.ms,
      target: 1,
    },
    { name: 'sim.start: 200 starts, against 20', unit: 'MB', value: start.manyMb, against: start.fewMb, target: 0.5 },
  ].map((row) => ({ ...row, ratio: row.against / row.value }));
};
