/**
 * Classifies the expected loss of a write by what happened to the write on each node that had it (its copies), and by
 * whether a replica was promoted.
 */
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { Loss, LossStep } from './loss.ts';
import type { LostCopy } from './lostCopy.ts';

/** Events that can contribute to a lost write, besides what happened on the nodes that had it. Null if absent. */
interface OtherLossSteps {
  readonly promotion: LossStep | null;
  /** The step in which a replica, even one that got the write after its acknowledgement, lost it in a full sync. */
  readonly laterDiscard: LossStep | null;
  /** The step in which the serving primary, as a replica out of memory, skipped the write or evicted its key. */
  readonly leftOut: LossStep | null;
}

/** Returns the cause of a loss. If a single step explains it, `decidedAt` is the time of that step. */
export const causeOf = (
  loss: Loss,
  copies: readonly LostCopy[],
  { promotion, laterDiscard, leftOut }: OtherLossSteps,
): { readonly cause: Phrase; readonly decidedAt?: number } => {
  if (leftOut !== null) return { cause: phrase('cause.leftOut'), decidedAt: leftOut.at };
  const own = ownCopy(loss, copies);
  const steps = [...copies, ...(laterDiscard === null ? [] : [laterDiscard])];
  for (const [cause, explains] of BY_ONE_STEP) {
    const step = steps.find((candidate) => explains(candidate, candidate === own));
    if (step !== undefined) return { cause: phrase(cause), decidedAt: step.at };
  }
  return {
    cause:
      (promotion === null ? null : byFailover(loss, copies, promotion, laterDiscard)) ??
      byCopies(loss, copies, laterDiscard !== null, promotion),
  };
};

/** The causes that a single step establishes, such as an eviction or a key migration. The first match applies. */
const BY_ONE_STEP = [
  ['cause.emptied', ({ rule }: LossStep, isOwn: boolean) => rule === 'rule.emptied' && !isOwn],
  ['cause.snapshotNotRead', ({ rule }: LossStep) => rule === 'rule.snapshotNotRead'],
  ['cause.evicted', ({ fate }: LossStep) => fate === 'evicted'],
  ['cause.overwritten', ({ rule }: LossStep) => rule === 'rule.overwritten'],
  ['cause.reset', ({ rule }: LossStep) => rule === 'rule.reset'],
  ['cause.slotTaken', ({ fate }: LossStep) => fate === 'taken'],
  ['cause.imported', ({ rule }: LossStep) => rule === 'rule.moveForgotten'],
] as const;

/**
 * Returns the cause of a loss in an automatic failover, which depends on whether the write preceded the promotion.
 * Returns null if the failover is not the cause.
 */
const byFailover = (
  loss: Loss,
  copies: readonly LostCopy[],
  promotion: LossStep,
  laterDiscard: LossStep | null,
): Phrase | null => {
  const own = ownCopy(loss, copies);
  if (!loss.hasFailovers || own === undefined) return null;
  // If replicas had the write too, blame the failover only if the old primary discarded the write and every replica
  // also discarded it or died.
  if (
    copies.length > 1 &&
    (own.fate !== 'discarded' || copies.some(({ fate }) => fate !== 'discarded' && fate !== 'died'))
  )
    return null;
  const isReplacedBefore = promotion.rule !== 'rule.asynchronous';
  const isGone = own.fate === 'died' || own.fate === 'discarded';
  const others = [...copies.filter((copy) => copy !== own), ...(laterDiscard === null ? [] : [laterDiscard])];
  if (isGone && !isReplacedBefore && others.length > 0)
    return others.some(({ node }) => node === promotion.node) ? null : phrase('cause.notOnSuccessor');
  if (own.fate === 'died') return phrase(isReplacedBefore ? 'cause.acceptedAfterDied' : 'cause.diedReplaced');
  if (own.fate !== 'discarded') return null;
  if (isReplacedBefore) return phrase('cause.acceptedAfter');
  return phrase(loss.hasPrimaryDied ? 'cause.diedRejoined' : 'cause.replaced');
};

const byCopies = (
  loss: Loss,
  copies: readonly LostCopy[],
  isDiscardedLater: boolean,
  promotion: LossStep | null,
): Phrase => {
  if (loss.state.views.length === 1 && copies.every(({ fate }) => fate === 'died')) return phrase('cause.diedAlone');
  const own = ownCopy(loss, copies);
  const others = copies.filter((copy) => copy !== own);
  if (own?.fate === 'died') {
    if (others.length === 0 && loss.hadSuccessor(loss.write.executedBy, own)) return phrase('cause.succeeded');
    if (isDiscardedLater || others.some(({ fate }) => fate === 'discarded'))
      return phrase(others.some(({ fate }) => fate === 'kept') ? 'cause.notServing' : 'cause.discarded');
    if (others.length === 0) return phrase('cause.died');
    if (others.some(({ fate, node }) => fate === 'died' && node === promotion?.node))
      return phrase('cause.restartedWithout');
    if (others.every(({ fate }) => fate === 'died')) return phrase('cause.allDied');
    return phrase(promotion === null ? 'cause.onlyOnReplicas' : 'cause.notChosen');
  }
  if (own?.fate !== 'discarded') return phrase('cause.notServing');
  const isServing = (node: string): boolean => loss.state.serving.primaries.some(({ name }) => name === node);
  if (others.some(({ fate, node }) => fate === 'died' && isServing(node))) return phrase('cause.discarded');
  return phrase(loss.hasPrimaryDied && others.length === 0 && !isDiscardedLater ? 'cause.diedBack' : 'cause.isolated');
};

/** Returns what happened to the lost write on the primary that executed it. */
const ownCopy = ({ write }: Loss, copies: readonly LostCopy[]): LostCopy | undefined =>
  copies.find(({ node }) => node === write.executedBy.name);
