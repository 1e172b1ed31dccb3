/** Warns about unread fields in the servers' manifests, and about accompanying objects of unknown kinds. */
import { type Said, said } from '../../../../engine/core/said.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { serversIn } from './podServers.ts';
import { WORKLOAD_KINDS, isSelected, labelsIn } from './workloads.ts';
import { omitted } from '../omitted.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import { warnOfMesh, warnOfProbePorts } from '../unread/meshAndProbeWarnings.ts';
import { routine } from '../warnings.ts';
import { type YamlValue, entryAt, itemsAt, markRead, textAt } from '../yamlTree.ts';
import type { KeyFormat } from '../unread/keyTable.ts';
import { unreadIn, warnOfUnread } from '../unread/unreadKeys.ts';

/**
 * Matches the Kubernetes object kinds that need no warning: importers read them, or they concern only permissions,
 * storage, monitoring and other services.
 */
const USUAL =
  /^(?:ConfigMap|Service|\w*Secret|PodDisruptionBudget|Namespace|PersistentVolume\w*|StorageClass|ServiceAccount|\w*Role(?:Binding)?|\w+Monitor|PrometheusRule|Ingress|Certificate|PriorityClass|Redis\w*)$/;

/**
 * Warns about unread fields of `own`, the objects that create the servers' pods, and about unknown objects. `hasPeers`
 * is true if there are several servers.
 */
export const warnOfUnreadObjects = (
  { reader, manifests, namespace }: KubernetesObjects,
  own: readonly Manifest[],
  format: KeyFormat,
  hasPeers: boolean,
  serversOf: (own: Manifest) => readonly ProcessSpec[],
): void => {
  const labels = own.map(({ tree }) => labelsIn(entryAt(templateOf(tree), 'metadata', 'labels')?.value));
  const selects = ({ tree }: Manifest, key: string): boolean =>
    labels.some((label) => isSelected(entryAt(tree, 'spec', key)?.value, label));
  for (const { tree } of own) skipOthers(entryAt(templateOf(tree), 'spec')?.value);
  const warn = (at: SourceLocation, message: Said): void => reader.warnAt({ ...at, key: inPod(at.key) }, message);
  for (const manifest of own) {
    warnOfProbePorts(manifest.tree, serversOf(manifest), warn);
    // Check the namespace for service mesh injection only if the pod does not set it, since the pod's setting wins.
    const namespaceObject = manifests.find(({ kind, name }) => kind === 'Namespace' && name === namespace);
    if (!warnOfMesh(templateOf(manifest.tree), warn) && namespaceObject !== undefined)
      warnOfMesh(namespaceObject.tree, warn);
  }
  const used = manifests.filter(
    (manifest) => /^(?:Service|PodDisruptionBudget)$/.test(manifest.kind) && selects(manifest, 'selector'),
  );
  for (const { tree } of [...own, ...(format === 'rendered' ? [] : used)])
    warnOfUnread(
      unreadIn(tree, format).map((key) => ({ ...key, key: inPod(key.key) })),
      hasPeers,
      warn,
    );
  for (const other of manifests.filter(({ kind }) => !USUAL.test(kind) && !WORKLOAD_KINDS.includes(kind))) {
    const { kind, name, tree } = other;
    const isAboutServers =
      kind === 'NetworkPolicy'
        ? hasPeers && format !== 'rendered' && (selects(other, 'podSelector') || selectsAll(tree))
        : ['scaleTargetRef', 'targetRef'].some((key) =>
            own.some((set) => set.name === textAt(tree, 'spec', key, 'name')),
          );
    reader.warnAt(
      locationIn(other, 'kind'),
      isAboutServers
        ? omitted('setting', said`${kind} ${name} is not modelled, and may change the results`)
        : routine(said`${kind} ${name} is ignored`),
    );
  }
};

const inPod = (key: string): string => key.replace(/^spec\.template\.spec\./, '');

/** Returns a workload's pod template, or the object itself for a `Pod`. */
const templateOf = (tree: YamlValue): YamlValue => entryAt(tree, 'spec', 'template')?.value ?? tree;

const selectsAll = (policy: YamlValue): boolean => {
  const selector = entryAt(policy, 'spec', 'podSelector')?.value;
  return selector?.kind !== 'map' || selector.entries.size === 0;
};

/**
 * Suppresses "unread field" warnings for a pod's non-Redis containers, its init containers, and volumes that Redis does
 * not mount. These containers are reported or interpreted elsewhere.
 */
const skipOthers = (pod: YamlValue | undefined): void => {
  const servers: readonly YamlValue[] = serversIn(pod);
  const mounted = servers.flatMap((server) => itemsAt(server, 'volumeMounts')).map((mount) => textAt(mount, 'name'));
  const others = [
    ...itemsAt(pod, 'containers').filter((container) => !servers.includes(container)),
    ...itemsAt(pod, 'initContainers'),
    ...itemsAt(pod, 'volumes').filter((volume) => !mounted.includes(textAt(volume, 'name'))),
  ];
  for (const other of others) markRead(other);
};
