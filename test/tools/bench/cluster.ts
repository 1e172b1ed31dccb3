/**
 * Benchmarks simulated clusters: 60 seconds of a typical deployment, a cluster of 100 nodes, and the cost of one bus
 * message with 100 nodes compared with six.
 *
 * Invariant: in the compared clusters, each node receives about the same number of messages per second (the node
 * timeouts are tuned for this), so timers cost the same in both. The nodes are primaries without clients, so every TCP
 * segment is a bus message.
 */
import { hundredNodes } from '../../../scenarios/catalog/cluster/hundredNodes.ts';
import { clusterClients } from '../../../scenarios/catalog/cluster/deployment.ts';
import { readerIn } from '../../../scenarios/node/io/files.ts';
import { resolve } from '../../../scenarios/index.ts';
import { clusterTopology } from '../../../scenarios/authoring/topologies.ts';
import type { ResolvedScenario, Scenario } from '../../../sim/index.ts';
import { micros } from '../../../engine/index.ts';
import { NO_ENGINE_BUGS } from '../../../sim/world/machine/serverProgram.ts';
import { World } from '../../../sim/run/world.ts';
import { type Progress, type ScenarioRow, measure } from './scenario.ts';
import type { BenchRow } from './server.ts';

const CLUSTER_MS = 60_000;
const CLIENTS = 3;
/** The target for 100 nodes: the simulation must be faster than real time. */
const HUNDRED_TARGET = 1;

const deployment: Scenario = {
  name: 'bench/cluster',
  teaches: '',
  topology: { file: 'cluster.compose.yaml' },
  workload: { clients: [], probes: [] },
  plan: [],
  durationMs: CLUSTER_MS,
  settlingMs: 0,
  expects: { verdicts: {} },
};

/** Benchmarks a cluster with three clients at 10 operations per second, and a probe for each slot range. */
export const clusterBench = (onProgress: Progress): Promise<ScenarioRow> => {
  const { topology } = resolve(deployment, readerIn(null));
  const { clients, probes } = clusterClients(topology);
  const workload = { clients: clients.slice(0, CLIENTS), probes };
  return measure('cluster 3+3, three clients', { ...deployment, topology, workload }, onProgress);
};

export const hundredNodesBench = async (onProgress: Progress): Promise<ScenarioRow> => ({
  ...(await measure('cluster of a hundred nodes', hundredNodes, onProgress)),
  target: HUNDRED_TARGET,
});

const FEW = 6;
const MANY = 100;
/** Node timeouts for the small and the large cluster, at which each node receives 20 to 25 messages per second. */
const FEW_TIMEOUT_MS = 800;
const MANY_TIMEOUT_MS = 6000;
const UNTIL_MADE_MS = 30_000;
const FEW_MS = 200_000;
const MANY_MS = 10_000;
const REPETITIONS = 3;
/** The maximum cost of a bus message in the large cluster, relative to the small one. */
const MESSAGE_TARGET = 1.5;
const MICROS_PER_MS = 1000;

/** Returns the real time that simulating one bus message takes, in microseconds. */
const messageCost = (primaries: number, nodeTimeoutMs: number, durationMs: number, seed: number): number => {
  const scenario: ResolvedScenario = {
    name: 'bench/bus',
    teaches: '',
    topology: clusterTopology({ primaries, replicasEach: 0, nodeTimeoutMs }),
    workload: { clients: [], probes: [] },
    plan: [],
    durationMs: UNTIL_MADE_MS + durationMs,
    settlingMs: 0,
    expects: { verdicts: {} },
  };
  const world = new World(scenario, seed, NO_ENGINE_BUGS, null);
  world.start();
  world.kernel.runUntil(micros(UNTIL_MADE_MS * MICROS_PER_MS));
  const before = world.kernel.eventCounts()['segment'] ?? 0;
  const started = performance.now();
  world.kernel.runUntil(micros((UNTIL_MADE_MS + durationMs) * MICROS_PER_MS));
  const spentMs = performance.now() - started;
  const messages = (world.kernel.eventCounts()['segment'] ?? 0) - before;
  return (spentMs * 1000) / messages;
};

/** Compares the cost of a bus message with six nodes, times `MESSAGE_TARGET` (`value`), and with 100 (`against`). */
export const busMessageBench = (onProgress: Progress): BenchRow => {
  const repetitions = [];
  for (let repetition = 0; repetition <= REPETITIONS; repetition++) {
    const few = messageCost(FEW, FEW_TIMEOUT_MS, FEW_MS, repetition + 1);
    const many = messageCost(MANY, MANY_TIMEOUT_MS, MANY_MS, repetition + 1);
    onProgress(`a message of the bus: ${few.toFixed(1)} µs among ${FEW} nodes, ${many.toFixed(1)} among ${MANY}`);
    if (repetition > 0)
      repetitions.push({ value: MESSAGE_TARGET * few, against: many, ratio: (MESSAGE_TARGET * few) / many });
  }
  const median = repetitions.sort((left, right) => left.ratio - right.ratio)[Math.floor(REPETITIONS / 2)];
  if (median === undefined) throw new Error('no repetition was measured');
  return { name: `bus message, ${MESSAGE_TARGET} x among ${FEW} / among ${MANY}`, unit: 'µs', target: 1, ...median };
};
