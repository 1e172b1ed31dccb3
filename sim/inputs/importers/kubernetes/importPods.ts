/**
 * Imports the pods of manifests: StatefulSets and Deployments with their ConfigMaps, Secrets and Services.
 *
 * Invariant: each pod is a machine with the pod's name, and its first start is that of a new deployment. An init
 * container's output is regenerated for each new pod, and a start script's output for each new container.
 */
import { claimsOf } from './podMounts.ts';
import { said } from '../../../../engine/core/said.ts';
import { deployNodes } from '../compose/compose.ts';
import { clusterOf } from '../compose/composeCluster.ts';
import { type ClusterTool, type ComposeNode, readNode } from '../compose/composeNode.ts';
import { reachableByVersion } from '../compose/composeReach.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { withClusterRoles } from '../../../model/topology/clusterSetup.ts';
import { KUBERNETES_DELAYS } from '../../../model/topology/platform.ts';
import {
  type MachineSpec,
  type ProcessSpec,
  type ReadText,
  type Topology,
  isClusterNode,
} from '../../../model/topology/topology.ts';
import type { ImageVersions } from '../imageVersions.ts';
import { readOrder, readUpdate, strategyAt } from '../podUpdate.ts';
import { warnOfUnreadObjects } from './unreadObjects.ts';
import { routine, warningFields } from '../warnings.ts';
import { type YamlMap, itemsAt, textAt } from '../yamlTree.ts';
import { warnOfSharedFiles } from '../images/dataDirectory.ts';
import { Installation } from '../images/installation.ts';
import { podServiceHosts, serviceHosts } from './clusterServices.ts';
import { runInitContainers } from './initContainers.ts';
import { type Manifest, locationIn } from './manifests.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { type PodContainer, pathOf, serviceOf } from './podContainer.ts';
import { preStopOf, probesOf } from './podHealth.ts';
import { fieldsOf, memberOf, warnOfSharing, zonesOf, hostOfPods } from './podPlacement.ts';
import { checkPrimaryHostNames } from './podReach.ts';
import { isSentinel, runsRedis, serversIn } from './podServers.ts';
import { type Workload, type WorkloadPod, podsOf, workloadOf } from './workloads.ts';
import { omitted } from '../omitted.ts';
import { mayProxyRedis } from '../images/proxyImages.ts';
import { isHaproxy } from '../proxy/deployProxies.ts';

/** A server in a pod. */
interface PodNode {
  readonly node: ComposeNode;
  readonly workload: Workload;
  readonly pod: WorkloadPod;
  readonly isFromInit: boolean;
  /** Whether the pod has a stable address, because start scripts reach it through the cluster IP of its own Service. */
  readonly keepsAddress: boolean;
  readonly container: YamlMap;
}

/** Builds a topology from the manifests' workloads. Throws `ScenarioError` if they are invalid or no pod runs Redis. */
export const importPods = (
  objects: KubernetesObjects,
  read: ReadText,
  applications: readonly string[],
  versions: ImageVersions,
): Topology => {
  const { reader, manifests } = objects;
  const workloads = manifests
    .map((manifest) => workloadOf(objects, manifest))
    .filter((workload) => workload !== null)
    .filter(({ name }) => !applications.includes(name));
  const withRedis = workloads.filter((workload) => serversIn(workload.pod).length > 0);
  warnOfIgnoredContainers(reader, workloads, applications);
  if (withRedis.length === 0) {
    const [first = manifests[0] as Manifest] = workloads.map(({ manifest }) => manifest);
    const images = [
      ...new Set(
        workloads.flatMap(({ pod }) => itemsAt(pod, 'containers').map((container) => textAt(container, 'image'))),
      ),
    ];
    throw reader.errorAt(
      locationIn(first, 'kind'),
      images.length === 0
        ? said`no pod in these files runs Redis or Valkey: nothing to run`
        : said`no pod in these files starts a recognised Redis or Valkey server; they run ${images.join(', ')}`,
    );
  }
  const { found, tools } = readPods(objects, withRedis, read);
  const nodes = found.map(({ node }) => reachableByVersion(node, versions));
  checkPrimaryHostNames(reader, nodes, [...new Set(found.map(({ pod }) => pod))]);
  const { machines, processes } = deployNodes(reader, nodes, versions);
  const cluster = clusterOf(reader, nodes, tools);
  const specs = processes.map((process, index) => withPodSettings(reader, process, found[index] as PodNode, found));
  const pods = machines.map((machine) => machineOf(objects, machine, found, specs));
  const sets = new Set(found.map(({ workload }) => workload.manifest));
  warnOfUnreadObjects(objects, [...sets], 'manifest', pods.length > 1, (set) =>
    specs.filter((_, index) => found[index]?.workload.manifest === set),
  );
  warnOfSharedFiles(
    reader,
    nodes.flatMap((node) =>
      node.kind === 'sentinel'
        ? []
        : [{ service: node.service, ...(node.kind === 'cluster' ? node.cluster : node.redis) }],
    ),
  );
  return {
    name: reader.file,
    machines: pods,
    processes: specs,
    ...(cluster === null ? {} : { cluster: withClusterRoles(cluster, specs) }),
    ...warningFields(reader.warnings, versions.notes),
  };
};

/** The maximum number of ignored images that get separate warnings. Above it, one warning lists them all. */
const SEPARATE_WARNINGS_MAX = 3;

const warnOfIgnoredContainers = (
  reader: ComposeReader,
  workloads: readonly Workload[],
  applications: readonly string[],
): void => {
  const all = workloads
    .flatMap(({ pod }) => itemsAt(pod, 'containers'))
    .filter(
      (container) =>
        container.kind === 'map' && !runsRedis(container) && !applications.includes(textAt(container, 'name')),
    )
    .filter((container) => !isHaproxy(textAt(container, 'image')));
  const proxies = all.filter((container) => mayProxyRedis(textAt(container, 'image'), container));
  for (const proxy of proxies)
    reader.warn(
      proxy.line,
      `containers.${textAt(proxy, 'name')}`,
      omitted('proxy', said`runs ${textAt(proxy, 'image')} and is ignored`),
    );
  const others = all.filter((container) => !proxies.includes(container));
  const [first] = others;
  const images = [...new Set(others.map((container) => textAt(container, 'image')))];
  if (first !== undefined && images.length > SEPARATE_WARNINGS_MAX)
    reader.warn(
      first.line,
      'containers',
      routine(said`${images.length} do not run Redis and are ignored: ${images.join(', ')}`),
    );
  else
    for (const container of others)
      reader.warn(
        container.line,
        `containers.${textAt(container, 'name')}`,
        routine(said`runs ${textAt(container, 'image')} and is ignored`),
      );
};

interface ReadPods {
  readonly found: readonly PodNode[];
  readonly tools: readonly ClusterTool[];
}

const readPods = (objects: KubernetesObjects, workloads: readonly Workload[], read: ReadText): ReadPods => {
  const installation = new Installation(objects.reader);
  // All containers share this list of Service hosts. It grows as pods are added, before any script resolves a name.
  const hosts = [...serviceHosts(objects, workloads)];
  const servers: { readonly given: Omit<PodContainer, 'written'>; isFromInit: boolean }[] = [];
  let pods = 0;
  const isLate = (workload: Workload): boolean =>
    serversIn(workload.pod).every(isSentinel) || workload.manifest.kind === 'Job';
  for (const workload of [...workloads.filter((candidate) => !isLate(candidate)), ...workloads.filter(isLate)]) {
    const zoneOf = zonesOf(objects.reader, workload);
    warnOfSharing(objects.reader, workload);
    for (const [ordinal, pod] of podsOf(objects, workload, pods).entries()) {
      pods++;
      hosts.push(...podServiceHosts(objects, workload, pod));
      const { name, address, ownNames, sharedNames } = pod;
      for (const [index, container] of serversIn(workload.pod).entries()) {
        const given = { objects, workload, pod, container, beside: index === 0 ? null : name, zone: zoneOf(ordinal) };
        const server = { given, isFromInit: false };
        servers.push(server);
        installation.add({
          name,
          at: { line: container.line, key: pathOf(container) },
          isPod: true,
          after: [],
          hosts,
          machines: [{ name, address, names: [...ownNames, ...sharedNames], ownName: ownNames[0] ?? address }],
          read: (firstStart) => {
            const own: PodContainer = { ...given, written: new Map(), firstStart };
            runInitContainers(own, serversIn(workload.pod), read);
            server.isFromInit = own.written.size > 0;
            return readNode(objects.reader, serviceOf(own), read);
          },
        });
      }
    }
  }
  const nodes = installation.finish();
  const fixed = hosts.filter(({ name, kind }) => kind === 'fixed' && installation.lookedUp.has(name));
  return {
    found: servers.flatMap(({ given, isFromInit }, index) => {
      const node = nodes[index] ?? null;
      return node === null || node.kind === 'tool'
        ? []
        : [{ ...given, isFromInit, node, keepsAddress: fixed.some(({ address }) => address === given.pod.address) }];
    }),
    tools: nodes.filter((node) => node?.kind === 'tool'),
  };
};

const NO_SERVICE = omitted(
  'file',
  said`no Service in these files selects these pods, so simulated clients do not wait for their readiness; pass the Service too`,
);

/** Adds the Kubernetes-specific settings to a process: restart delays, probes, preStop hook and Services. */
const withPodSettings = (
  reader: ComposeReader,
  process: ProcessSpec,
  own: PodNode,
  all: readonly PodNode[],
): ProcessSpec => {
  const { isFromInit, pod, container, node } = own;
  const probes = probesOf(reader, container);
  const preStop = preStopOf(reader, container);
  const isFirst = all.find((other) => other.pod === pod) === own;
  if (probes.readiness !== undefined && pod.sharedNames.length === 0 && isFirst)
    reader.warnAt(locationIn(own.workload.manifest, 'spec'), NO_SERVICE);
  return {
    ...process,
    restartDelays: KUBERNETES_DELAYS,
    origin: `${own.workload.manifest.file}: pod ${pod.name}`,
    ...(isFromInit && process.configFile === 'kept'
      ? { configFile: 'ofPod', ...(node.kind === 'sentinel' ? { persistentData: false } : {}) }
      : {}),
    ...(Object.keys(probes).length === 0 ? {} : { probes }),
    ...(preStop === null ? {} : { preStop }),
    ...(isFirst && pod.readyNames.length > 0 ? { services: pod.readyNames } : {}),
  };
};

const machineOf = (
  objects: KubernetesObjects,
  machine: MachineSpec,
  all: readonly PodNode[],
  specs: readonly ProcessSpec[],
): MachineSpec => {
  const own = all.find(({ pod }) => pod.name === machine.name);
  if (own === undefined) return machine;
  const { manifest, replicas } = own.workload;
  const { kind } = manifest;
  const servers = specs.filter((process) => process.machine === machine.name && process.kind === 'redis');
  const update = readUpdate(fieldsOf(objects.reader, manifest), {
    kind,
    replicas,
    ...strategyAt(kind === 'Deployment' ? 'spec.strategy' : 'spec.updateStrategy', 'spec.minReadySeconds'),
    hasVolume: servers.some(({ persistentData }) => persistentData),
    ...claimsOf(objects, own.workload),
    isCluster: servers.some(isClusterNode),
  });
  return {
    ...machine,
    ...hostOfPods(own.workload),
    pod: {
      ...memberOf(objects, own.workload),
      ...update,
      ...readOrder(fieldsOf(objects.reader, manifest), kind, replicas),
      ...(own.keepsAddress ? { keepsAddress: true } : {}),
    },
  };
};
