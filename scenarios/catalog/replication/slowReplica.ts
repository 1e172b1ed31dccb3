/**
 * A paused replica stops reading. Once the kernel buffers hold 7 MB, the primary's output buffer grows until
 * `client-output-buffer-limit` disconnects the replica. It needs a full sync on its return unless the backlog still
 * holds what it missed. The two scenarios differ only in `repl-backlog-size`.
 *
 * The scenarios use a soft limit. Redis raises a hard limit to at least the backlog size, so a replica that exceeds it
 * has always missed more than the backlog holds.
 */
import type { PlanEntry, Scenario, WorkloadSpec } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, client, command, pause } from '../../authoring/plan.ts';

const server = 'redis-main:6379';

/** A workload that only overwrites keys, so the dataset stays small while the stream exceeds 1 MB a second. */
const workload: WorkloadSpec = {
  clients: [client('C1', 'register', { server, operationsPerSecond: 25, valueBytes: 48 * 1024 })],
  probes: [{ name: 'P1', zone: 'zone-a', server }],
};

const plan = (backlogSize: string): readonly PlanEntry[] => [
  command(at(1000), 'redis-main', 'CONFIG', 'SET', 'repl-backlog-size', backlogSize),
  command(at(1000), 'redis-main', 'CONFIG', 'SET', 'client-output-buffer-limit', 'replica 0 512kb 2'),
  pause(at(9000), 'redis-replica-1', 12_000),
];

export const slowReplicaDropped: Scenario = {
  name: 'replication/slow-replica-dropped',
  teaches:
    'A slow replica that exceeds its output buffer limit is disconnected; it has missed more than the backlog holds, so it needs a full sync.',
  topology: { file: 'replication.compose.yaml' },
  workload,
  plan: plan('1mb'),
  durationMs: 30_000,
  settlingMs: 15_000,
  expects: {
    verdicts: everythingHolds,
    lost: { max: 0 },
    downtimeMs: { max: 0 },
    // The two initial full syncs, and one for the disconnected replica.
    fullSyncs: { min: 3, max: 3 },
  },
};

export const slowReplicaResumes: Scenario = {
  ...slowReplicaDropped,
  name: 'replication/slow-replica-resumes',
  teaches:
    'The same slow replica with a large enough backlog: it is still disconnected, but recovers with a partial resync.',
  plan: plan('64mb'),
  expects: { ...slowReplicaDropped.expects, fullSyncs: { min: 2, max: 2 } },
};
