/** One change that an experiment makes to a scenario, and the edits that changes are made of. */
import type { Sentence } from '../../engine/core/said.ts';
import type { RunReport } from '../report.ts';
import type { ExpandedScenario } from '../scenario.ts';
import type { Wording } from '../text/phrase.ts';
import { listed } from '../text/wording.ts';
import type { ProcessSpec, Topology } from '../topology/topology.ts';
import type { Harm } from './observation.ts';
import type { Words } from '../topology/editProcess.ts';

/**
 * - `step`: a step of the plan is removed.
 * - `setting`: something that the deployment specifies is removed.
 * - `fix`: a setting is added or gets another value.
 */
export type ChangeKind = 'step' | 'setting' | 'fix';

/** A directive that all data nodes or all sentinels get. `directive` is the words that identify its line. */
export interface Setting {
  readonly process: 'data' | 'sentinels';
  readonly directive: string;
  readonly value: string;
}

export interface Change {
  /** What `--change` calls it. It depends only on the scenario. */
  readonly id: string;
  readonly kind: ChangeKind;
  /** It begins with "without" or "with". */
  readonly label: Wording;
  /** What a table calls it, if that is shorter. */
  readonly short?: Wording;
  /** The steps of the plan that it removes. */
  readonly planIndexes?: readonly number[];
  /** The lines that it removes or replaces, as far as they can be searched for in the deployment's files. */
  readonly lines?: readonly Words[];
  /** The default that applies in place of a removed setting. */
  readonly fallback?: string;
  /** What a fix gives up, whatever the run shows. */
  readonly cost?: Sentence;
  /** Set if that is all that it does. */
  readonly setting?: Setting;
  /** Its removal usually does harm, which would hide the effect of other changes. So it is tried only alone. */
  readonly isProtective?: boolean;
  /** It helps in many runs, whatever went wrong, so it ranks below more specific changes. */
  readonly isBlunt?: boolean;
  /** Whether it is worth a run, given what happened. Default: always. */
  readonly fits?: (evidence: Evidence) => boolean;
  readonly apply: (scenario: ExpandedScenario) => ExpandedScenario;
}

/** What selects the fixes that are tried. Only their runs decide whether they help. */
export interface Evidence {
  readonly report: RunReport;
  has(...harms: readonly Harm['kind'][]): boolean;
  /** Whether the explanation has a step whose code matches. */
  tells(code: RegExp): boolean;
}

export const namesOf = (processes: readonly ProcessSpec[]): Wording => listed(processes.map(({ name }) => name));

export const editTopology =
  (edit: (topology: Topology) => Topology): Change['apply'] =>
  (scenario) => ({ ...scenario, topology: edit(scenario.topology) });

/** Edits the servers and proxies with these names, as earlier changes have left them. */
export const editProcesses = (
  meant: readonly ProcessSpec[],
  edit: (process: ProcessSpec) => ProcessSpec,
): Change['apply'] => {
  const names = new Set(meant.map(({ name }) => name));
  const all = (processes: readonly ProcessSpec[]): readonly ProcessSpec[] =>
    processes.map((process) => (names.has(process.name) ? edit(process) : process));
  return editTopology((topology) => ({
    ...topology,
    processes: all(topology.processes),
    ...(topology.proxies === undefined ? {} : { proxies: all(topology.proxies) }),
  }));
};
