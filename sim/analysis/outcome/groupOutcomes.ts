/** Counts loss and downtime separately for each independent group of servers, by the rules of the whole deployment. */
import type { LedgerReport } from '../../model/report.ts';
import type { GroupOutcome } from '../../model/results/outcome.ts';
import { type AvailabilityEvidence, availabilityOf } from './availability.ts';
import { type LossEvidence, dataLossOf } from './dataLoss.ts';
import type { FinishedRun } from './evidence.ts';

export const groupOutcomesOf = (
  { world: { groups, history, observers } }: FinishedRun,
  { lostWrites }: LedgerReport,
  loss: LossEvidence,
  service: AvailabilityEvidence,
): readonly GroupOutcome[] =>
  groups.all.map((group) => {
    const { ledger } = observers;
    const isOwn = (node: string | undefined): boolean => groups.of(node ?? null) === group;
    const acknowledged = history.operations.filter(
      (operation) => operation.outcome === 'ok' && isOwn(ledger.write(operation)?.executedBy.name),
    );
    const counts = {
      acknowledged: acknowledged.length,
      lost: lostWrites.filter(({ node }) => isOwn(node)).length,
      unknown: acknowledged.filter((operation) => ledger.unknown.has(operation)).length,
    };
    const writes = loss.writes.filter(({ executed }) => isOwn(executed?.executedBy.name));
    const probes = service.probes.filter(({ name }) => group.probes.some(({ spec }) => spec.name === name));
    return {
      name: group.name,
      nodes: group.views.map(({ name }) => name),
      acknowledged: counts.acknowledged,
      data: dataLossOf({ ...loss, ledger: counts, writes, loading: (loss.loading ?? []).filter(isOwn) }),
      downtime: availabilityOf({ ...service, probes, clients: [], apps: [] }).downtime,
    };
  });
