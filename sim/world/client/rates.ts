/** Computes a client's request rate, which may be constant or change during a run, either abruptly or gradually. */
import type { ClientWork } from '../../model/scenario.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

type Rated = Pick<ClientWork, 'operationsPerSecond' | 'rates'>;

const periodOf = (operationsPerSecond: number): number => Math.max(1, Math.floor(MS_PER_SECOND / operationsPerSecond));

/** Returns a client's operations per second at a given time in the run. */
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

/**
 * Returns the delay from an operation at `atMs` to the next. If the rate changes before then, the next operation is
 * moved forward to the time of that change.
 */
export const periodMs = (spec: Rated, atMs: number): number => {
  if (spec.rates === undefined) return periodOf(spec.operationsPerSecond);
  const change = spec.rates.find((rate) => rate.atMs > atMs);
  return Math.min(
    periodOf(rateAt(spec, atMs)),
    change === undefined ? Infinity : Math.max(1, Math.ceil(change.atMs - atMs)),
  );
};

/** Returns a client's lowest and highest request rates. */
export const rateRange = ({ operationsPerSecond, rates = [] }: Rated): readonly [number, number] => {
  const all = [operationsPerSecond, ...rates.map((change) => change.operationsPerSecond)];
  return [Math.min(...all), Math.max(...all)];
};

/** Returns the longest interval between two operations of a client. */
export const longestPeriodMs = (spec: Rated): number => periodOf(rateRange(spec)[0]);

/** Returns how many operations a client attempts if it is active for the whole run. */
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
