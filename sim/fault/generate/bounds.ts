/** Limits of drawn plans, whatever the seed. All times in virtual milliseconds. */

export const CHAOS_BOUNDS = {
  /** The largest `entriesMax` that a scenario may ask for. */
  entriesMax: 64,
  /** If the scenario sets no `entriesMax`. */
  entriesMaxDefault: 14,
  /** Strikes of one kind. */
  perKindMax: 3,
  /** The longest time that a fault lasts. */
  faultMsMax: 20_000,
  /** All times are multiples of this, so two strikes are at the same time, or at least so far apart. */
  gapMsMin: 100,
  /**
   * No strike before this time, so that replicas can synchronise and a cluster can be created. In short runs: a quarter
   * of the time.
   */
  firstMsMin: 8000,
  /** No strike at a fixed time in this last part before settling. In short runs: a tenth of the time. */
  quietMsMin: 4000,
  /** Machines in one run whose disk may lie, rot or tear. */
  damagedDisksMax: 1,
  /** Jumps of a clock, forward or back. */
  clockJumpMsMax: 3_600_000,
  driftPpmMax: 100_000,
} as const;
