/**
 * Decides whether expiry times can be compared exactly between nodes. Redis 6.2 replicates TTLs as durations, so its
 * replicas legitimately have different expiry times from their primary.
 */
import { replicatesAbsoluteExpiry, VERSION_NAMES } from '../../engine/index.ts';
import type { ExpandedScenario } from '../model/scenario.ts';

const INEXACT: readonly unknown[] = VERSION_NAMES.filter((name) => !replicatesAbsoluteExpiry(name));

/** Whether a key must have the same expiry time on all nodes, whichever versions they have during the run. */
export const hasExactExpiry = ({ topology, plan, workload }: ExpandedScenario): boolean =>
  workload.outside === undefined &&
  !topology.processes.some(({ version }) => INEXACT.includes(version)) &&
  !plan.some((entry) => entry.do === 'upgrade' && INEXACT.includes(entry.with?.['to']));
