/** Keeps the SQL of a run, and selects what its failure shows. */
import type { SqlStatement } from '../../../../sim/model/results/testActions.ts';
import type { SentSql } from '../../postgres/clientConnection.ts';
import { shortSql, withoutValues } from '../../postgres/sqlText.ts';

/** The number of statements that are saved from before the failure, and from each side of a fault that it needs. */
const LAST_MAX = 200;
const NEAR_FAULT_MAX = 50;
const FAULTS_MAX = 4;

export class SqlLog {
  private readonly entries: { readonly server: string; readonly sql: SentSql }[] = [];

  add(server: string, sql: SentSql): void {
    this.entries.push({ server, sql });
  }

  save(endAt: number, faultsAt: readonly number[], redact: (text: string) => string): readonly SqlStatement[] {
    const all = this.entries.filter(
      ({ sql: { client, isDue, end, atMicros, waitedFor } }) =>
        client !== null && atMicros <= endAt && (end === null ? isDue || waitedFor !== undefined : end.result !== null),
    );
    const faults = faultsAt.slice(-FAULTS_MAX).map((at) => all.findLastIndex(({ sql }) => sql.atMicros <= at));
    return all
      .filter(
        (_, index) => index >= all.length - LAST_MAX || faults.some((one) => Math.abs(index - one) < NEAR_FAULT_MAX),
      )
      .map(({ server, sql: { client, text, atMicros, end, waitedFor } }) => ({
        at: atMicros,
        machine: client as string,
        server,
        ...(text !== null && { text: shortSql(redact(withoutValues(text))) }),
        ...(end !== null && end.atMicros <= endAt && { until: end.atMicros, result: redact(end.result as string) }),
        ...(typeof waitedFor === 'string' && { waitedFor }),
      }));
  }
}
