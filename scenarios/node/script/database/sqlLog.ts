/** Keeps the SQL of a run, selects what its failure shows, and finds the statements that are wrong. */
import type { SqlStatement } from '../../../../sim/model/results/testActions.ts';
import { SQL_MISTAKES } from '../../errors/errorKinds.ts';
import type { SentSql } from '../../postgres/clientConnection.ts';
import { shortSql, withoutValues } from '../../postgres/sqlText.ts';

/** The number of statements that are saved from before the failure, and from each side of a fault that it needs. */
const LAST_MAX = 200;
const NEAR_FAULT_MAX = 50;
const FAULTS_MAX = 4;

const SYNTAX_ERROR = '42601';

/** Matches the name that a statement defines or changes, without its schema. */
const DEFINITION =
  /\b(?:table|view|function|procedure|type|sequence|schema|extension)\s+(?:if\s+(?:not\s+)?exists\s+)?(?:only\s+)?(?:"?[\p{L}\p{N}_$]+"?\.)?"?([\p{L}\p{N}_$]+)/iu;

export interface SqlMistake {
  /** Equal for the same error of statements that differ only in their values. */
  readonly key: string;
  readonly problem: string;
  readonly sql: string;
}

export class SqlLog {
  private readonly entries: { readonly server: string; readonly sql: SentSql }[] = [];

  add(server: string, sql: SentSql): void {
    this.entries.push({ server, sql });
  }

  /**
   * Returns the statements of clients that have failed because their SQL is wrong. One that names something undefined
   * is a probe if its machine afterwards creates or alters something that it names.
   */
  mistakes(redact: (text: string) => string): readonly SqlMistake[] {
    const [mistakes, migrating] = [[] as SqlMistake[], new Set<string>()];
    const namesIn = (client: string, text: string): readonly string[] =>
      (
        withoutValues(text)
          .toLowerCase()
          .match(/[\p{L}_][\p{L}\p{N}_$]*/gu) ?? []
      ).map((name) => `${client} ${name}`);
    for (const { client, text, end } of this.entries.map(({ sql }) => sql).toReversed()) {
      if (client === null || text === null) continue;
      const [tag, code] = end?.result?.split(' ') ?? [];
      const [, defined] = DEFINITION.exec(tag === 'CREATE' || tag === 'ALTER' ? text : '') ?? [];
      if (defined !== undefined) migrating.add(`${client} ${defined.toLowerCase()}`);
      if (
        tag !== 'ERROR' ||
        !SQL_MISTAKES.has(code) ||
        (code !== SYNTAX_ERROR && namesIn(client, text).some((name) => migrating.has(name)))
      )
        continue;
      const sql = redact(withoutValues(text));
      const problem = `'${client}' sent SQL with ${SQL_MISTAKES.get(code)} (${code})`;
      mistakes.push({ key: `${code} ${sql.replace(/\d+/g, '')}`, problem, sql: shortSql(sql) });
    }
    return mistakes.toReversed();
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
