/**
 * Pure functions that zoom, pan and clamp the timeline's visible range. Positions run from 0 (the start of the run) to
 * 1 (its end). The caller maps wheel, touch and keyboard input to these functions.
 */
import type { TimeWindow } from './scene.ts';

export const WHOLE: TimeWindow = { from: 0, to: 1 };
/** The margin allowed beyond each end of the run, as a fraction of its length. */
const MARGIN = 0.02;
/** The full range of positions that can be shown: the run plus its margins. */
export const FULL_RANGE: TimeWindow = { from: -MARGIN, to: 1 + MARGIN };
/** The narrowest visible range, as a fraction of the run. */
const SPAN_MIN = 1e-8;

/** Returns the range zoomed around the fixed position `around`. A `factor` below 1 zooms in. */
export const zoomed = ({ from, to }: TimeWindow, factor: number, around: number): TimeWindow => {
  const span = Math.min(1 + 2 * MARGIN, Math.max(SPAN_MIN, (to - from) * factor));
  const share = (around - from) / (to - from);
  return clamped({ from: around - share * span, to: around + (1 - share) * span });
};

/** Returns the range panned by the fraction `by` of its width. Positive values move forward in time. */
export const panned = ({ from, to }: TimeWindow, by: number): TimeWindow =>
  clamped({ from: from + by * (to - from), to: to + by * (to - from) });

/** Returns a range that includes `position`. If the range must move, two thirds of it lie after that position. */
export const revealing = (window: TimeWindow, position: number): TimeWindow => {
  const { from, to } = window;
  if (position >= from && position <= to) return window;
  return clamped({ from: position - (to - from) / 3, to: position + ((to - from) * 2) / 3 });
};

const clamped = ({ from, to }: TimeWindow): TimeWindow => {
  const span = to - from;
  if (span >= 1 + 2 * MARGIN) return { from: -MARGIN, to: 1 + MARGIN };
  if (from < -MARGIN) return { from: -MARGIN, to: span - MARGIN };
  return to > 1 + MARGIN ? { from: 1 + MARGIN - span, to: 1 + MARGIN } : { from, to };
};
