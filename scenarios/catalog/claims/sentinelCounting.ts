/** The claims about the number of sentinels needed: quorum, majority, and how many may fail. */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import { DOCUMENT_ROWS, type QuorumCell } from '../quorum/cells.ts';
import { type QuorumRow, quorumReport } from '../quorum/table.ts';
import { primaryKilled } from '../sentinel/primaryDies.ts';
import { helmFivePods } from '../sentinel/helmPods.ts';
import type { Claim } from './claim.ts';
import {
  countSwitches,
  injectedMs,
  joinSentences,
  nodeOf,
  pluralise,
  promotions,
  seconds,
  downtimeMs,
} from './observedRun.ts';

const cell = (sentinels: number, quorum: number, failed: number): QuorumCell => ({ sentinels, quorum, failed });

/** Describes how far the failover got in one row of the quorum table. */
const describeRow = (row: QuorumRow): Said => {
  const odown = row.odown ? said`ODOWN was reached` : said`ODOWN was not reached`;
  const primary = row.failover
    ? said`a new primary after ${seconds(row.failoverMs?.median ?? 0)}`
    : said`no new primary`;
  return said`with quorum ${row.quorum} of ${row.sentinels} sentinels and ${row.failed} of them dead, ${odown}, and there was ${primary}`;
};

const describeRows = (rows: readonly QuorumRow[]): Sentence => joinSentences(rows.map(describeRow));

/** Cases for five sentinels: each quorum with two dead sentinels, which leaves a majority, and with three. */
const FIVE_SENTINEL_CELLS: readonly QuorumCell[] = [1, 2, 3, 4, 5].flatMap((quorum) => [
  cell(5, quorum, 2),
  cell(5, quorum, 3),
]);

const everyFailure = ({
  servers,
  quorum,
}: {
  readonly servers: number;
  readonly quorum: number;
}): readonly QuorumCell[] => Array.from({ length: servers + 1 }, (_, failed) => cell(servers, quorum, failed));

export const countingClaims: readonly Claim[] = [
  {
    n: 11,
    group: 'sentinel',
    expected: 'holds if',
    statement: said`When a majority of sentinels agrees that the primary failed, a replica is promoted and the old primary is demoted to a replica when it comes back.`,
    condition: said`the quorum is no larger than a majority`,
    cases: [
      {
        condition: 'met',
        scenario: primaryKilled,
        observe: (run) => {
          const [first] = promotions(run, injectedMs(run, 0));
          const backMs = injectedMs(run, 1);
          const demoted = run.notes.find(
            ({ node, atMs, note }) =>
              node === 'redis-main' && atMs > backMs && note.kind === 'role' && note.role === 'replica',
          );
          return {
            holds: countSwitches(run) === 1 && nodeOf(run, 'redis-main')?.role === 'replica',
            evidence: said`${first?.node ?? ''} was promoted ${seconds((first?.atMs ?? 0) - injectedMs(run, 0))} after the kill; the old primary restarted as a primary and was demoted ${seconds((demoted?.atMs ?? 0) - backMs)} later`,
          };
        },
      },
      {
        condition: 'not met',
        sentinelCells: [cell(5, 4, 2)],
        observe: (rows) => ({ holds: rows.every(({ failover }) => failover), evidence: describeRows(rows) }),
      },
    ],
  },
  {
    n: 13,
    group: 'sentinel',
    expected: 'holds',
    statement: said`Quorum is the number of sentinels that must agree that the primary is down; set it to a majority.`,
    cases: [
      {
        sentinelCells: FIVE_SENTINEL_CELLS,
        observe: (rows) => {
          const agreed = rows.every(({ odown, sentinels, failed, quorum }) => odown === sentinels - failed >= quorum);
          const survives = (quorum: number): boolean =>
            rows.some((row) => row.quorum === quorum && row.failed === 2 && row.failover);
          const [held, lost] = [
            [1, 2, 3, 4, 5].filter(survives),
            [1, 2, 3, 4, 5].filter((quorum) => !survives(quorum)),
          ];
          const withMinority = rows.filter(({ failed, failover }) => failed === 3 && failover).length;
          return {
            holds: agreed && withMinority === 0 && Math.max(...held) === 3 && lost.length === 2,
            evidence: said`in all ${rows.length} cases with five sentinels, ODOWN was reached exactly when a quorum was alive; with two dead, quorums ${held.join(', ')} failed over and ${lost.join(', ')} did not; with three dead, none did: a quorum below the majority gains nothing, and one above it reduces fault tolerance`,
          };
        },
      },
    ],
  },
  {
    n: 21,
    group: 'sentinel',
    expected: 'holds if',
    statement: said`ODOWN: at least \`quorum\` sentinels hold the primary down; the failover starts.`,
    condition: said`a majority of all sentinels is alive to authorise it`,
    cases: [
      {
        condition: 'met',
        sentinelCells: [cell(3, 2, 1)],
        observe: (rows) => ({
          holds: rows.every(({ odown, failover }) => odown && failover),
          evidence: describeRows(rows),
        }),
      },
      {
        condition: 'not met',
        sentinelCells: [cell(5, 2, 3), cell(2, 1, 1)],
        observe: (rows) => ({
          holds: !rows.every(({ odown, failover }) => odown && !failover),
          evidence: describeRows(rows),
        }),
      },
    ],
  },
  {
    n: 22,
    group: 'sentinel',
    expected: 'holds',
    statement: said`The table of servers, quorum and failures survived: (1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2); hence "use five".`,
    cases: [
      {
        sentinelCells: DOCUMENT_ROWS.flatMap(everyFailure),
        observe: (rows) => {
          const { document, ok } = quorumReport(rows);
          return {
            holds: ok && document.every(({ verdict }) => verdict === 'right'),
            evidence: said`the measured table is ${document.map(({ servers, quorum, measured }) => `(${servers}, ${quorum}, ${measured})`).join(', ')}`,
          };
        },
      },
      {
        sentinelCells: [cell(5, 2, 3), cell(5, 4, 2)],
        observe: ([low, high]) => ({
          holds: low !== undefined && high !== undefined && low.odown && !low.failover && !high.odown && !high.failover,
          evidence: said`the table does not apply where quorum and majority differ; ${describeRows([low, high].filter((row) => row !== undefined))}`,
        }),
      },
    ],
  },
  {
    n: 23,
    group: 'sentinel',
    expected: 'holds if',
    statement: said`With sentinels as sidecars, surviving the loss of two pods takes quorum 3 and five pods.`,
    condition: said`quorum 3 is read as the maximum: a smaller quorum also survives the loss of two pods`,
    cases: [
      {
        condition: 'met',
        scenario: helmFivePods,
        observe: (run) => ({
          holds: countSwitches(run) === 1,
          evidence: said`five pods with quorum 3 lost two pods, including the primary's; with ${pluralise(countSwitches(run), said`1 failover`, said`${countSwitches(run)} failovers`)}, writes resumed after ${seconds(downtimeMs(run))}`,
        }),
      },
      {
        condition: 'met',
        sentinelCells: [cell(3, 2, 2), cell(4, 3, 2), cell(5, 4, 2)],
        observe: (rows) => ({ holds: rows.every(({ failover }) => !failover), evidence: describeRows(rows) }),
      },
      {
        condition: 'not met',
        sentinelCells: [cell(5, 2, 2)],
        observe: (rows) => ({ holds: rows.every(({ failover }) => !failover), evidence: describeRows(rows) }),
      },
    ],
  },
];
