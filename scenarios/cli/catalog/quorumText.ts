/**
 * Formats the Sentinel table of `faultline quorum`. Each row is a number of sentinels and a quorum. Each column is a
 * number of failed sentinels.
 */
import { PREMISES } from '../../catalog/quorum/cells.ts';
import type { QuorumReport, QuorumRow } from '../../catalog/quorum/table.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, table, wrap } from '../../node/io/tables.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';

/** Describes how many seeds were run, given the number for each case. */
export const seedsText = (counts: readonly number[]): string => {
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most
    ? translate`${plural(most, 'seed')} each`
    : translate`${plural(least, 'seed')} each, and ${most} where one failure more or less changes the result`;
};

export const quorumText = (style: Style, report: QuorumReport, quiet: boolean): string => {
  const { bold, dim, green, red } = style.colours;
  const differing = report.sentinel.filter(({ differs }) => differs.length > 0);
  const verdict =
    differing.length === 0
      ? green(
          `${translate`ok`}  ${translate`all ${report.sentinel.length} cases match the prediction (${seedsText(report.sentinel.map(({ runs }) => runs.seeds))})`}`,
        )
      : red(
          `${translate`FAILED`}  ${translate`${plural(differing.length, 'case')} of ${report.sentinel.length} did not match the prediction`}`,
        );
  if (quiet) return verdict;
  return [
    bold(translate`Failover by quorum when the primary and some sentinels fail together`),
    '',
    grid(style, report.sentinel),
    '',
    indent(dim(translate`time: median failover time across seeds; no ODOWN: too few sentinels to detect the failure;`)),
    indent(dim(translate`no majority: detected, but too few to elect a leader; none left: all sentinels are down`)),
    '',
    bold(translate`Commonly claimed fault tolerance`),
    documentTable(style, report),
    '',
    bold(translate`Facts about the quorum that are often misunderstood`),
    ...report.misreadings.map(({ text, verdict: shown }) =>
      indent(wrap(style, `${mark(style, shown)}  ${localize(undefined, text)}`, 2)),
    ),
    '',
    bold(translate`Assumptions`),
    ...PREMISES.map((premise) => indent(wrap(style, `- ${localize(undefined, premise)}`, 2))),
    '',
    ...differing.flatMap((row) =>
      row.differs
        .slice(0, DIFFERENCES_SHOWN)
        .map(({ seed, what }) =>
          red(
            translate`${row.sentinels} {0|sentinel|sentinels}, quorum ${row.quorum}, ${row.failed} failed, seed ${seed}: ${what}; reproduce: ${`${FAULTLINE} quorum --only sentinel --sentinels ${row.sentinels} --seed ${seed} --seeds 1`}`,
          ),
        ),
    ),
    wrap(style, verdict, 4),
  ].join('\n');
};

const DIFFERENCES_SHOWN = 3;

const mark = (style: Style, verdict: string): string =>
  verdict === 'shown'
    ? style.colours.green(translate`shown`)
    : verdict === 'not run'
      ? style.colours.dim(translate`not run`)
      : style.colours.red(translate`not shown`);

const grid = (style: Style, rows: readonly QuorumRow[]): string => {
  const failedMax = Math.max(...rows.map(({ failed }) => failed));
  const numbers = Array.from({ length: failedMax + 1 }, (_, failed) => translate`${failed} failed`);
  const lines = Map.groupBy(rows, (row) => `${row.sentinels}/${row.quorum}`);
  return table(
    style,
    ['sentinels', 'quorum', 'requires', ...numbers],
    [...lines.values()].map((cells) => {
      const [first] = cells as [QuorumRow];
      const needs = Math.max(first.quorum, Math.floor(first.sentinels / 2) + 1);
      return [
        String(first.sentinels),
        String(first.quorum),
        translate`${needs} up`,
        ...cells.map((cell) => cellText(style, cell)),
      ];
    }),
  );
};

const cellText = (style: Style, row: QuorumRow): string => {
  const { green, red, yellow, dim } = style.colours;
  const { runs } = row;
  if (runs.failover > 0 && runs.failover < runs.seeds) return red(`${runs.failover}/${runs.seeds}`);
  if (row.failover && row.failoverMs !== null) return green(translate`${msAsSeconds(row.failoverMs.median, 1)} s`);
  if (row.failed === row.sentinels) return dim(translate`none left`);
  return row.odown ? yellow(translate`no majority`) : red(translate`no ODOWN`);
};

const documentTable = (style: Style, report: QuorumReport): string =>
  table(
    style,
    ['sentinels', 'quorum', 'claimed to survive', 'measured', 'claim is'],
    report.document.map((row) => [
      String(row.servers),
      String(row.quorum),
      String(row.survives),
      row.measured === null ? '-' : String(row.measured),
      row.verdict === 'right'
        ? style.colours.green(translate`right`)
        : row.verdict === 'wrong'
          ? style.colours.red(translate`wrong`)
          : localize(undefined, row.verdict),
    ]),
  );
