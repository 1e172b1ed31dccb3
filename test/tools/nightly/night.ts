/** The seed of a nightly run. It follows from the date, unless an interrupted run of the same sources is resumed. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Night {
  readonly seed: number;
  /** Records that the run has reached its end, so that the next one gets the seed of its own date. */
  finish(): void;
}

/**
 * Starts or resumes the run for `name`, which identifies the sources and areas. On 31 January 2027, a new run gets the
 * seed 20270131.
 */
export const beginNight = (directory: string, name: string, now: Date): Night => {
  const file = join(directory, `unfinished-${name}`);
  if (!existsSync(file)) writeFileSync(file, now.toISOString().replace(/-|T.*/g, ''));
  return { seed: Number(readFileSync(file, 'utf8')), finish: () => rmSync(file) };
};
