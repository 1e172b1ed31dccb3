/** Finding rules for clusters: the number of primaries and replicas, their placement, and the node timeout. */
import { said } from '../../../engine/core/said.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import { type ProcessSpec, type Topology, hostOf } from '../../../sim/model/topology/topology.ts';
import type { FindingRule } from './finding.ts';
import {
  WITHOUT_FAILOVER,
  caseProof,
  powerOffProof,
  originsOf,
  placementFix,
  primaryOff,
  separateHostsFix,
  zoneOf,
} from './proofs.ts';
import { clusterPrimariesOf } from '../../../sim/inputs/importers/roles.ts';
import { HARM } from '../summary/harms.ts';
import { isSplitBrain } from './harm.ts';
import { nodeTimeoutMsOf } from '../caseScenario.ts';

const PRIMARIES_WANTED = 3;

/** Returns the host or zone with the most primaries, and those primaries. */
const mostCrowdedLocation = (
  topology: Topology,
  locationOf: (process: ProcessSpec) => string,
): { readonly place: string; readonly there: readonly ProcessSpec[] } => {
  const primaries = clusterPrimariesOf(topology);
  const places = [...new Set(primaries.map(locationOf))].map((place) => ({
    place,
    there: primaries.filter((process) => locationOf(process) === place),
  }));
  return places.sort((left, right) => right.there.length - left.there.length)[0] ?? { place: '', there: [] };
};

const isHalf = (count: number, of: number): boolean => count * 2 >= of;

/** With only one or two primaries, no majority remains after one fails. */
const tooFewPrimaries: FindingRule = {
  id: 'cluster-without-spare-majority',
  severity: 'high',
  meaning: 'The cluster has fewer than three primaries. If one fails, no majority can elect a replacement.',
  fix: 'Manually: run at least three primaries on separate machines, each with a replica.',
  lacks: 'redis',
  suspect: (topology) => {
    const primaries = clusterPrimariesOf(topology);
    const [first] = primaries;
    if (first === undefined || primaries.length >= PRIMARIES_WANTED) return null;
    return {
      says: said`the cluster has only ${primaries.length} {0|primary|primaries}: if one fails, there is no majority left to elect a replacement`,
      where: originsOf(primaries),
      proof: primaryOff,
      mend: null,
      advice: said`run at least three primaries on separate machines, each with a replica`,
    };
  },
};

const noReplicas: FindingRule = {
  id: 'cluster-without-replicas',
  severity: 'medium',
  meaning: 'The cluster has no replicas, so the slots of a failed primary are unavailable until it returns.',
  fix: 'Manually: give each primary a replica on another machine.',
  lacks: 'redis',
  suspect: (topology) => {
    const primaries = clusterPrimariesOf(topology);
    const [first] = primaries;
    if (first === undefined || topology.cluster?.replicas !== 0) return null;
    return {
      says: said`the cluster has no replicas: if a primary fails, its slots are unavailable until it returns`,
      where: originsOf(primaries),
      ...WITHOUT_FAILOVER,
      mend: null,
      advice: said`give each primary a replica on another machine: --cluster-replicas 1`,
    };
  },
};

const crowdedMachine: FindingRule = {
  id: 'primaries-share-a-machine',
  severity: 'high',
  meaning: 'So many primaries are on one machine that no majority remains if it fails.',
  fix: 'Put the primaries on separate machines.',
  suspect: (topology) => {
    const primaries = clusterPrimariesOf(topology);
    const { place, there } = mostCrowdedLocation(topology, (process) => hostOf(topology, process));
    if (primaries.length < PRIMARIES_WANTED || !isHalf(there.length, primaries.length)) return null;
    return {
      says: said`${there.length} of ${primaries.length} primaries are on machine ${place}: if it fails, the remaining primaries are not a majority`,
      where: originsOf(there),
      control: caseProof({ component: there[0]?.name, fault: 'pause' }),
      mend: separateHostsFix(topology, there),
      // Power off the host of the first of these primaries. Look that host up in the topology under test, since the fix
      // may have moved the primary.
      proof: powerOffProof((one) =>
        one.processes.filter(({ name }) => name === there[0]?.name).map((process) => hostOf(one, process)),
      ),
    };
  },
};

const crowdedZone: FindingRule = {
  id: 'primaries-in-one-zone',
  severity: 'high',
  meaning: 'So many primaries are in one zone that no majority remains if it fails.',
  fix: 'Spread the primaries over the zones.',
  suspect: (topology) => {
    const primaries = clusterPrimariesOf(topology);
    const zones = [...new Set(topology.machines.map(({ zone }) => zone))];
    const { place, there } = mostCrowdedLocation(topology, (process) => zoneOf(topology, process));
    if (
      primaries.length < PRIMARIES_WANTED ||
      zones.length < PRIMARIES_WANTED ||
      !isHalf(there.length, primaries.length)
    )
      return null;
    return {
      says: said`${there.length} of ${primaries.length} primaries are in ${place}: if that zone fails, the remaining primaries are not a majority, and replicas cannot vote`,
      where: originsOf(there),
      proof: caseProof({ component: place, fault: 'power' }),
      control: caseProof({ component: there[0]?.name, fault: 'pause' }),
      mend: spread(topology, zones),
    };
  },
};

/** Returns a fix that assigns hosts to zones round-robin, in cluster creation order: primaries, then replicas. */
const spread = (topology: Topology, zones: readonly string[]): Fix => {
  const created = (topology.cluster?.create ?? []).flatMap((name) =>
    topology.processes.filter((process) => process.name === name),
  );
  const hosts = [...new Set(created.map((process) => hostOf(topology, process)))];
  return placementFix(topology, (process) => {
    const host = hostOf(topology, process);
    return { host, zone: zones[Math.max(0, hosts.indexOf(host)) % zones.length] ?? '' };
  });
};

const NODE_TIMEOUT_MS_WANTED = 5000;

const slowTimeout: FindingRule = {
  id: 'node-timeout-too-long',
  severity: 'low',
  meaning: 'The cluster waits so long before it reacts to a failed primary that the outage is needlessly long.',
  fix: `Set \`cluster-node-timeout\` to ${NODE_TIMEOUT_MS_WANTED}.`,
  suspect: (topology) => {
    const ms = nodeTimeoutMsOf(topology);
    if ((topology.cluster?.replicas ?? 0) === 0 || ms <= NODE_TIMEOUT_MS_WANTED) return null;
    return {
      says: said`cluster-node-timeout is ${ms}: a failover begins only after that time`,
      where: originsOf(topology.processes),
      mayCause: (harm) => harm.level < HARM.outage || isSplitBrain(harm),
      mend: { kind: 'directive', words: ['cluster-node-timeout', String(NODE_TIMEOUT_MS_WANTED)] },
    };
  },
};

export const CLUSTER_RULES: readonly FindingRule[] = [
  tooFewPrimaries,
  noReplicas,
  crowdedMachine,
  crowdedZone,
  slowTimeout,
];
