/**
 * Reads the scheduling constraints of a set of pods: their zones, whether two may share a node, and how many may be
 * unavailable together.
 *
 * Source: Kubernetes, "Assigning Pods to Nodes", "Pod Topology Spread Constraints" and "Specifying a Disruption Budget
 * for your Application" (percentages are rounded up).
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { pinnedHost } from '../pinnedNode.ts';
import { type LocatedText, formatLocation } from '../sourceLocation.ts';
import type { UpdateReader } from '../podUpdate.ts';
import type { Pod as Member } from '../../../model/topology/platform.ts';
import type { MachineSpec } from '../../../model/topology/topology.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { graceOf } from './podHealth.ts';
import { toleranceOf } from './podTolerations.ts';
import { type Workload, isSelected } from './workloads.ts';

/** The assumed zones. Manifests do not specify how many there are, and most regions have three. */
const ZONES: readonly string[] = ['zone-a', 'zone-b', 'zone-c'];
const ZONE_LABEL = /(?:^|\/)zone$/;
const NODE_LABEL = /(?:^|\/)hostname$/;

/** Returns a function that gives a pod's zone by its index in the set. */
export const zonesOf = (reader: ComposeReader, { pod }: Workload): ((index: number) => string) => {
  const selector = entryAt(pod, 'nodeSelector')?.value;
  const fixed =
    selector?.kind === 'map' ? [...selector.entries].find(([label]) => ZONE_LABEL.test(label))?.[1].value : undefined;
  if (fixed?.kind === 'scalar' && /^[A-Za-z0-9._-]{1,63}$/.test(String(fixed.value))) return () => String(fixed.value);
  const spread = termsOf(pod).find(({ term }) => ZONE_LABEL.test(textAt(term, 'topologyKey')));
  if (spread === undefined) return () => 'zone-a';
  reader.warn(spread.term.line, spread.key, said`spreads the pods across zones; assuming ${ZONES.length} zones`);
  return (index) => ZONES[index % ZONES.length] ?? 'zone-a';
};

/** The only node on which the pods can run, if there is one. */
export const hostOfPods = ({ pod }: Pick<Workload, 'pod'>): Pick<MachineSpec, 'host'> =>
  pinnedHost((key) => entryAt(pod, key)?.value);

/**
 * Warns if two pods of a set may share a node, and so fail together. `isPreferred` means that their operator adds a
 * soft anti-affinity.
 */
export const warnOfSharing = (
  reader: ComposeReader,
  { name, manifest, pod, labels, replicas }: Workload,
  isPreferred: boolean = false,
): void => {
  if (replicas < 2 || hostOfPods({ pod }).host !== undefined) return;
  const own = antiAffinityTerms({ pod, labels });
  if (own.some(({ isRequired }) => isRequired)) return;
  const [preferred] = own;
  const place = { file: manifest.file, line: preferred?.term.line ?? pod.line, key: preferred?.key ?? 'affinity' };
  const at = formatLocation(reader.locate(place), reader.file);
  reader.note(
    preferred === undefined && !isPreferred
      ? said`${at}: nothing keeps the pods of ${name} apart; assuming one node per pod (check --place tests a shared node)`
      : said`${at}: only prefers a separate node for each pod of ${name}; assuming one node per pod (check --place tests a shared node)`,
  );
};

/** Returns the anti-affinity terms and spread constraints that keep the set's pods on separate nodes. */
const antiAffinityTerms = ({ pod, labels }: Pick<Workload, 'pod' | 'labels'>): readonly Term[] =>
  termsOf(pod).filter(
    ({ term }) =>
      NODE_LABEL.test(textAt(term, 'topologyKey')) && isSelected(entryAt(term, 'labelSelector')?.value, labels),
  );

/**
 * Returns the settings that a pod inherits from its workload, such as its grace period and disruption budget.
 * `otherwise` holds a Kubernetes operator's defaults for what the manifests omit.
 */
export const memberOf = (
  { reader, manifests }: KubernetesObjects,
  workload: Workload,
  otherwise: { readonly isApart: boolean; readonly awayMax: number | null } = { isApart: false, awayMax: null },
): Member => {
  const away = maxUnavailableOf(manifests, workload) ?? otherwise.awayMax;
  const mayShare = workload.replicas > 1 && !otherwise.isApart && antiAffinityTerms(workload).length === 0;
  return {
    set: workload.name,
    graceMs: graceOf(reader, workload.pod),
    ...(away === null ? {} : { awayMax: Math.max(0, away) }),
    ...(mayShare ? { mayShare } : {}),
    ...toleranceOf(reader, workload.pod),
  };
};

interface Term {
  readonly term: YamlValue;
  readonly key: string;
  /** Whether the constraint is hard, so that a pod that cannot satisfy it is not scheduled. */
  readonly isRequired: boolean;
}

const termsOf = (pod: YamlMap): readonly Term[] => {
  const affinity = 'affinity.podAntiAffinity';
  const at = (name: string): readonly YamlValue[] => itemsAt(pod, 'affinity', 'podAntiAffinity', name);
  return [
    ...at('requiredDuringSchedulingIgnoredDuringExecution').map((term) => ({ term, key: affinity, isRequired: true })),
    ...at('preferredDuringSchedulingIgnoredDuringExecution').flatMap((item) => {
      const term = entryAt(item, 'podAffinityTerm')?.value;
      return term === undefined ? [] : [{ term, key: affinity, isRequired: false }];
    }),
    ...itemsAt(pod, 'topologySpreadConstraints').map((term) => ({
      term,
      key: 'topologySpreadConstraints',
      isRequired: textAt(term, 'whenUnsatisfiable') !== 'ScheduleAnyway',
    })),
  ];
};

/** Returns how many pods of the set may be unavailable while nodes are drained, or null without a disruption budget. */
const maxUnavailableOf = (manifests: readonly Manifest[], { labels, replicas }: Workload): number | null => {
  const budget = manifests.find(
    ({ kind, tree }) => kind === 'PodDisruptionBudget' && isSelected(entryAt(tree, 'spec', 'selector')?.value, labels),
  );
  const countOf = (field: string): number | null => {
    const [, number, isShare] = /^(\d{1,6})(%?)$/.exec(textAt(budget?.tree, 'spec', field)) ?? [];
    return number === undefined ? null : isShare === '' ? Number(number) : Math.ceil((Number(number) * replicas) / 100);
  };
  const available = countOf('minAvailable');
  const away = countOf('maxUnavailable') ?? (available === null ? null : replicas - available);
  return away === null ? null : Math.max(0, Math.min(away, replicas));
};

/** Reads a manifest's fields by their dotted paths. */
export const fieldsOf = (reader: ComposeReader, manifest: Manifest): UpdateReader => {
  const at = (path: string): LocatedText => locationIn(manifest, ...path.split('.'));
  const text = (path: string, otherwise: string): string => textAt(manifest.tree, ...path.split('.')) || otherwise;
  return {
    text,
    integer: (path, otherwise, min, max) =>
      reader.integer({ ...at(path), text: text(path, String(otherwise)) }, min, max),
    warn: (path, message) => reader.warnAt(at(path), message),
    error: (path, message) => reader.errorAt(at(path), message),
  };
};
