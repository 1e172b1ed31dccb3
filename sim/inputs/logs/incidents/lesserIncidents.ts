/**
 * Finds incidents that are not part of a primary's failure: problems of replicas, sentinels and disks, and a cluster
 * that is down.
 */
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { groupBy } from '../../../base/groupBy.ts';
import { amountText, duration, rateText } from '../../../base/text/formatValues.ts';
import { UNNAMED, eventStatements } from './eventStatements.ts';
import { type IncidentFindings, type LogStatement, statementsAbout, withAdvice } from './finding.ts';
import {
  type LogEvent,
  type Logged,
  affectedServer,
  isKind,
  isLinkFailure,
  isNotable,
  isSync,
} from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { clockText } from '../logTime.ts';
import { explanationFor } from '../messages/loggedMessages.ts';
import { minority } from './obstacles.ts';
import { outageStatement, roundOutward } from './outageBounds.ts';
import { firstFrom, lastUpTo, within } from '../within.ts';

type Series = readonly [LogEvent, ...LogEvent[]];

const [what, cause] = [statementsAbout('what'), statementsAbout('cause')];
/** Events that are farther apart than this belong to different incidents. */
const GAP_MS = 15 * 60 * MS_PER_SECOND;
/** The time within which all cluster nodes log that the cluster is down. */
const TOGETHER_MS = 5 * MS_PER_SECOND;
const LOOP_MIN = 3;

/** Splits time-ordered events into series wherever the gap between them exceeds `gapMs`. */
const seriesOf = (events: readonly LogEvent[], gapMs: number): readonly Series[] => {
  let [number, untilMs] = [0, Infinity];
  return groupBy(events, (event) => {
    if (event.atMs - untilMs > gapMs) number++;
    untilMs = untilMs === Infinity ? event.untilMs : Math.max(untilMs, event.untilMs);
    return number;
  });
};

const incidentOf = (
  kind: IncidentFindings['kind'],
  node: string,
  events: readonly LogEvent[],
  statements: readonly LogStatement[],
): IncidentFindings => ({
  kind,
  node,
  fromMs: events[0]?.atMs ?? 0,
  toMs: events.reduce((latest, { untilMs }) => Math.max(latest, untilMs), 0),
  statements,
});

/** Estimates the write rate in bytes per second from how fast a replica's output buffer filled during a full sync. */
export const fillRateOf = (
  history: LogHistory,
  overflows: readonly Logged<'overflowed'>[],
): { readonly rate: number; readonly start: LogEvent } | null => {
  const rates = overflows.slice(0, 100).flatMap(({ node, atMs, bytes }) => {
    const start = lastUpTo(history.all('snapshotStarted', node), atMs);
    const isSyncing =
      start !== undefined && start.atMs < atMs && history.between('replicaOnline', start.atMs, atMs, node).length === 0;
    return isSyncing ? [{ rate: (bytes * MS_PER_SECOND) / (atMs - start.atMs), start }] : [];
  });
  return rates.sort((left, right) => left.rate - right.rate)[rates.length >> 1] ?? null;
};

/**
 * Returns at most one piece of advice on failed replication. An output buffer overflow or a timeout takes priority over
 * a backlog that was too small, because the overflow or timeout is what broke the link.
 */
const adviceFor = (history: LogHistory, events: Series, told: readonly LogStatement[]): readonly LogStatement[] => {
  const overflows = events.filter(isKind('overflowed'));
  const fill = fillRateOf(history, overflows);
  if (fill !== null) {
    const sentence = said`Writes filled the buffer at ${rateText(fill.rate)} while the snapshot was made and sent.`;
    const cure = said`Raise both limits of client-output-buffer-limit replica to ${amountText(fill.rate)} for each second that a full sync takes, if the primary has that memory.`;
    return withAdvice(cause.inferred('writeRate', sentence, ['emptyBuffer'], fill.start, overflows[0]), cure);
  }
  const [event] = (['overflowed', 'replicaTimedOut', 'backlogLacking'] as const).flatMap((kind) =>
    events.filter(isKind(kind)),
  );
  const reason = told.find(
    ({ lines: [first] }) => first?.file === event?.entry.file && first?.line === event?.entry.line,
  );
  return event && reason ? withAdvice(reason, explanationFor(event)?.next).slice(1) : [];
};

const loopsOf = (history: LogHistory, replica: string, fromMs: number, toMs: number): readonly LogStatement[] => {
  const sinceMs = Math.max(
    fromMs - GAP_MS,
    (lastUpTo(history.all('synced', replica), fromMs - MS_PER_SECOND)?.atMs ?? 0) + 1,
  );
  const syncs = history.between('syncBegan', sinceMs, toMs, replica);
  const asks = history.between('resumeAsked', sinceMs, toMs, replica).filter((ask) => {
    const result = firstFrom(history.all('synced', replica), ask.atMs);
    return result?.isFull === false && result.atMs - ask.atMs < MS_PER_SECOND;
  });
  const [same] = groupBy(asks, ({ offset }) => offset).toSorted((left, right) => right.length - left.length);
  const roundMs = ((syncs.at(-1)?.atMs ?? 0) - (syncs[0]?.atMs ?? 0)) / (syncs.length - 1);
  const began = said`${replica} began ${syncs.length} full syncs, one every ${duration(roundMs)} on average.`;
  const full = syncs.length < LOOP_MIN ? [] : [cause.shown('syncLoop', began, syncs)];
  if (same === undefined || same.length < LOOP_MIN) return full;
  const resumed = said`${replica} resumed ${same.length} times from the same offset, ${same[0].offset}, so it received nothing in between.`;
  const cure = said`Look in the log of its primary for output buffer limits: one large value can exceed them at each attempt.`;
  return [...full, ...withAdvice(cause.shown('resumeLoop', resumed, same), cure)];
};

const kindOf = (history: LogHistory, node: string, events: Series): IncidentFindings['kind'] => {
  const isSentinel = history.nodes.some((candidate) => candidate.name === node && candidate.isSentinel);
  if (isSentinel || events.some(({ instance }) => instance === 'sentinel')) return 'sentinel';
  if (
    events.some(
      (event) =>
        isLinkFailure(event) ||
        event.instance === 'replica' ||
        (event.node === node && event.asPrimary === false && event.kind === 'starting'),
    )
  )
    return 'replication';
  if (events.every(isKind('slowDisk', 'MISCONF', 'writable'))) return 'disk';
  return events.some((event) => event.node !== node && history.isCluster) ? 'cluster' : 'server';
};

const brokenTransfer = (events: readonly LogEvent[]): readonly LogStatement[] => {
  const failure = events.find(
    ({ transfer, text = '' }) => transfer !== undefined && /^(?:I\/O error|Timeout)/.test(text),
  );
  if (failure?.transfer === undefined) return [];
  const { transfer, node, atMs } = failure;
  const [bytes, time] = [Number(transfer.groups[0]), duration(atMs - transfer.ms)];
  const sync = bytes > 0 ? said`A full sync of ${amountText(bytes)}` : said`A full sync`;
  const sentence = said`${sync} to ${node} broke after ${time} of transfer.`;
  return [what.inferred('transfer', sentence, ['complete'], failure, { ...failure, entry: transfer })];
};

/**
 * Builds the incident for a series of one server's events. A sync ends the incident only if the link does not break
 * again later.
 */
const serverIncident = (
  history: LogHistory,
  node: string,
  series: Series,
  syncs: readonly LogEvent[],
): readonly IncidentFindings[] => {
  const notable = series.filter((candidate) => isNotable(candidate) && !history.isSetup(candidate));
  const [first, last] = [
    notable[0],
    notable.findLast((event) => isLinkFailure(event) || (event.node === node && event.kind !== 'role')),
  ];
  if (first === undefined) return [];
  const later = within(syncs, last?.untilMs ?? Infinity, Infinity).filter(
    (event) => event.node !== last?.node || event.atMs > last.untilMs || event.entry.line > last.entry.line,
  );
  const loops = loopsOf(history, node, first.atMs, last?.untilMs ?? 0);
  const done = loops.some(({ kind }) => kind === 'resumeLoop')
    ? undefined
    : (later.slice(0, 2).find((event) => event.node === node) ?? later[0]);
  const events = [
    first,
    ...series.slice(series.indexOf(first) + 1).filter((candidate) => !isSync(candidate)),
    ...(done === undefined ? [] : [done]),
  ] as const;
  const [kind, told] = [kindOf(history, node, events), eventStatements(history, events)];
  const doubt =
    kind === 'replication' && last !== undefined && later.length === 0 && history.isPrimaryAt(node, Infinity) !== true
      ? [what.unknown('neverInSync', said`No line shows ${node} in sync after ${clockText(last.untilMs)}.`, last)]
      : [];
  return [
    incidentOf(kind, node, events, [
      ...told,
      ...loops,
      ...doubt,
      ...brokenTransfer(events),
      ...adviceFor(history, events, told),
    ]),
  ];
};

/** Builds the incident for a cluster that was down. The outage is measured on the primary that recovered last. */
const clusterIncident = (history: LogHistory, downs: Series): IncidentFindings => {
  const upOf = ({ node, atMs }: LogEvent): LogEvent | undefined => firstFrom(history.all('clusterUp', node), atMs);
  const events = [...new Set([...downs, ...downs.flatMap((event) => upOf(event) ?? [])])].sort(
    (a, b) => a.atMs - b.atMs,
  );
  // Ignore a node that was just reset: it is alone in a cluster without slots.
  const members = downs.filter(
    ({ node, atMs }) => history.between('roleDiffers', atMs - MS_PER_SECOND, atMs, node).length === 0,
  );
  const [down] = members
    .filter(
      (member) =>
        member.asPrimary === true &&
        history.between('role', member.atMs, upOf(member)?.atMs ?? Infinity, member.node).length === 0,
    )
    .sort((left, right) => (upOf(right)?.atMs ?? history.endMs) - (upOf(left)?.atMs ?? history.endMs));
  const statements = [...eventStatements(history, events), ...minority(history, down ?? members[0], 'minority')];
  if (down === undefined) return incidentOf('cluster', downs[0].node, events, statements);
  const up = upOf(down);
  const boundsOf = ({ atMs }: LogEvent): ReturnType<typeof roundOutward> =>
    roundOutward({ earliestMs: atMs, latestMs: atMs });
  const outage = { began: boundsOf(down), ended: up === undefined ? null : boundsOf(up) };
  return {
    ...incidentOf('cluster', down.node, events, [
      ...statements,
      outageStatement(outage, ['served', 'slots'], [down, up]),
    ]),
    outage,
  };
};

/** Groups `events`, which belong to no primary's failure or failover, into incidents. */
export const lesserIncidents = (history: LogHistory, events: readonly LogEvent[]): readonly IncidentFindings[] => {
  const downs = events.filter((event) => event.kind === 'clusterDown' && !history.isSetup(event));
  const syncs = new Map(
    groupBy(history.events.filter(isSync), affectedServer).map((same) => [affectedServer(same[0]), same]),
  );
  const others = events.filter((event) => !isKind('clusterDown', 'clusterUp')(event));
  return [
    ...seriesOf(downs, TOGETHER_MS).map((series) => clusterIncident(history, series)),
    ...groupBy(others, affectedServer).flatMap((same) =>
      seriesOf(same, GAP_MS).flatMap((series) =>
        serverIncident(
          history,
          affectedServer(series[0]) || UNNAMED,
          series,
          syncs.get(affectedServer(series[0])) ?? [],
        ),
      ),
    ),
  ];
};
