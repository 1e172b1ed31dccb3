/**
 * Lets a failing matcher explain how to reproduce the run that produced a result. The information is attached to the
 * result under a symbol, so that it appears neither in JSON nor in comparisons.
 */
import type { Measurement } from '../../../sim/index.ts';
import type { OmissionName } from '../../../sim/model/topology/topology.ts';

export interface ResultOrigin {
  /** Saves the run if necessary, and returns instructions for reproducing it. */
  reproduce(seed: number, measurement?: Measurement<unknown>): readonly string[];
  /**
   * For a row of a deployment check's fault table, returns the seed of the run that produced `measurement`. Absent for
   * other results.
   */
  seedOf?(measurement: Measurement<unknown>): number | undefined;
  /** The unmodelled parts of the deployment that the user accepted with the `accept` option of a deployment check. */
  readonly accepted?: readonly OmissionName[];
}

const ORIGIN = Symbol.for('faultline.origin');

export const withOrigin = <Result extends object>(result: Result, origin: ResultOrigin): Result =>
  Object.defineProperty(result, ORIGIN, { value: origin, configurable: true });

/**
 * Returns the information on how to reproduce `result`, or undefined if the result is a copy or was not returned by
 * Faultline's API.
 */
export const originOf = (result: object): ResultOrigin | undefined =>
  (result as { readonly [ORIGIN]?: ResultOrigin })[ORIGIN];
