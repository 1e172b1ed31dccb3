/** `--failover-delay`: how long a managed Redis service takes to point its endpoint at the new primary. */
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { withFailoverDelay } from '../../../sim/model/topology/managed.ts';
import { parseDnsTime } from './dnsFlags.ts';

/** Applies `--failover-delay`, and extends the run by any increase in the delay. Throws `ConfigError`. */
export const withDelay = (scenario: ResolvedScenario, text: string): ResolvedScenario => {
  const { topology, durationMs } = scenario;
  const delayMs = parseDnsTime(text, '--failover-delay');
  return {
    ...scenario,
    topology: withFailoverDelay(topology, delayMs),
    durationMs: durationMs + Math.max(0, delayMs - (topology.managed?.delayMs ?? 0)),
  };
};
