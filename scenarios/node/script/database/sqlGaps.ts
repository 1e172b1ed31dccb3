/** What a test that passes has not tried, because transactions never overlap. */
import { counted } from '../../sweep/sweepText.ts';
import { type Remark, notTried } from '../../sweep/remarks.ts';

export interface SqlGaps {
  /** The number of statements that have waited for the transaction of another connection. */
  readonly waits: number;
  /** The first write to Redis from a machine that had an open transaction. */
  readonly earlyWrite: string | null;
}

export const NO_GAPS: SqlGaps = { waits: 0, earlyWrite: null };

export const addGaps = (left: SqlGaps, right: SqlGaps): SqlGaps => ({
  waits: left.waits + right.waits,
  earlyWrite: left.earlyWrite ?? right.earlyWrite,
});

export const untriedSql = ({ waits, earlyWrite }: SqlGaps): readonly Remark[] =>
  [
    waits === 0
      ? []
      : `${counted(waits, 'race')} in SQL, where a statement waited for the transaction of another connection`,
    earlyWrite === null
      ? []
      : `a reader between ${earlyWrite} and the COMMIT that follows it (on real PostgreSQL, it would see the write in Redis, but not the transaction's rows)`,
  ]
    .flat()
    .map(notTried);
