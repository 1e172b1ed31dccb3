/**
 * The write ledger for real processes, where only clients' replies are known and outcomes come from the final read. The
 * simulation also uses it when compared with real Redis, so that both are measured the same way.
 *
 * A set member survived if the set contains it. For a register (a key written with SET), only the last value is
 * visible: writes sent after the surviving write was acknowledged are lost, and all others count as superseded, though
 * they may have been lost before being overwritten. A surviving write with no acknowledgement may have been executed at
 * any time, since the kernel keeps retransmitting it after its client gives up. Causes are not observable, so no loss
 * is explained or reported as a bug.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { type History, type Operation, describeOperation, isWaited } from '../../world/client/history.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { LedgerReport, LostWrite } from '../../model/report.ts';
import type { FinalReadResult } from './finalRead.ts';
import { reportLoss } from './lossExplanation.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

type ObservedWriteOutcome = 'survived' | 'superseded' | 'lost' | 'unknown';

export const observedLedger = (history: History, read: Pick<FinalReadResult, 'values' | 'isPrimary'>): LedgerReport => {
  const counts = {
    acknowledged: 0,
    survived: 0,
    superseded: 0,
    lost: 0,
    unknown: 0,
    unacknowledged: 0,
    unacknowledgedEffective: 0,
  };
  const waited = { acknowledged: 0, lost: 0 };
  const lostWrites: LostWrite[] = [];
  for (const operation of history.operations) {
    const fate = outcomeOf(history, read, operation);
    if (operation.outcome !== 'ok') {
      counts.unacknowledged++;
      if (fate === 'survived') counts.unacknowledgedEffective++;
      continue;
    }
    counts.acknowledged++;
    counts[fate]++;
    if (isWaited(operation)) waited.acknowledged++;
    if (fate !== 'lost') continue;
    if (isWaited(operation)) waited.lost++;
    lostWrites.push(lostWrite(operation));
  }
  return { ...counts, permitted: counts.lost, bugs: 0, waited, lostWrites };
};

const outcomeOf = (
  history: History,
  { values, isPrimary }: Pick<FinalReadResult, 'values' | 'isPrimary'>,
  operation: Operation,
): ObservedWriteOutcome => {
  const value = values.get(operation.key);
  if (!isPrimary || value === undefined) return 'unknown';
  if (value instanceof Set) return value.has(operation.token) ? 'survived' : 'lost';
  if (value === operation.token) return 'survived';
  const last = value === null ? undefined : history.find(value as Bytes);
  if (last === undefined) return 'lost';
  const executedBy = last.outcome === 'ok' ? (last.completedAt ?? Infinity) : Infinity;
  return operation.invokedAt <= executedBy ? 'superseded' : 'lost';
};

const lostWrite = (operation: Operation): LostWrite => ({
  client: operation.client,
  operation: describeOperation(operation),
  acknowledgedBy: operation.acknowledgedBy,
  invokedMs: operation.invokedAt / MICROS_PER_MS,
  acknowledgedMs: (operation.completedAt ?? 0) / MICROS_PER_MS,
  position: null,
  ...reportLoss({ permitted: true, cause: phrase('cause.unseen'), chain: [] }),
});
