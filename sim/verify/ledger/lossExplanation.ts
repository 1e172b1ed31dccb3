/**
 * Why an acknowledged write is gone. Each copy that existed at the acknowledgement needs an event that removed it and a
 * rule that permits that; otherwise the loss is a bug.
 */
import type { LossRule } from '../../text/lossPhrases.ts';
import { type Phrase, inWords, phrase } from '../../text/phrase.ts';
import type { LostWrite } from '../../report.ts';
import type { KeyEdge } from './keyMoves.ts';
import type { WriteRecord } from './ledger.ts';
import type { Loss, LossStep } from './loss.ts';
import { causeOf } from './lossCause.ts';
import { type LostCopy, lostCopy } from './lostCopy.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export interface Explanation {
  readonly permitted: boolean;
  /** The class of the loss. */
  readonly cause: Phrase;
  readonly chain: readonly LossStep[];
}

/** Moves of a key to explain at most. */
const MOVES_EXPLAINED_MAX = 64;

/** Rules that apply because another node took the place of the one with the copy. */
const OF_REPLACEMENT: readonly (LossRule | null)[] = [
  'rule.resynchronised',
  'rule.notServing',
  'rule.notResynchronised',
  'rule.asynchronous',
  'rule.notTold',
  'rule.minority',
  'rule.slotTaken',
  'rule.moveForgotten',
];

export const isReplacement = ({ rule }: LossStep): boolean => OF_REPLACEMENT.includes(rule);

/** Explains a lost write by its copies. For a copy that MIGRATE moved, the explanation goes on at its new place. */
export const explainLoss = (loss: Loss, movesLeft: number = MOVES_EXPLAINED_MAX): Explanation => {
  const copies = loss.write.holders.map((holder) => lostCopy(loss, holder));
  const arrivals = [...new Set(copies.flatMap(({ arrival }) => (arrival === undefined ? [] : [arrival])))];
  if (arrivals.length === 0 || movesLeft === 0) return explainHere(loss, copies);
  const here = copies.filter(({ fate }) => fate !== 'moved');
  const parts = [
    ...(here.length === 0 ? [] : [explainHere(loss, here)]),
    ...arrivals.map((arrival) => {
      const explanation = explainLoss(loss.as(arrivedWrite(loss.write, arrival)), movesLeft - 1);
      return { ...explanation, cause: phrase('cause.migrated', { cause: explanation.cause }) };
    }),
  ];
  return {
    permitted: parts.every(({ permitted }) => permitted),
    cause: (parts.find(({ permitted }) => !permitted) ?? (parts.at(-1) as Explanation)).cause,
    chain: [...copies.filter(({ fate }) => fate === 'moved'), ...parts.flatMap(({ chain }) => chain)],
  };
};

/** The write at the place where the key arrived. */
const arrivedWrite = (write: WriteRecord, { id, offset, node, event, at, holders }: KeyEdge): WriteRecord => ({
  ...write,
  id,
  offset,
  executedBy: node,
  executedIn: event,
  executedAt: at,
  holders,
});

const explainHere = (loss: Loss, acknowledged: readonly LostCopy[]): Explanation => {
  const promotion = loss.promotion();
  const leftOut = loss.leftOut();
  const hasDied = acknowledged.some(({ fate, node }) => fate === 'died' && node === loss.write.executedBy.name);
  const later = loss.laterHolders().map((holder) => lostCopy(loss, holder));
  const copies = [...acknowledged, ...later.filter(({ fate }) => fate === 'died' || (fate === 'kept' && hasDied))];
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
  // What happened after the loss was decided is no reason for it.
  const before = chain.filter(({ at }) => at <= decidedAt);
  return { permitted: true, cause: withPlatformEnd(loss, cause, before), chain };
};

/**
 * No step of the plan shows that the platform ended a process, or that a Kubernetes operator changed a role, so the
 * cause does. The node that executed the write comes first.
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

/** The class of a loss without the platform's reason for ending a process, which has names and numbers. */
export const lossClass = (cause: Phrase): Phrase => {
  const inner = cause.values['cause'];
  if (typeof inner !== 'object') return cause;
  return cause.code === 'cause.ended'
    ? lossClass(inner)
    : { ...cause, values: { ...cause.values, cause: lossClass(inner) } };
};

/** The explanation as reports have it. */
export const reportLoss = ({
  permitted,
  cause,
  chain,
}: Explanation): Pick<LostWrite, 'permitted' | 'cause' | 'phrase' | 'chain'> => ({
  permitted,
  cause: inWords(cause),
  phrase: cause,
  chain: chain.map(({ node, event, at, fate, what, rule, by, disk }) => ({
    node,
    event,
    atMs: at / MICROS_PER_MS,
    what: inWords(what),
    rule: rule === null ? null : inWords(phrase(rule)),
    phrase: what,
    ...(rule === null ? {} : { rulePhrase: phrase(rule), ruleId: rule }),
    fate,
    ...(by === undefined ? {} : { by }),
    ...disk,
  })),
});
