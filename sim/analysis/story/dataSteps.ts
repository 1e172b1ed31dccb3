/** Builds the explanation steps for lost writes and violated invariants. */
import { decisiveStep, isPromotion } from './lossAccount.ts';
import { groupBy } from '../../base/groupBy.ts';
import { LATE_MS } from '../outcome/spans.ts';
import type { CauseStep, CopyFate, LostWrite, VerdictReport } from '../../model/report.ts';
import type { LossRule } from '../../base/text/lossPhrases.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import { addUnsynced } from './obstacleSteps.ts';
import { operationText } from '../../world/client/operationText.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import type { StepFact } from '../../model/results/explanation.ts';
import { type Symptom, causesOfExit, faultsBehind, stepsBehind } from './symptoms.ts';
import { failedVerdicts } from '../../verify/evidence/failedVerdicts.ts';

const WEIGHT = { largest: 98, lock: 98, violated: 94, doomed: 86, further: 63, atEnd: 56, repeated: 20 } as const;
/** The maximum number of losses that become explanation steps. The largest are chosen. */
const LOSSES_MAX = 24;

/** How long after a proxy's routing has changed a connection may still use the old route. */
const ROUTED_MS = 15_000;

type LossKind = 'discarded' | 'destroyed' | 'stranded' | 'removed';

const FATES: Readonly<Partial<Record<CopyFate, LossKind>>> = {
  discarded: 'discarded',
  died: 'destroyed',
  kept: 'stranded',
};

/** Maps each disk-related reason for a lost write to a symptom, which is used to find the fault that caused it. */
const ON_DISK: Readonly<Partial<Record<LossRule, Symptom['is']>>> = {
  'rule.diskLied': 'forgotten',
  'rule.diskDamaged': 'damaged',
  'rule.saveUndone': 'damaged',
  'rule.openTransaction': 'damaged',
  'rule.writeFailed': 'unwritten',
  'rule.syncFailed': 'unwritten',
  'rule.everysecKill': 'unwritten',
  'rule.everysecPower': 'unwritten',
};

/** Without a fault, the replication lag stays below this value. */
const LAG_MS_MIN = 10;

const lossKindOf = ({ fate = 'unexplained' }: CauseStep): LossKind => FATES[fate] ?? 'removed';

/** Returns the write ledger's record of what happened to a lost write on the last node that had it. */
export const lastCopyOf = ({ chain }: LostWrite): CauseStep | undefined =>
  chain
    .filter((step) => !isPromotion(step))
    .reduce<CauseStep | undefined>((last, step) => (step.atMs >= (last?.atMs ?? 0) ? step : last), undefined);

/**
 * Whether a replica still had the write when the run ended, and discarded it only afterwards, when the simulator
 * started the stopped servers to read their data.
 */
const isAfterRun = ({ endMs }: RunHistory, write: LostWrite): boolean => {
  const copy = lastCopyOf(write);
  return copy !== undefined && copy.atMs > endMs && lossKindOf(copy) === 'discarded';
};

/**
 * Returns the node that caused a write to be removed from a server. For an eviction this is the primary, since a
 * replica only applies the primary's deletion.
 */
const actorOf = ({ node, by = node }: CauseStep): string => by;

/**
 * Returns a grouping key for the record of how one node lost a write. Records with the same key become one explanation
 * step. The key consists of the node, the kind of loss and its time. For evictions and deletions, the reason replaces
 * the time.
 */
const keyOf = (copy: CauseStep): string =>
  `${actorOf(copy)} ${lossKindOf(copy)} ${lossKindOf(copy) === 'removed' ? copy.ruleId : copy.atMs}`;

/** Adds the explanation steps for lost writes. Returns the loss steps, the largest first. */
export const addLossSteps = (runHistory: RunHistory): readonly DraftStep[] => {
  const { lostWrites } = runHistory.report.ledger;
  const inOrder = lostWrites.toSorted((left, right) => left.acknowledgedMs - right.acknowledgedMs);
  const [first] = inOrder;
  if (first === undefined) return [];
  runHistory.add(
    doomedStep(lostWrites.find(({ acknowledgedBy }) => (acknowledgedBy ?? 0) > 0) ?? first, lostWrites.length),
  );
  const copies = inOrder.flatMap((write) => {
    const copy = lastCopyOf(write);
    return copy === undefined ? [] : [{ write, copy }];
  });
  const losses = [...groupBy(copies, ({ copy }) => keyOf(copy))]
    .sort((left, right) => right.length - left.length)
    .slice(0, LOSSES_MAX)
    .map((same) => {
      const last = same.reduce((latest, one) => (one.copy.atMs > latest.copy.atMs ? one : latest));
      const kinds = groupBy(same, ({ write }) => write.chain.map(({ node, ruleId }) => `${node} ${ruleId}`).join());
      return { ...last, oldest: kinds.map(([{ write }]) => write), writes: lostAt(runHistory, last.copy).length };
    })
    .sort((left, right) => right.writes - left.writes || left.copy.atMs - right.copy.atMs);
  let unaccounted = lostWrites.length;
  return losses.flatMap(({ copy, write, oldest, writes }, rank) => {
    // Once all lost writes are accounted for, the remaining losses are copies of the same writes on other nodes.
    if (unaccounted <= 0) return [];
    const stored = storedCount(runHistory, copy);
    unaccounted -= writes - stored;
    const causes = oldest.flatMap((one) => causesOfLoss(runHistory, one)).filter((cause) => cause !== undefined);
    return runHistory.add({
      ...loss(runHistory, copy, write, { writes, stored }, rank === 0 ? WEIGHT.largest : WEIGHT.further),
      causes,
    });
  });
};

/** Builds the step that shows the acknowledgement of a write that is later lost, with any confirmation by WAIT. */
const doomedStep = (write: LostWrite, lost: number): DraftStep => {
  const { client, operation, node, acknowledgedMs, acknowledgedBy } = write;
  const replicas = acknowledgedBy ?? 0;
  const code = replicas > 0 ? 'doomed.waited' : lost === 1 ? 'doomed.only' : 'doomed';
  return draft({ atMs: acknowledgedMs }, code, WEIGHT.doomed, {
    tone: 'loss',
    about: [client],
    values: {
      client,
      node: node ?? phrase('story.server'),
      command: operationText(operation),
      ...(replicas > 0 ? { replicas } : {}),
    },
    facts: [
      { is: 'acknowledged', client, operation, ...(node === undefined ? {} : { node }) },
      ...(replicas > 0 ? [{ is: 'waited', client, operation, replicas } as const] : []),
    ],
  });
};

/**
 * Returns the lost writes that `copy.node` lost in the event that `copy` describes. This includes writes that another
 * node kept for longer.
 */
const lostAt = ({ report, copies }: RunHistory, copy: CauseStep): readonly LostWrite[] => {
  const [key, fate] = [keyOf(copy), lossKindOf(copy)];
  const had = fate === 'stranded' ? copies?.keptBy(copy.node) : copies?.droppedAt(copy.node, copy.atMs);
  // A replication position does not show that a key was deleted or migrated.
  const isInPlace = ({ chain }: LostWrite): boolean =>
    chain.every((step) => isPromotion(step) || lossKindOf(step) !== 'removed');
  return report.ledger.lostWrites.filter(
    (write) =>
      (fate !== 'removed' && had?.(write) === true && isInPlace(write)) ||
      write.chain.some((step) => !isPromotion(step) && keyOf(step) === key),
  );
};

/** Counts the writes that a node lost when it went down, but that another node that was down still had on its disk. */
const storedCount = (runHistory: RunHistory, copy: CauseStep): number => {
  const isStored = copy.fate === 'died' ? runHistory.copies?.storedElsewhere(copy.node, copy.atMs) : undefined;
  return isStored === undefined ? 0 : lostAt(runHistory, copy).filter(isStored).length;
};

/**
 * Returns the time just before a node's last full sync began. The end of the sync would be too late: a node flushes its
 * old data long before it has finished loading a large dataset.
 */
const beforeSync = (runHistory: RunHistory, node: string, atMs: number): number =>
  justBefore(runHistory.all('syncBegan').findLast((began) => began.node === node && began.atMs <= atMs)?.atMs ?? atMs);

/**
 * Checks whether the server that acknowledged `write` discarded the same writes just before `last.node` did. If so,
 * returns the record of that server's loss.
 */
const discardedByAuthor = (
  runHistory: RunHistory,
  last: CauseStep,
  write: LostWrite,
  writes: number,
): CauseStep | undefined =>
  write.chain.find(
    (copy) =>
      copy.node === write.node &&
      copy.node !== last.node &&
      copy.fate === 'discarded' &&
      last.atMs - copy.atMs < LATE_MS &&
      lostAt(runHistory, copy).length === writes,
  );

const loss = (
  runHistory: RunHistory,
  copy: CauseStep,
  write: LostWrite,
  { writes, stored }: { readonly writes: number; readonly stored: number },
  weight: number,
): DraftStep => {
  const node = actorOf(copy);
  const isLater = isAfterRun(runHistory, write);
  const fate = isLater ? 'stranded' : lossKindOf(copy);
  const atMs = fate === 'stranded' ? runHistory.endMs : copy.atMs;
  const dropped = { is: 'dropped', node, writes, sinceMs: justBefore(atMs) } as const;
  const restart = runHistory
    .all('role')
    .find((role) => role.node === node && role.change === 'started' && role.atMs >= atMs);
  // If a lost write was not executed by any primary, it is unknown which node had it. The number of writes that this
  // node discarded is then only a lower bound.
  const isMinimum = runHistory.report.ledger.lostWrites.some(
    (candidate) => candidate.position === null && candidate.acknowledgedMs < atMs,
  );
  const facts: Readonly<Record<LossKind, readonly StepFact[]>> = {
    discarded: [{ ...dropped, sinceMs: beforeSync(runHistory, node, atMs), ...(isMinimum && { isMinimum }) }],
    destroyed: [
      { is: 'down', node },
      { ...dropped, atMs: Math.min(restart?.atMs ?? atMs, runHistory.endMs) },
    ],
    stranded: [{ is: 'holds', node, writes }],
    removed: [{ is: 'lacks', node, writes }],
  };
  const own = fate === 'discarded' && !isMinimum ? discardedByAuthor(runHistory, copy, write, writes) : undefined;
  const code: StepCode = isLater
    ? 'discarded.later'
    : copy.ruleId === 'rule.emptied'
      ? 'discarded.emptied'
      : fate === 'discarded' && isMinimum
        ? 'discarded.some'
        : own === undefined
          ? stored > 0
            ? 'destroyed.stored'
            : fate
          : 'discarded.both';
  // Once a replica is promoted without the write, a copy on the dead primary's disk would not have saved it.
  const decisive = fate === 'destroyed' && write.permitted ? decisiveStep(write) : undefined;
  const cause = decisive?.fate === 'promoted' ? decisive : copy;
  const rule = cause.rulePhrase ?? cause.rule ?? write.phrase ?? write.cause;
  const author = code === 'discarded.both' ? own : undefined;
  return draft(isLater ? { atMs } : { atMs, event: copy.event }, code, weight, {
    tone: 'loss',
    about: [node],
    values: {
      node,
      writes,
      ...(author && { author: author.node }),
      ...(lossKindOf(copy) === 'discarded' ? {} : { rule }),
    },
    facts: [
      ...facts[fate],
      ...(author === undefined
        ? []
        : [{ ...dropped, node: author.node, sinceMs: beforeSync(runHistory, author.node, author.atMs) }]),
    ],
  });
};

const causesOfLoss = (runHistory: RunHistory, write: LostWrite): readonly (DraftStep | undefined)[] => {
  const { node = '', acknowledgedMs, invokedMs, chain } = write;
  return [
    ...chain.flatMap((step) => causesOfCopyLoss(runHistory, write, step)),
    ...causesOfLag(runHistory, write),
    runHistory.first(['promoted.stale'], acknowledgedMs, ({ about }) => chain.some((step) => step.node === about[1])),
    runHistory.last(
      ['routed.several'],
      acknowledgedMs,
      (step) => (runHistory.untilMs.get(step) ?? 0) >= invokedMs - ROUTED_MS && step.about.includes(node),
    ),
  ];
};

/** Returns the explanation steps for why one node lost a write. `step` is the write ledger's record for that node. */
const causesOfCopyLoss = (
  runHistory: RunHistory,
  write: LostWrite,
  step: CauseStep,
): readonly (DraftStep | undefined)[] => {
  const { node, atMs, fate, ruleId } = step;
  const { acknowledgedMs, chain } = write;
  const roleOf = (name: string | null | undefined, codes: Parameters<RunHistory['last']>[0]): DraftStep | undefined =>
    runHistory.last(
      codes,
      atMs,
      (one) => one.about[0] === name && (one.atMs >= acknowledgedMs || !isOneOf(one, ['back'])),
    );
  const behind = (is: Symptom['is'], sinceMs: number, nodes = [node]): readonly DraftStep[] =>
    stepsBehind(runHistory, { is, nodes, atMs, sinceMs });
  switch (fate) {
    case 'promoted':
      return [roleOf(node, ['promoted']), roleOf(node, ['back'])];
    case 'died': {
      // The server had already been replaced, so its exit did not cause the loss.
      if (node === write.node && chain.some((candidate) => isPromotion(candidate) && candidate.atMs < atMs)) return [];
      const { data } = runHistory.report.outcome ?? {};
      const hasSnapshots = data?.measured === true && data.value.extent === 'snapshot';
      const is =
        (ruleId && ON_DISK[ruleId]) ?? (hasSnapshots && ruleId === 'rule.memoryOnly' ? 'unwritten' : 'unsaved');
      return [...causesOfExit(runHistory, node, atMs), ...behind(is, is === 'unwritten' ? acknowledgedMs : 0)];
    }
    case 'discarded':
      return [roleOf(node, ['demoted', 'back']), roleOf(runHistory.roleAt(node, atMs)?.primary, ['promoted', 'back'])];
    case 'kept':
      return [
        roleOf(node, ['back']),
        chain.some(isPromotion) ? undefined : runHistory.last(['promoted', 'point'], atMs),
      ];
    case 'evicted':
      return [...behind('limited', 0), roleOf(actorOf(step), ['promoted'])];
    case 'moved':
    case 'taken':
      if (ruleId === 'rule.reset') return [roleOf(node, ['promoted'])];
      return ruleId === 'rule.commanded'
        ? behind('overwritten', atMs)
        : behind('migrated', acknowledgedMs, [...runHistory.dataNodes]);
    default:
      return [];
  }
};

/**
 * Returns the steps that explain why a write did not reach the replica that was later promoted, although the old
 * primary had enough time to send it.
 */
const causesOfLag = (
  runHistory: RunHistory,
  { node, acknowledgedMs: atMs, chain }: LostWrite,
): readonly (DraftStep | undefined)[] => {
  const promotion = chain.find((step) => isPromotion(step) && step.atMs >= atMs);
  if (node === undefined || promotion === undefined) return [];
  const lastMs = Math.min(promotion.atMs, ...chain.filter((step) => step.node === node).map((step) => step.atMs));
  const needsMs = Math.min(lastMs - atMs, LATE_MS) / 2;
  const hadIt = chain.some((step) => step.node === promotion.node && step.fate === 'died');
  if (needsMs < LAG_MS_MIN || hadIt) return [];
  const faults = faultsBehind(runHistory, {
    is: 'silent',
    nodes: [promotion.node],
    peers: [node],
    atMs: atMs + LAG_MS_MIN,
    sinceMs: atMs,
    needsMs,
  });
  const isLasting = faults.some(({ untilMs }) => untilMs >= lastMs - LATE_MS);
  return [
    ...faults.map(({ step }) => step),
    isLasting ? undefined : addUnsynced(runHistory, promotion.node, justBefore(lastMs)),
  ];
};

/**
 * The invariants that get no explanation step. Their violation is already reported as downtime, or only summarises the
 * violations of other invariants.
 */
const REPORTED_ELSEWHERE: readonly string[] = ['service-restored', 'stall-is-excusable'];

/**
 * Returns the violated invariants that have client calls as evidence, such as a stale read. Violations of locks, queues
 * and counters come first, and linearizability comes last.
 */
export const anomaliesOf = (verdicts: readonly VerdictReport[]): readonly VerdictReport[] => {
  const rankOf = ({ name }: VerdictReport): number =>
    /^(?:lock|queue|counter)-/.test(name) ? 0 : name === 'linearizable' ? 2 : 1;
  return verdicts
    .filter(({ verdict, evidence = [] }) => verdict === 'violated' && evidence.length > 0)
    .sort((left, right) => rankOf(left) - rankOf(right));
};

/** Adds a step for each violated invariant. Returns the steps of those that have client calls as evidence. */
export const addViolationSteps = (runHistory: RunHistory): readonly DraftStep[] => {
  const violated = runHistory.report.verdicts.filter(
    ({ verdict, name }) => verdict === 'violated' && !REPORTED_ELSEWHERE.includes(name),
  );
  const shown = anomaliesOf(violated).map((verdict, rank) => runHistory.add(anomaly(runHistory, verdict, rank === 0)));
  const others = violated.filter(({ evidence = [] }) => evidence.length === 0);
  const failed = failedVerdicts(runHistory.report);
  for (const verdict of others) {
    const isUnexpected = verdict.event !== undefined && verdict.expected !== 'violated';
    const weight = isUnexpected ? WEIGHT.violated : verdict === others.at(-1) ? WEIGHT.atEnd : WEIGHT.repeated;
    const step = violation(verdict, Math.min(runHistory.endMs, verdict.violation?.atMs ?? Infinity), weight, []);
    runHistory.add(failed.includes(verdict) ? { ...step, tone: 'loss' } : step);
  }
  return shown;
};

const violation = (
  { name: check, phrase, detail, event = 0 }: VerdictReport,
  atMs: number,
  weight: number,
  causes: readonly (DraftStep | undefined)[],
): DraftStep =>
  draft({ atMs, event }, 'violated', weight, {
    tone: 'outage',
    values: { check, detail: phrase ?? detail },
    facts: [{ is: 'violated', check }],
    causes,
  });

const anomaly = (runHistory: RunHistory, verdict: VerdictReport, isFirst: boolean): DraftStep => {
  const { evidence = [], event = 0, lock } = verdict;
  const fromMs = Math.min(...evidence.map(({ invokedMs }) => invokedMs));
  const lastMs = Math.max(...evidence.map(({ completedMs, invokedMs }) => completedMs ?? invokedMs));
  const atMs = lock?.atMs ?? Math.min(runHistory.endMs, lastMs);
  const causes = [
    runHistory.last(['promoted', 'back'], atMs, (step) => step.code !== 'back.replica' && step.code !== 'back.rival'),
    ...[fromMs, atMs].flatMap((ms) =>
      stepsBehind(runHistory, {
        is: 'silent',
        nodes: runHistory.dataNodes,
        peers: runHistory.dataNodes,
        atMs: ms,
        needsMs: LAG_MS_MIN,
      }),
    ),
  ];
  if (lock === undefined)
    return { ...violation(verdict, atMs, isFirst ? WEIGHT.violated : WEIGHT.repeated, causes), tone: 'loss' };
  const { key, clients, forMs } = lock;
  const [client = '', second = ''] = clients;
  const takenMs = evidence.find((call) => call.client === client)?.completedMs ?? null;
  const taken =
    takenMs === null || takenMs > atMs
      ? undefined
      : runHistory.add(
          draft({ atMs: takenMs }, 'lockTaken', WEIGHT.doomed, {
            about: [client],
            values: { key, client },
            facts: [{ is: 'lockTaken', key, client }],
          }),
        );
  return draft({ atMs, event }, 'lockHeld', WEIGHT.lock, {
    tone: 'loss',
    about: clients,
    values: { key, clients, forMs, first: client, second },
    facts: [{ is: 'lockHeld', key, clients, forMs }],
    causes: [taken, ...causes],
  });
};
