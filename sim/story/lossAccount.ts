/** Accounts for every lost write, by the classes and rules of the ledger. */
import { said } from '../../engine/index.ts';
import { groupBy } from '../groupBy.ts';
import { type Statement, statement } from '../outcome/outcome.ts';
import { worstOf } from '../outcome/severity.ts';
import type { LostWrite, RunReport } from '../report.ts';
import { type Phrase, type Wording, allOf, inWords, phrase } from '../text/phrase.ts';
import { lossClass, platformReasons } from '../verify/ledger/lossExplanation.ts';
import type { Course } from './course.ts';
import { isAfterRun } from './dataSteps.ts';
import { sentenceOf, sentences } from './downtimeAccount.ts';
import { FAILURES_MIN } from './obstacleSteps.ts';

/** Why writes were lost. */
export interface LossAccount {
  /** The cause of the worst loss in a few words, or `null` if it was not determined. */
  readonly cause: Statement | null;
  /** The lost writes by their cause, the most frequent first. They add up to all lost writes. */
  readonly shares: readonly { readonly writes: number; readonly cause: Statement }[];
}

/** The rules of the ledger under which a replica took the place of the primary. */
const PROMOTIONS: readonly string[] = ['rule.asynchronous', 'rule.notTold', 'rule.minority'];

/** Why the disk of a promoted replica did not keep a write. */
const ON_REPLICA: Readonly<Record<string, (node: string) => Phrase>> = {
  'rule.containerReplaced': (node) => said`${node} has no volume`,
  'rule.memoryOnly': (node) => said`${node} has no AOF`,
};

/** Why the disk of the server that acknowledged a write did not keep it. */
const ON_DISK: Readonly<Record<string, Phrase>> = {
  'rule.containerReplaced': phrase('because.noVolume'),
  'rule.removedByScript': phrase('because.script'),
  'rule.memoryOnly': phrase('because.noAof'),
  'rule.everysecPower': phrase('because.everysec'),
  'rule.noSync': phrase('because.noSync'),
};
const SHARES_MAX = 3;
/** Reasons for a failed sync other than a broken connection. */
const LASTING_FAILURE = /\b(?:NOAUTH|WRONGPASS|NOPERM|DENIED|ERR|RDB format|cannot be loaded)\b/;

export const lossAccountOf = (course: Course): { readonly account: LossAccount; readonly line: Phrase } | null => {
  const { report } = course;
  const classes = [...groupBy(report.ledger.lostWrites, ({ cause }) => cause)].sort(
    (left, right) => right.length - left.length,
  );
  if (classes.length === 0) return null;
  const causeOf = ({ phrase: own, cause }: LostWrite): Phrase => own ?? { code: '{cause}', values: { cause } };
  const shares = classes.map((same) => ({ writes: same.length, cause: statement(causeOf(same[0])) }));
  const { brief, disk, kind: worst } = worstCause(report);
  const kinds = groupBy(shares, ({ cause }) => inWords(lossClass(cause.phrase))).map((same) => ({
    cause: lossClass(same[0].cause.phrase),
    writes: same.reduce((sum, { writes }) => sum + writes, 0),
  }));
  const others = kinds.slice(SHARES_MAX).reduce((sum, { writes }) => sum + writes, 0);
  const reasonsOf = (cause: Phrase, index: number): readonly Phrase[] => {
    const reasons = [
      ...(index === 0 ? platformReasons(shares[0]?.cause.phrase) : []),
      ...(disk !== null && inWords(cause) === worst ? [disk] : []),
    ];
    return reasons.length === 0 ? [] : [phrase('why.reasons', { reasons: allOf(reasons) })];
  };
  const parts: readonly Wording[] = [
    ...kinds
      .slice(0, SHARES_MAX)
      .flatMap((kind, index) => [
        phrase(
          kinds.length === 1
            ? kind.cause.code.startsWith('doubt.')
              ? 'why.doubted'
              : 'why.all'
            : kind.writes === 1
              ? 'why.oneShare'
              : 'why.share',
          kind,
        ),
        ...reasonsOf(kind.cause, index),
      ]),
    ...(others === 0 ? [] : [phrase('why.otherShares', { writes: others })]),
    ...staleChoice(course, classes[0]?.[0]),
    ...failedSyncs(course, classes[0]?.[0]),
    ...(classes[0]?.every((write) => isAfterRun(course, write)) === true ? [phrase('why.afterRun')] : []),
  ];
  return {
    account: { cause: brief === null ? null : statement(brief), shares },
    line: phrase('summary.lossCause', { cause: sentences(parts) }),
  };
};

/** The sentinels replaced the server of this write with one that was no replica of it. */
const staleChoice = ({ steps }: Course, write: LostWrite | undefined): readonly Phrase[] => {
  const choice = steps.find(
    ({ code, about, atMs }) =>
      code === 'promoted.stale' &&
      atMs >= (write?.acknowledgedMs ?? Infinity) &&
      write?.chain.some((step) => step.node === about[1] && step.atMs >= atMs),
  );
  return choice === undefined ? [] : [sentenceOf(choice)];
};

/** A replica lacked this write because its syncs kept failing: the one that was promoted, or else any. */
const failedSyncs = (course: Course, write: LostWrite | undefined): readonly Phrase[] => {
  const promotion = write?.chain.find(({ rulePhrase }) => rulePhrase?.code === 'rule.asynchronous');
  const lost = promotion ?? write?.chain[0];
  if (lost === undefined) return [];
  const followsLost = (node: string): boolean => {
    const role = course.roleAt(node, lost.atMs);
    return role !== null && course.primaryOf(role, lost.atMs) === lost.node;
  };
  return (promotion === undefined ? course.dataNodes.filter(followsLost) : [promotion.node])
    .flatMap((node) => {
      const syncedMs = course.all('synced').findLast((one) => one.node === node && one.atMs <= lost.atMs)?.atMs ?? 0;
      const failures = course
        .all('syncFailed')
        .filter((one) => one.node === node && one.atMs > syncedMs && one.atMs <= lost.atMs)
        .filter(({ text }) => LASTING_FAILURE.test(text ?? ''));
      const detail = (failures[0]?.text ?? '').replace(/\.$/, '');
      if (failures.length < FAILURES_MIN) return [];
      return [phrase(promotion === undefined ? 'why.unsyncedReplica' : 'why.unsynced', { node, detail })];
    })
    .slice(0, 1);
};

/** `disk`: why a disk did not keep the writes of the class `kind`; null if it would not have saved them anyway. */
const worstCause = ({
  ledger,
  outcome,
}: RunReport): Record<'brief' | 'disk', Phrase | null> & { readonly kind?: string } => {
  if (outcome?.data.measured !== true) return { brief: null, disk: null };
  const { node, extent } = outcome.data.value;
  const ruleOn = ({ chain }: LostWrite): string => chain.find((step) => step.node === node)?.rulePhrase?.code ?? '';
  const classes = groupBy(
    ledger.lostWrites.filter((write) => ruleOn(write) !== ''),
    (write) => `${write.cause} ${ruleOn(write)}`,
  );
  const [write] = worstOf(classes, ({ length }) => [0, length]) ?? [];
  if (write?.phrase === undefined) return { brief: null, disk: null };
  const rules = write.chain.map(({ rulePhrase }) => rulePhrase?.code ?? '');
  const wasReplaced = rules.some((rule) => PROMOTIONS.includes(rule));
  const { code } = lossClass(write.phrase);
  const kind = inWords(lossClass(write.phrase));
  if (code === 'cause.restartedWithout') {
    const promoted = write.chain.find(({ rulePhrase }) => PROMOTIONS.includes(rulePhrase?.code ?? ''))?.node;
    const [disk = null] = write.chain.flatMap((step) =>
      step.node === promoted ? (ON_REPLICA[step.rulePhrase?.code ?? '']?.(promoted) ?? []) : [],
    );
    return { brief: write.phrase, disk, kind };
  }
  const isCopied = code === 'cause.discarded';
  const isWhole = ['snapshot', 'shard', 'dataset'].includes(extent);
  const disk = !wasReplaced || (isCopied && isWhole) ? (ON_DISK[ruleOn(write)] ?? null) : null;
  if (disk !== null) return { brief: isCopied ? phrase('because.copied', { why: disk }) : disk, disk, kind };
  if (!wasReplaced || (extent !== 'isolated' && extent !== 'recent')) return { brief: write.phrase, disk };
  const recent = rules.includes('rule.asynchronous') ? 'because.lacking' : 'because.replaced';
  return { brief: phrase(extent === 'isolated' ? 'because.isolated' : recent), disk };
};
