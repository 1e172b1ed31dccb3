/** The scenarios that exist only to test the claims about a single node and about replication. */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { at, client, command, kill, partition, point, promote, start, threeClients } from '../../authoring/plan.ts';

const REPLICATION = { file: 'replication.compose.yaml' } as const;
/** A workload without clients, so that the plan makes the only writes. */
const NO_CLIENTS = { clients: [], probes: [] } as const;

/** Kills the only node of a Compose deployment that has no restart policy. */
export const oneNodeDies: Scenario = {
  name: 'claims/one-node-dies',
  teaches: 'When a single node dies, there is no replica to take over and nothing restarts it.',
  topology: { file: 'standalone.compose.yaml' },
  workload: threeClients('redis:6379'),
  plan: [command(at(15_000), 'redis', 'INFO', 'replication'), kill(at(20_000), 'redis')],
  durationMs: 60_000,
  settlingMs: 10_000,
  expects: { verdicts: { 'service-restored': 'violated' }, downtimeMs: { min: 45_000 } },
};

/** Writes a key before and after the link to the first replica is cut, and reads it from both replicas each time. */
export const readFromReplicas: Scenario = {
  name: 'claims/read-from-replicas',
  teaches: 'A write can be read from a replica as soon as it arrives there; a partitioned replica returns stale data.',
  topology: REPLICATION,
  workload: threeClients('redis-main:6379'),
  plan: [
    command(at(10_000), 'redis-main', 'SET', 'greeting', 'hello'),
    command(at(10_500), 'redis-replica-1', 'GET', 'greeting'),
    command(at(10_500), 'redis-replica-2', 'GET', 'greeting'),
    partition(at(15_000), [['redis-main'], ['redis-replica-1']], 15_000),
    command(at(16_000), 'redis-main', 'SET', 'greeting', 'goodbye'),
    command(at(16_500), 'redis-replica-1', 'GET', 'greeting'),
    command(at(16_500), 'redis-replica-2', 'GET', 'greeting'),
  ],
  durationMs: 35_000,
  settlingMs: 40_000,
  expects: { verdicts: { 'service-restored': 'holds' }, lost: { max: 0 } },
};

/** Leaves the deployment without a primary for two minutes, until an operator promotes a replica and updates DNS. */
export const nobodyPromotes: Scenario = {
  name: 'claims/nobody-promotes',
  teaches:
    'Without Sentinel there is no automatic failover: no replica is promoted for two minutes, until an operator does it.',
  topology: REPLICATION,
  workload: {
    clients: [client('C1', 'setAdd', { server: 'redis-main:6379' })],
    probes: [{ name: 'P1', zone: 'zone-a', server: 'redis-main:6379' }],
  },
  plan: [
    kill(at(15_000), 'redis-main'),
    promote(at(135_000), 'redis-replica-1'),
    point(at(135_500), 'redis-main', 'redis-replica-1'),
  ],
  durationMs: 150_000,
  settlingMs: 20_000,
  expects: { verdicts: { 'service-restored': 'holds' }, downtimeMs: { min: 119_000, max: 125_000 } },
};

/** Reads the replication offset before and after a single write, and again after the primary restarts. */
export const offsetMoves: Scenario = {
  name: 'claims/offset-moves',
  teaches:
    'The offset counts the bytes of the replication stream: a write advances it, and restarting the primary resets it.',
  topology: REPLICATION,
  workload: NO_CLIENTS,
  plan: [
    command(at(11_000), 'redis-main', 'INFO', 'replication'),
    command(at(12_000), 'redis-main', 'SET', 'k', 'v'),
    command(at(13_000), 'redis-main', 'INFO', 'replication'),
    command(at(13_500), 'redis-replica-1', 'INFO', 'replication'),
    kill(at(21_000), 'redis-main'),
    start(at(22_000), 'redis-main'),
    command(at(22_500), 'redis-main', 'INFO', 'replication'),
  ],
  durationMs: 40_000,
  settlingMs: 20_000,
  // There are no clients: the only writes are the operator's.
  expects: { verdicts: { 'clients-served': 'violated' } },
};
