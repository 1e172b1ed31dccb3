/**
 * The timeline's time scales: linear, with idle gaps compressed, or with equal space for every trace record. Each is an
 * invertible, piecewise linear map from virtual microseconds to a position between 0 and 1.
 */
import type { Evidence, EvidenceItem } from '../model/story/evidence.ts';
import type { Moment } from '../model/moments.ts';

export type TimeMode = 'real' | 'warped' | 'steps';

export interface TimeMap {
  readonly mode: TimeMode | 'evidence';
  /**
   * Returns the position of a time: 0 at the start of the run and 1 at the end. Times outside the run are extrapolated.
   */
  positionOf(at: number): number;
  /** Returns the time at a position on the timeline. It is the inverse of `positionOf`. */
  at(position: number): number;
}

/** An action of a test that takes longer than this is drawn with its length. */
export const LASTING_MICROS = 20_000;

/** On the compressed time scale, any longer gap between two markers is drawn as if it had this length. */
const GAP_SHOWN_MICROS = 1_500_000;

export const realTime = (endAt: number): TimeMap => piecewise('real', [0, Math.max(1, endAt)], [0, 1]);

/** Returns a time scale on which each gap between moments is shortened to at most `GAP_SHOWN_MICROS`. */
export const warpedTime = (endAt: number, moments: readonly Pick<Moment, 'at'>[]): TimeMap => {
  const ats = [0, ...moments.map(({ at }) => at), endAt].sort((left, right) => left - right);
  const breaks: number[] = [];
  const sums: number[] = [];
  let sum = 0;
  for (const at of ats) {
    const before = breaks.at(-1);
    if (before !== undefined && at <= before) continue;
    if (before !== undefined) sum += Math.min(at - before, GAP_SHOWN_MICROS);
    breaks.push(at);
    sums.push(sum);
  }
  return piecewise(
    'warped',
    breaks,
    sums.map((each) => each / Math.max(1, sum)),
  );
};

/**
 * Returns a time scale with equal space for every record. `samples` are the times of evenly spaced records, including
 * the first and last.
 */
export const stepOrder = (samples: Float64Array): TimeMap => {
  const breaks: number[] = [];
  const positions: number[] = [];
  samples.forEach((at, index) => {
    const position = index / Math.max(1, samples.length - 1);
    // If many records share an instant, the instant takes the position of the last.
    if (breaks.at(-1) === at) positions[positions.length - 1] = position;
    else {
      breaks.push(at);
      positions.push(position);
    }
  });
  return piecewise('steps', breaks, positions);
};

/** Returns the distinct times of the events and messages behind a failure, in ascending order. */
export const timesOf = ({ items }: Evidence): readonly number[] =>
  [...new Set(items.flatMap(timesOfItem))].sort((left, right) => left - right);

const timesOfItem = ({ at, arrow, action }: EvidenceItem): readonly number[] => [
  at,
  ...(arrow === null ? [] : [arrow.sentAt, arrow.at]),
  ...(action !== undefined && action.until - at > LASTING_MICROS ? [action.until] : []),
];

/**
 * The part of the time axis (from 0 to 1) over which `evidenceTime` spreads a failure's events, including a small
 * margin on each side.
 */
export const EVIDENCE_WINDOW = { from: 0.25, to: 0.75 } as const;
const EVIDENCE_MARGIN = { micros: 500_000, place: 0.045 } as const;

/**
 * Returns a time scale on which the width of each gap between `times` grows only with the logarithm of its duration. A
 * millisecond-long message is then legible next to a vote ten seconds earlier. `times` must have at least two entries.
 */
export const evidenceTime = (endAt: number, times: readonly number[]): TimeMap => {
  let sum = 0;
  const sums = times.map((at, index) => (sum += index === 0 ? 0 : 1 + Math.log10(at - (times[index - 1] as number))));
  const { from, to } = EVIDENCE_WINDOW;
  const { micros, place } = EVIDENCE_MARGIN;
  const [first, last] = [(times[0] as number) - micros, (times.at(-1) as number) + micros];
  return piecewise(
    'evidence',
    [Math.min(0, first - 1), first, ...times, last, Math.max(endAt, last + 1)],
    [0, from, ...sums.map((each) => from + place + (each / sum) * (to - from - 2 * place)), to, 1],
  );
};

/** Returns a time map that is linear between consecutive breakpoints. */
export const piecewise = (mode: TimeMap['mode'], breaks: readonly number[], positions: readonly number[]): TimeMap => ({
  mode,
  positionOf: (at) => interpolate(breaks, positions, at),
  at: (position) => interpolate(positions, breaks, position),
});

/**
 * Interpolates linearly between `from[i]` and `from[i + 1]`. Values beyond the ends are extrapolated from the outermost
 * segment.
 */
const interpolate = (from: readonly number[], to: readonly number[], value: number): number => {
  if (from.length < 2) return to[0] ?? 0;
  let low = 0;
  let high = from.length - 1;
  while (high - low > 1) {
    const middle = (low + high) >>> 1;
    if ((from[middle] as number) <= value) low = middle;
    else high = middle;
  }
  const [x0, x1, y0, y1] = [from[low], from[high], to[low], to[high]] as [number, number, number, number];
  return x1 === x0 ? y0 : y0 + ((value - x0) * (y1 - y0)) / (x1 - x0);
};
