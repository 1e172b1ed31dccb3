/**
 * The elected leader dies before it acts. The sentinels that voted for it wait twice `failover-timeout` before they
 * start another failover. With the Compose file's 18 s, there is no primary for over half a minute; with Redis's
 * default of 180 s, it would be six minutes.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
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
    // Measured: 39.5 to 41.1 s. That is 3 s until the vote, twice 18 s, and a random delay of up to a second.
    downtimeMs: { min: 38_000, max: 46_000 },
  },
};
