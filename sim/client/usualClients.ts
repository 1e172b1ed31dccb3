/**
 * The clients that fit a deployment, whatever it is: they ask its sentinels, know its cluster, or go where its primary
 * is. Three or four that write, in the zones in turn, and in each zone a probe for each range of slots.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import type { ClientSpec, Locator, ProbeSpec, WorkloadKind, WorkloadSpec } from '../scenario.ts';
import { clusterPlaces, rangeKeys } from '../topology/clusterSetup.ts';
import { serviceWay } from '../topology/serviceWay.ts';
import { type Topology, passwordOf } from '../topology/topology.ts';

/** What holds of a client where nothing else is said. */
export const CLIENT_DEFAULTS = { kind: 'setAdd', zone: 'zone-a', operationsPerSecond: 10, timeoutMs: 1000 } as const;

/**
 * Throws `ScenarioError` for a deployment whose clients would not know where to go. `zones` are where clients are; not
 * empty.
 */
export const clientsFor = (topology: Topology, zones: readonly string[]): WorkloadSpec => {
  if (topology.cluster !== undefined) return clusterClients(topology, zones);
  const locator = locatorOf(topology);
  return {
    clients: (['setAdd', 'setAdd', 'register'] as const).map((kind, index) => clientIn(zones, index, kind, locator)),
    probes: zones.map((zone, index) => ({ name: `P${index + 1}`, zone, ...locator })),
  };
};

const clientIn = (
  zones: readonly string[],
  index: number,
  kind: WorkloadKind,
  more: Locator & Pick<ClientSpec, 'keys'>,
): ClientSpec => ({
  ...CLIENT_DEFAULTS,
  name: `C${index + 1}`,
  kind,
  zone: zones[index % zones.length] ?? CLIENT_DEFAULTS.zone,
  ...more,
});

/** Throws `ScenarioError` where nobody could say which service is meant. */
export const locatorOf = (topology: Topology): Locator => {
  const way = serviceWay(topology);
  if (way instanceof ScenarioError) throw way;
  return way;
};

/** The zones of a deployment's machines, in their order. */
export const zonesOf = ({ machines }: Topology): readonly string[] => [...new Set(machines.map(({ zone }) => zone))];

/** What clients of the topology's cluster are told: all of its nodes. */
export const clusterLocator = (topology: Topology): Locator => {
  const cluster = { nodes: clusterPlaces(topology) };
  const password = topology.processes.map(passwordOf).find((known) => known !== null);
  return password === undefined || password === null ? { cluster } : { cluster, password };
};

/** Keys of a client that writes to all ranges. */
const KEYS = 12;

/** `C1` to `C4` in the zones in turn, and in each zone a probe for each range of slots: `P1-zone`, `P2-zone`, … */
export const clusterClients = (topology: Topology, zones: readonly string[] = [CLIENT_DEFAULTS.zone]): WorkloadSpec => {
  const locator = clusterLocator(topology);
  return {
    clients: (['setAdd', 'setAdd', 'register', 'register'] as const).map((kind, index) =>
      clientIn(zones, index, kind, { ...locator, keys: KEYS }),
    ),
    probes: zones.flatMap((zone) =>
      rangeKeys(topology).map((key, range): ProbeSpec => ({
        name: `P${range + 1}-${zone}`,
        zone,
        key: `probe:${key}:${zone}`,
        ...locator,
      })),
    ),
  };
};
