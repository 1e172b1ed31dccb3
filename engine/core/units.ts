/**
 * Branded types for units, conversion factors, and formatting as seconds. The types let the compiler catch mistakes
 * such as milliseconds passed as microseconds. At run time their values are plain numbers that hold safe integers.
 */
declare const unit: unique symbol;
type Unit<Name extends string> = number & { readonly [unit]: Name };

/** A duration in milliseconds. */
export type Ms = Unit<'Ms'>;
/** A duration, or a point in simulated or monotonic time, in microseconds. */
export type Micros = Unit<'Micros'>;
/** Wall-clock time in milliseconds since the Unix epoch. */
export type UnixMs = Unit<'UnixMs'>;
/** A position in a replication stream: the number of bytes produced before it. */
export type ReplOffset = Unit<'ReplOffset'>;
/** A Sentinel or Cluster epoch. */
export type Epoch = Unit<'Epoch'>;
/** The ID of a simulation event, or 0 if there is none, as on real hosts. */
export type CauseId = Unit<'CauseId'>;

/** Types a number as milliseconds. */
export const ms = (value: number): Ms => value as Ms;
/** Types a number as microseconds. */
export const micros = (value: number): Micros => value as Micros;
/** Types a number as a wall-clock time. */
export const unixMs = (value: number): UnixMs => value as UnixMs;
/** Types a number as a replication offset. */
export const replOffset = (value: number): ReplOffset => value as ReplOffset;
/** Types a number as an epoch. */
export const epoch = (value: number): Epoch => value as Epoch;
/** Types a number as the ID of an event. */
export const causeId = (value: number): CauseId => value as CauseId;

/** The ID that refers to no event. */
export const NO_CAUSE: CauseId = causeId(0);

/** Nanoseconds in a microsecond. */
export const NANOS_PER_MICRO = 1000;
/** Nanoseconds in a millisecond. */
export const NANOS_PER_MS = 1_000_000;
/** Microseconds in a millisecond. */
export const MICROS_PER_MS = 1000;
/** Microseconds in a second. */
export const MICROS_PER_SECOND = 1_000_000;
/** Milliseconds in a second. */
export const MS_PER_SECOND = 1000;
/** Milliseconds in a minute. */
export const MS_PER_MINUTE = 60_000;
/** Milliseconds in a day. */
export const MS_PER_DAY = 86_400_000;
/** Seconds in a minute. */
export const SECONDS_PER_MINUTE = 60;
/** Bytes in a mebibyte. */
export const BYTES_PER_MIB = 1_048_576;
/** The factor from a fraction to a percentage. */
export const PER_CENT = 100;

/** Formats milliseconds as seconds, without a unit: `msAsSeconds(5500, 1)` is `5.5`. */
export const msAsSeconds = (value: number, decimals: number): string => (value / MS_PER_SECOND).toFixed(decimals);
/** Like `msAsSeconds`, for microseconds. */
export const microsAsSeconds = (value: number, decimals: number): string =>
  (value / MICROS_PER_SECOND).toFixed(decimals);
