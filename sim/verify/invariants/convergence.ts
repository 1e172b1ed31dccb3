/** Liveness invariant: at the end a primary is serving, and every running node has its primary's history and data. */
import { type Phrase, joinMessages, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type FinalState, resultOf } from '../check.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { Serving } from '../views/serving.ts';

/** Returns how a node differs from the serving primary, or null if it is in sync. */
const disagreement = (serving: NodeView, view: NodeView): Phrase | null => {
  if (view === serving || !view.isAlive) return null;
  const node = view.name;
  if (view.role === null) return phrase('primary.starting', { node });
  if (view.role !== 'replica') return phrase('primary.ofItsOwn', { node });
  if (view.sync !== 'connected') return phrase('primary.notConnected', { node });
  if (view.id !== serving.id) return phrase('primary.otherHistory', { node });
  if (view.offset !== serving.offset)
    return phrase('primary.otherOffset', { node, offset: view.offset, expected: serving.offset });
  if (view.mayDiffer || serving.mayDiffer || view.lacksSomething || serving.lacksSomething) return null;
  if (view.process.hasRunBinary || serving.process.hasRunBinary) return null;
  if (view.digestLo !== serving.digestLo || view.digestHi !== serving.digestHi)
    return phrase('primary.otherData', { node });
  return null;
};

/** Returns why a node is not in sync with its primary, or null if it is in sync or down. */
export const whyNotInSync = (serving: Serving, view: NodeView): Phrase | null => {
  const above = serving.above(view);
  if (above !== null) return disagreement(above, view);
  return view.isAlive ? phrase('primary.followsNobody', { node: view.name }) : null;
};

export class Convergence implements Check {
  readonly name = 'convergence';
  readonly isSafety = false;

  finish({ serving, views, steadyUntil }: FinalState): CheckResult {
    if (serving.primaries.length === 0) return resultOf('violated', phrase('primary.none'));
    const problems = views.map((view) => whyNotInSync(serving, view)).filter((problem) => problem !== null);
    const [first] = problems;
    // A run that has ended early may have left a paused replica no time to catch up.
    if (
      steadyUntil !== undefined &&
      first !== undefined &&
      problems.every(({ code }) => code === 'primary.otherOffset')
    )
      return resultOf('unknown', phrase('list.tooEarly', { first }), 0);
    if (problems.length > 0) return resultOf('violated', joinMessages(problems));
    const living = views.filter((view) => view.isAlive);
    const dead = views.filter((view) => !view.isAlive).map((view) => view.name);
    if (living.length < 2) return resultOf('not exercised', phrase('primary.fewNodes'), 0);
    return resultOf(
      'holds',
      dead.length === 0
        ? phrase('primary.agree', { count: living.length })
        : phrase('primary.agreeDead', { count: living.length, nodes: dead.join(', ') }),
      living.length,
    );
  }
}
