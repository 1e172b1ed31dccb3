/** The runs of one case. They have their own process, because starting real servers blocks it and would delay other timings. */
import { type Trial, measure } from './measure.ts';

const { one, runs } = JSON.parse(process.argv[2] ?? '') as { readonly one: Trial; readonly runs: number };
for (let seed = 1; seed <= runs; seed++) await measure(one, seed, (measured) => process.send?.(measured));
