/**
 * Decides which disks a chaos plan may damage. Sentinels' disks are spared: a sentinel that loses a saved vote could
 * vote twice, which would not be a Redis bug. All lasting damage in a run goes to one machine, so that a good copy of
 * the data remains.
 */
import type { PlanEntry } from '../../model/scenario.ts';
import type { Topology } from '../../model/topology/topology.ts';

/** The faults allowed on any disk that stores no Sentinel votes. */
const ON_PLAIN_DISKS: readonly string[] = ['fullDisk', 'ioError', 'undoneRename'];
/**
 * The faults that cause permanent damage. A generated plan aims all of them at one machine, so that a good copy of the
 * data remains.
 */
const ON_THE_VICTIM: readonly string[] = ['lyingFsync', 'tornWrites', 'bitRot', 'newAddress'];

/** Returns the machines that run a data node but no sentinel. */
export const plainDisksOf = ({ processes }: Topology): readonly string[] => {
  const shared = new Set(processes.filter(({ kind }) => kind === 'sentinel').map(({ machine }) => machine));
  return [...new Set(processes.filter(({ kind }) => kind === 'redis').map(({ machine }) => machine))].filter(
    (machine) => !shared.has(machine),
  );
};

/**
 * Returns the targets to which a fault of this kind may be moved when a search mutates a plan. Empty if the fault's
 * target must not change.
 */
export const otherTargets = (kind: string, targets: readonly string[], topology: Topology): readonly string[] =>
  ON_THE_VICTIM.includes(kind) ? [] : ON_PLAIN_DISKS.includes(kind) ? plainDisksOf(topology) : targets;

/** Whether adding the step would inflict lasting damage on a second machine in this plan. */
export const makesSecondVictim = (plan: readonly PlanEntry[], added: PlanEntry, { processes }: Topology): boolean => {
  const machineOf = ({ target }: PlanEntry): string | undefined =>
    processes.find(({ name }) => name === target)?.machine ?? target;
  return (
    ON_THE_VICTIM.includes(added.do) &&
    plan.some((entry) => ON_THE_VICTIM.includes(entry.do) && machineOf(entry) !== machineOf(added))
  );
};
