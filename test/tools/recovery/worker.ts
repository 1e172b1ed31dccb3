/**
 * A child process that measures one case. Starting real servers blocks a process, which would distort other timings.
 */
import { type Trial, measure } from './measure.ts';

const { one, runs } = JSON.parse(process.argv[2] ?? '') as { readonly one: Trial; readonly runs: number };
for (let seed = 1; seed <= runs; seed++) await measure(one, seed, (measured) => process.send?.(measured));
