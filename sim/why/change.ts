/** One change that an experiment makes to a scenario, and the edits that changes are made of. */
import { configName } from '../../engine/index.ts';
import type { Sentence } from '../../engine/core/said.ts';
import type { RunReport } from '../report.ts';
import type { ExpandedScenario } from '../scenario.ts';
import type { Wording } from '../text/phrase.ts';
import { listed } from '../text/wording.ts';
import type { ProcessSpec, Topology } from '../topology/topology.ts';
import type { Harm } from './observation.ts';

export type Words = readonly string[];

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

export const dataNodesIn = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'redis');

export const sentinelsIn = ({ processes }: Topology): readonly ProcessSpec[] =>
  processes.filter(({ kind }) => kind === 'sentinel');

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

/** Edits the directives of a process, and those of its next definition. */
export const editLines = (process: ProcessSpec, edit: (lines: readonly Words[]) => readonly Words[]): ProcessSpec => ({
  ...process,
  directives: edit(process.directives),
  ...(process.next === undefined ? {} : { next: { ...process.next, directives: edit(process.next.directives) } }),
});

const beginsWith = ([name = '', ...rest]: Words, [wanted = '', ...others]: Words): boolean =>
  configName(name.toLowerCase()) === configName(wanted) &&
  others.every((word, index) => rest[index]?.toLowerCase() === word.toLowerCase());

/** The last line that begins with these words counts, as in a configuration file. */
export const lineOf = ({ directives }: Pick<ProcessSpec, 'directives'>, start: Words): Words | undefined =>
  directives.findLast((words) => beginsWith(words, start));

/** The new line takes the place of the last one with its `start`, since some directives must precede others. */
export const withDirective = (process: ProcessSpec, start: Words, values: Words): ProcessSpec =>
  editLines(process, (lines) => {
    const index = lines.findLastIndex((words) => beginsWith(words, start));
    return index < 0 ? [...lines, [...start, ...values]] : lines.with(index, [...start, ...values]);
  });

export const without = <Fields extends object>(fields: Fields, name: keyof Fields): Fields => {
  const { [name]: _removed, ...rest } = fields;
  return rest as Fields;
};
