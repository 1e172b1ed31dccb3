/**
 * The Sentinel sections of a run report: the monitored primaries, the failovers and their causes, and the final state.
 */
import type { FailoverReport, RunReport } from '../../../sim/model/report.ts';
import type { ProcessSpec } from '../../../sim/model/topology/topology.ts';
import { failoverCauseLines } from './failoverCauseLines.ts';
import { clusterFailoverText } from './clusterReport.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, seconds, table } from '../../node/io/tables.ts';

/** Describes what a sentinel monitors, as in `sentinel for mymain, quorum 2`. */
export const watchText = ({ directives }: ProcessSpec): string => {
  const watched = directives.filter(([first, second]) => first === 'sentinel' && second === 'monitor');
  return translate`sentinel for ${watched.map(([, , name, , , quorum]) => translate`${name ?? '?'}, quorum ${quorum ?? '?'}`).join('; ')}`;
};

/** Formats the run's Sentinel and Cluster failovers. Returns '' if the deployment uses neither. */
export const failoversText = (style: Style, report: RunReport): string => {
  const { failovers } = report;
  if (failovers === undefined) return '';
  const title = style.colours.bold(translate`Failovers`);
  if (failovers.length === 0) return [title, indent(translate`none started`)].join('\n');
  return [
    title,
    ...failovers.flatMap((failover) => [
      'sentinel' in failover ? failoverText(style, failover) : clusterFailoverText(style, failover),
      ...failoverCauseLines(style, report, failover),
    ]),
  ].join('\n');
};

const failoverText = (style: Style, failover: FailoverReport): string => {
  const { name, sentinel, atMs, epoch, chosen, switchedMs, outcome } = failover;
  const done =
    switchedMs === null
      ? style.colours.yellow(localize(undefined, outcome))
      : style.colours.green(translate`promotion confirmed at ${seconds(switchedMs)}`);
  const attempt = [
    translate`${sentinel} for ${name}`,
    ...(epoch === null ? [] : [translate`epoch ${epoch}`]),
    ...(chosen === null ? [] : [translate`selected ${chosen}`]),
  ];
  return indent(`${seconds(atMs)}  ${attempt.join(', ')}: ${done}`);
};

/** Formats the final state of the sentinels. Returns '' if the deployment has none. */
export const sentinelsText = (style: Style, { sentinels }: RunReport): string => {
  if (sentinels === undefined) return '';
  return [
    style.colours.bold(translate`Final sentinel state`),
    table(
      style,
      ['sentinel', 'state', 'monitors', 'primary', 'current epoch', 'config epoch'],
      sentinels.flatMap((sentinel) => {
        const state = `${localize(undefined, sentinel.state)}${sentinel.isTilted ? ', TILT' : ''}`;
        if (sentinel.watched.length === 0) return [[sentinel.name, state, '-', '-', '-', '-']];
        return sentinel.watched.map((watched) => [
          sentinel.name,
          state,
          watched.name,
          watched.primary ?? '-',
          String(watched.currentEpoch),
          String(watched.configEpoch),
        ]);
      }),
    ),
  ].join('\n');
};
