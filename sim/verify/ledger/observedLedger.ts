/**
 * The write ledger for real processes, of which only clients' answers are known: fates come from the final read alone.
 * The virtual world uses it too when the two are compared, so that both are measured alike.
 *
 * A member of a set survived if the set has it. Of a register only the last value can be seen. Writes that were sent
 * after the surviving write had been acknowledged are lost; all others are superseded (or were lost and then
 * overwritten, nobody can tell). A surviving write without an acknowledgement may have been executed at any time, since
 * a kernel goes on sending it long after its client gave up. Reasons cannot be seen, so no loss is explained, and none
 * is called a bug.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { type History, type Operation, describeOperation, isWaited } from '../../client/history.ts';
import { phrase } from '../../text/phrase.ts';
import type { LedgerReport, LostWrite } from '../../report.ts';
import type { FinalReadResult } from './finalRead.ts';
import { reportLoss } from './lossExplanation.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

type Fate = 'survived' | 'superseded' | 'lost' | 'unknown';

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
    const fate = fateOf(history, read, operation);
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

const fateOf = (
  history: History,
  { values, isPrimary }: Pick<FinalReadResult, 'values' | 'isPrimary'>,
  operation: Operation,
): Fate => {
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
