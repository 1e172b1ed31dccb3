/** Defines a `Change`, which `--why` applies to a scenario before rerunning it, and helpers for building changes. */
import type { Sentence } from '../../../engine/core/said.ts';
import type { RunReport } from '../../model/report.ts';
import type { ExpandedScenario } from '../../model/scenario.ts';
import type { Wording } from '../../base/text/phrase.ts';
import { listPhrase } from '../../base/text/formatValues.ts';
import type { ProcessSpec, Topology } from '../../model/topology/topology.ts';
import type { ChangeKind, Harm } from '../../model/results/experiments.ts';
import type { DirectiveArgs } from '../../model/topology/editProcess.ts';

/** A directive that is set on all data nodes or all sentinels. `directive` is its line without the value. */
export interface DirectiveSetting {
  readonly process: 'data' | 'sentinels';
  readonly directive: string;
  readonly value: string;
}

export interface Change {
  /** The ID that selects this change with `--change`. It depends only on the scenario. */
  readonly id: string;
  readonly kind: ChangeKind;
  /** A description of the change that begins with "without" or "with". */
  readonly label: Wording;
  /** A shorter label for tables. */
  readonly short?: Wording;
  /** The indexes of the plan steps that the change removes. */
  readonly planIndexes?: readonly number[];
  /** The configuration lines that the change removes or replaces, used to locate it in the deployment's files. */
  readonly lines?: readonly DirectiveArgs[];
  /** The default that applies in place of a removed setting. */
  readonly fallback?: string;
  /** The trade-off of a fix, regardless of what the run shows. */
  readonly cost?: Sentence;
  /** The directive that the change sets, if it does nothing else. */
  readonly setting?: DirectiveSetting;
  /**
   * Whether the change removes a safeguard, such as `appendonly`. Such a change is never combined with others, because
   * the damage that it does would hide any improvement from them.
   */
  readonly isProtective?: boolean;
  /**
   * Whether the change would help whatever the real cause is, as a shorter `down-after-milliseconds` does. Reports list
   * such changes after more specific ones.
   */
  readonly isBlunt?: boolean;
  /** Whether the change is worth trying, given what happened in the original run. Default: always. */
  readonly fits?: (evidence: RunEvidence) => boolean;
  readonly apply: (scenario: ExpandedScenario) => ExpandedScenario;
}

/** Facts about the original run that select which fixes to try. Only running a fix shows whether it helps. */
export interface RunEvidence {
  readonly report: RunReport;
  has(...harms: readonly Harm['kind'][]): boolean;
  /** Whether the original run's explanation has a step whose message code matches, such as `noQuorum`. */
  hasStep(code: RegExp): boolean;
}

export const namesOf = (processes: readonly ProcessSpec[]): Wording => listPhrase(processes.map(({ name }) => name));

export const editTopology =
  (edit: (topology: Topology) => Topology): Change['apply'] =>
  (scenario) => ({ ...scenario, topology: edit(scenario.topology) });

/**
 * Returns an edit that applies `edit` to the servers and proxies in `targets`. It looks them up by name in the scenario
 * being edited, so any earlier changes to them are kept.
 */
export const editProcesses = (
  targets: readonly ProcessSpec[],
  edit: (process: ProcessSpec) => ProcessSpec,
): Change['apply'] => {
  const names = new Set(targets.map(({ name }) => name));
  const all = (processes: readonly ProcessSpec[]): readonly ProcessSpec[] =>
    processes.map((process) => (names.has(process.name) ? edit(process) : process));
  return editTopology((topology) => ({
    ...topology,
    processes: all(topology.processes),
    ...(topology.proxies === undefined ? {} : { proxies: all(topology.proxies) }),
  }));
};
