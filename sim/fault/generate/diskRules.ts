/**
 * Which disks chaos may harm. A vote that a disk forgets is given twice, which is the disk's fault and not Redis's, so
 * those under a sentinel are spared; and one machine in a run is the victim of all that leaves lasting damage, so that
 * there is a good copy left.
 */
import type { PlanEntry } from '../../scenario.ts';
import type { Topology } from '../../topology/topology.ts';

/** What any disk without votes may suffer. */
const ON_PLAIN_DISKS: readonly string[] = ['fullDisk', 'ioError', 'undoneRename'];
/** What only the run's one victim suffers. */
const ON_THE_VICTIM: readonly string[] = ['lyingFsync', 'tornWrites', 'bitRot', 'newAddress'];

/** The machines of data nodes that have no sentinel beside them. */
export const plainDisksOf = ({ processes }: Topology): readonly string[] => {
  const shared = new Set(processes.filter(({ kind }) => kind === 'sentinel').map(({ machine }) => machine));
  return [...new Set(processes.filter(({ kind }) => kind === 'redis').map(({ machine }) => machine))].filter(
    (machine) => !shared.has(machine),
  );
};

/**
 * What an entry of this kind could aim at in place of its target, out of `targets`. None: it keeps the one that it has.
 */
export const otherTargets = (kind: string, targets: readonly string[], topology: Topology): readonly string[] =>
  ON_THE_VICTIM.includes(kind) ? [] : ON_PLAIN_DISKS.includes(kind) ? plainDisksOf(topology) : targets;

/** Whether the entry would make a second victim in this plan. */
export const makesSecondVictim = (plan: readonly PlanEntry[], added: PlanEntry, { processes }: Topology): boolean => {
  const machineOf = ({ target }: PlanEntry): string | undefined =>
    processes.find(({ name }) => name === target)?.machine ?? target;
  return (
    ON_THE_VICTIM.includes(added.do) &&
    plan.some((entry) => ON_THE_VICTIM.includes(entry.do) && machineOf(entry) !== machineOf(added))
  );
};
