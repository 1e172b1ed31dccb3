/**
 * The Services with a cluster IP, as start scripts discover them: through DNS and environment variables.
 *
 * Source: Kubernetes, "Service: Discovering services".
 */
import type { ScriptHost } from '../../../model/topology/startScript.ts';
import { entryAt, itemsAt, textAt } from '../yamlTree.ts';
import type { Manifest } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { type Workload, type WorkloadPod, isSelected, withDomains } from './workloads.ts';

const SERVICES_MAX = 250;
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

const servicesOf = ({ manifests }: KubernetesObjects): readonly (readonly [Manifest, address: string])[] =>
  manifests
    .filter(({ kind, tree }) => kind === 'Service' && textAt(tree, 'spec', 'clusterIP') !== 'None')
    .slice(0, SERVICES_MAX)
    .map((service, index) => [service, `10.96.0.${index + 2}`]);

/** Returns the host entries of the Services that select pods of these workloads. */
export const serviceHosts = (objects: KubernetesObjects, workloads: readonly Workload[]): readonly ScriptHost[] =>
  servicesOf(objects).flatMap(([{ name, tree }, address]) => {
    const workload = workloads.find(({ labels }) => isSelected(entryAt(tree, 'spec', 'selector')?.value, labels));
    if (workload === undefined) return [];
    const declared = itemsAt(workload.pod, 'containers').flatMap((container) => itemsAt(container, 'ports'));
    const ports = itemsAt(tree, 'spec', 'ports')
      .map((item) => {
        const target = textAt(item, 'targetPort');
        const named = declared.find((value) => target !== '' && textAt(value, 'name') === target);
        return {
          port: Number(textAt(item, 'port')),
          target: Number(named === undefined ? target : textAt(named, 'containerPort')),
        };
      })
      .filter(
        ({ port, target }) =>
          port !== target && [port, target].every((one) => Number.isInteger(one) && one > 0 && one < 65_536),
      );
    return withDomains(name, objects.namespace).map((host) => ({
      name: host,
      address,
      kind: 'service',
      ...(ports.length === 0 ? {} : { ports }),
    }));
  });

/**
 * Returns the host entries of Services that select only this pod, by its name. A Service's address never changes, so
 * the simulation gives the pod a fixed address instead.
 */
export const podServiceHosts = (
  objects: KubernetesObjects,
  { labels }: Workload,
  { name: pod, address }: WorkloadPod,
): readonly ScriptHost[] =>
  servicesOf(objects).flatMap(([{ name, tree }]) => {
    const selector = entryAt(tree, 'spec', 'selector')?.value;
    const isOwn = !isSelected(selector, labels) && isSelected(selector, new Map([...labels, [POD_NAME, pod]]));
    return isOwn ? withDomains(name, objects.namespace).map((host) => ({ name: host, address, kind: 'fixed' })) : [];
  });

/** Returns the variables `NAME_SERVICE_HOST` and `NAME_SERVICE_PORT` that Kubernetes sets for each Service. */
export const serviceVariables = (objects: KubernetesObjects, { pod }: Workload): ReadonlyMap<string, string> =>
  new Map(
    (textAt(pod, 'enableServiceLinks') === 'false' ? [] : servicesOf(objects)).flatMap(([{ name, tree }, address]) => {
      const prefix = `${name.toUpperCase().replaceAll('-', '_')}_SERVICE`;
      return [
        [`${prefix}_HOST`, address],
        [`${prefix}_PORT`, textAt(itemsAt(tree, 'spec', 'ports')[0], 'port')],
      ];
    }),
  );
