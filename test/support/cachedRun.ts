/** Runs built-in scenarios for the timeline's tests, and caches each run. */
import { type PlayedRun, play } from '../../viz/model/play.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';
import { finished } from './finished.ts';

const made = new Map<string, PlayedRun>();

export const cachedRun = (name: string, seed: number = 1): PlayedRun => {
  const key = `${name}/${seed}`;
  const known = made.get(key);
  if (known !== undefined) return known;
  const run = finished(play(resolvedScenario(name), seed));
  made.set(key, run);
  return run;
};
