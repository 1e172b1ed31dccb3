/**
 * Attributes every lost write to a cause. It uses the reasons that the write ledger recorded for each loss, such as
 * `rule.memoryOnly` for a write that never reached the disk.
 */
import { groupBy } from '../../base/groupBy.ts';
import { statement } from '../../model/results/outcome.ts';
import { worstOf } from '../outcome/severity.ts';
import type { CauseStep, LostWrite, RunReport } from '../../model/report.ts';
import type { LossRule } from '../../base/text/lossPhrases.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { LossAccount } from '../../model/results/explanation.ts';

/** For each loss rule, the reason why the acknowledging server's disk did not keep the write. */
const ON_DISK: Readonly<Partial<Record<LossRule, Phrase>>> = {
  'rule.containerReplaced': phrase('because.noVolume'),
  'rule.removedByScript': phrase('because.script'),
  'rule.memoryOnly': phrase('because.noAof'),
  'rule.everysecPower': phrase('because.everysec'),
  'rule.noSync': phrase('because.noSync'),
};
/**
 * The reasons for losing a write because its primary was replaced by another node. They all have the same remedy, so
 * they are reported as one cause.
 */
const REPLACEMENT_RULES: readonly (LossRule | undefined)[] = [
  'rule.asynchronous',
  'rule.notTold',
  'rule.minority',
  'rule.resynchronised',
];
const REASONS_MAX = 2;

const largestFirst = (
  writes: readonly LostWrite[],
  keyOf: (write: LostWrite) => string,
): (readonly [LostWrite, ...LostWrite[]])[] =>
  groupBy(writes, keyOf).toSorted((left, right) => right.length - left.length);

const classOf = ({ phrase: own, cause }: LostWrite): Phrase => own ?? { code: '{cause}', values: { cause } };

export const lossAccountOf = (report: RunReport): LossAccount | undefined => {
  const classes = largestFirst(report.ledger.lostWrites, ({ cause }) => cause);
  const brief = worstCause(report);
  const shares = classes.map((same) => ({ writes: same.length, cause: statement(classOf(same[0])) }));
  return classes.length === 0 ? undefined : { cause: brief === null ? null : statement(brief), shares };
};

export const isPromotion = ({ fate }: CauseStep): boolean => fate === 'promoted';

/**
 * Returns the event that made the loss of a write final. Usually a replica was promoted without the write, or the
 * promoted replica lost it in a crash. Without a promotion, it is usually the event in which the server that executed
 * the write lost it.
 */
export const decisiveStep = ({ node, chain }: LostWrite): CauseStep | undefined => {
  const promotion = chain.find(isPromotion);
  // CLUSTER RESET erases only a replica's copy, which clients did not use.
  const copies = chain.filter((step) => !isPromotion(step) && step.fate !== 'moved' && step.ruleId !== 'rule.reset');
  const [own, ofSuccessor] = [node, promotion?.node].map((name) => copies.findLast((step) => step.node === name));
  const emptied = copies.find((step) => step.ruleId === 'rule.emptied' && step.node !== node);
  const removed = copies.find(
    ({ fate, ruleId }) => fate === 'evicted' || fate === 'taken' || ruleId === 'rule.moveForgotten',
  );
  if (ofSuccessor?.fate === 'died') return ofSuccessor;
  return emptied ?? removed ?? (ofSuccessor === undefined ? promotion : undefined) ?? own ?? copies[0];
};

/** Returns a sentence for each of the most frequent causes of lost writes. */
export const lossReasonsOf = ({ ledger: { lostWrites } }: RunReport): readonly Phrase[] => {
  const ruleOf = (write: LostWrite): Phrase | undefined =>
    write.permitted ? decisiveStep(write)?.rulePhrase : undefined;
  const keyOf = (write: LostWrite): string =>
    (write.permitted ? decisiveStep(write)?.ruleId : undefined) ?? write.cause;
  const isReplaced = (write: LostWrite): boolean =>
    write.permitted && REPLACEMENT_RULES.includes(decisiveStep(write)?.ruleId);
  const shares = largestFirst(lostWrites, (write) => (isReplaced(write) ? '' : keyOf(write)));
  const others = shares.slice(REASONS_MAX).flat().length;
  return [
    ...shares.slice(0, REASONS_MAX).map((same) => {
      const [[write] = same] = largestFirst(same, keyOf);
      const [writes, rule] = [same.length, ruleOf(write)];
      if (rule === undefined) return phrase('account.lossClass', { writes, cause: classOf(write) });
      return shares.length === 1
        ? phrase('account.rule', { writes, rule })
        : phrase('account.ruleOfShare', { writes, rule });
    }),
    ...(others === 0 ? [] : [phrase('why.otherShares', { writes: others })]),
  ];
};

const worstCause = ({ ledger, outcome }: RunReport): Phrase | null => {
  if (outcome?.data.measured !== true) return null;
  const { node, extent } = outcome.data.value;
  const ownStep = ({ chain }: LostWrite): CauseStep | undefined => chain.find((step) => step.node === node);
  const classes = groupBy(
    ledger.lostWrites.filter((write) => ownStep(write)?.ruleId !== undefined),
    (write) => `${write.cause} ${ownStep(write)?.ruleId}`,
  );
  const [write] = worstOf(classes, ({ length }) => [0, length]) ?? [];
  if (write === undefined) return null;
  const [own, promotion] = [ownStep(write), write.chain.find(isPromotion)];
  const others = write.chain.filter((step) => step.node !== node && !isPromotion(step));
  const isCopied =
    others.some(({ ruleId }) => ruleId === 'rule.resynchronised') && others.every(({ fate }) => fate !== 'kept');
  if (!isCopied && others.some((step) => step.node === promotion?.node && step.fate === 'died')) return classOf(write);
  const isWhole = ['snapshot', 'shard', 'dataset'].includes(extent);
  const disk = (promotion === undefined || (isCopied && isWhole)) && own?.ruleId ? ON_DISK[own.ruleId] : undefined;
  if (disk !== undefined) return isCopied ? phrase('because.copied', { why: disk }) : disk;
  if (promotion === undefined || (extent !== 'isolated' && extent !== 'recent')) return classOf(write);
  const recent = promotion.ruleId === 'rule.asynchronous' ? 'because.lacking' : 'because.replaced';
  return phrase(extent === 'isolated' ? 'because.isolated' : recent);
};
