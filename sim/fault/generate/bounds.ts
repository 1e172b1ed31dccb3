/** Limits that apply to generated plans for every seed. All times are in simulated ms. */

/** The limits of generated plans. Times are in simulated ms. */
export const CHAOS_BOUNDS = {
  /** The largest `entriesMax` that a scenario may set. */
  entriesMax: 64,
  /** The default for `entriesMax`. */
  entriesMaxDefault: 14,
  /** Maximum number of faults of one kind. */
  perKindMax: 3,
  /** Maximum duration of a fault. */
  faultMsMax: 20_000,
  /** All times are multiples of this value, so two faults are either simultaneous or at least this far apart. */
  gapMsMin: 100,
  /**
   * No fault is injected before this time, so that replicas can sync and a cluster can form. Short runs use a quarter
   * of their duration instead.
   */
  firstMsMin: 8000,
  /**
   * No fault is scheduled at a fixed time within this period before the recovery phase. Long runs use a tenth of their
   * duration if that is greater.
   */
  quietMsMin: 4000,
  /** Maximum number of machines per run whose disk may ignore fsync, corrupt data or tear writes. */
  damagedDisksMax: 1,
  /** Maximum size of a clock jump in either direction. */
  clockJumpMsMax: 3_600_000,
  driftPpmMax: 100_000,
} as const;
