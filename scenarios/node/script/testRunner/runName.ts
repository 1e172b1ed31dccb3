/** Identifies one run of a body in the messages about the test runner's state. */
export interface RunName {
  readonly seed: number;
  /** The number of the run's fault of `sim.everyFault`, if it has one. */
  readonly fault?: number;
}

export const runText = ({ seed, fault }: RunName): string =>
  fault === undefined ? `seed ${seed}` : `fault ${fault} of seed ${seed}`;

/** Returns the environment variables that repeat the run. */
export const runVariables = ({ seed, fault }: RunName): string =>
  `FAULTLINE_SEED=${seed}${fault === undefined ? '' : ` FAULTLINE_FAULT=${fault}`}`;
