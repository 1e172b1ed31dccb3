/**
 * Builds the explanation steps for how a failover came about (timeout, quorum, votes), and for what blocked a failover.
 *
 * The event log can fill up. A step that says that something did not happen, such as "no quorum was reached", is
 * therefore built only for a period in which all events were recorded.
 */
import { TILT_MS } from '../../fault/effects.ts';
import { LATE_MS } from '../outcome/spans.ts';
import { sentinelFailovers } from '../../model/report.ts';
import type { StepCode } from '../../base/text/stepPhrases.ts';
import { phrase } from '../../base/text/phrase.ts';
import { duration, listPhrase } from '../../base/text/formatValues.ts';
import { nodeTimeouts } from '../../model/topology/clusterSetup.ts';
import { type RunHistory, isOneOf } from './runHistory.ts';
import type { DomainEvent, EventOf } from '../../world/events/domainEvent.ts';
import { type DraftStep, draft, justBefore } from './step.ts';
import type { StepFact, StepValue } from '../../model/results/explanation.ts';
import { causesOfExit, stepsBehind } from './symptoms.ts';

const WEIGHT = {
  blocked: 90,
  agreed: 74,
  forced: 68,
  stopped: 58,
  clusterDown: 83,
  elected: 46,
  suspected: 40,
  repeated: 22,
} as const;
/** A failover counts as blocked only if it takes longer than this to reach its next stage. */
const STAGE_MS = 3000;

type Suspicion = EventOf<'suspected'>;
type Verdict = EventOf<'agreed' | 'failed'>;

export const addFailoverSteps = (runHistory: RunHistory): void => {
  for (const election of runHistory.all('elected')) runHistory.add(elected(runHistory, election));
  for (const lost of runHistory.all('notElected')) {
    const { node, other, votes, known } = lost;
    const tally = { votes, known, needed: neededOf(lost) };
    const facts: readonly StepFact[] = [gaveUp(lost), { is: 'notElected', node, ...tally }];
    // A lost election blocked nothing if another sentinel's failover overtook it.
    const isOvertaken =
      votes >= tally.needed || runHistory.all('elected').some((won) => isDuring(runHistory, won, lost));
    if (!isOvertaken)
      addBlocker(
        runHistory,
        lost,
        'notElected',
        { node, other, ...tally },
        facts,
        verdictBefore(runHistory, lost, node),
        ...causesOfMissingVotes(runHistory, lost),
      );
  }
  for (const code of ['noGoodReplica', 'timedOut'] as const)
    for (const abort of runHistory.all(code)) {
      const { node, other, atMs } = abort;
      const election = runHistory.last(['elected', 'forced'], atMs, ({ about }) => about[0] === node);
      const unfit = runHistory.all('unfit').filter((one) => one.node === node && one.atMs === atMs);
      if (code === 'timedOut' || unfit.length === 0)
        addBlocker(runHistory, abort, code, { node, other }, [gaveUp(abort)], election);
      else {
        const reasons = unfit.map(({ reason, other: replica }) => phrase(`story.unfit.${reason}`, { replica }));
        const facts = unfit.map(({ reason, other: replica }): StepFact => ({
          is: 'unfit',
          node,
          other: replica,
          reason,
        }));
        const nodes = unfit.flatMap((one) => (one.reason === 'priority' ? [] : [one.other]));
        const faults = nodes.flatMap((replica) =>
          stepsBehind(runHistory, { is: 'silent', nodes: [replica], peers: [node, other], atMs }),
        );
        const values = { node, other, reasons: listPhrase(reasons) };
        addBlocker(runHistory, abort, 'noGoodReplica.unfit', values, [gaveUp(abort), ...facts], election, ...faults);
      }
    }
  for (const { sentinel: node, epoch, outcome, atMs: beganMs } of sentinelFailovers(runHistory.report)) {
    const end = runHistory.all('ended').find((one) => one.node === node && one.atMs >= beganMs);
    if (outcome !== 'its sentinel ended' || epoch === null || end === undefined) continue;
    const election = runHistory.last(['elected', 'forced'], end.atMs, ({ about }) => about[0] === node);
    const facts: readonly StepFact[] = [
      { is: 'led', node },
      { is: 'down', node },
    ];
    addBlocker(runHistory, end, 'leaderLost', { node }, facts, election, ...causesOfExit(runHistory, node, end.atMs));
  }
};

/** Adds the explanation steps for failovers that stalled. The promotion steps must have been added first. */
export const addStallSteps = (runHistory: RunHistory): void => {
  for (const candidate of runHistory.all('candidate')) addDenied(runHistory, candidate);
  for (const episode of episodesOf(runHistory)) addStall(runHistory, episode);
  for (const tilt of runHistory.all('tilt')) {
    const { node, atMs } = tilt;
    const causes = stepsBehind(runHistory, {
      is: 'tilted',
      nodes: [node],
      atMs,
      sinceMs: atMs - LATE_MS,
      needsMs: TICK_MS,
    });
    const step = addBlocker(runHistory, tilt, 'tilt', { node }, [{ is: 'tilted', node }], ...causes);
    runHistory.untilMs.set(step, atMs + TILT_MS);
  }
  for (const end of runHistory.all('ended')) addUnwatched(runHistory, end);
  for (const down of runHistory.all('clusterDown')) {
    const { node, atMs } = down;
    const suspicion = runHistory.all('suspected').findLast((one) => one.node === node && one.atMs <= atMs);
    const isCutOff =
      suspicion !== undefined && atMs - suspicion.atMs < STAGE_MS && runHistory.primariesAt(atMs).includes(node);
    const hasVerdict = runHistory.all('failed').some((one) => Math.abs(one.atMs - atMs) < STAGE_MS / 10);
    if (!isCutOff || hasVerdict || runHistory.last(['clusterDown'], atMs, ({ about }) => about.includes(node)))
      continue;
    runHistory.add(
      draft(down, 'clusterDown', WEIGHT.clusterDown, {
        tone: 'outage',
        about: [node],
        values: { node },
        facts: [{ is: 'clusterDown', node }],
        causes: [suspected(runHistory, suspicion)],
      }),
    );
  }
};

/** A sentinel's timer interval. A sentinel notices a clock that goes back by more than this. */
const TICK_MS = 100;

/** Returns the fault steps that kept the other sentinels, or a cluster's other primaries, from replying to a node. */
const causesOfMissingVotes = (
  runHistory: RunHistory,
  { node, atMs }: Pick<DomainEvent, 'node' | 'atMs'>,
): readonly DraftStep[] => {
  const primaries = runHistory.dataNodes.filter((name) => runHistory.lastRoleAt(name, atMs)?.isPrimary === true);
  const nodes = runHistory.isCluster ? primaries : runHistory.sentinels;
  return stepsBehind(runHistory, { is: 'silent', nodes, peers: [node], atMs, sinceMs: atMs - LATE_MS });
};

/** Returns the fault steps that kept the primary `other` from replying to `node` at `atMs`. */
const causesOfSilence = (
  runHistory: RunHistory,
  { node, other }: Record<'node' | 'other', string>,
  atMs: number,
): readonly DraftStep[] => stepsBehind(runHistory, { is: 'silent', nodes: [other], peers: [node], atMs });

const neededOf = ({ known, quorum }: { readonly known: number; readonly quorum: number }): number =>
  Math.max(quorum, Math.floor(known / 2) + 1);

const gaveUp = ({ node, other }: { readonly node: string; readonly other: string }): StepFact => ({
  is: 'gaveUp',
  node,
  other,
});

/**
 * Returns whether the election `won` took place while the sentinel in `lost` was making its own unsuccessful attempt.
 */
const isDuring = (runHistory: RunHistory, won: DomainEvent, lost: EventOf<'notElected'>): boolean => {
  const since =
    runHistory.all('agreed').findLast(({ node, atMs }) => node === lost.node && atMs <= lost.atMs)?.atMs ?? 0;
  return won.atMs >= Math.max(since, lost.atMs - ELECTION_MS) - STAGE_MS && won.atMs <= lost.atMs;
};

/** The longest that a sentinel waits for votes. */
const ELECTION_MS = 11_000;

const addBlocker = (
  runHistory: RunHistory,
  when: Pick<DomainEvent, 'atMs' | 'node'> & { readonly event?: number },
  code: StepCode,
  values: Readonly<Record<string, StepValue>>,
  facts: readonly StepFact[],
  ...causes: readonly (DraftStep | undefined)[]
): DraftStep => {
  const other = values['other'];
  // A missing quorum is less important if the primary is healthy, since no failover is needed.
  const weight = code === 'noQuorum' && !isGone(runHistory, String(other), when.atMs) ? WEIGHT.stopped : WEIGHT.blocked;
  const isRepeated =
    runHistory.last(
      [code],
      when.atMs,
      (step) => step.values['other'] === other || when.atMs - step.atMs < ELECTION_MS,
    ) !== undefined;
  const blocker = runHistory.add(
    draft(when, code, isRepeated ? WEIGHT.repeated : weight, {
      part: 'blocker',
      tone: 'outage',
      about: typeof other === 'string' ? [when.node, other] : [when.node],
      values,
      facts,
      causes,
    }),
  );
  // A failed attempt counts as blocking the failover until an election is won, or the primary is no longer marked down.
  const ends = [
    ...runHistory.all('elected'),
    ...runHistory.all('cleared').filter((one) => (other ?? one.other) === one.other),
  ];
  const laterMs = ends.map(({ atMs }) => atMs).filter((atMs) => atMs > when.atMs);
  runHistory.untilMs.set(blocker, Math.min(runHistory.endMs, ...laterMs));
  return blocker;
};

/** Returns the explanation step for an event, and creates it on first use. */
const once = (runHistory: RunHistory, { event }: DomainEvent, code: StepCode, make: () => DraftStep): DraftStep =>
  runHistory.steps.find((step) => step.event === event && isOneOf(step, [code])) ?? runHistory.add(make());

const suspected = (runHistory: RunHistory, suspicion: Suspicion): DraftStep =>
  once(runHistory, suspicion, 'suspected', () => {
    const { node, other, timeoutMs, atMs } = suspicion;
    const code = runHistory.isInCluster(node)
      ? 'suspected.pfail'
      : timeoutMs === undefined
        ? 'suspected.unfit'
        : 'suspected';
    const timeout = timeoutMs === undefined ? {} : { timeoutMs };
    const waitedMs = timeoutMs ?? nodeTimeouts(runHistory.scenario.topology).get(node) ?? 0;
    // Search for the fault around the time at which the timeout began to run. The primary stopped replying within one
    // ping interval of that time.
    const began = { sinceMs: atMs - waitedMs - TICK_MS, atMs: Math.min(atMs, atMs - waitedMs + LATE_MS + TICK_MS) };
    const causes =
      code === 'suspected.unfit'
        ? (['ordered', 'down'] as const).flatMap((is) =>
            stepsBehind(runHistory, {
              is,
              nodes: [other],
              atMs,
              sinceMs: justBefore(runHistory.lastRoleAt(other, atMs)?.atMs ?? 0),
            }),
          )
        : stepsBehind(runHistory, {
            is: 'silent',
            nodes: [other],
            peers: [node],
            ...began,
            needsMs: Math.min(LATE_MS, waitedMs / 4),
          });
    return draft(suspicion, code, WEIGHT.suspected, {
      about: [node, other],
      values: { node, other, ...timeout },
      facts: [{ is: 'suspects', node, other, ...timeout }],
      causes,
    });
  });

const confirmed = (runHistory: RunHistory, verdict: Verdict): DraftStep =>
  once(runHistory, verdict, verdict.kind, () => {
    const { kind, node, other, agreeing, of, atMs } = verdict;
    const own = runHistory
      .all('suspected')
      .findLast((one) => one.node === node && one.other === other && one.atMs <= atMs);
    const start = runHistory
      .all('role')
      .findLast((one) => one.node === node && one.change === 'started' && one.atMs <= atMs);
    // A primary that has just started assumes that the cluster has only one primary, until it first evaluates the
    // cluster's state. Its count of agreeing primaries is then misleading, so omit the count.
    const isUncounted = kind === 'failed' && of === 1 && atMs - (start?.atMs ?? 0) < STAGE_MS;
    const counts = agreeing === undefined || of === undefined || isUncounted ? null : { agreeing, of };
    const isReplaced = verdict.kind === 'failed' && verdict.isReplaced === true;
    // A real server logs its FAIL verdict without the number of agreeing nodes.
    const uncounted = isUncounted ? 'failed.restarted' : isReplaced ? 'failed.replaced' : 'failed.quorum';
    const code = counts === null ? uncounted : kind === 'agreed' && agreeing === 1 ? 'agreed.alone' : kind;
    const isRepeated = runHistory.last([kind], atMs, (step) => step.about[1] === other && atMs - step.atMs < STAGE_MS);
    return draft(verdict, code, isRepeated === undefined ? WEIGHT.agreed : WEIGHT.repeated, {
      about: [node, other],
      values: { node, other, ...counts },
      facts: [{ is: 'confirmed', node, other, ...counts }],
      causes: own === undefined ? causesOfSilence(runHistory, verdict, atMs) : [suspected(runHistory, own)],
    });
  });

/** Returns the ODOWN or FAIL step that a node acted on: a sentinel's own ODOWN, or a cluster's first FAIL. */
const verdictBefore = (
  runHistory: RunHistory,
  { other, atMs }: { readonly other: string; readonly atMs: number },
  node: string,
): DraftStep | undefined => {
  const own = runHistory.all('agreed').findLast((one) => one.node === node && one.other === other && one.atMs <= atMs);
  const failures = runHistory.all('failed').filter((one) => one.other === other && one.atMs <= atMs);
  const verdict = own ?? failures.find((failure) => (failures.at(-1)?.atMs ?? 0) - failure.atMs < STAGE_MS);
  return verdict === undefined ? undefined : confirmed(runHistory, verdict);
};

const elected = (runHistory: RunHistory, election: EventOf<'elected'>): DraftStep => {
  const { node, other, votes, known, isForced, atMs } = election;
  const orders = stepsBehind(runHistory, { is: 'failedOver', nodes: [node], atMs, sinceMs: atMs - ELECTION_MS }).slice(
    -1,
  );
  const about = [node, other];
  if (isForced)
    return draft(election, runHistory.isInCluster(node) ? 'forced.takeover' : 'forced', WEIGHT.forced, {
      about,
      values: { node, other },
      facts: [{ is: 'forced', node, other }],
      causes: [...orders, ...(runHistory.isInCluster(node) ? causesOfSilence(runHistory, election, atMs) : [])],
    });
  const tally = { votes, known, needed: neededOf(election) };
  const verdict = orders[0] ?? verdictBefore(runHistory, election, node);
  return draft(election, runHistory.isInCluster(node) ? 'elected.cluster' : 'elected', WEIGHT.elected, {
    about,
    values: { node, ...tally },
    facts: [{ is: 'elected', node, ...tally }],
    causes: verdict === undefined ? causesOfSilence(runHistory, election, atMs) : [verdict],
  });
};

/** A period in which at least one node had a primary marked SDOWN or PFAIL. */
interface SuspicionPeriod {
  readonly other: string;
  readonly suspicions: Suspicion[];
  readonly suspecting: Map<string, Suspicion>;
  toMs: number;
}

const episodesOf = (runHistory: RunHistory): readonly SuspicionPeriod[] => {
  const episodes: SuspicionPeriod[] = [];
  const open = new Map<string, SuspicionPeriod>();
  const changes: DomainEvent[] = [
    ...runHistory.all('suspected'),
    ...runHistory.all('cleared'),
    ...runHistory.all('ended'),
  ];
  for (const change of changes.sort((left, right) => left.event - right.event)) {
    if (change.kind === 'suspected') {
      const { other } = change;
      const episode: SuspicionPeriod = open.get(other) ?? {
        other,
        suspicions: [],
        suspecting: new Map(),
        toMs: runHistory.knownMs,
      };
      if (!open.has(other)) episodes.push(episode);
      open.set(other, episode);
      episode.suspicions.push(change);
      episode.suspecting.set(change.node, change);
      continue;
    }
    for (const episode of [...open.values()]) {
      if (change.kind === 'cleared' && change.other !== episode.other) continue;
      if (!episode.suspecting.delete(change.node) || episode.suspecting.size > 0) continue;
      episode.toMs = change.atMs;
      open.delete(episode.other);
    }
  }
  return episodes;
};

const addStall = (runHistory: RunHistory, { other, suspicions, toMs: lastMs }: SuspicionPeriod): void => {
  const [first] = suspicions;
  if (first === undefined) return;
  const isWithin = (one: { readonly atMs: number }): boolean => one.atMs >= first.atMs && one.atMs <= lastMs;
  const promotion = runHistory.steps.find(
    (step) => isOneOf(step, ['promoted']) && step.about[1] === other && isWithin(step),
  );
  const toMs = promotion?.atMs ?? lastMs;
  if (runHistory.replacementOf(other, first.atMs) !== undefined && runHistory.isInCluster(other)) return;
  const verdict = [...runHistory.all('agreed'), ...runHistory.all('failed')].find(
    (one) => one.other === other && isWithin(one),
  );
  if (verdict === undefined || verdict.atMs > toMs) return addUnconfirmed(runHistory, first, toMs);
  // PFAIL reports spread by gossip, which can take most of `cluster-node-timeout` even if nothing blocks them.
  const usualMs = Math.max(STAGE_MS, nodeTimeouts(runHistory.scenario.topology).get(verdict.node) ?? 0);
  const waiting = suspicions.find(({ atMs }) => atMs + usualMs < verdict.atMs && isGone(runHistory, other, atMs));
  if (waiting !== undefined) addUnconfirmed(runHistory, waiting, verdict.atMs);
  if (runHistory.isInCluster(other) && toMs - verdict.atMs >= STAGE_MS) addUnreplaced(runHistory, verdict, toMs);
  else if (toMs - verdict.atMs >= STAGE_MS) addDelayed(runHistory, verdict, toMs);
  else if (promotion === undefined) confirmed(runHistory, verdict);
};

/**
 * Adds a step that says that a sentinel postponed the failover after ODOWN. The step is added only if nothing else
 * explains why no failover started.
 */
const addDelayed = (runHistory: RunHistory, verdict: Verdict, toMs: number): void => {
  const { other, atMs } = verdict;
  const cause = confirmed(runHistory, verdict);
  const delay = runHistory
    .all('delayed')
    .find((one) => one.other === other && one.atMs >= atMs && one.atMs < toMs - STAGE_MS);
  const isExplained = runHistory.steps.some(
    (step) => step.part === 'blocker' && step.atMs >= atMs && step.atMs <= toMs + ELECTION_MS,
  );
  const hasLeader = runHistory.all('elected').some((one) => one.atMs >= atMs && one.atMs < atMs + STAGE_MS);
  if (delay === undefined || isExplained || hasLeader) return;
  const { node } = delay;
  runHistory.untilMs.set(
    addBlocker(runHistory, delay, 'delayed', { node, other }, [{ is: 'delayed', node, other }], cause),
    toMs,
  );
};

const isGone = (runHistory: RunHistory, node: string, atMs: number): boolean =>
  !runHistory.isUp(node, atMs) || runHistory.isPaused(node, atMs);

const addUnconfirmed = (runHistory: RunHistory, first: Suspicion, toMs: number): void => {
  const { node, other, quorum } = first;
  const atMs = first.atMs + STAGE_MS;
  const isOver = [...runHistory.all('cleared').filter((one) => one.other === other), ...runHistory.all('ended')].some(
    (one) => one.node === node && one.atMs >= first.atMs && one.atMs <= atMs,
  );
  // Nodes on the minority side of a partition mark healthy primaries PFAIL. Those primaries need no failover, so the
  // missing quorum is not reported as an obstacle.
  const isNeeded = !runHistory.isInCluster(other) || isGone(runHistory, other, atMs);
  if (toMs <= atMs || isOver || !isNeeded) return void suspected(runHistory, first);
  const needs = quorum === undefined ? {} : { quorum };
  const step = addBlocker(
    runHistory,
    { atMs, node },
    quorum === undefined ? 'noQuorum.cluster' : 'noQuorum',
    { node, other, ...needs },
    [
      { is: 'suspects', node, other },
      { is: 'unconfirmed', node, other, ...needs },
    ],
    suspected(runHistory, first),
    ...causesOfMissingVotes(runHistory, { node, atMs }),
  );
  runHistory.untilMs.set(step, toMs);
};

/** Adds a step if a cluster replica was denied a vote, and had to wait for its next election. */
const addDenied = (runHistory: RunHistory, candidate: EventOf<'candidate'>): void => {
  const { node, other, atMs } = candidate;
  const denial = runHistory.all('voteDenied').find((one) => one.other === node && one.atMs >= atMs);
  const next = runHistory
    .all('candidate')
    .find((one) => one.node === node && one.atMs > atMs && one.atMs <= runHistory.endMs);
  const untilMs = next?.atMs ?? runHistory.endMs;
  if (denial === undefined || denial.atMs > atMs + STAGE_MS) return;
  if (runHistory.stateAt(node, untilMs) !== runHistory.stateAt(node, atMs)) return;
  const { node: voter, reason } = denial;
  if (next?.other !== other || next.atMs < atMs + STAGE_MS) return;
  const facts: readonly StepFact[] = [
    { is: 'candidate', node, other },
    { is: 'deniedVote', node: voter, other: node, reason, atMs: denial.atMs },
    { is: 'candidate', node, other, atMs: next.atMs },
  ];
  const values = { node, other, voter, reason, time: duration(next.atMs - atMs) };
  const step = addBlocker(
    runHistory,
    candidate,
    'notElected.denied',
    values,
    facts,
    verdictBefore(runHistory, candidate, node),
  );
  runHistory.untilMs.set(step, next.atMs);
};

/** Adds the steps that explain why no replica took over from a cluster primary that was marked FAIL. */
const addUnreplaced = (runHistory: RunHistory, verdict: Verdict, toMs: number): void => {
  const { other, atMs } = verdict;
  const cause = confirmed(runHistory, verdict);
  const replicas = runHistory.replicasOf(other, atMs);
  const isOfReplica = (event: DomainEvent): boolean =>
    event.atMs >= atMs && event.atMs < toMs && runHistory.replicasOf(other, event.atMs).includes(event.node);
  const triesLater = ({ node, atMs: sinceMs }: DomainEvent): boolean =>
    runHistory.all('candidate').some((one) => one.node === node && one.atMs > sinceMs && one.atMs < toMs);
  const stale = runHistory.all('tooOld').find((one) => isOfReplica(one) && !triesLater(one));
  const candidate = runHistory.all('candidate').find(isOfReplica);
  const steps: DraftStep[] = [];
  // A node that fails just after its promotion has no replicas yet, but the other replicas of the primary that it
  // replaced can still take over.
  const former = runHistory.predecessorOf(other, atMs);
  if (replicas.length === 0 && (former === null || runHistory.replicasOf(former, atMs).length === 0)) {
    const none = addBlocker(
      runHistory,
      { atMs, node: other },
      'noReplica',
      { other },
      [{ is: 'noReplica', node: other }],
      cause,
      ...runHistory.dataNodes.flatMap((node) =>
        runHistory.lastRoleAt(node, atMs)?.primary === other ? causesOfExit(runHistory, node, atMs) : [],
      ),
    );
    runHistory.untilMs.set(none, runHistory.all('role').find(isOfReplica)?.atMs ?? toMs);
  }
  if (stale !== undefined) {
    const { node } = stale;
    const facts: readonly StepFact[] = [
      { is: 'tooOld', node },
      { is: 'replica', node, of: other },
    ];
    const sinceMs = runHistory.all('synced').findLast((one) => one.node === node && one.atMs <= atMs)?.atMs ?? 0;
    const cuts = stepsBehind(runHistory, { is: 'silent', nodes: [node], peers: [other], atMs, sinceMs });
    steps.push(addBlocker(runHistory, stale, 'tooOld', { node, other }, facts, cause, ...cuts));
  }
  if (candidate !== undefined && toMs - candidate.atMs >= STAGE_MS) {
    const { node } = candidate;
    const later = candidate.atMs + STAGE_MS / 2;
    const facts: readonly StepFact[] = [
      { is: 'candidate', node, other },
      { is: 'replica', node, of: other, atMs: later },
    ];
    const isReported = runHistory.last(['notElected.denied'], candidate.atMs)?.atMs === candidate.atMs;
    if (runHistory.roleAt(node, later)?.primary === other && !isReported)
      steps.push(addBlocker(runHistory, candidate, 'notElected.cluster', { node, other }, facts, cause));
  }
  for (const step of steps) runHistory.untilMs.set(step, toMs);
};

/** Adds a step if a primary with replicas stays down, and no sentinel or operator is running to replace it. */
const addUnwatched = (runHistory: RunHistory, { node, atMs }: EventOf<'ended'>): void => {
  if (runHistory.isInCluster(node) || (runHistory.report.operator ?? runHistory.report.managed) !== undefined) return;
  const wasPrimary = runHistory.roleAt(node, justBefore(atMs))?.isPrimary === true;
  const isWatched = runHistory.sentinels.some((sentinel) => runHistory.isUp(sentinel, atMs));
  const staysDown = atMs + STAGE_MS < runHistory.knownMs && runHistory.stateAt(node, atMs + STAGE_MS)?.atMs === atMs;
  if (!wasPrimary || isWatched || !staysDown || runHistory.replicasOf(node, atMs).length === 0) return;
  const facts: readonly StepFact[] = [
    { is: 'down', node },
    { is: 'noSentinel', node },
  ];
  const next = runHistory.all('role').find((role) => role.isPrimary && role.atMs > atMs);
  const untilMs = next?.atMs ?? runHistory.endMs;
  const code = runHistory.all('sentinelUp').some((up) => up.atMs > atMs && up.atMs < untilMs)
    ? 'noSentinel.yet'
    : 'noSentinel';
  const step = addBlocker(
    runHistory,
    { atMs, node },
    code,
    { other: node },
    facts,
    ...causesOfExit(runHistory, node, atMs),
  );
  runHistory.untilMs.set(step, untilMs);
};
