/**
 * Formats the Redis Cluster table of `faultline quorum`. Each row is a cluster layout and an order in which its
 * primaries fail. Each column is a number of failed primaries.
 */
import type { ClusterRow } from '../../catalog/quorum/clusterTable.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, table } from '../../node/io/tables.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';
import { seedsText } from './quorumText.ts';

const DIFFERENCES_SHOWN = 3;

export const clusterText = (style: Style, rows: readonly ClusterRow[], quiet: boolean): string => {
  const { bold, dim, green, red } = style.colours;
  const differing = rows.filter(({ differs }) => differs.length > 0);
  const verdict =
    differing.length === 0
      ? green(
          `${translate`ok`}  ${translate`all ${rows.length} cluster cases match the prediction (${seedsText(rows.map(({ seeds }) => seeds))})`}`,
        )
      : red(
          `${translate`FAILED`}  ${translate`${plural(differing.length, 'case')} of ${rows.length} did not match the prediction for the cluster`}`,
        );
  if (quiet) return verdict;
  return [
    bold(translate`Cluster availability after primaries fail`),
    '',
    grid(style, rows),
    '',
    indent(dim(translate`time: median from the last fault until all slots are served again; node timeout 5000 ms`)),
    indent(dim(translate`no slots: the cluster serves no key; some slots: only the surviving primaries serve theirs`)),
    '',
    ...differing.flatMap((row) =>
      row.differs
        .slice(0, DIFFERENCES_SHOWN)
        .map(({ seed, what }) =>
          red(
            translate`${row.primaries} primaries, ${row.replicas} replicas each, ${row.failed} failed ${localize(undefined, row.order)}, full coverage ${yesOrNo(row.fullCoverage)}, seed ${seed}: ${what}`,
          ),
        ),
    ),
    verdict,
  ].join('\n');
};

const grid = (style: Style, rows: readonly ClusterRow[]): string => {
  const failedMax = Math.max(...rows.map(({ failed }) => failed));
  const numbers = Array.from({ length: failedMax }, (_, index) => translate`${index + 1} failed`);
  const lines = Map.groupBy(rows, (row) => `${row.primaries}/${row.replicas}/${row.fullCoverage}/${row.order}`);
  return table(
    style,
    ['primaries', 'replicas each', 'full coverage', 'fault order', ...numbers],
    [...lines.values()].map((cells) => {
      const [first] = cells as [ClusterRow];
      const texts = Array.from({ length: failedMax }, (_, index) => {
        const cell = cells.find(({ failed }) => failed === index + 1);
        return cell === undefined ? '' : cellText(style, cell);
      });
      return [
        String(first.primaries),
        String(first.replicas),
        yesOrNo(first.fullCoverage),
        localize(undefined, first.order),
        ...texts,
      ];
    }),
  );
};

const yesOrNo = (isSo: boolean): string => (isSo ? translate`yes` : translate`no`);

const cellText = (style: Style, row: ClusterRow): string => {
  const { green, red, yellow } = style.colours;
  switch (row.state) {
    case 'all':
      return green(row.recoveredMs === null ? translate`all` : translate`${msAsSeconds(row.recoveredMs.median, 1)} s`);
    case 'part':
      return yellow(translate`some slots`);
    case 'nothing':
      return red(translate`no slots`);
    case 'mixed':
      return red(translate`mixed`);
  }
};
