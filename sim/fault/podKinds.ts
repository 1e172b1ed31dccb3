/** Routine Kubernetes actions: deleting a pod, updating a set and draining a node. Kubernetes replaces each pod. */
import type { Machine } from '../world/machine/machine.ts';
import { POD_START_MS, type Pods } from '../world/machine/pods.ts';
import { type Wording, phrase } from '../base/text/phrase.ts';
import { milliseconds, whole } from '../base/schema/parameters.ts';
import { type KindRow, action, numberOf } from './injection.ts';
import { resolveMachines } from './target.ts';
import { microsAsSeconds } from '../../engine/core/units.ts';

const SCALE_MAX = 256;

const namesOf = (machines: readonly Machine[]): readonly string[] => machines.map(({ name }) => name);

/** Replaces the targeted pods and returns them. `replaced` is called as each pod comes back. */
type PodReplacer = (
  pods: Pods,
  machines: readonly Machine[],
  startMs: number,
  replaced: (machine: Machine) => void,
) => readonly Machine[];

const replacing =
  (replacePods: PodReplacer): KindRow['strike'] =>
  (deps, entry, report) => {
    const targets = resolveMachines(deps, entry.target as string);
    const [first] = targets;
    if (first === undefined) return null;
    const since = deps.kernel.now;
    const waiting = new Set<Machine>();
    const pods = replacePods(deps.pods, targets, numberOf(entry, 'startMs', POD_START_MS), (machine) => {
      waiting.delete(machine);
      const seconds = microsAsSeconds(deps.kernel.now - since, 1);
      report(
        waiting.size > 0
          ? phrase('strike.podsWaiting', { count: pods.length - waiting.size, others: namesOf([...waiting]).join(' ') })
          : pods.length === 1
            ? phrase('strike.podReplaced', { seconds })
            : phrase('strike.podsReplaced', { count: pods.length, seconds }),
      );
    });
    for (const pod of pods) waiting.add(pod);
    return {
      targets: namesOf(pods.length === 0 ? targets : pods),
      reach: { machines: pods, stands: () => waiting.size > 0 },
      outcome:
        pods.length === 0
          ? phrase('strike.noPod', { name: first.name })
          : phrase('strike.podsWaiting', { count: 0, others: namesOf(pods).join(' ') }),
    };
  };

const deletePod = replacing((pods, machines, startMs, replaced) =>
  machines.filter((machine) => pods.replace(machine, startMs, () => replaced(machine))),
);

const updateSets = replacing((pods, machines, startMs, replaced) =>
  pods.setsOf(machines).flatMap((set) => pods.update(set, startMs, replaced)),
);

const rollingUpdate: KindRow['strike'] = (deps, entry, report) => {
  const sets = deps.pods.setsOf(resolveMachines(deps, entry.target as string));
  return sets.length > 0 && sets.every((set) => deps.pods.isHeldBack(set))
    ? { targets: namesOf(sets.flat()), outcome: phrase('strike.notUpdated'), reach: {} }
    : updateSets(deps, entry, report);
};

const evictPods = replacing((pods, machines, startMs, replaced) => {
  const evicted = pods.podsOnSameHosts(machines);
  for (const machine of evicted) pods.evict(machine, startMs, () => replaced(machine));
  return evicted;
});

const drain: KindRow['strike'] = (deps, entry, report) => {
  const pods = deps.pods.podsOnSameHosts(resolveMachines(deps, entry.target as string));
  return pods.length > 0 && pods.every((pod) => deps.pods.isPinned(pod))
    ? { targets: namesOf(pods), outcome: phrase('strike.notEvicted'), reach: {} }
    : evictPods(deps, entry, report);
};

/** Scales a StatefulSet. No progress is reported if it already has the requested number of pods. */
const scale: KindRow['strike'] = (deps, entry, report) => {
  const sets = deps.pods.setsOf(resolveMachines(deps, entry.target as string));
  const [set] = sets;
  if (set === undefined) return null;
  const count = numberOf(entry, 'pods');
  const waiting = new Set<Machine>();
  const outcome = (): Wording =>
    waiting.size === 0
      ? phrase('strike.scaled', { count })
      : phrase('strike.scaling', { count, others: namesOf([...waiting]).join(' ') });
  const changing = deps.pods.scale(set, count, numberOf(entry, 'startMs', POD_START_MS), (machine) => {
    waiting.delete(machine);
    report(outcome());
  });
  for (const machine of changing) waiting.add(machine);
  return { targets: namesOf(set), outcome: outcome(), reach: { machines: changing, stands: () => waiting.size > 0 } };
};

const may = { startMs: milliseconds("delay before a new pod's containers start (default: 2000)", POD_START_MS) };
const isOver = 'Kubernetes replaces the pod automatically';

export const POD_KINDS: readonly KindRow[] = [
  action('deletePod', deletePod, {
    says: 'Deletes the pod. Its containers run their hooks, then get SIGTERM, and SIGKILL after the grace period. The new pod keeps the volumes and gets a new address.',
    label: 'Delete the pod (Kubernetes)',
    may,
    isOver,
  }),
  action('rollingUpdate', rollingUpdate, {
    says: "Replaces the set's pods by its update strategy. By default, one at a time, from last to first, each once all the others are ready.",
    label: 'Rolling update (Kubernetes)',
    may,
    isOver,
  }),
  action('drain', drain, {
    says: 'Drains the Kubernetes node. Its pods are recreated elsewhere, as many at a time as their disruption budgets allow.',
    may,
    isOver,
  }),
  action('scale', scale, {
    says: 'Scales the StatefulSet. Pods are added one at a time, each once the previous one is ready, or removed starting with the last. The remaining pods are not notified of removals.',
    needs: {
      pods: whole('pods', 'the new pod count, capped at the number of pods in the topology', {
        max: SCALE_MAX,
        initial: 1,
      }),
    },
    may,
    example: { target: 'a replica' },
  }),
];
