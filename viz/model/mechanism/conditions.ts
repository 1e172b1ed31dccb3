/**
 * Tracks a process's state apart from its role: whether it is loading or blocked, its pod's status, and its replica
 * priority.
 */
import type { Note } from '../../../engine/core/notes.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { KIND } from '../../../sim/base/time/kinds.ts';
import { allProcesses } from '../../../sim/model/topology/proxies.ts';
import type { FaultSpan } from '../faults.ts';
import type { Recording } from '../recording.ts';
import type { Change } from './gauges.ts';

/** A pod's status, as in `kubectl get pods`. `absent` means that the pod does not exist at that time. */
export type PodState = 'ready' | 'notReady' | 'pending' | 'terminating' | 'absent';

export interface Conditions {
  readonly node: string;
  readonly loading: readonly Change<boolean>[];
  /** Whether the main thread is blocked in a long command or disk operation, over time. */
  readonly blocked: readonly Change<boolean>[];
  /** The pod's status over time. Empty if the process does not run in a pod. */
  readonly pod: readonly Change<PodState>[];
  /** The node's `replica-priority` over time. Empty if it is never set. */
  readonly priority: readonly Change<number>[];
}

const PRIORITY = /^(?:replica|slave)-priority$/i;

export const buildConditions = (
  recording: Recording,
  scenario: ExpandedScenario,
  faults: readonly FaultSpan[],
): readonly Conditions[] => {
  const loading = loadingOf(recording);
  return allProcesses(scenario.topology).map(({ name, machine, kind }) => ({
    node: name,
    loading: kind === 'redis' ? (loading.get(name) ?? []) : [],
    blocked: recording.gauges.changesOf('blocked', name).map(({ at, value }) => ({ at, value: value !== '' })),
    pod: recording.gauges.changesOf('pod', machine) as readonly Change<PodState>[],
    priority: prioritiesOf(name, scenario, faults),
  }));
};

/**
 * Returns when each node is loading data. Loading begins when the node starts, or flushes its data for a full sync. It
 * ends when the node reports the replication ID and offset of its data, or the end of the sync.
 */
const loadingOf = (recording: Recording): ReadonlyMap<string, readonly Change<boolean>[]> => {
  const found = new Map<string, Change<boolean>[]>();
  for (let row = 0; row < recording.count; row++) {
    const kind = recording.rows.kind[row];
    const note = kind === KIND.note ? (recording.detail(row)?.['note'] as Note | undefined) : undefined;
    let value: boolean;
    if (kind === KIND.start) value = true;
    else if (note?.kind === 'history') value = note.reason === 'emptied';
    else if (note?.kind === 'sync' && note.state !== 'transfer') value = false;
    else continue;
    const node = recording.nodeName(row);
    const changes = found.get(node) ?? [];
    found.set(node, changes);
    if (value !== changes.at(-1)?.value) changes.push({ at: recording.rows.at[row] as number, value });
  }
  return found;
};

/** Returns a node's `replica-priority` over time, from its configuration and the plan's CONFIG SET commands. */
const prioritiesOf = (
  name: string,
  { topology, plan }: ExpandedScenario,
  faults: readonly FaultSpan[],
): readonly Change<number>[] => {
  const directives = topology.processes.find((process) => process.name === name)?.directives ?? [];
  const commands = faults
    .filter(({ kind, names }) => kind === 'command' && names.includes(name))
    .flatMap(({ ordinal, from }) => {
      const argv = plan[ordinal]?.with?.['argv'];
      const words = Array.isArray(argv) ? argv.map(String) : [];
      return /^config set$/i.test(words.slice(0, 2).join(' ')) ? [{ at: from, words: words.slice(2) }] : [];
    });
  return [...directives.map((words) => ({ at: 0, words })), ...commands]
    .filter(({ words: [directive = '', value = ''] }) => PRIORITY.test(directive) && /^\d+$/.test(value))
    .map(({ at, words }) => ({ at, value: Number(words[1]) }));
};
