/**
 * Compares two clients in one failover. C1 asks the sentinels for the primary only at start-up; C2 asks before each
 * connection. The primary is killed, and restarts ten seconds later, after the failover. C1 reconnects and writes to it
 * until the sentinels demote it. Those writes are lost, and all of C1's later writes are rejected.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, kill, start } from '../../authoring/plan.ts';
import { COMPOSE, stubbornAndAsking } from './deployment.ts';

export const stubbornClient: Scenario = {
  name: 'sentinel/stubborn-client',
  teaches:
    "A client that never updates the primary's address loses its writes to the old primary, and then cannot write at all.",
  topology: COMPOSE,
  workload: stubbornAndAsking(),
  plan: [kill(at(20_000), 'redis-main'), start(at(30_000), 'redis-main')],
  durationMs: 60_000,
  settlingMs: 40_000,
  expects: {
    // The availability probe that keeps the old address, like C1, can never write again.
    verdicts: { ...sentinelsHold, 'service-restored': 'violated' },
    failovers: { min: 1, max: 1 },
    // Measured: 103 to 106 writes, all from C1: ten a second from the old primary's restart until its demotion.
    lost: { min: 80, max: 140 },
    // Measured: 4.3 to 4.6 s in the least affected zone, whose clients query the sentinels again.
    downtimeMs: { min: 60_000 },
  },
};
