/**
 * The elected leader dies before it has done anything. Nobody takes over at once: who voted for it waits for twice
 * `failover-timeout` before it tries by itself. With the 18 s of the Compose file that is more than half a minute
 * without a primary, and with Redis's own 180 s it would be six minutes.
 */
import type { Scenario } from '../../../sim/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { COMPOSE, composeClients } from './deployment.ts';

export const crashOfTheLeader: Scenario = {
  name: 'sentinel/crash-of-the-leader',
  teaches:
    'When the elected leader dies, another sentinel completes the failover, but only after twice failover-timeout.',
  topology: COMPOSE,
  workload: composeClients(),
  plan: [
    kill(at(20_000), 'redis-main'),
    kill({ after: { kind: 'note.leader' } }, 'the sentinel leader'),
    start(at(75_000), 'redis-main'),
  ],
  durationMs: 85_000,
  settlingMs: 45_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 0 },
    // Measured: 39.5 to 41.1 s: 3 s until the vote, and twice 18 s from there, plus up to a second that is drawn.
    unavailableMs: { min: 38_000, max: 46_000 },
  },
};
