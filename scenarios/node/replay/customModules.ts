/** Names the user's code that a run needs. It is plain data, so workers and replay commands can load that code too. */
import type { Binaries } from '../binary/binaries.ts';
import type { AppSpec } from '../runtime/spec.ts';

/** The URLs of custom modules, grouped by the export that is used. */
export interface CustomModules {
  readonly checks: readonly string[];
  readonly workloads: readonly string[];
  readonly property: string | null;
  /** The applications that run in the simulation. */
  readonly apps?: readonly AppSpec[];
  /** Real servers that run in place of the engine. */
  readonly binaries?: Binaries;
  /**
   * The baseline server binaries of `--against`, on which `explore` reruns its failures to see whether they are new.
   */
  readonly base?: Binaries;
}

export const NO_CUSTOM_MODULES: CustomModules = { checks: [], workloads: [], property: null };
