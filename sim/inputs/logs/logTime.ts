/** Parses and formats log timestamps, which are held as milliseconds since 1970 without a time zone. */
import { ctimeText } from '../../../engine/core/dateText.ts';
import { MS_PER_DAY, MS_PER_MINUTE, MS_PER_SECOND } from '../../../engine/core/units.ts';

export const MONTHS = 'Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec';
/** The year assumed for log lines that have none, such as those of versions before Redis 5. It is a leap year. */
export const NO_YEAR = 2000;
/** Time zones differ by multiples of this. */
export const ZONE_STEP_MS: number = 15 * MS_PER_MINUTE;

/** Converts a month's three-letter name, or its digits, to a number from 1 to 12. */
export const monthOf = (month: string): number => (month.length === 3 ? MONTHS.indexOf(month) / 4 + 1 : Number(month));

/** Returns the timestamp of midnight at the start of a date in the Gregorian calendar. */
export const dayMs = (year: number, month: number, day: number): number => {
  // Here years begin in March, so that a leap day is the last day of its year.
  const years = month > 2 ? year : year - 1;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return (365 * years + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 719_469) * MS_PER_DAY;
};

/** Parses `hh:mm`, `hh:mm:ss` or `hh:mm:ss.fraction` into milliseconds since midnight. */
export const timeOfDayMs = (text: string): number =>
  (Number(text.slice(0, 2)) * 60 + Number(text.slice(3, 5))) * MS_PER_MINUTE +
  Number(text.slice(6, 8)) * MS_PER_SECOND +
  Number(text.slice(9, 12).padEnd(3, '0'));

export const hasYear = (ms: number): boolean => ms >= dayMs(NO_YEAR + 5, 1, 1);

const partsOf = (ms: number): readonly string[] => ctimeText(ms).split(/ +/);

/** Returns the same day and time, the given number of years later. */
export const yearsLater = (ms: number, years: number): number => {
  const [, month = '', day, , year] = partsOf(ms);
  return dayMs(Number(year) + years, monthOf(month), Number(day)) + (ms % MS_PER_DAY);
};

export const yearOf = (ms: number): number => Number(partsOf(ms)[4]);

export const nearestMultiple = (ms: number, stepMs: number): number => Math.floor(ms / stepMs + 0.5) * stepMs;

/** Formats the time of day as `10:08:37.1`, truncated to tenths of a second. */
export const clockText = (ms: number): string => `${partsOf(ms)[3]}.${Math.floor((ms % MS_PER_SECOND) / 100)}`;

/** Formats the date as `2026-12-23`, or as `12-23` if the logs have no year. */
export const dayText = (ms: number): string => {
  const [, month = '', day = '', , year] = partsOf(ms);
  return [...(hasYear(ms) ? [year] : []), String(monthOf(month)).padStart(2, '0'), day.padStart(2, '0')].join('-');
};

/** A bound of a time window, as the user gave it: a date, a time of day, or both. */
export interface WindowBound {
  readonly year: number | null;
  readonly monthAndDay: readonly [number, number] | null;
  readonly ofDayMs: number | null;
}

const GIVEN =
  /^(?:(?:(\d{4})-)?(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01]))?[T ]?((?:[01]\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d+)?)?)?$/;

/** Parses text like `2026-12-23 10:08:30`, or returns null. The year, date, seconds or time may be omitted. */
export const parseWindowBound = (text: string): WindowBound | null => {
  const [, year, month, day, time] = GIVEN.exec(text.trim()) ?? [];
  if (month === undefined && time === undefined) return null;
  return {
    year: year === undefined ? null : Number(year),
    monthAndDay: month === undefined ? null : [Number(month), Number(day)],
    ofDayMs: time === undefined ? null : timeOfDayMs(time),
  };
};

/**
 * Converts a bound of a time window to a timestamp. Missing parts come from `lastMs`, the time of the last log line. A
 * date without a time includes the whole day.
 */
export const windowBoundMs = ({ year, monthAndDay, ofDayMs }: WindowBound, lastMs: number, isEnd: boolean): number =>
  (monthAndDay === null
    ? lastMs - (lastMs % MS_PER_DAY)
    : dayMs(year === null || !hasYear(lastMs) ? yearOf(lastMs) : year, ...monthAndDay)) +
  (ofDayMs ?? (isEnd ? MS_PER_DAY - 1 : 0));
