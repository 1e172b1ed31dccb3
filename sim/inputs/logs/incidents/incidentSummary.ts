/** Summarises an incident in a sentence or two, based on its statements. */
import type { Phrase } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { statement } from '../../../model/results/outcome.ts';
import { clockText } from '../logTime.ts';
import { UNNAMED } from './eventStatements.ts';
import type { FaultKind } from './failureCause.ts';
import type { Assumption, CitedStatement, IncidentFindings, LogStatement, LoggedOutage } from './finding.ts';
import { durationRange, lengthPhrase } from './outageBounds.ts';

/** If an outage's start time is more uncertain than this, the summary reads "by 10:08:37" instead of "at 10:08:37". */
const EXACT_MS = MS_PER_SECOND;
const DOUBTFUL: readonly Assumption[] = ['unreachable', 'used', 'stopsWrites', 'slots', 'noReboot'];
const MISSED = ['suspected', 'failed', 'unlinked', 'agreed', 'attempted'] as const;
/** The statement kinds that can summarise an incident without an outage, in order of preference. */
const LEADING: readonly LogStatement['kind'][] = [
  ...(['crashed', 'resumeLoop', 'overflowed', 'transfer', 'syncFailed', 'syncLoop', 'diskError'] as const),
  ...(['tooFewReplicas', 'promotionUndone', 'promoted', 'notPromoted', 'noGoodReplica', 'notElected'] as const),
  ...(['manualTimedOut', 'slowLoad'] as const),
];

export const eventPhrase = ({ phrase, event }: LogStatement): Phrase =>
  event === undefined || event.count === 1
    ? phrase
    : said`${phrase} (${event.count} times, until ${clockText(event.untilMs)})`;

const secondText = (ms: number): string => clockText(ms).slice(0, -2);

/**
 * Describes what happened to the primary, such as "The primary began to shut down". Returns undefined if the
 * description needs a supporting event that the incident lacks. That event is either at the start of the outage, or a
 * later report by another server.
 */
const faultPhrase = ({ node, statements, outage }: IncidentFindings, fault: FaultKind): Phrase | undefined => {
  const who = node === UNNAMED ? said`The primary` : said`The primary ${node}`;
  const has = (
    kinds: readonly LogStatement['kind'][],
    byMs: number = (outage?.began.latestMs ?? 0) + EXACT_MS,
  ): true | undefined =>
    statements.some(({ kind, event }) => kinds.includes(kind) && (event?.atMs ?? Infinity) <= byMs) || undefined;
  const demoted = has(['requested']) ? undefined : has(['demoted']) && said`${who} was made a replica`;
  const isAnswering = statements.some(({ kind }) => kind === 'answered');
  const unreachable = isAnswering ? undefined : has(MISSED, Infinity) && said`${who} became unreachable`;
  return {
    requested: has(['ownReplica']) ? said`${who} was made a replica of itself` : demoted,
    shutdown: has(['shutdown', 'stopped']) && said`${who} began to shut down`,
    crashed: has(['crashed']) && said`${who} had a fatal error`,
    killed: said`${who} went down`,
    lost: said`${who} went down`,
    diskError: has(['diskError']) && said`${who} could not save its data`,
    slowScript: said`${who} was blocked by a script`,
    ...{ slowDisk: unreachable, network: unreachable, silent: unreachable, unreachable },
  }[fault];
};

/**
 * Returns a sentence about what happened in an incident, and the statement whose log lines support that sentence. The
 * statement is undefined if the lines cited for the downtime already support the sentence.
 */
const describeIncident = (
  incident: IncidentFindings,
  fault: FaultKind | undefined,
): readonly [Phrase, LogStatement | undefined] => {
  const { node, successor, outage, statements, fromMs } = incident;
  const events = statements
    .filter(({ event }) => event !== undefined)
    .sort((left, right) => (left.event?.atMs ?? 0) - (right.event?.atMs ?? 0));
  const changes = events.filter(({ kind }) => ['promoted', 'announced', 'demoted'].includes(kind));
  const isCertain = changes.some(({ basis }) => basis === 'shown');
  const what = fault === undefined || outage === undefined ? undefined : faultPhrase(incident, fault);
  if (what !== undefined) {
    const { earliestMs, latestMs } = outage?.began ?? {};
    const isExact = (latestMs ?? 0) - (earliestMs ?? 0) <= EXACT_MS;
    const time = secondText((latestMs ?? 0) + (isExact ? 0 : MS_PER_SECOND - 1));
    const when = isExact ? said`${what} at ${time}` : said`${what} by ${time}`;
    if (successor === undefined) return [said`${when}.`, undefined];
    return [
      isCertain ? said`${when}, and ${successor} replaced it.` : said`${when}, and ${successor} likely replaced it.`,
      changes[0],
    ];
  }
  if (successor !== undefined && node !== UNNAMED) {
    const time = secondText((changes[0]?.event?.atMs ?? fromMs) + MS_PER_SECOND - 1);
    const sentence = isCertain
      ? said`${successor} replaced the primary ${node} by ${time}.`
      : said`${successor} likely replaced the primary ${node} by ${time}.`;
    return [sentence, changes[0] ?? events[0]];
  }
  const [lead] = [
    ...LEADING.flatMap((kind) => statements.filter((candidate) => candidate.kind === kind)),
    ...events,
    ...statements,
  ];
  const told = eventPhrase(lead as LogStatement);
  // A sentinel stands for election only for a primary that is objectively down.
  const isDown = node !== UNNAMED && lead?.lines[0]?.text.startsWith('-failover-abort-not-elected') === true;
  return [isDown ? said`The primary ${node} was considered down. ${told}` : told, lead];
};

const withDowntime = (
  what: Phrase,
  outage: LoggedOutage | undefined,
  { phrase, assumes = [] }: LogStatement,
): Phrase => {
  if (outage === undefined) return said`${what} ${phrase}`;
  const { began, ended } = outage;
  const isDoubtful = assumes.some((assumption) => DOUBTFUL.includes(assumption));
  const length = lengthPhrase(durationRange(began, ended), true);
  if (ended === null)
    return isDoubtful
      ? said`${what} Writes likely failed from then on.`
      : said`${what} Writes stopped, and the logs show no end of that.`;
  if (length === null) return what;
  return isDoubtful ? said`${what} Writes likely failed for ${length}.` : said`${what} Writes failed for ${length}.`;
};

/** Returns an incident's summary with the log lines that it cites. `fault` is given if a primary failed. */
export const incidentSummary = (incident: IncidentFindings, fault?: FaultKind): CitedStatement => {
  const [what, ground] = describeIncident(incident, fault);
  const downtime = incident.statements.find(({ kind }) => kind === 'outage' || kind === 'disputed');
  const wait = incident.statements.find(({ kind }) => kind === 'electionWait');
  const sentence = downtime ? withDowntime(what, incident.outage, downtime) : what;
  return {
    ...statement(wait ? said`${sentence} ${wait.phrase}` : sentence),
    lines: [downtime, ground, wait].flatMap((one) => one?.lines ?? []),
  };
};
