/**
 * Builds the Sentinel availability table from the runs of its cells, and compares it with the voting rules and with the
 * commonly claimed fault tolerance.
 */
import {
  DOCUMENT_ROWS,
  type DocumentRow,
  MISREADINGS,
  type QuorumCell,
  canDetect,
  canFailOver,
  survivableFailures,
} from './cells.ts';
import type { CellRun } from './cellRun.ts';

/**
 * The results for one combination of sentinel count, quorum and failed sentinels. `odown`, `authorised` (a leader was
 * elected) and `failover` are true only if they happened with every seed.
 */
export interface QuorumRow extends QuorumCell {
  readonly odown: boolean;
  readonly authorised: boolean;
  readonly failover: boolean;
  /** Whether the quorum and majority rules predict a failover. */
  readonly expected: boolean;
  /** The time to the failover, or `null` if no run had one. */
  readonly failoverMs: { readonly median: number; readonly max: number } | null;
  /** The largest number of failover attempts in any run. */
  readonly tries: number;
  readonly runs: {
    readonly seeds: number;
    readonly odown: number;
    readonly authorised: number;
    readonly failover: number;
  };
  /** The runs that contradict the prediction or violate a safety invariant. */
  readonly differs: readonly { readonly seed: number; readonly what: string }[];
}

export interface DocumentVerdict extends DocumentRow {
  readonly verdict: 'right' | 'wrong' | 'not run';
  /** How many sentinels could fail without preventing a failover in the runs, or `null` if these cases were not run. */
  readonly measured: number | null;
}

export interface MisreadingVerdict {
  readonly text: string;
  readonly verdict: 'shown' | 'not shown' | 'not run';
}

export interface QuorumReport {
  /** One row for each Sentinel case. */
  readonly sentinel: readonly QuorumRow[];
  readonly document: readonly DocumentVerdict[];
  readonly misreadings: readonly MisreadingVerdict[];
  /** Whether every run matches the prediction. */
  readonly ok: boolean;
}

export const quorumRow = (cell: QuorumCell, runs: readonly CellRun[]): QuorumRow => {
  const count = (holds: (run: CellRun) => boolean): number => runs.filter(holds).length;
  const expected = canFailOver(cell);
  const times = runs
    .map((run) => run.failoverMs)
    .filter((time) => time !== null)
    .sort((left, right) => left - right);
  const odown = count((run) => run.odown);
  const authorised = count((run) => run.authorised);
  const failover = times.length;
  return {
    ...cell,
    odown: odown === runs.length,
    authorised: authorised === runs.length,
    failover: failover === runs.length,
    expected,
    failoverMs:
      times.length === 0 ? null : { median: times[(times.length - 1) >> 1] as number, max: times.at(-1) as number },
    tries: Math.max(0, ...runs.map((run) => run.tries)),
    runs: { seeds: runs.length, odown, authorised, failover },
    differs: runs.flatMap((run) => differences(cell, run)),
  };
};

const differences = (cell: QuorumCell, run: CellRun): { readonly seed: number; readonly what: string }[] => {
  const { seed } = run;
  const found = run.violated.map((name) => ({ seed, what: `${name} violated` }));
  if (run.odown !== canDetect(cell))
    found.push({ seed, what: run.odown ? 'ODOWN was reached' : 'ODOWN was not reached' });
  if ((run.failoverMs !== null) !== canFailOver(cell)) {
    found.push({ seed, what: run.failoverMs === null ? 'no failover in three attempts' : 'a failover occurred' });
  }
  return found;
};

export const quorumReport = (rows: readonly QuorumRow[]): QuorumReport => ({
  sentinel: rows,
  document: DOCUMENT_ROWS.map((row) => documentVerdict(row, rows)),
  misreadings: MISREADINGS.map(({ text, shows }) => {
    const shown = shows.map((cell) => rows.find((row) => isSame(row, cell)));
    const verdict = shown.some((row) => row === undefined)
      ? 'not run'
      : shown.every((row) => row !== undefined && row.differs.length === 0)
        ? 'shown'
        : 'not shown';
    return { text, verdict };
  }),
  ok: rows.every((row) => row.differs.length === 0),
});

const isSame = (left: QuorumCell, right: QuorumCell): boolean =>
  left.sentinels === right.sentinels && left.quorum === right.quorum && left.failed === right.failed;

/** Compares a claimed number of tolerable sentinel failures with the number up to which every run still failed over. */
const documentVerdict = (row: DocumentRow, rows: readonly QuorumRow[]): DocumentVerdict => {
  const cells = rows
    .filter(({ sentinels, quorum }) => sentinels === row.servers && quorum === row.quorum)
    .sort((left, right) => left.failed - right.failed);
  if (cells.length === 0) return { ...row, verdict: 'not run', measured: null };
  const firstLost = cells.findIndex(({ failover }) => !failover);
  const measured = Math.max(0, (firstLost < 0 ? cells.length : firstLost) - 1);
  const isRight = measured === row.survives && survivableFailures(row.servers, row.quorum) === row.survives;
  return { ...row, verdict: isRight ? 'right' : 'wrong', measured };
};
