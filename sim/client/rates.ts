/** How often a client asks: at one rate, or at several in the course of a run, at once or little by little. */
import type { ClientWork } from '../scenario.ts';
import { MS_PER_SECOND } from '../../engine/core/units.ts';

type Rated = Pick<ClientWork, 'operationsPerSecond' | 'rates'>;

const periodOf = (operationsPerSecond: number): number => Math.max(1, Math.floor(MS_PER_SECOND / operationsPerSecond));

/** Operations a second at a time of the run. */
export const rateAt = ({ operationsPerSecond, rates = [] }: Rated, atMs: number): number => {
  let rate = operationsPerSecond;
  for (const change of rates) {
    const since = atMs - change.atMs;
    if (since < 0) break;
    const { operationsPerSecond: next, overMs = 0 } = change;
    rate = since < overMs ? rate + ((next - rate) * since) / overMs : next;
  }
  return rate;
};

/** From an operation at that time to the next one. Who changes his rate does so in time, however slow he was. */
export const periodMs = (spec: Rated, atMs: number): number => {
  if (spec.rates === undefined) return periodOf(spec.operationsPerSecond);
  const change = spec.rates.find((one) => one.atMs > atMs);
  return Math.min(
    periodOf(rateAt(spec, atMs)),
    change === undefined ? Infinity : Math.max(1, Math.ceil(change.atMs - atMs)),
  );
};

/** The lowest and the highest of its rates. */
export const rateRange = ({ operationsPerSecond, rates = [] }: Rated): readonly [number, number] => {
  const all = [operationsPerSecond, ...rates.map((change) => change.operationsPerSecond)];
  return [Math.min(...all), Math.max(...all)];
};

/** The longest time between two of its operations. */
export const longestPeriodMs = (spec: Rated): number => periodOf(rateRange(spec)[0]);

/** How many operations it asks for in a run, if it works all the time. */
export const operationsIn = ({ operationsPerSecond, rates = [] }: Rated, durationMs: number): number => {
  let rate = operationsPerSecond;
  let atMs = 0;
  let sum = 0;
  for (const change of rates) {
    const { overMs = 0, operationsPerSecond: next } = change;
    sum += rate * (change.atMs - atMs) + ((rate + next) / 2) * overMs;
    atMs = change.atMs + overMs;
    rate = next;
  }
  return (sum + rate * Math.max(0, durationMs - atMs)) / MS_PER_SECOND;
};
