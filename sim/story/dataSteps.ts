/** What became of acknowledged writes, and which guarantees were broken. */
import { groupBy } from '../groupBy.ts';
import type { CauseStep, LostWrite, VerdictReport } from '../report.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import type { Course } from './course.ts';
import { operationText } from './operationText.ts';
import { type Draft, type StepFact, draft, justBefore } from './step.ts';

const WEIGHT = { largest: 98, lock: 98, violated: 94, doomed: 86, further: 63, atEnd: 56, repeated: 20 } as const;
/** Only the largest losses of a run become steps. */
const LOSSES_MAX = 24;

/** A connection outlasts the routing that made it. */
const ROUTED_MS = 15_000;

type Fate = 'discarded' | 'destroyed' | 'stranded' | 'removed';

const FATES: Readonly<Record<string, Fate>> = {
  'step.historyReplaced': 'discarded',
  'step.laterDiscarded': 'discarded',
  'step.emptied': 'discarded',
  'step.power': 'destroyed',
  'step.kill': 'destroyed',
  'step.exit': 'destroyed',
  'step.killedFor': 'destroyed',
  'step.terminatedFor': 'destroyed',
  'step.containerReplaced': 'destroyed',
  'step.powerAfter': 'destroyed',
  'step.snapshotHeld': 'destroyed',
  'step.aofHeld': 'destroyed',
  'step.stillHeld': 'stranded',
  'step.followsWithout': 'stranded',
};

/** Faults that can keep a write from reaching replicas. */
const DELAYING: readonly string[] = ['partition', 'partition.oneWay', 'clog', 'lossy', 'bandwidth', 'jitter'];

const isPromotion = ({ phrase }: CauseStep): boolean => phrase?.code.startsWith('step.promoted') === true;

const fateOf = ({ phrase }: CauseStep): Fate => FATES[phrase?.code ?? ''] ?? 'removed';

/** What happened to the last copy of a lost write. */
export const lastCopyOf = ({ chain }: LostWrite): CauseStep | undefined =>
  chain
    .filter((step) => !isPromotion(step))
    .reduce<CauseStep | undefined>((last, step) => (step.atMs >= (last?.atMs ?? 0) ? step : last), undefined);

/** Whether a replica still had the write when the run ended, and discarded it when stopped servers were started. */
export const isAfterRun = ({ endMs }: Course, write: LostWrite): boolean => {
  const copy = lastCopyOf(write);
  return copy !== undefined && copy.atMs > endMs && fateOf(copy) === 'discarded';
};

/** A replica only repeats the evictions of its primary. */
const actorOf = ({ node, phrase }: CauseStep): string =>
  phrase?.code === 'step.evicted' ? String(phrase.values['node']) : node;

/** Keys are evicted and deleted one by one, but make one step. */
const keyOf = (copy: CauseStep): string =>
  `${actorOf(copy)} ${fateOf(copy)} ${fateOf(copy) === 'removed' ? copy.phrase?.code : copy.atMs}`;

/** Returns the losses, the largest first. */
export const addLossSteps = (course: Course): readonly Draft[] => {
  const { lostWrites } = course.report.ledger;
  const [first] = [...lostWrites].sort((left, right) => left.acknowledgedMs - right.acknowledgedMs);
  if (first === undefined) return [];
  course.add(
    doomedStep(lostWrites.find(({ acknowledgedBy }) => (acknowledgedBy ?? 0) > 0) ?? first, lostWrites.length),
  );
  const copies = lostWrites.flatMap((write) => {
    const copy = lastCopyOf(write);
    return copy === undefined ? [] : [{ write, copy }];
  });
  const losses = [...groupBy(copies, ({ copy }) => keyOf(copy))]
    .sort((left, right) => right.length - left.length)
    .slice(0, LOSSES_MAX)
    .map((same) => same.reduce((last, one) => (one.copy.atMs > last.copy.atMs ? one : last)))
    .map((last) => ({ ...last, writes: countAt(course, last.copy) }))
    .sort((left, right) => right.writes - left.writes || left.copy.atMs - right.copy.atMs);
  let untold = lostWrites.length;
  return losses.flatMap(({ copy, write, writes }, rank) => {
    // Once all writes are accounted for, the rest are the same writes on other nodes.
    if (untold <= 0) return [];
    untold -= writes;
    return course.add(loss(course, copy, write, writes, rank === 0 ? WEIGHT.largest : WEIGHT.further));
  });
};

/** A write that WAIT confirmed is the most surprising loss. */
const doomedStep = ({ client, operation, acknowledgedMs, acknowledgedBy }: LostWrite, lost: number): Draft => {
  const replicas = acknowledgedBy ?? 0;
  const code = replicas > 0 ? 'doomed.waited' : lost === 1 ? 'doomed.only' : 'doomed';
  return draft({ atMs: acknowledgedMs }, code, WEIGHT.doomed, {
    tone: 'loss',
    about: [client],
    values: { client, command: operationText(operation), ...(replicas > 0 ? { replicas } : {}) },
    facts: [
      { is: 'acknowledged', client, operation },
      ...(replicas > 0 ? [{ is: 'waited', client, operation, replicas } as const] : []),
    ],
  });
};

/** The lost writes that share the fate of one copy, even if another node keeps them for longer. */
const countAt = ({ report, copies }: Course, copy: CauseStep): number => {
  const [key, fate] = [keyOf(copy), fateOf(copy)];
  const had = fate === 'stranded' ? copies?.keptBy(copy.node) : copies?.droppedAt(copy.node, copy.atMs);
  // A position does not show that a key was deleted or migrated.
  const isInPlace = ({ chain }: LostWrite): boolean =>
    chain.every((step) => isPromotion(step) || fateOf(step) !== 'removed');
  return report.ledger.lostWrites.filter(
    (write) =>
      (fate !== 'removed' && had?.(write) === true && isInPlace(write)) ||
      write.chain.some((step) => !isPromotion(step) && keyOf(step) === key),
  ).length;
};

const loss = (course: Course, copy: CauseStep, write: LostWrite, writes: number, weight: number): Draft => {
  const node = actorOf(copy);
  const isLater = isAfterRun(course, write);
  const fate = isLater ? 'stranded' : fateOf(copy);
  const atMs = fate === 'stranded' ? course.endMs : copy.atMs;
  const dropped = { is: 'dropped', node, writes, sinceMs: justBefore(atMs) } as const;
  const restart = course
    .all('role')
    .find((role) => role.node === node && role.change === 'started' && role.atMs >= atMs);
  // A large dataset is flushed long before the snapshot has been loaded.
  const sync = course.all('syncBegan').findLast((began) => began.node === node && began.atMs <= atMs);
  // The ledger does not know which node had the writes that no primary executed.
  const isMinimum = course.report.ledger.lostWrites.some((one) => one.position === null && one.acknowledgedMs < atMs);
  const facts: Readonly<Record<Fate, readonly StepFact[]>> = {
    discarded: [{ ...dropped, sinceMs: justBefore(sync?.atMs ?? atMs), ...(isMinimum && { isMinimum }) }],
    destroyed: [
      { is: 'down', node },
      { ...dropped, atMs: Math.min(restart?.atMs ?? atMs, course.endMs) },
    ],
    stranded: [{ is: 'holds', node, writes }],
    removed: [{ is: 'lacks', node, writes }],
  };
  const code: StepCode = isLater
    ? 'discarded.later'
    : copy.phrase?.code === 'step.emptied'
      ? 'discarded.emptied'
      : fate === 'discarded' && isMinimum
        ? 'discarded.some'
        : fate;
  const rule = copy.rulePhrase ?? copy.rule ?? write.phrase ?? write.cause;
  return draft(isLater ? { atMs } : { atMs, event: copy.event }, code, weight, {
    tone: 'loss',
    about: [node],
    values: { node, writes, ...(fateOf(copy) === 'discarded' ? {} : { rule }) },
    facts: facts[fate],
    causes: [
      ...write.chain.flatMap((step) => causesOf(course, step)),
      ...delays(course, write.acknowledgedMs, node),
      course.steps.find((step) => step.code === 'promoted.stale' && step.about[1] === node && step.atMs >= atMs),
      course.last(
        ['routed.several'],
        write.acknowledgedMs,
        (step) => (course.untilMs.get(step) ?? 0) >= write.invokedMs - ROUTED_MS && step.about.includes(node),
      ),
    ],
  });
};

/** The command that switched a node's AOF off, if none has switched it on again. */
const aofStop = (course: Course, node: string, atMs: number): Draft | undefined => {
  const valueOf = ({ values }: Draft): string | undefined =>
    /^config set appendonly (\w+)/i.exec(String(values['command']))?.[1];
  const last = course.last(['command'], atMs, (step) => step.about[0] === node && valueOf(step) !== undefined);
  const isOfThisStart =
    last !== undefined && (course.last(['back'], atMs, ({ about }) => about[0] === node)?.atMs ?? 0) < last.atMs;
  return isOfThisStart && valueOf(last)?.toLowerCase() === 'no' ? last : undefined;
};

/** The steps behind what happened to one copy. */
const causesOf = (course: Course, step: CauseStep): readonly (Draft | undefined)[] => {
  const { node, atMs } = step;
  const isOfNode = ({ about }: Draft): boolean => about[0] === node;
  if (isPromotion(step)) {
    const back = course.last(['back'], atMs, isOfNode);
    return [course.last(['promoted'], atMs, isOfNode), back];
  }
  switch (fateOf(step)) {
    case 'destroyed':
      return [course.triggerOf(node, atMs), aofStop(course, node, atMs)];
    case 'discarded': {
      const primary = course.roleAt(node, atMs)?.primary;
      const source = course.last(['promoted', 'back'], atMs, ({ about }) => about[0] === primary);
      return [course.last(['demoted', 'back'], atMs, isOfNode), source];
    }
    case 'stranded':
      return [course.last(['back'], atMs, isOfNode) ?? course.triggerOf(node, atMs)];
    case 'removed':
      return [
        course.triggersAt(atMs).find(({ about }) => about.includes(node)),
        course.last(
          ['promoted'],
          atMs,
          ({ about }) => step.phrase?.code === 'step.evicted' && about[0] === actorOf(step),
        ),
      ];
  }
};

const delays = (course: Course, atMs: number, node?: string): readonly Draft[] =>
  course
    .triggersAt(atMs)
    .filter(({ code, about }) => DELAYING.includes(code) && (node === undefined || about.includes(node)))
    .slice(0, 1);

/** Invariants whose violation the outcome reports as downtime, or that only sum up others. */
const REPORTED_ELSEWHERE: readonly string[] = ['service-restored', 'stall-is-excusable'];

/** The violations that calls of clients demonstrate. Those that name a harm come before those of an ordering. */
export const anomaliesOf = (verdicts: readonly VerdictReport[]): readonly VerdictReport[] => {
  const rankOf = ({ name }: VerdictReport): number =>
    /^(?:lock|queue|counter)-/.test(name) ? 0 : name === 'linearizable' ? 2 : 1;
  return verdicts
    .filter(({ verdict, evidence = [] }) => verdict === 'violated' && evidence.length > 0)
    .sort((left, right) => rankOf(left) - rankOf(right));
};

/** Returns the steps of anomalies. */
export const addViolationSteps = (course: Course): readonly Draft[] => {
  const violated = course.report.verdicts.filter(
    ({ verdict, name }) => verdict === 'violated' && !REPORTED_ELSEWHERE.includes(name),
  );
  const shown = anomaliesOf(violated).map((verdict, rank) => course.add(anomaly(course, verdict, rank === 0)));
  const others = violated.filter(({ evidence = [] }) => evidence.length === 0);
  for (const verdict of others) {
    const isUnexpected = verdict.event !== undefined && verdict.expected !== 'violated';
    const weight = isUnexpected ? WEIGHT.violated : verdict === others.at(-1) ? WEIGHT.atEnd : WEIGHT.repeated;
    course.add(violation(verdict, course.endMs, weight, [course.latest(course.endMs, ({ part }) => part !== 'event')]));
  }
  return shown;
};

const violation = (
  { name: check, phrase, detail, event = 0 }: VerdictReport,
  atMs: number,
  weight: number,
  causes: readonly (Draft | undefined)[],
): Draft =>
  draft({ atMs, event }, 'violated', weight, {
    tone: 'outage',
    values: { check, detail: phrase ?? detail },
    facts: [{ is: 'violated', check }],
    causes,
  });

/** The first lock that two clients held at the same time. */
export const lockConflictOf = (
  verdicts: readonly VerdictReport[],
): {
  readonly key: string;
  readonly clients: readonly string[];
  readonly atMs: number;
  readonly forMs: number;
} | null => {
  const values = verdicts.map(({ phrase }) => twoHolders(phrase)).find((found) => found !== undefined);
  if (values === undefined) return null;
  const { key, first, second, atMs, togetherMs } = values;
  return { key: String(key), clients: [String(first), String(second)], atMs: Number(atMs), forMs: Number(togetherMs) };
};

/** The finding is wrapped in a count if there are several. */
const twoHolders = (phrase: VerdictReport['phrase']): NonNullable<typeof phrase>['values'] | undefined =>
  phrase?.code === 'values.twoHolders'
    ? phrase.values
    : Object.values(phrase?.values ?? {})
        .map((inner) => (typeof inner === 'object' ? twoHolders(inner) : undefined))
        .find((found) => found !== undefined);

const anomaly = (course: Course, verdict: VerdictReport, isFirst: boolean): Draft => {
  const { evidence = [], event = 0 } = verdict;
  const lock = lockConflictOf([verdict]);
  const fromMs = Math.min(...evidence.map(({ invokedMs }) => invokedMs));
  const lastMs = Math.max(...evidence.map(({ completedMs, invokedMs }) => completedMs ?? invokedMs));
  const atMs = lock?.atMs ?? Math.min(course.endMs, lastMs);
  const causes = [
    course.last(['promoted', 'back'], atMs, (step) => step.code !== 'back.replica' && step.code !== 'back.rival'),
    ...delays(course, fromMs),
  ];
  if (lock === null)
    return { ...violation(verdict, atMs, isFirst ? WEIGHT.violated : WEIGHT.repeated, causes), tone: 'loss' };
  const { key, clients, forMs } = lock;
  const [client = '', second = ''] = clients;
  const takenMs = evidence.find((call) => call.client === client)?.completedMs ?? null;
  const taken =
    takenMs === null || takenMs > atMs
      ? undefined
      : course.add(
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
