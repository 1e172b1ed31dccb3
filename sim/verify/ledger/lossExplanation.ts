/**
 * Explains why an acknowledged write is gone. For each node that had the write when it was acknowledged, there must be
 * an event that removed the write and a rule that permits that event; otherwise the loss is a bug.
 */
import type { LossRule } from '../../base/text/lossPhrases.ts';
import { type Phrase, phrase, renderMessage } from '../../base/text/phrase.ts';
import type { LostWrite } from '../../model/report.ts';
import type { KeyEdge } from './keyMoves.ts';
import type { WriteRecord } from './ledger.ts';
import type { Loss, LossStep } from './loss.ts';
import { causeOf } from './lossCause.ts';
import { type LostCopy, lostCopy } from './lostCopy.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export interface LossExplanation {
  readonly permitted: boolean;
  /** The general reason for the loss, such as an eviction or a failover. `chain` has the individual steps. */
  readonly cause: Phrase;
  readonly chain: readonly LossStep[];
}

/** The maximum number of key migrations that an explanation follows. */
const MOVES_EXPLAINED_MAX = 64;

/** The rules that permit a lost write because another node took over from the node that had the write. */
const REPLACEMENT_RULES: readonly (LossRule | null)[] = [
  'rule.resynchronised',
  'rule.notServing',
  'rule.notResynchronised',
  'rule.asynchronous',
  'rule.notTold',
  'rule.minority',
  'rule.slotTaken',
  'rule.moveForgotten',
];

export const isReplacement = ({ rule }: LossStep): boolean => REPLACEMENT_RULES.includes(rule);

/**
 * Explains a lost write by what happened to it on each node that had it. If MIGRATE moved its key, the explanation
 * continues on the destination shard.
 */
export const explainLoss = (loss: Loss, movesLeft: number = MOVES_EXPLAINED_MAX): LossExplanation => {
  const copies = loss.write.holders.map((holder) => lostCopy(loss, holder));
  const arrivals = [...new Set(copies.flatMap(({ arrival }) => (arrival === undefined ? [] : [arrival])))];
  if (arrivals.length === 0 || movesLeft === 0) return explainHere(loss, copies);
  const here = copies.filter(({ fate }) => fate !== 'moved');
  const parts = [
    ...(here.length === 0 ? [] : [explainHere(loss, here)]),
    ...arrivals.map((arrival) => {
      const explanation = explainLoss(loss.withWrite(arrivedWrite(loss.write, arrival)), movesLeft - 1);
      return { ...explanation, cause: phrase('cause.migrated', { cause: explanation.cause }) };
    }),
  ];
  return {
    permitted: parts.every(({ permitted }) => permitted),
    cause: (parts.find(({ permitted }) => !permitted) ?? (parts.at(-1) as LossExplanation)).cause,
    chain: [...copies.filter(({ fate }) => fate === 'moved'), ...parts.flatMap(({ chain }) => chain)],
  };
};

/** Returns the write as if it had been executed by the RESTORE that brought its key to another shard. */
const arrivedWrite = (write: WriteRecord, { id, offset, node, event, at, holders }: KeyEdge): WriteRecord => ({
  ...write,
  id,
  offset,
  executedBy: node,
  executedIn: event,
  executedAt: at,
  holders,
});

const explainHere = (loss: Loss, acknowledged: readonly LostCopy[]): LossExplanation => {
  const promotion = loss.promotion();
  const leftOut = loss.leftOut();
  const hasDied = acknowledged.some(({ fate, node }) => fate === 'died' && node === loss.write.executedBy.name);
  const later = loss.laterHolders().map((holder) => lostCopy(loss, holder));
  const outlasting = later.filter(
    ({ fate, rule }) => fate === 'died' || (hasDied && (fate === 'kept' || rule === 'rule.reset')),
  );
  const copies = [...acknowledged, ...outlasting];
  const laterDiscard = loss.laterDiscard();
  const chain: LossStep[] = [...copies];
  if (leftOut !== null) chain.push(leftOut);
  const end = promotion === null ? null : loss.endBefore(promotion);
  if (end !== null && chain.every(({ event }) => event !== end.event)) chain.unshift(end);
  if (promotion !== null) chain.push(promotion);
  if (
    laterDiscard !== null &&
    chain.every(({ node, event }) => node !== laterDiscard.node || event !== laterDiscard.event)
  )
    chain.push(laterDiscard);
  if (copies.some(({ fate }) => fate === 'unexplained'))
    return { permitted: false, cause: phrase('cause.unexplained'), chain };
  const { cause, decidedAt = Infinity } = causeOf(loss, copies, { promotion, laterDiscard, leftOut });
  // Ignore the steps after the decisive one, because they did not cause the loss.
  const before = chain.filter(({ at }) => at <= decidedAt);
  return { permitted: true, cause: withPlatformEnd(loss, cause, before), chain };
};

/**
 * Extends a loss's cause with events that the plan does not show: the platform terminating a process, or a Kubernetes
 * operator changing a role. Of several terminations, prefers that of the node that executed the write.
 */
const withPlatformEnd = (loss: Loss, cause: Phrase, chain: readonly LossStep[]): Phrase => {
  const own = chain.filter(({ node }) => node === loss.write.executedBy.name);
  const [end] = [...own, ...chain].flatMap((step) => loss.platformEnd(step) ?? []);
  const [order] = [...chain]
    .sort((left, right) => left.event - right.event)
    .flatMap((step) => loss.operatorOrder(step) ?? []);
  return [end, order].reduce<Phrase>(
    (told, reason) => (reason === undefined ? told : phrase('cause.ended', { cause: told, end: reason })),
    cause,
  );
};

/**
 * Strips the platform's termination reason, which contains names and numbers, from a cause to get its general class.
 */
export const lossClass = (cause: Phrase): Phrase => {
  const inner = cause.values['cause'];
  if (typeof inner !== 'object') return cause;
  return cause.code === 'cause.ended'
    ? lossClass(inner)
    : { ...cause, values: { ...cause.values, cause: lossClass(inner) } };
};

/** Converts an explanation to the fields of a lost write in a report. */
export const reportLoss = ({
  permitted,
  cause,
  chain,
}: LossExplanation): Pick<LostWrite, 'permitted' | 'cause' | 'phrase' | 'chain'> => ({
  permitted,
  cause: renderMessage(cause),
  phrase: cause,
  chain: chain.map(({ node, event, at, fate, what, rule, by, disk }) => ({
    node,
    event,
    atMs: at / MICROS_PER_MS,
    what: renderMessage(what),
    rule: rule === null ? null : renderMessage(phrase(rule)),
    phrase: what,
    ...(rule === null ? {} : { rulePhrase: phrase(rule), ruleId: rule }),
    fate,
    ...(by === undefined ? {} : { by }),
    ...disk,
  })),
});
