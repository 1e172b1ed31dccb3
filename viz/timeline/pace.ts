/**
 * Computes a variable playback speed for a run. Playback slows down at each key event, so that the user can read its
 * caption, and crosses the gap to the next event in a few seconds.
 */
import type { StoryMoment } from '../model/story/storyMoment.ts';
import { piecewise } from './timeMap.ts';

export interface Pace {
  /** The total playback length, in real seconds. */
  readonly length: number;
  /** Converts seconds of playback to virtual microseconds. */
  at(seconds: number): number;
  seconds(at: number): number;
}

const READ_SECONDS = 3.4;
/** The playback time for the part of the run before the first caption, in which nodes only take their initial roles. */
const LEAD_SECONDS = 0.05;
const TRAVEL_MIN = 0.7;
const TRAVEL_MAX = 2.6;
/** The maximum simulated time that passes while the user reads a caption. */
const READ_MICROS = 700_000;
const READ_SHARE = 0.6;

export const paceOf = (story: readonly Pick<StoryMoment, 'at'>[], endAt: number): Pace => {
  const times = [...new Set(story.map(({ at }) => at))].filter((at) => at > 0 && at < endAt);
  const breaks = [0];
  const seconds = [0];
  const add = (at: number, after: number): void => {
    if (at <= (breaks.at(-1) as number)) return;
    breaks.push(at);
    seconds.push((seconds.at(-1) as number) + after);
  };
  times.forEach((at, index) => {
    const gap = at - (breaks.at(-1) as number);
    add(at, index === 0 ? LEAD_SECONDS : travelSeconds(gap));
    add(at + Math.min(READ_MICROS, ((times[index + 1] ?? endAt) - at) * READ_SHARE), READ_SECONDS);
  });
  add(Math.max(1, endAt), travelSeconds(endAt - (breaks.at(-1) as number)));
  const map = piecewise('real', breaks, seconds);
  const length = seconds.at(-1) as number;
  return {
    length,
    at: (after) => Math.min(endAt, Math.max(0, map.at(after))),
    seconds: (at) => Math.min(length, Math.max(0, map.positionOf(at))),
  };
};

/** Returns a pace that plays at real-time speed, starting at `from`. */
export const evenPace = (from: number, endAt: number): Pace => ({
  length: (endAt - from) / 1e6,
  at: (seconds) => Math.min(endAt, from + seconds * 1e6),
  seconds: (at) => Math.max(0, at - from) / 1e6,
});

const travelSeconds = (micros: number): number =>
  Math.min(TRAVEL_MAX, TRAVEL_MIN + Math.log2(1 + Math.max(0, micros) / 1e6) * 0.45);
