/**
 * Describes a cluster failover in a run report: which replica took over which slots, its votes, and how long it took.
 */
import { phrase } from '../../../sim/base/text/phrase.ts';
import type { ClusterFailoverReport } from '../../../sim/model/report.ts';
import { localize, translate } from '../../node/io/language.ts';
import { type Style, indent, plural, seconds, wrap } from '../../node/io/tables.ts';

/** The maximum number of slot ranges listed for a failover. */
const RANGES_SHOWN = 3;

export const clusterFailoverText = (style: Style, failover: ClusterFailoverReport): string => {
  const { name, replica, atMs, epoch, isByHand, votes, switchedMs, outcome } = failover;
  const attempt = [
    translate`${replica} for ${name}`,
    translate`epoch ${epoch}`,
    ...(isByHand ? [translate`manual`] : []),
    ...(votes !== null
      ? [translate`${votes.given} of ${plural(votes.primaries, 'vote')}`]
      : isByHand && switchedMs !== null
        ? [translate`no votes requested`]
        : []),
  ].join(', ');
  const done =
    switchedMs === null
      ? style.colours.yellow(localize(undefined, outcome))
      : style.colours.green(servesText(failover, switchedMs));
  return [indent(wrap(style, `${seconds(atMs)}  ${attempt}: ${done}`, 2)), ...reuseLines(style, failover)].join('\n');
};

/** Explains a failover in which the replica reused earlier votes instead of holding an election, and its result. */
const reuseLines = (
  style: Style,
  { name, replica, epoch, reusesVotes, steppedDownMs = null }: ClusterFailoverReport,
): readonly string[] => {
  if (reusesVotes !== true) return [];
  const reused = phrase('failover.reusedVotes', { replica, epoch });
  const all =
    steppedDownMs === null
      ? reused
      : phrase('both', {
          first: reused,
          second: phrase('failover.steppedDown', { replica, at: seconds(steppedDownMs), primary: name }),
        });
  return [indent(indent(style.colours.yellow(wrap(style, localize(all), 2))))];
};

const servesText = (failover: ClusterFailoverReport, switchedMs: number): string => {
  const { name, gapMs } = failover;
  const serves = translate`took over ${slotsText(failover)} at ${seconds(switchedMs)}`;
  return gapMs === null ? serves : translate`${serves}, ${seconds(gapMs)} after ${name} was first seen as unresponsive`;
};

const slotsText = ({ slots }: ClusterFailoverReport): string => {
  const count = slots.reduce((sum, [first, last]) => sum + last - first + 1, 0);
  const ranges = slots
    .slice(0, RANGES_SHOWN)
    .map(([first, last]) => (first === last ? String(first) : `${first}-${last}`));
  return `${plural(count, 'slot')} (${ranges.join(', ')}${slots.length > RANGES_SHOWN ? ', …' : ''})`;
};
