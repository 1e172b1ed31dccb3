/**
 * Kills that tested no failover: the restart policy had the primary back before anybody noticed, so sentinels or the
 * cluster had nothing to do.
 */
import { type Phrase, phrase } from '../../text/phrase.ts';
import type { StrikeReport } from '../../report.ts';
import type { Expectations } from '../../scenario.ts';
import type { NodeView } from '../views/nodeView.ts';

/** Checks and figures by which a scenario says what it expects of failovers. */
const ABOUT_FAILOVERS: readonly string[] = [
  'one-vote-per-epoch',
  'one-leader-per-epoch',
  'failover-needs-quorum-and-majority',
  'only-listed-replicas-promoted',
  'one-cluster-vote-per-epoch',
  'one-elected-per-epoch',
];

/**
 * For a run with sentinels or a cluster in which no failover began. `restarted`: a restart policy starts this node
 * again.
 */
export const unnoticedKills = (
  strikes: readonly StrikeReport[],
  { verdicts, failovers }: Expectations,
  views: readonly NodeView[],
  restarted: (view: NodeView) => boolean,
): readonly Phrase[] => {
  if (failovers !== undefined || ABOUT_FAILOVERS.some((name) => verdicts[name] !== undefined)) return [];
  return strikes.flatMap(({ entry, targets = [] }) => {
    if (entry.do !== 'kill' || entry.mayMiss === true) return [];
    const reborn = views.find(
      (view) =>
        targets.includes(view.name) &&
        view.isAlive &&
        view.role === 'primary' &&
        view.process.starts > 1 &&
        restarted(view),
    );
    return reborn === undefined ? [] : [phrase('failure.noFailover', { node: reborn.name, bound: '{"max": 0}' })];
  });
};
