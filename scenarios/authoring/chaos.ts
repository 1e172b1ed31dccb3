/**
 * Settings shared by the chaos scenarios, in which each seed generates its own plan (`sim/fault/expandPlan.ts`). For
 * any plan, no guarantee may be broken and every loss must be explained. If the deployment is still unavailable at the
 * end, or its nodes still disagree, the simulator must prove that it could not have recovered.
 */
import type { Scenario, Verdict } from '../../sim/model/scenario.ts';

const VERDICTS: Readonly<Record<string, Verdict>> = { 'stall-is-excusable': 'holds' };

/**
 * Scenario settings for one minute of random faults, followed by enough recovery time for a 30 s TILT period or a
 * retried failover.
 */
export const CHAOS: Pick<Scenario, 'plan' | 'durationMs' | 'settlingMs' | 'expects'> = {
  plan: { generate: 'chaos' },
  durationMs: 60_000,
  settlingMs: 90_000,
  expects: { verdicts: VERDICTS },
};
