/**
 * Applies a fix to an imported topology, independently of the format of the deployment files.
 *
 * Invariant: applying a fix to a topology that already has it changes nothing. This is how edited files are verified.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { editLines, withDirective, without } from '../../../model/topology/editProcess.ts';
import type { Pod } from '../../../model/topology/platform.ts';
import { withCopies } from '../../../model/topology/sparePods.ts';
import { type ProcessSpec, type Topology, directiveOf, passwordOf } from '../../../model/topology/topology.ts';
import { applyPlacement } from '../deployment/placement.ts';
import { dataNodesOf, isPod, replicasOf, sentinelsOf, serviceOf } from '../roles.ts';
import { type Fix, directiveOfFix, monitoredNames, placementText, sentinelOptionOf } from './fix.ts';

/**
 * Returns the topology with the fix applied, or null if information is missing, such as the image and settings for a
 * first sentinel.
 */
export const applyFix = (topology: Topology, fix: Fix): Topology | null => {
  const [nodes, sentinels] = [dataNodesOf(topology), sentinelsOf(topology)];
  const inPods = (meant: readonly ProcessSpec[], edit: (pod: Pod) => Pod): Topology => ({
    ...topology,
    machines: topology.machines.map((one) =>
      one.pod !== undefined && meant.some(({ machine }) => machine === one.name) ? { ...one, pod: edit(one.pod) } : one,
    ),
  });
  const changed = {
    ...topology,
    processes: topology.processes.map((process) => inProcess(process, fix, topology)),
    ...(topology.proxies !== undefined && {
      proxies: topology.proxies.map((proxy) => inProcess(proxy, fix, topology)),
    }),
  };
  switch (fix.kind) {
    case 'sentinels':
      return grown(changed, sentinels, fix.count);
    case 'replicas':
      return grown(topology, replicasOf(topology), fix.count);
    case 'password':
      return hasOwnClients(topology) ? null : changed;
    case 'apart':
      return inPods(sentinels, (pod) => (pod.mayShare === true ? without(pod, 'mayShare') : pod));
    case 'volume': {
      const claiming = nodes.filter(({ persistentData }) => !persistentData);
      const { machines } = inPods(claiming, (pod) => (pod.inDeployment === true ? { ...pod, holdsVolume: true } : pod));
      return { ...changed, machines };
    }
    case 'recreate':
      return inPods(nodes, (pod) =>
        (pod.update?.surgeMax ?? 0) > 0 ? { ...pod, update: { strategy: 'recreate' } } : pod,
      );
    case 'budget':
      return inPods(sentinels, (pod) => ({ ...pod, awayMax: fix.away }));
    case 'grace':
      return nodes.some((node) => isPod(topology, node))
        ? inPods(nodes, (pod) => ({ ...pod, graceMs: fix.seconds * MS_PER_SECOND }))
        : changed;
    case 'minReady':
      return inPods(nodes, (pod) => ({
        ...pod,
        update: { ...(pod.update ?? { strategy: 'rolling' }), minReadyMs: fix.seconds * MS_PER_SECOND },
      }));
    case 'place':
      // A placement cannot move pods that their manifests pin to a node.
      return topology.machines.some(({ pod }) => pod?.isPinned === true)
        ? null
        : applyPlacement(topology, placementText(fix), 'placement');
    default:
      return changed;
  }
};

const grown = (topology: Topology, servers: readonly ProcessSpec[], count: number): Topology | null => {
  const last = servers.at(-1);
  if (last === undefined) return null;
  return servers.length >= count ? topology : withCopies(topology, last, count - servers.length);
};

/** Whether a proxy, an operator, a hook or a start script would need a new password too. */
const hasOwnClients = ({ proxies, operator, processes }: Topology): boolean =>
  proxies !== undefined ||
  operator !== undefined ||
  processes.some(
    ({ preStop, entrypoint }) => preStop !== undefined || /(?:redis|valkey)-cli/.test(JSON.stringify(entrypoint ?? '')),
  );

const inProcess = (process: ProcessSpec, fix: Fix, topology: Topology): ProcessSpec => {
  if (fix.kind === 'restart') return process.restart === 'no' ? { ...process, restart: 'unless-stopped' } : process;
  if (fix.kind === 'resolver' && fix.services.includes(serviceOf(process)))
    return { ...process, dockerDns: { ...process.dockerDns, forwards: 'dotted' } };
  if (process.kind === 'proxy') return process;
  return process.kind === 'sentinel' ? inSentinel(process, fix) : inDataNode(process, fix, topology);
};

const inSentinel = (sentinel: ProcessSpec, fix: Fix): ProcessSpec => {
  if (fix.kind === 'quorum' || fix.kind === 'sentinels')
    return editLines(sentinel, (lines) =>
      lines.map((words) =>
        words[1]?.toLowerCase() === 'monitor' ? [...words.slice(0, -1), String(fix.quorum)] : words,
      ),
    );
  const option = sentinelOptionOf(fix);
  if (option === null || (fix.kind === 'password' && sentinel.directives.some(([, name]) => name === option.name)))
    return sentinel;
  return monitoredNames([sentinel]).reduce(
    (changed, name) => withDirective(changed, ['sentinel', option.name, name], [option.value]),
    sentinel,
  );
};

const inDataNode = (node: ProcessSpec, fix: Fix, topology: Topology): ProcessSpec => {
  const [words, password] = [directiveOfFix(fix), passwordOf(node)];
  // The number of words that identify the setting: two for `client-output-buffer-limit replica`, otherwise one.
  const named = (words?.length ?? 0) > 2 ? 2 : 1;
  if (words !== null) return withDirective(node, words.slice(0, named), words.slice(named));
  switch (fix.kind) {
    case 'volume':
      return node.persistentData || isScaled(node, topology)
        ? node
        : { ...without(node, 'dataDirectory'), persistentData: true };
    case 'password':
      return password === null
        ? withDirective(withDirective(node, ['requirepass'], [fix.password]), ['masterauth'], [fix.password])
        : node;
    case 'exec':
      return without(node, 'wrapper');
    case 'masterauth':
      return password === null || (directiveOf(node, 'masterauth')?.[0] ?? '') !== ''
        ? node
        : withDirective(node, ['masterauth'], [password]);
    case 'liveness': {
      const name = fix.probe ?? 'liveness';
      const probe = node.probes?.[name];
      return probe ? { ...node, probes: { ...node.probes, [name]: { ...probe, failures: fix.failures } } } : node;
    }
    case 'memory':
      return node.memoryBytesMax === undefined ? node : { ...node, memoryBytesMax: fix.bytes };
    case 'grace':
      return { ...node, graceMs: fix.seconds * MS_PER_SECOND };
    default:
      return node;
  }
};

/**
 * Whether a node's Compose service has several containers. They would share a volume and overwrite each other's files.
 */
const isScaled = (node: ProcessSpec, topology: Topology): boolean =>
  !isPod(topology, node) && dataNodesOf(topology).some((other) => other !== node && other.origin === node.origin);
