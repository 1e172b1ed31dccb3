/**
 * Builds the explanation steps for how a failover came about (timeout, quorum, votes), and for what blocked a failover.
 *
 * A step that claims that something did not happen is built only for periods whose events were all recorded.
 */
import { TILT_MS } from '../fault/effects.ts';
import { LATE_MS } from '../outcome/spans.ts';
import { sentinelFailovers } from '../report.ts';
import type { StepCode } from '../text/stepPhrases.ts';
import { phrase } from '../text/phrase.ts';
import { duration, listPhrase } from '../text/wording.ts';
import { nodeTimeouts } from '../topology/clusterSetup.ts';
import { type Course, isOneOf } from './course.ts';
import type { DomainEvent, EventOf } from '../events/domainEvent.ts';
import { type Draft, draft, justBefore } from './step.ts';
import type { StepFact, StepValue } from '../results/explanation.ts';
import { behindEnd, stepsBehind } from './symptoms.ts';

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

export const addFailoverSteps = (course: Course): void => {
  for (const election of course.all('elected')) course.add(elected(course, election));
  for (const lost of course.all('notElected')) {
    const { node, other, votes, known } = lost;
    const tally = { votes, known, needed: neededOf(lost) };
    const facts: readonly StepFact[] = [gaveUp(lost), { is: 'notElected', node, ...tally }];
    // A lost election blocked nothing if another sentinel's failover overtook it.
    const isOvertaken = votes >= tally.needed || course.all('elected').some((won) => isDuring(course, won, lost));
    if (!isOvertaken)
      block(
        course,
        lost,
        'notElected',
        { node, other, ...tally },
        facts,
        verdictBefore(course, lost, node),
        ...behindVoters(course, lost),
      );
  }
  for (const code of ['noGoodReplica', 'timedOut'] as const)
    for (const abort of course.all(code)) {
      const { node, other, atMs } = abort;
      const election = course.last(['elected', 'forced'], atMs, ({ about }) => about[0] === node);
      const unfit = course.all('unfit').filter((one) => one.node === node && one.atMs === atMs);
      if (code === 'timedOut' || unfit.length === 0)
        block(course, abort, code, { node, other }, [gaveUp(abort)], election);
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
          stepsBehind(course, { is: 'silent', nodes: [replica], peers: [node, other], atMs }),
        );
        const values = { node, other, reasons: listPhrase(reasons) };
        block(course, abort, 'noGoodReplica.unfit', values, [gaveUp(abort), ...facts], election, ...faults);
      }
    }
  for (const { sentinel: node, epoch, outcome, atMs: beganMs } of sentinelFailovers(course.report)) {
    const end = course.all('ended').find((one) => one.node === node && one.atMs >= beganMs);
    if (outcome !== 'its sentinel ended' || epoch === null || end === undefined) continue;
    const election = course.last(['elected', 'forced'], end.atMs, ({ about }) => about[0] === node);
    const facts: readonly StepFact[] = [
      { is: 'led', node },
      { is: 'down', node },
    ];
    block(course, end, 'leaderLost', { node }, facts, election, ...behindEnd(course, node, end.atMs));
  }
};

/** Adds the explanation steps for failovers that stalled. The promotion steps must have been added first. */
export const addStallSteps = (course: Course): void => {
  for (const candidate of course.all('candidate')) addDenied(course, candidate);
  for (const episode of episodesOf(course)) addStall(course, episode);
  for (const tilt of course.all('tilt')) {
    const { node, atMs } = tilt;
    const causes = stepsBehind(course, {
      is: 'tilted',
      nodes: [node],
      atMs,
      sinceMs: atMs - LATE_MS,
      needsMs: TICK_MS,
    });
    const step = block(course, tilt, 'tilt', { node }, [{ is: 'tilted', node }], ...causes);
    course.untilMs.set(step, atMs + TILT_MS);
  }
  for (const end of course.all('ended')) addUnwatched(course, end);
  for (const down of course.all('clusterDown')) {
    const { node, atMs } = down;
    const suspicion = course.all('suspected').findLast((one) => one.node === node && one.atMs <= atMs);
    const isCutOff =
      suspicion !== undefined && atMs - suspicion.atMs < STAGE_MS && course.primariesAt(atMs).includes(node);
    const hasVerdict = course.all('failed').some((one) => Math.abs(one.atMs - atMs) < STAGE_MS / 10);
    if (!isCutOff || hasVerdict || course.last(['clusterDown'], atMs, ({ about }) => about.includes(node))) continue;
    course.add(
      draft(down, 'clusterDown', WEIGHT.clusterDown, {
        tone: 'outage',
        about: [node],
        values: { node },
        facts: [{ is: 'clusterDown', node }],
        causes: [suspected(course, suspicion)],
      }),
    );
  }
};

/** A sentinel's timer interval. A sentinel notices a clock that goes back by more than this. */
const TICK_MS = 100;

/** Returns the fault steps that kept the other sentinels, or a cluster's other primaries, from replying to a node. */
const behindVoters = (course: Course, { node, atMs }: Pick<DomainEvent, 'node' | 'atMs'>): readonly Draft[] => {
  const primaries = course.dataNodes.filter((name) => course.lastRoleAt(name, atMs)?.isPrimary === true);
  const nodes = course.isCluster ? primaries : course.sentinels;
  return stepsBehind(course, { is: 'silent', nodes, peers: [node], atMs, sinceMs: atMs - LATE_MS });
};

/** Returns the fault steps that kept the primary `other` from replying to `node` at `atMs`. */
const behindSilence = (
  course: Course,
  { node, other }: Record<'node' | 'other', string>,
  atMs: number,
): readonly Draft[] => stepsBehind(course, { is: 'silent', nodes: [other], peers: [node], atMs });

const neededOf = ({ known, quorum }: { readonly known: number; readonly quorum: number }): number =>
  Math.max(quorum, Math.floor(known / 2) + 1);

const gaveUp = ({ node, other }: { readonly node: string; readonly other: string }): StepFact => ({
  is: 'gaveUp',
  node,
  other,
});

/** Returns whether an election was won between the losing sentinel's ODOWN and the end of its own attempt. */
const isDuring = (course: Course, won: DomainEvent, lost: EventOf<'notElected'>): boolean => {
  const since = course.all('agreed').findLast(({ node, atMs }) => node === lost.node && atMs <= lost.atMs)?.atMs ?? 0;
  return won.atMs >= Math.max(since, lost.atMs - ELECTION_MS) - STAGE_MS && won.atMs <= lost.atMs;
};

/** The longest that a sentinel waits for votes. */
const ELECTION_MS = 11_000;

const block = (
  course: Course,
  when: Pick<DomainEvent, 'atMs' | 'node'> & { readonly event?: number },
  code: StepCode,
  values: Readonly<Record<string, StepValue>>,
  facts: readonly StepFact[],
  ...causes: readonly (Draft | undefined)[]
): Draft => {
  const other = values['other'];
  // A missing quorum is less important if the primary is healthy, since no failover is needed.
  const weight = code === 'noQuorum' && !isGone(course, String(other), when.atMs) ? WEIGHT.stopped : WEIGHT.blocked;
  const isRepeated =
    course.last([code], when.atMs, (step) => step.values['other'] === other || when.atMs - step.atMs < ELECTION_MS) !==
    undefined;
  const blocker = course.add(
    draft(when, code, isRepeated ? WEIGHT.repeated : weight, {
      part: 'blocker',
      tone: 'outage',
      about: typeof other === 'string' ? [when.node, other] : [when.node],
      values,
      facts,
      causes,
    }),
  );
  // A failed attempt blocks until the next election is won, or no failover is needed any more.
  const ends = [...course.all('elected'), ...course.all('cleared').filter((one) => (other ?? one.other) === one.other)];
  const laterMs = ends.map(({ atMs }) => atMs).filter((atMs) => atMs > when.atMs);
  course.untilMs.set(blocker, Math.min(course.endMs, ...laterMs));
  return blocker;
};

/** Returns the explanation step for an event, and creates it on first use. */
const once = (course: Course, { event }: DomainEvent, code: StepCode, make: () => Draft): Draft =>
  course.steps.find((step) => step.event === event && isOneOf(step, [code])) ?? course.add(make());

const suspected = (course: Course, suspicion: Suspicion): Draft =>
  once(course, suspicion, 'suspected', () => {
    const { node, other, timeoutMs, atMs } = suspicion;
    const code = course.isCluster ? 'suspected.pfail' : timeoutMs === undefined ? 'suspected.unfit' : 'suspected';
    const timeout = timeoutMs === undefined ? {} : { timeoutMs };
    const waitedMs = timeoutMs ?? nodeTimeouts(course.scenario.topology).get(node) ?? 0;
    // The primary stopped replying within one ping interval of the start of the timeout.
    const began = { sinceMs: atMs - waitedMs - TICK_MS, atMs: Math.min(atMs, atMs - waitedMs + LATE_MS + TICK_MS) };
    const causes =
      code === 'suspected.unfit'
        ? (['ordered', 'down'] as const).flatMap((is) =>
            stepsBehind(course, {
              is,
              nodes: [other],
              atMs,
              sinceMs: justBefore(course.lastRoleAt(other, atMs)?.atMs ?? 0),
            }),
          )
        : stepsBehind(course, {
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

const confirmed = (course: Course, verdict: Verdict): Draft =>
  once(course, verdict, verdict.kind, () => {
    const { kind, node, other, agreeing, of, atMs } = verdict;
    const own = course.all('suspected').findLast((one) => one.node === node && one.other === other && one.atMs <= atMs);
    const start = course
      .all('role')
      .findLast((one) => one.node === node && one.change === 'started' && one.atMs <= atMs);
    // Until a starting primary has evaluated the cluster's state, it assumes that there is one primary.
    const isUncounted = kind === 'failed' && of === 1 && atMs - (start?.atMs ?? 0) < STAGE_MS;
    const counts = agreeing === undefined || of === undefined || isUncounted ? null : { agreeing, of };
    const isReplaced = verdict.kind === 'failed' && verdict.isReplaced === true;
    // A real server logs its FAIL verdict without the number of agreeing nodes.
    const uncounted = isUncounted ? 'failed.restarted' : isReplaced ? 'failed.replaced' : 'failed.quorum';
    const code = counts === null ? uncounted : kind === 'agreed' && agreeing === 1 ? 'agreed.alone' : kind;
    const isRepeated = course.last([kind], atMs, (step) => step.about[1] === other && atMs - step.atMs < STAGE_MS);
    return draft(verdict, code, isRepeated === undefined ? WEIGHT.agreed : WEIGHT.repeated, {
      about: [node, other],
      values: { node, other, ...counts },
      facts: [{ is: 'confirmed', node, other, ...counts }],
      causes: own === undefined ? behindSilence(course, verdict, atMs) : [suspected(course, own)],
    });
  });

/** Returns the ODOWN or FAIL step that a node acted on: a sentinel's own ODOWN, or a cluster's first FAIL. */
const verdictBefore = (
  course: Course,
  { other, atMs }: { readonly other: string; readonly atMs: number },
  node: string,
): Draft | undefined => {
  const own = course.all('agreed').findLast((one) => one.node === node && one.other === other && one.atMs <= atMs);
  const failures = course.all('failed').filter((one) => one.other === other && one.atMs <= atMs);
  const verdict = own ?? failures.find((one) => (failures.at(-1)?.atMs ?? 0) - one.atMs < STAGE_MS);
  return verdict === undefined ? undefined : confirmed(course, verdict);
};

const elected = (course: Course, election: EventOf<'elected'>): Draft => {
  const { node, other, votes, known, isForced, atMs } = election;
  const orders = stepsBehind(course, { is: 'failedOver', nodes: [node], atMs, sinceMs: atMs - ELECTION_MS }).slice(-1);
  const about = [node, other];
  if (isForced)
    return draft(election, course.isCluster ? 'forced.takeover' : 'forced', WEIGHT.forced, {
      about,
      values: { node, other },
      facts: [{ is: 'forced', node, other }],
      causes: [...orders, ...(course.isCluster ? behindSilence(course, election, atMs) : [])],
    });
  const tally = { votes, known, needed: neededOf(election) };
  const verdict = orders[0] ?? verdictBefore(course, election, node);
  return draft(election, course.isCluster ? 'elected.cluster' : 'elected', WEIGHT.elected, {
    about,
    values: { node, ...tally },
    facts: [{ is: 'elected', node, ...tally }],
    causes: verdict === undefined ? behindSilence(course, election, atMs) : [verdict],
  });
};

/** A period in which at least one node had a primary marked SDOWN or PFAIL. */
interface Episode {
  readonly other: string;
  readonly suspicions: Suspicion[];
  readonly suspecting: Map<string, Suspicion>;
  toMs: number;
}

const episodesOf = (course: Course): readonly Episode[] => {
  const episodes: Episode[] = [];
  const open = new Map<string, Episode>();
  const changes: DomainEvent[] = [...course.all('suspected'), ...course.all('cleared'), ...course.all('ended')];
  for (const change of changes.sort((left, right) => left.event - right.event)) {
    if (change.kind === 'suspected') {
      const { other } = change;
      const episode: Episode = open.get(other) ?? {
        other,
        suspicions: [],
        suspecting: new Map(),
        toMs: course.knownMs,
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

const addStall = (course: Course, { other, suspicions, toMs: lastMs }: Episode): void => {
  const [first] = suspicions;
  if (first === undefined) return;
  const isWithin = (one: { readonly atMs: number }): boolean => one.atMs >= first.atMs && one.atMs <= lastMs;
  const promotion = course.steps.find(
    (step) => isOneOf(step, ['promoted']) && step.about[1] === other && isWithin(step),
  );
  const toMs = promotion?.atMs ?? lastMs;
  if (course.replacementOf(other, first.atMs) !== undefined && course.isCluster) return;
  const verdict = [...course.all('agreed'), ...course.all('failed')].find(
    (one) => one.other === other && isWithin(one),
  );
  if (verdict === undefined || verdict.atMs > toMs) return addUnconfirmed(course, first, toMs);
  // PFAIL reports spread by gossip, which can take most of `cluster-node-timeout` even if nothing blocks them.
  const usualMs = Math.max(STAGE_MS, nodeTimeouts(course.scenario.topology).get(verdict.node) ?? 0);
  const waiting = suspicions.find(({ atMs }) => atMs + usualMs < verdict.atMs && isGone(course, other, atMs));
  if (waiting !== undefined) addUnconfirmed(course, waiting, verdict.atMs);
  if (course.isCluster && toMs - verdict.atMs >= STAGE_MS) addUnreplaced(course, verdict, toMs);
  else if (toMs - verdict.atMs >= STAGE_MS) addDelayed(course, verdict, toMs);
  else if (promotion === undefined) confirmed(course, verdict);
};

/** Adds a step for a sentinel's failover delay after ODOWN, if nothing else explains why no failover starts. */
const addDelayed = (course: Course, verdict: Verdict, toMs: number): void => {
  const { other, atMs } = verdict;
  const cause = confirmed(course, verdict);
  const delay = course
    .all('delayed')
    .find((one) => one.other === other && one.atMs >= atMs && one.atMs < toMs - STAGE_MS);
  const isExplained = course.steps.some(
    (step) => step.part === 'blocker' && step.atMs >= atMs && step.atMs <= toMs + ELECTION_MS,
  );
  const hasLeader = course.all('elected').some((one) => one.atMs >= atMs && one.atMs < atMs + STAGE_MS);
  if (delay === undefined || isExplained || hasLeader) return;
  const { node } = delay;
  course.untilMs.set(block(course, delay, 'delayed', { node, other }, [{ is: 'delayed', node, other }], cause), toMs);
};

const isGone = (course: Course, node: string, atMs: number): boolean =>
  !course.isUp(node, atMs) || course.isPaused(node, atMs);

const addUnconfirmed = (course: Course, first: Suspicion, toMs: number): void => {
  const { node, other, quorum } = first;
  const atMs = first.atMs + STAGE_MS;
  const isOver = [...course.all('cleared').filter((one) => one.other === other), ...course.all('ended')].some(
    (one) => one.node === node && one.atMs >= first.atMs && one.atMs <= atMs,
  );
  // A cluster's minority marks healthy primaries PFAIL. That blocks no failover that is needed.
  const isNeeded = !course.isCluster || isGone(course, other, atMs);
  if (toMs <= atMs || isOver || !isNeeded) return void suspected(course, first);
  const needs = quorum === undefined ? {} : { quorum };
  const step = block(
    course,
    { atMs, node },
    quorum === undefined ? 'noQuorum.cluster' : 'noQuorum',
    { node, other, ...needs },
    [
      { is: 'suspects', node, other },
      { is: 'unconfirmed', node, other, ...needs },
    ],
    suspected(course, first),
    ...behindVoters(course, { node, atMs }),
  );
  course.untilMs.set(step, toMs);
};

/** Adds a step if a cluster replica was denied a vote, and had to wait for its next election. */
const addDenied = (course: Course, candidate: EventOf<'candidate'>): void => {
  const { node, other, atMs } = candidate;
  const denial = course.all('voteDenied').find((one) => one.other === node && one.atMs >= atMs);
  const next = course.all('candidate').find((one) => one.node === node && one.atMs > atMs && one.atMs <= course.endMs);
  const untilMs = next?.atMs ?? course.endMs;
  if (denial === undefined || denial.atMs > atMs + STAGE_MS) return;
  if (course.stateAt(node, untilMs) !== course.stateAt(node, atMs)) return;
  const { node: voter, reason } = denial;
  if (next?.other !== other || next.atMs < atMs + STAGE_MS) return;
  const facts: readonly StepFact[] = [
    { is: 'candidate', node, other },
    { is: 'deniedVote', node: voter, other: node, reason, atMs: denial.atMs },
    { is: 'candidate', node, other, atMs: next.atMs },
  ];
  const values = { node, other, voter, reason, time: duration(next.atMs - atMs) };
  const step = block(course, candidate, 'notElected.denied', values, facts, verdictBefore(course, candidate, node));
  course.untilMs.set(step, next.atMs);
};

/** Adds the steps that explain why no replica took over from a cluster primary that was marked FAIL. */
const addUnreplaced = (course: Course, verdict: Verdict, toMs: number): void => {
  const { other, atMs } = verdict;
  const cause = confirmed(course, verdict);
  const replicas = course.replicasOf(other, atMs);
  const isOfReplica = (one: DomainEvent): boolean =>
    one.atMs >= atMs && one.atMs < toMs && course.replicasOf(other, one.atMs).includes(one.node);
  const triesLater = ({ node, atMs: sinceMs }: DomainEvent): boolean =>
    course.all('candidate').some((one) => one.node === node && one.atMs > sinceMs && one.atMs < toMs);
  const stale = course.all('tooOld').find((one) => isOfReplica(one) && !triesLater(one));
  const candidate = course.all('candidate').find(isOfReplica);
  const steps: Draft[] = [];
  // A node that fails just after its promotion can be replaced by the other replicas of its predecessor.
  const former = course.predecessorOf(other, atMs);
  if (replicas.length === 0 && (former === null || course.replicasOf(former, atMs).length === 0)) {
    const none = block(
      course,
      { atMs, node: other },
      'noReplica',
      { other },
      [{ is: 'noReplica', node: other }],
      cause,
      ...course.dataNodes.flatMap((node) =>
        course.lastRoleAt(node, atMs)?.primary === other ? behindEnd(course, node, atMs) : [],
      ),
    );
    course.untilMs.set(none, course.all('role').find(isOfReplica)?.atMs ?? toMs);
  }
  if (stale !== undefined) {
    const { node } = stale;
    const facts: readonly StepFact[] = [
      { is: 'tooOld', node },
      { is: 'replica', node, of: other },
    ];
    const sinceMs = course.all('synced').findLast((one) => one.node === node && one.atMs <= atMs)?.atMs ?? 0;
    const cuts = stepsBehind(course, { is: 'silent', nodes: [node], peers: [other], atMs, sinceMs });
    steps.push(block(course, stale, 'tooOld', { node, other }, facts, cause, ...cuts));
  }
  if (candidate !== undefined && toMs - candidate.atMs >= STAGE_MS) {
    const { node } = candidate;
    const later = candidate.atMs + STAGE_MS / 2;
    const facts: readonly StepFact[] = [
      { is: 'candidate', node, other },
      { is: 'replica', node, of: other, atMs: later },
    ];
    const isTold = course.last(['notElected.denied'], candidate.atMs)?.atMs === candidate.atMs;
    if (course.roleAt(node, later)?.primary === other && !isTold)
      steps.push(block(course, candidate, 'notElected.cluster', { node, other }, facts, cause));
  }
  for (const step of steps) course.untilMs.set(step, toMs);
};

/** Adds a step if a primary with replicas stays down, and no sentinel or operator is running to replace it. */
const addUnwatched = (course: Course, { node, atMs }: EventOf<'ended'>): void => {
  if (course.isCluster || (course.report.operator ?? course.report.managed) !== undefined) return;
  const wasPrimary = course.roleAt(node, justBefore(atMs))?.isPrimary === true;
  const isWatched = course.sentinels.some((sentinel) => course.isUp(sentinel, atMs));
  const staysDown = atMs + STAGE_MS < course.knownMs && course.stateAt(node, atMs + STAGE_MS)?.atMs === atMs;
  if (!wasPrimary || isWatched || !staysDown || course.replicasOf(node, atMs).length === 0) return;
  const facts: readonly StepFact[] = [
    { is: 'down', node },
    { is: 'noSentinel', node },
  ];
  const next = course.all('role').find((role) => role.isPrimary && role.atMs > atMs);
  const untilMs = next?.atMs ?? course.endMs;
  const code = course.all('sentinelUp').some((up) => up.atMs > atMs && up.atMs < untilMs)
    ? 'noSentinel.yet'
    : 'noSentinel';
  const step = block(course, { atMs, node }, code, { other: node }, facts, ...behindEnd(course, node, atMs));
  course.untilMs.set(step, untilMs);
};
