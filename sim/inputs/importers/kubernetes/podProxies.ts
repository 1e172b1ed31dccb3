/**
 * The containers of pods that run HAProxy, with haproxy.cfg in a ConfigMap or Secret.
 *
 * Source: Kubernetes, "Service": a cluster IP stays the same when its pods are replaced, whereas a headless Service
 * resolves to the addresses of the pods themselves.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { said } from '../../../../engine/core/said.ts';
import type { ServerConfig } from '../../../model/proxy/proxyConfig.ts';
import { KUBERNETES_DELAYS } from '../../../model/topology/platform.ts';
import type { ProcessSpec, ReadText, Topology } from '../../../model/topology/topology.ts';
import { configOf } from '../compose/composeProxies.ts';
import { omitted } from '../omitted.ts';
import { probeTiming } from '../customProbes.ts';
import { formatLocation } from '../sourceLocation.ts';
import { readUpdate, strategyAt } from '../podUpdate.ts';
import {
  type Deployed,
  type ProxyGroup,
  bypassed,
  deployProxies,
  httpHealthCheck,
  isHaproxy,
} from '../proxy/deployProxies.ts';
import type { ProxyLine, ResolvedServer } from '../proxy/proxyFile.ts';
import { withWarnings } from '../warnings.ts';
import { type YamlMap, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import type { KubernetesObjects } from './kubernetesObjects.ts';
import { pathOf, serviceOf } from './podContainer.ts';
import { preStopOf, probesOf } from './podHealth.ts';
import { fieldsOf, memberOf, zonesOf } from './podPlacement.ts';
import { type Workload, podsOf, workloadOf } from './workloads.ts';
import { isAddress } from '../../../model/topology/addresses.ts';
import { serversAt } from '../../../model/topology/proxies.ts';

/**
 * The name of an HAProxy `resolvers` section that the importer adds. Stable Service IPs are not simulated, so the proxy
 * instead re-resolves the Service's name often, to follow a pod that changes address.
 */
const CLUSTER_IP = 'cluster-ip';
const CLUSTER_IP_RESOLVER: readonly (readonly string[])[] = [
  ['resolvers', CLUSTER_IP],
  ['timeout', 'resolve', '250ms'],
  ['hold', 'nx', '0'],
];

/** Adds the manifests' HAProxy pods to a topology. The reader in `objects` must have no warnings yet. */
export const withPodProxies = (
  servers: Topology,
  objects: KubernetesObjects,
  read: ReadText,
  applications: readonly string[],
): Topology => {
  const { reader, manifests } = objects;
  // Skip the proxies that a chart importer has already added.
  const ofChart = servers.machines.filter(({ name }) => servers.proxies?.some(({ machine }) => machine === name));
  const known = new Set([...applications, ...ofChart.map(({ pod }) => pod?.set)]);
  const groups = manifests.flatMap((manifest) => {
    const pod = entryAt(manifest.tree, ...(manifest.kind === 'Pod' ? [] : ['spec', 'template']), 'spec')?.value;
    return itemsAt(pod, 'containers').flatMap((container) => {
      if (container.kind !== 'map' || !isHaproxy(textAt(container, 'image')) || known.has(manifest.name)) return [];
      try {
        const workload = workloadOf(objects, manifest);
        return (workload === null ? null : groupOf(objects, workload, container, servers, read)) ?? [];
      } catch (error) {
        if (!(error instanceof ScenarioError)) throw error;
        reader.warn(container.line, pathOf(container), bypassed(error.said));
        return [];
      }
    });
  });
  const deployed = deployProxies(servers, groups, (warning) => reader.note(warning));
  return withWarnings({ ...servers, ...deployed }, reader.warnings);
};

/** Describes a workload's HAProxy container as a group of proxies. Returns null if the workload has no pods. */
const groupOf = (
  objects: KubernetesObjects,
  workload: Workload,
  container: YamlMap,
  servers: Deployed,
  read: ReadText,
): ProxyGroup | null => {
  const { reader } = objects;
  const { manifest, replicas } = workload;
  const pods = podsOf(objects, workload, 0);
  const [first] = pods;
  if (first === undefined) return null;
  const zoneOf = zonesOf(reader, workload);
  const given = { objects, workload, container, beside: null, zone: zoneOf(0), written: new Map() };
  const { at, lines, tag } = configOf(reader, serviceOf({ ...given, pod: first }), read);
  const strategy = strategyAt(
    manifest.kind === 'Deployment' ? 'spec.strategy' : 'spec.updateStrategy',
    'spec.minReadySeconds',
  );
  const update = readUpdate(fieldsOf(reader, manifest), { kind: manifest.kind, replicas, ...strategy });
  const member = { ...memberOf(objects, workload), ...update };
  const http = httpProbes(objects, container);
  const probes = {
    ...probesOf(reader, container),
    ...Object.fromEntries(http.map(({ kind, probe }) => [kind, probe])),
  };
  const preStop = preStopOf(reader, container);
  return {
    at,
    tag,
    lines: [...lines, ...CLUSTER_IP_RESOLVER.map((words) => ({ ...at, words }))],
    probedPorts: http.map(({ port }) => port),
    locate: (server, found, line) => {
      if (found.length > 0 || isAddress(server.host)) return behindClusterIp(objects, server, found, line);
      // Strip `.NAMESPACE.svc` from the host, because servers from charts and operators may be imported under another
      // namespace.
      const host = server.host.replace(/\.[^.]+\.svc(?:\..*)?$/, '');
      const meant = serversAt(servers, { ...server, host });
      return (
        behindClusterIp(objects, { ...server, host }, meant, line) ?? {
          servers: meant,
          words: [`${host}:${server.port}`],
        }
      );
    },
    instances: pods.map((pod, index) => ({
      name: servers.machines.some(({ name }) => name === pod.name)
        ? `${pod.name}-${textAt(container, 'name')}`
        : pod.name,
      machine: { name: pod.name, zone: zoneOf(index), pod: member },
      aliases: [...new Set([...pod.sharedNames, ...pod.ownNames])].filter((alias) => alias !== pod.name),
      restart: 'always',
      restartDelays: KUBERNETES_DELAYS,
      isContainer: true,
      origin: `${manifest.file}: pod ${pod.name}`,
      ...(Object.keys(probes).length === 0 ? {} : { probes }),
      ...(preStop === null ? {} : { preStop }),
      ...(pod.readyNames.length === 0 ? {} : { services: [...new Set(pod.readyNames)] }),
    })),
  };
};

const httpProbes = ({ reader }: KubernetesObjects, container: YamlMap) =>
  (['startup', 'liveness', 'readiness'] as const).flatMap((kind) => {
    const entry = entryAt(container, `${kind}Probe`);
    const given = textAt(entry?.value, 'httpGet', 'port');
    const named = itemsAt(container, 'ports').find((value) => textAt(value, 'name') === given);
    const port = Number(textAt(named, 'containerPort') || given);
    if (entry === null || given === '' || !Number.isInteger(port)) return [];
    const timing = probeTiming(reader, entry, `${pathOf(container)}.${kind}Probe`);
    return [{ kind, port, probe: { asks: [httpHealthCheck(port)], ...timing } }];
  });

const behindClusterIp = (
  { manifests, reader }: KubernetesObjects,
  { host, port }: ServerConfig,
  servers: readonly ProcessSpec[],
  at: ProxyLine,
): ResolvedServer | null => {
  const service = manifests.find(({ kind, name }) => kind === 'Service' && name === host.split('.')[0]);
  if (service === undefined || servers.length === 0 || textAt(service.tree, 'spec', 'clusterIP') === 'None')
    return null;
  if (servers.length > 1) {
    const warning = said`the Service ${service.name} spreads connections over ${servers.length} pods; the simulated proxy uses one of them at a time`;
    reader.note(said`${formatLocation(at, at.file)}: ${omitted('setting', warning)}`);
  }
  return { servers, words: [`${host}:${port}`, 'resolvers', CLUSTER_IP, 'init-addr', 'none'] };
};
