/**
 * Units: their types, the factors between them, and seconds as text. The types let the compiler find milliseconds that
 * are passed as microseconds. Their values are integers that a double holds exactly; at run time they are plain
 * numbers.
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

export const ms = (value: number): Ms => value as Ms;
export const micros = (value: number): Micros => value as Micros;
export const unixMs = (value: number): UnixMs => value as UnixMs;
export const replOffset = (value: number): ReplOffset => value as ReplOffset;
export const epoch = (value: number): Epoch => value as Epoch;
export const causeId = (value: number): CauseId => value as CauseId;

export const NO_CAUSE: CauseId = causeId(0);

export const NANOS_PER_MICRO = 1000;
export const NANOS_PER_MS = 1_000_000;
export const MICROS_PER_MS = 1000;
export const MICROS_PER_SECOND = 1_000_000;
export const MS_PER_SECOND = 1000;
export const MS_PER_MINUTE = 60_000;
export const MS_PER_DAY = 86_400_000;
export const SECONDS_PER_MINUTE = 60;
export const BYTES_PER_MIB = 1_048_576;
export const PER_CENT = 100;

/** The number of seconds, without a unit: `msAsSeconds(5500, 1)` is `5.5`. */
export const msAsSeconds = (value: number, decimals: number): string => (value / MS_PER_SECOND).toFixed(decimals);
export const microsAsSeconds = (value: number, decimals: number): string =>
  (value / MICROS_PER_SECOND).toFixed(decimals);
