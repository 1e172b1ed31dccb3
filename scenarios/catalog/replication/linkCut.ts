/**
 * A replica is partitioned for longer than `repl-timeout` (60 s), so both sides drop the link. It reconnects with a
 * partial resync, because the backlog still holds what it missed. A shorter partition would need no resync: TCP would
 * retransmit on the old connection.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { everythingHolds } from '../../authoring/expectations.ts';
import { at, partition, threeClients } from '../../authoring/plan.ts';

export const linkCut: Scenario = {
  name: 'replication/link-cut',
  teaches:
    'A replica partitioned for longer than repl-timeout does a partial resync: same ID, smaller offset, and only the missing bytes are sent.',
  topology: { file: 'replication.compose.yaml' },
  workload: threeClients('redis-main:6379'),
  plan: [
    partition(at(15_000), [['redis-replica-1'], ['redis-main', 'redis-replica-2', 'C1', 'C2', 'C3', 'P1']], 75_000),
  ],
  durationMs: 120_000,
  settlingMs: 30_000,
  expects: { verdicts: everythingHolds, lost: { max: 0 }, downtimeMs: { max: 0 } },
};
