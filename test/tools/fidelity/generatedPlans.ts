/** Generates short fault plans from a seed, using only faults that can also be injected into real processes. */
import type { VersionName } from '../../../engine/index.ts';
import { RandomStreams } from '../../../sim/base/random/streams.ts';
import type { PlanEntry, Scenario } from '../../../sim/model/scenario.ts';
import { at, command, kill, partition, pause, start, terminate } from '../../../scenarios/authoring/plan.ts';
import { withVersions } from '../../../scenarios/authoring/topologies.ts';
import { clusterClients, threeAndThree } from '../../../scenarios/catalog/cluster/deployment.ts';
import { PERSISTED, clientsOf, sentinelDeployment } from '../../../scenarios/catalog/sentinel/deployment.ts';

const FIRST_FAULT_MS = 10_000;
/** The time between faults: long enough for a failover to finish, but within the timers that the failover starts. */
const BETWEEN_FAULTS_MS = 11_000;
/** The fault durations. Both are far from the 3 s failure timeout, so that no race decides the outcome. */
const DURATIONS_MS = [1000, 9000] as const;
const FAULTS_MAX = 2;
const TIMEOUT_MS = 3000;
const SETTLING_MS = 20_000;

type Fault = (atMs: number, node: string, forMs: number) => readonly PlanEntry[];

const FAULTS: readonly Fault[] = [
  (atMs, node) => [kill(at(atMs), node)],
  (atMs, node, forMs) => [kill(at(atMs), node), start(at(atMs + forMs), node)],
  (atMs, node) => [terminate(at(atMs), node)],
  (atMs, node, forMs) => [pause(at(atMs), node, forMs)],
  (atMs, node, forMs) => [partition(at(atMs), [[node], ['the others']], forMs)],
];

const manualFailover: Fault = (atMs, node) => [command(at(atMs), node, 'CLUSTER', 'FAILOVER')];

/** One or two faults on different nodes of a cluster (odd seeds) or a Sentinel deployment (even seeds). */
export const generatedPlan = (version: VersionName, seed: number): Scenario => {
  const stream = new RandomStreams(seed).named('differential');
  const isCluster = seed % 2 === 1;
  const topology = isCluster
    ? threeAndThree({ nodeTimeoutMs: TIMEOUT_MS, directives: PERSISTED })
    : sentinelDeployment({ replicas: 2, sentinels: 3, quorum: 2, placement: 'apart', directives: PERSISTED });
  const count = 1 + stream.below(FAULTS_MAX);
  // The first fault hits a primary, so that most plans cause a failover.
  const nodes = ['n1', stream.pick(isCluster ? ['n2', 'n5', 'n6'] : ['n2', 'n3'])];
  const plan = nodes.slice(0, count).flatMap((node, index) => {
    const faults = isCluster && node === 'n6' ? [...FAULTS, manualFailover] : FAULTS;
    const atMs = FIRST_FAULT_MS + index * BETWEEN_FAULTS_MS + stream.below(1000);
    return stream.pick(faults)(atMs, node, stream.pick(DURATIONS_MS));
  });
  return {
    name: `generated-${version}-${seed}`,
    teaches: '',
    topology: withVersions(topology, version),
    workload: isCluster ? clusterClients(topology) : clientsOf(topology),
    plan,
    durationMs: FIRST_FAULT_MS + (count + 1) * BETWEEN_FAULTS_MS,
    settlingMs: SETTLING_MS,
    expects: { verdicts: {} },
  };
};
