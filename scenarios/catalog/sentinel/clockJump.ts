/**
 * A sentinel that detects a clock jump distrusts its timers and enters TILT. For 30 s it starts no failover, and
 * reports the primary as up to other sentinels. If a majority of the sentinels is in TILT when the primary dies, the
 * failover is delayed until TILT ends.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';
import { sentinelsHold } from '../../authoring/expectations.ts';
import { at, clockJump, kill, start } from '../../authoring/plan.ts';
import { COMPOSE, composeClients } from './deployment.ts';

/** The size of the clock jump, far above the 2 s that trigger TILT. */
const JUMP_MS = 60_000;

export const clockJumpTilt: Scenario = {
  name: 'sentinel/clock-jump',
  teaches:
    'A clock jump puts a sentinel into TILT for 30 s: if the primary dies meanwhile, the failover is delayed until TILT ends.',
  topology: COMPOSE,
  workload: composeClients(),
  plan: [
    clockJump(at(20_000), 'a majority of the sentinels', JUMP_MS),
    kill(at(22_000), 'redis-main'),
    start(at(65_000), 'redis-main'),
  ],
  durationMs: 80_000,
  settlingMs: 45_000,
  expects: {
    verdicts: sentinelsHold,
    failovers: { min: 1, max: 1 },
    lost: { max: 0 },
    // Measured: 28.7 to 30.5 s, as 28 s of TILT remain at the kill. The upper bound allows for two more client retries.
    downtimeMs: { min: 28_000, max: 34_000 },
  },
};
