/** How a lesson plays from one step to the next: quickly, but slowly enough near both steps to watch each message. */
import type { Flight } from '../model/story/flights.ts';

/** A segment of playback that reaches the simulated time `at`, in microseconds, after `seconds` of real time. */
export interface PlaybackSegment {
  readonly at: number;
  readonly seconds: number;
}

const LEG_SECONDS = 0.8;
const SLOW_SECONDS_MAX = 2.4;
/** A message within this time of a lesson step is treated as part of that step. */
const NEAR_MICROS = 1000;

export const playbackSegments = (flights: readonly Flight[], from: number, to: number): readonly PlaybackSegment[] => {
  const between = flights.filter(({ sentAt, at }) => at > from && sentAt < to && at - sentAt < NEAR_MICROS);
  const leaving = between.filter(({ sentAt }) => sentAt < from + NEAR_MICROS);
  const coming = between.filter(({ at }) => at > to - NEAR_MICROS);
  const slowly = (at: number, { length }: readonly Flight[]): PlaybackSegment => ({
    at: Math.min(to, at),
    seconds: Math.min(SLOW_SECONDS_MAX, LEG_SECONDS * length),
  });
  const legs = [
    slowly(Math.max(from, ...leaving.map(({ at }) => at)), leaving),
    { at: Math.min(to, ...coming.map(({ sentAt }) => sentAt)), seconds: LEG_SECONDS },
    slowly(to, coming),
  ];
  const ahead = legs.filter(({ at }, index) => at > Math.max(from, ...legs.slice(0, index).map((leg) => leg.at)));
  return ahead.length === 0 ? [{ at: to, seconds: 0 }] : ahead;
};
