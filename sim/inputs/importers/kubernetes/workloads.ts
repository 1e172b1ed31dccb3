/**
 * Reads the pods of StatefulSets, Deployments and similar workloads: their number, names and DNS names.
 *
 * Source: Kubernetes, "StatefulSets" (ordinals, stable network ID), "Deployments" and "DNS for Services and Pods".
 */
import { said } from '../../../../engine/core/said.ts';
import { addressAt } from '../../../model/topology/addresses.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';

export interface Workload {
  readonly manifest: Manifest;
  readonly name: string;
  readonly replicas: number;
  /** The pod spec. */
  readonly pod: YamlMap;
  readonly labels: ReadonlyMap<string, string>;
  /** The names of a StatefulSet's volume claim templates. */
  readonly claims: readonly string[];
}

export interface WorkloadPod {
  readonly name: string;
  /** The pod's fully qualified host name, as seen from inside the pod. */
  readonly fullName: string;
  readonly address: string;
  /** The DNS names unique to this pod. `sharedNames` are the Service names that it shares with other pods. */
  readonly ownNames: readonly string[];
  readonly sharedNames: readonly string[];
  /** The DNS names that resolve to the pod only while it is ready. */
  readonly readyNames: readonly string[];
}

const REPLICAS_MAX = 100;
/** The kinds of objects that make pods. */
export const WORKLOAD_KINDS: readonly string[] = [
  'StatefulSet',
  'Deployment',
  'ReplicaSet',
  'ReplicationController',
  'DaemonSet',
  'Job',
  'Pod',
];

/** Reads a manifest as a workload, or returns null if it creates no pods. Throws `ScenarioError`. */
export const workloadOf = ({ reader }: KubernetesObjects, manifest: Manifest): Workload | null => {
  const { kind, name, tree } = manifest;
  if (!WORKLOAD_KINDS.includes(kind)) return null;
  const base = kind === 'Pod' ? [] : ['spec', 'template'];
  const pod = entryAt(tree, ...base, 'spec')?.value;
  if (pod?.kind !== 'map') return null;
  checkName(reader, name, locationIn(manifest, 'metadata', 'name'));
  const replicas = { ...locationIn(manifest, 'spec', 'replicas'), text: textAt(tree, 'spec', 'replicas') || '1' };
  return {
    manifest,
    name,
    pod,
    replicas: kind === 'Pod' || kind === 'Job' ? 1 : reader.integer(replicas, 0, REPLICAS_MAX),
    labels: labelsIn(entryAt(tree, ...base, 'metadata', 'labels')?.value),
    claims: itemsAt(tree, 'spec', 'volumeClaimTemplates').map((claim) => textAt(claim, 'metadata', 'name')),
  };
};

/** Validates the name of a workload or container, from which pod and process names are derived. */
export const checkName = (reader: ComposeReader, name: string, at: SourceLocation): void => {
  if (!/^[a-z0-9](?:[a-z0-9.-]{0,56}[a-z0-9])?$/.test(name))
    throw reader.errorAt(at, said`'${name}' is not a valid name`);
};

export const labelsIn = (value: YamlValue | undefined): ReadonlyMap<string, string> =>
  new Map(
    (value?.kind === 'map' ? [...value.entries] : []).map(([label, entry]) => [
      label,
      entry.value.kind === 'scalar' ? String(entry.value.value) : '',
    ]),
  );

/**
 * Whether a selector matches pods with these labels. The selector may be a plain map of labels, as in a Service, or
 * have `matchLabels` and `matchExpressions`.
 */
export const isSelected = (selector: YamlValue | undefined, labels: ReadonlyMap<string, string>): boolean => {
  const expressions = itemsAt(selector, 'matchExpressions');
  const isPlain = expressions.length === 0 && entryAt(selector, 'matchLabels') === null;
  const wanted = labelsIn(isPlain ? selector : entryAt(selector, 'matchLabels')?.value);
  return (
    wanted.size + expressions.length > 0 &&
    [...wanted].every(([label, value]) => labels.get(label) === value) &&
    expressions.every((expression) => isMet(expression, labels))
  );
};

const isMet = (expression: YamlValue, labels: ReadonlyMap<string, string>): boolean => {
  const value = labels.get(textAt(expression, 'key'));
  const isIn =
    value !== undefined &&
    itemsAt(expression, 'values').some((item) => item.kind === 'scalar' && String(item.value) === value);
  switch (textAt(expression, 'operator')) {
    case 'In':
      return isIn;
    case 'NotIn':
      return !isIn;
    case 'Exists':
      return value !== undefined;
    default:
      return value === undefined;
  }
};

/** Returns all forms of a host name that resolve within a namespace. */
export const withDomains = (host: string, namespace: string): readonly string[] => [
  host,
  `${host}.${namespace}`,
  `${host}.${namespace}.svc`,
  `${host}.${namespace}.svc.cluster.local`,
];

/** Returns a workload's pods with their names and addresses. `first` is the number of pods in earlier workloads. */
export const podsOf = (
  { manifests, namespace }: KubernetesObjects,
  { manifest: { kind, tree }, name, replicas, labels }: Workload,
  first: number,
): readonly WorkloadPod[] => {
  const domain = `${namespace}.svc.cluster.local`;
  const governing = kind === 'StatefulSet' ? textAt(tree, 'spec', 'serviceName') : '';
  const start = Number(textAt(tree, 'spec', 'ordinals', 'start') || 0);
  const services = manifests.filter(
    (manifest) => manifest.kind === 'Service' && isSelected(entryAt(manifest.tree, 'spec', 'selector')?.value, labels),
  );
  const selective = services.filter((service) => textAt(service.tree, 'spec', 'publishNotReadyAddresses') !== 'true');
  return Array.from({ length: replicas }, (_, index): WorkloadPod => {
    const pod = kind === 'StatefulSet' || replicas > 1 ? `${name}-${start + index}` : name;
    const ownNames = governing === '' ? [] : withDomains(`${pod}.${governing}`, namespace);
    return {
      name: pod,
      address: addressAt(first + index),
      fullName: governing === '' ? pod : `${pod}.${governing}.${domain}`,
      ownNames,
      sharedNames: services.flatMap((service) => withDomains(service.name, namespace)),
      readyNames: [
        ...(selective.some((service) => service.name === governing) ? ownNames : []),
        ...selective.flatMap((service) => withDomains(service.name, namespace)),
      ],
    };
  });
};
