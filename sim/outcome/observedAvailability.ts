/**
 * Computes the downtime of a run on real servers, as defined in `availability.ts`, from the evidence available there. A
 * simulated run is measured in the same way when the two are compared.
 *
 * Only the final read shows that a write was discarded, and it cannot show that for a probe or an overwritten register.
 * A period of discarded writes therefore counts only if a client added members to a set during it.
 */
import { keySlot } from '../../engine/index.ts';
import { describeOperation } from '../client/history.ts';
import type { StepKindName } from '../text/stepKindName.ts';
import type { LedgerReport, StrikeReport } from '../report.ts';
import type { ResolvedScenario } from '../scenario.ts';
import { availabilityOf } from './availability.ts';
import type { Availability } from '../results/outcome.ts';
import { firstStepMsOf, partitionsOf } from './partitions.ts';
import { type WriteEvidence, servicesOf } from './services.ts';
import { covers } from './spans.ts';

/** The plan steps that terminate a server. Writes that only this server had count as data loss, not downtime. */
const TERMINATING_STEPS: readonly string[] = [
  'power',
  'kill',
  'terminate',
  'recreate',
  'newAddress',
  'stop',
  'deletePod',
] satisfies readonly StepKindName[];

export interface ObservedRun extends Pick<WriteEvidence, 'history' | 'probes'> {
  readonly ledger: LedgerReport;
  readonly strikes: readonly StrikeReport[];
}

export const observedAvailability = (
  { workload, topology, durationMs, settlingMs }: ResolvedScenario,
  { history, probes, ledger, strikes }: ObservedRun,
): Availability => {
  const endMs = durationMs + settlingMs;
  const partitions = partitionsOf(strikes);
  const lost = new Set(ledger.lostWrites.map(({ client, operation }) => `${client} ${operation}`));
  const lastEndingMs = Math.max(
    ...strikes.flatMap(({ entry, atMs, resolved }) =>
      atMs !== null && resolved !== null && TERMINATING_STEPS.includes(entry.do) ? [atMs] : [],
    ),
  );
  const services = servicesOf({
    history,
    probes,
    workload,
    firstStepMs: firstStepMsOf(strikes),
    endMs,
    shardOf: (key) => (topology.cluster === undefined ? null : keySlot(key)),
    isDiscarded: (operation, atMs) =>
      lost.has(`${operation.client} ${describeOperation(operation)}`) &&
      (atMs > lastEndingMs || partitions.some((partition) => covers(partition, atMs))),
    isProbeDiscarded: () => false,
  });
  return availabilityOf({ ...services, apps: [], partitions, targets: new Set(), repairMs: durationMs, endMs });
};
