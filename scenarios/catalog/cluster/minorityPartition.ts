/**
 * A primary and half of the clients are partitioned from all other nodes. The primary accepts their writes for one node
 * timeout, then rejects them because it cannot reach a majority. At about that time, its replica is elected on the
 * other side. When the partition heals, the old primary becomes a replica of the new one, and the writes that it
 * accepted in isolation are lost.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { clusterHolds } from '../../authoring/expectations.ts';
import { at, partition } from '../../authoring/plan.ts';
import { clusterClients, threeAndThree } from './deployment.ts';

const PARTITION_AT_MS = 20_000;
const PARTITION_MS = 30_000;

/** `n1` is the only node in the minority zone. */
const topology = threeAndThree({ zones: ['minority', ...Array.from({ length: 5 }, () => 'majority')] });

/** The probes of a zone, one for each range of slots. */
const probesOf = (zone: string): readonly string[] => [1, 2, 3].map((range) => `P${range}-${zone}`);

export const minorityPartition: Scenario = {
  name: 'cluster/minority-partition',
  teaches:
    'A primary in a minority partition stops accepting writes after the node timeout; the writes it accepted until then are lost.',
  topology,
  workload: clusterClients(topology, ['minority', 'majority']),
  plan: [
    partition(
      at(PARTITION_AT_MS),
      [
        ['n1', 'C1', 'C3', ...probesOf('minority')],
        ['n2', 'n3', 'n4', 'n5', 'n6', 'C2', 'C4', ...probesOf('majority')],
      ],
      PARTITION_MS,
    ),
  ],
  durationMs: 65_000,
  settlingMs: 20_000,
  expects: {
    verdicts: { ...clusterHolds, 'minority-stops-writes': 'holds' },
    // Measured over 30 seeds: 38 to 49 writes lost. Two isolated clients write for 1.5 node timeouts, a third of it to
    // n1.
    lost: { min: 20, max: 70 },
    // Measured on the side of the majority: 7.0 to 10.0 s.
    downtimeMs: { min: 5500, max: 12_000 },
  },
};
