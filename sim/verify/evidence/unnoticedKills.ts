/** Detects kills that tested no failover, because the primary restarted before the sentinels or the cluster noticed. */
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { StrikeReport } from '../../model/report.ts';
import type { Expectations } from '../../model/scenario.ts';
import type { NodeView } from '../views/nodeView.ts';

/**
 * The invariants about failovers. Normally a run fails if killing a primary causes no failover. It does not fail for
 * that reason if the scenario expects a verdict for one of these invariants.
 */
const ABOUT_FAILOVERS: readonly string[] = [
  'one-vote-per-epoch',
  'one-leader-per-epoch',
  'failover-needs-quorum-and-majority',
  'only-listed-replicas-promoted',
  'one-cluster-vote-per-epoch',
  'one-elected-per-epoch',
];

/**
 * Returns a failure for each killed primary that restarted unnoticed. Call it only for a Sentinel or cluster run in
 * which no failover began. `restarted` returns whether a node has a restart policy.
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
