/**
 * Computes the downtime of a run on real Redis servers, as defined in `availability.ts`, from what the clients
 * observed. A simulated run is measured in the same way when it is compared with a real one.
 *
 * On real servers, a discarded write is found only by reading the data back at the end. That does not work for a key
 * that is overwritten later, such as the key of an availability probe. A period of discarded writes therefore counts
 * only if a client added members to a set during that period.
 */
import { keySlot } from '../../../engine/index.ts';
import { describeOperation } from '../../world/client/history.ts';
import type { StepKindName } from '../../base/text/stepKindName.ts';
import type { LedgerReport, StrikeReport } from '../../model/report.ts';
import type { ResolvedScenario } from '../../model/scenario.ts';
import { availabilityOf } from './availability.ts';
import type { Availability } from '../../model/results/outcome.ts';
import { effectiveKindOf } from '../../fault/commandKind.ts';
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
      atMs !== null && resolved !== null && TERMINATING_STEPS.includes(effectiveKindOf(entry)) ? [atMs] : [],
    ),
  );
  const services = servicesOf({
    history,
    probes,
    workload,
    firstStepMs: firstStepMsOf(strikes),
    endMs,
    shardOf: ({ key }) => (topology.cluster === undefined ? null : keySlot(key)),
    isDiscarded: (operation, atMs) =>
      lost.has(`${operation.client} ${describeOperation(operation)}`) &&
      (atMs > lastEndingMs || partitions.some((partition) => covers(partition, atMs))),
    isProbeDiscarded: () => false,
  });
  return availabilityOf({ ...services, apps: [], partitions, targets: new Set(), repairMs: durationMs, endMs });
};
