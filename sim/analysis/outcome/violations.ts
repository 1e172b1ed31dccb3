/** Selects the invariant violations that show a problem beyond a run's downtime and lost redundancy. */
import type { RunReport, VerdictReport } from '../../model/report.ts';

const SERVICE_INVARIANTS: readonly string[] = ['clients-served', 'service-restored', 'stall-is-excusable'];
/**
 * The invariants that check a run's final state. They are expected to fail if the service or a replica is still down.
 */
const FINAL_STATE_INVARIANTS: readonly string[] = [
  'convergence',
  'one-writable-primary',
  'sentinels-agree',
  'slot-maps-agree',
];

/** Returns the violated invariants, except those that only restate the downtime or the lost redundancy. */
export const independentViolations = ({
  outcome,
  verdicts,
}: Pick<RunReport, 'outcome' | 'verdicts'>): readonly VerdictReport[] => {
  const { availability, redundancy } = outcome ?? {};
  const isUnsettled =
    (availability?.downtime.measured === true && availability.downtime.value.recovery === 'never') ||
    (redundancy?.measured === true && redundancy.value.state === 'degraded');
  const restating = [...SERVICE_INVARIANTS, ...(isUnsettled ? FINAL_STATE_INVARIANTS : [])];
  return verdicts.filter(
    ({ name, verdict, isSometimes }) => verdict === 'violated' && isSometimes !== true && !restating.includes(name),
  );
};
