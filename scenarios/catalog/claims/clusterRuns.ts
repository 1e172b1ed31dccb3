/** The scenarios that exist only to test the claims about Cluster. */
import type { ProbeSpec, Scenario, WorkloadSpec } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { clusterClients, threeAndThree } from '../cluster/deployment.ts';
import { at, command, kill, start } from '../../authoring/plan.ts';

/** Returns a workload that probes each slot range from its own zone, named after the range. n1 owns `range-1`. */
const byRange = (topology: Topology): WorkloadSpec => {
  const { clients, probes } = clusterClients(topology);
  return { clients, probes: probes.map((probe, index): ProbeSpec => ({ ...probe, zone: `range-${index + 1}` })) };
};

const primaryDies = (name: string, coverage: 'yes' | 'no', teaches: string): Scenario => {
  const topology = threeAndThree({ directives: [['cluster-require-full-coverage', coverage]] });
  return {
    name,
    teaches,
    topology,
    workload: byRange(topology),
    plan: [kill(at(20_000), 'n1')],
    durationMs: 40_000,
    settlingMs: 20_000,
    expects: { verdicts: { 'service-restored': 'holds' } },
  };
};

export const dyingFullCoverage: Scenario = primaryDies(
  'claims/dying-full-coverage',
  'yes',
  'By default, all slots are unavailable between the failure of a primary and the election of its replica.',
);

export const dyingPartialCoverage: Scenario = primaryDies(
  'claims/dying-partial-coverage',
  'no',
  "Without full coverage, only the dead primary's slots are unavailable until its replica is elected.",
);

const persisted = threeAndThree({ directives: [['appendonly', 'yes']] });

const comesBack = (name: string, afterMs: number, teaches: string): Scenario => ({
  name,
  teaches,
  topology: persisted,
  workload: clusterClients(persisted),
  plan: [kill(at(20_000), 'n1'), start(at(20_000 + afterMs), 'n1')],
  durationMs: 50_000,
  settlingMs: 20_000,
  expects: { verdicts: { 'service-restored': 'holds' } },
});

export const primaryComesBackLate: Scenario = comesBack(
  'claims/primary-comes-back-late',
  20_000,
  'A primary whose slots were taken over rejoins as a replica of the new owner.',
);

export const primaryComesBackSoon: Scenario = comesBack(
  'claims/primary-comes-back-soon',
  1500,
  'A primary that restarts before a replacement is elected remains the primary.',
);

const asked = threeAndThree();
/** A key in slot 12182, which is in the third slot range and belongs to n3. */
const KEY = 'foo';

/** Queries a cluster's state while it is healthy, and again after the first shard loses its primary and replica. */
export const clusterInfo: Scenario = {
  name: 'claims/cluster-info',
  teaches:
    'What a cluster reports about its state, its ports and keys that another node serves, both when healthy and when slots are down.',
  topology: asked,
  workload: { clients: [], probes: [] },
  plan: [
    command(at(25_000), 'n2', 'CLUSTER', 'INFO'),
    command(at(25_000), 'n2', 'CLUSTER', 'NODES'),
    command(at(25_000), 'n2', 'CLUSTER', 'KEYSLOT', KEY),
    command(at(26_000), 'n1', 'SET', KEY, 'bar'),
    command(at(26_500), 'n3', 'SET', KEY, 'bar'),
    command(at(27_000), 'n1', 'GET', KEY),
    command(at(27_500), 'n3', 'GET', KEY),
    kill(at(30_000), 'n1'),
    kill(at(30_000), 'n5'),
    command(at(45_000), 'n2', 'CLUSTER', 'INFO'),
  ],
  durationMs: 50_000,
  settlingMs: 5000,
  // n1 does not own the key, so it replies MOVED to both SET and GET.
  expects: { verdicts: { 'clients-served': 'violated' }, refused: { min: 2, max: 2 } },
};
