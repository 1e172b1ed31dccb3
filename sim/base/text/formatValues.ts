/** Formats the times, sizes and other quantities of a run's outcome as messages. */
import { type Phrase, type Wording, joinMessages, phrase } from './phrase.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';

/** The shortest duration shown in seconds. Shorter durations are shown in ms, so that they do not read as zero. */
const SECONDS_FROM_MS = 100;
/** The maximum number of names shown in a list. Further names are only counted. */
const NAMES_MAX = 3;

/** Formats a point in time of the run, such as `20.0 s`. */
export const instant = (ms: number): Phrase => phrase('unit.seconds', { value: msAsSeconds(ms, 1) });

/** Formats a duration, such as `5.5 s` or `40 ms`. */
export const duration = (ms: number): Phrase =>
  ms > 0 && ms < SECONDS_FROM_MS ? phrase('unit.ms', { value: Math.ceil(ms) }) : instant(ms);

/** Formats a size, such as `20 GB`, `1.6 GB` or `512 KB`. A KB is 1024 bytes, as in Redis. */
export const amountText = (bytes: number): string => {
  let [value, unit] = [bytes, 'B'];
  for (const larger of ['KB', 'MB', 'GB', 'TB']) if (value >= 1000) [value, unit] = [value / 1024, larger];
  return `${Number(value.toPrecision(value < 10 ? 2 : 3))} ${unit}`;
};

export const rateText = (bytesPerSecond: number): string => `${amountText(bytesPerSecond)}/s`;

/** Formats a list of at most `max` names, such as `a, b, c and 2 more`. */
export const listPhrase = (names: readonly Wording[], max: number = NAMES_MAX): Wording =>
  names.length <= max
    ? joinMessages(names, 'list')
    : phrase('list.more', { names: joinMessages(names.slice(0, max), 'list'), count: names.length - max });
