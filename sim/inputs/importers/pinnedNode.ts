/**
 * Detects pods that are pinned to one Kubernetes node. They fail with that node, and are never rescheduled elsewhere.
 *
 * Source: Kubernetes, "Assigning Pods to Nodes": `nodeName`, `nodeSelector`, and required node affinity, of whose terms
 * one must hold.
 */
import { said } from '../../../engine/core/said.ts';
import { groupBy } from '../../base/groupBy.ts';
import { TOLERATES_MS_MAX } from '../../model/topology/platformFields.ts';
import type { MachineSpec, Topology } from '../../model/topology/topology.ts';
import { withWarnings } from './warnings.ts';
import { type YamlValue, entryAt, itemsAt, markRead, peek, textAt } from './yamlTree.ts';

const HOSTNAME = 'kubernetes.io/hostname';
const REQUIRED: readonly string[] = [
  'nodeAffinity',
  'requiredDuringSchedulingIgnoredDuringExecution',
  'nodeSelectorTerms',
];

/** Returns the node to which a pod is pinned, if any. `valueOf` looks up a key of the pod spec. */
export const pinnedHost = (valueOf: (key: string) => YamlValue | undefined): Pick<MachineSpec, 'host'> => {
  const host =
    textAt(valueOf('nodeName')) || textAt(valueOf('nodeSelector'), HOSTNAME) || onlyNode(valueOf('affinity'));
  return host === '' ? {} : { host: host.replace(/[^A-Za-z0-9._-]/g, '-').slice(0, 63) };
};

/**
 * Returns the only Kubernetes node that a pod's required node affinity allows, or ''. A rule that allows several nodes
 * is not marked as read, so the importer treats it as an unhandled key.
 */
const onlyNode = (affinity: YamlValue | undefined): string => {
  const [term, other] = itemsAt(affinity, ...REQUIRED);
  const holds = (rule: YamlValue, key: string, text: string): boolean => {
    const value = entryAt(rule, key)?.value;
    return value?.kind === 'scalar' && peek(value) === text;
  };
  const rule = itemsAt(term, 'matchExpressions').find(
    (value) => holds(value, 'key', HOSTNAME) && holds(value, 'operator', 'In') && itemsAt(value, 'values').length === 1,
  );
  if (rule === undefined || other !== undefined) return '';
  markRead(rule);
  return textAt(itemsAt(rule, 'values')[0]);
};

/** Marks the pods that have a host as pinned to it, and warns that draining that node is not simulated. */
export const withPinnedPods = (topology: Topology): Topology => {
  const isPinned = ({ host, pod }: MachineSpec): boolean => host !== undefined && pod !== undefined;
  const zoneOf = (host: string | undefined): string =>
    topology.machines.find((machine) => machine.host === host)?.zone ?? '';
  const machines = topology.machines.map((machine): MachineSpec => {
    if (machine.host === undefined || machine.pod === undefined) return machine;
    const { mayShare: _mayShare, ...pod } = machine.pod;
    return { ...machine, zone: zoneOf(machine.host), pod: { ...pod, isPinned: true, toleratesMs: TOLERATES_MS_MAX } };
  });
  return withWarnings(
    { ...topology, machines },
    groupBy(machines.filter(isPinned), ({ host = '' }) => host).map(
      (here) =>
        said`${topology.name}: ${here.map(({ name }) => name).join(', ')} can run only on ${here[0].host ?? ''}, so a drain of that node is not simulated: it is an outage until the node is back`,
    ),
  );
};
