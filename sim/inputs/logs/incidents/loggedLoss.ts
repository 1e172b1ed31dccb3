/**
 * Infers from logs which data was lost when a primary was replaced or restarted.
 *
 * Invariant: "no loss" requires lines that prove it, and none that contradict it. A count of lost bytes is the
 * difference of two offsets with the same replication ID. The replication stream also carries sentinel messages and
 * unacknowledged writes, so the count is an upper bound.
 */
import type { Wording } from '../../../../engine/core/message.ts';
import { said } from '../../../../engine/core/said.ts';
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import { duration } from '../../../base/text/formatValues.ts';
import { type Episode, endOfTenure, promotionIn } from './episodes.ts';
import { type LogStatement, type LoggedLoss, namesPhrase, statementsAbout, withAdvice } from './finding.ts';
import { type LogEvent, type Logged, isKind, isRefusal, isRoleChange } from '../history/logEvent.ts';
import type { LogHistory } from '../history/logHistory.ts';
import { minReplicasIn } from './minReplicas.ts';
import { clockText } from '../logTime.ts';
import { firstFrom, lastUpTo, within } from '../within.ts';

export interface LoggedLossAnalysis {
  readonly loss: LoggedLoss;
  readonly statements: readonly LogStatement[];
}

/**
 * The input for analysing data loss: one failure of a primary and all its log events, including those of the failed
 * server's return.
 */
interface LossContext {
  readonly history: LogHistory;
  readonly episode: Episode;
  readonly events: readonly LogEvent[];
  /** The events that the original primary logged itself. */
  readonly own: readonly LogEvent[];
  readonly name: Wording;
  /** The time by which the primary had stopped serving. */
  readonly failedMs: number;
}

const { inferred, unknown } = statementsAbout('loss');
/** The time within which both ends of a replication link log its loss. */
const NOTICED_MS = 2 * MS_PER_SECOND;

const account = (extent: LoggedLoss['extent'], ...statements: readonly LogStatement[]): LoggedLossAnalysis => ({
  loss: { extent },
  statements,
});

const grouped = (count: number): string => String(count).replace(/\B(?=(?:\d{3})+$)/g, ',');

const startsIn = (events: readonly LogEvent[]): readonly Logged<'role'>[] => events.filter(isRoleChange('started'));

/** Detects total loss in which a server that had the data replaced it with an empty snapshot in a full sync. */
const afterEmptyCopy = ({ episode, events, own }: LossContext): LoggedLossAnalysis | null => {
  const copy = events.filter(isKind('synced')).find(({ loaded }) => loaded?.keys === 0);
  const isOfData = copy?.node === episode.primary ? !startsIn(own).some(({ isEmpty }) => isEmpty) : own.length === 0;
  if (copy === undefined || !isOfData) return null;
  const sentence = said`All data is lost: ${copy.node} discarded its own to copy ${copy.subject}, which had no keys.`;
  return account('everything', inferred('everything', sentence, ['hadData'], copy));
};

/** Detects total loss in which an empty replica was promoted before it completed a sync. */
const afterEmptySuccessor = ({ history, episode, name }: LossContext): LoggedLossAnalysis | null => {
  const promotion = promotionIn(episode);
  if (promotion === undefined) return null;
  const { node, atMs } = promotion;
  const start = history.between('role', -Infinity, atMs, node).findLast(isRoleChange('started'));
  const [flush, sync] = (['discarded', 'syncBegan'] as const).map((kind) => lastUpTo(history.all(kind, node), atMs));
  const isBare =
    start === undefined && history.between('branched', atMs - NOTICED_MS, atMs + NOTICED_MS, node)[0]?.offset === 1;
  // A server that started empty may since have accepted writes as a primary, as its own replicas suggest.
  const isStillEmpty = start?.isEmpty === true && history.between('replicaOnline', start.atMs, atMs, node).length === 0;
  const emptied = (flush?.atMs ?? 0) > (start?.atMs ?? 0) ? flush : isStillEmpty ? start : isBare ? sync : undefined;
  const noSync = emptied && history.absent(['synced'], node, emptied.atMs, atMs);
  if (!noSync) return null;
  const sentence = said`All data that ${name} had is lost: ${node} had none, and was promoted before it completed a sync.`;
  return account('everything', inferred('everything', sentence, ['hadData'], noSync));
};

const bytesLost = (
  { history, episode, events, name }: LossContext,
  bytes: number,
  ...evidence: readonly (LogEvent | undefined)[]
): LoggedLossAnalysis => {
  const sentence = said`At most ${grouped(bytes)} bytes of writes are lost, and possibly none: ${name} was that far ahead of ${episode.successor}, but offsets also count other traffic.`;
  const cure = said`Set min-replicas-to-write 1, so that a primary without replicas rejects writes, and have clients ask for the primary again after a timeout. Run two replicas or more for that, or a promoted one rejects writes too.`;
  // `min-replicas-to-write` does not help after a manual failover: the old primary can keep its replicas and still
  // accept writes.
  const isCure =
    minReplicasIn(history) === null && events.some(isKind('suspected')) && !events.some(isKind('MISCONF', 'requested'));
  const statements = withAdvice(
    inferred('diverged', sentence, ['twoServers', 'complete'], ...evidence),
    isCure ? cure : undefined,
  );
  return { loss: { extent: 'bytes', bytesMax: bytes }, statements };
};

/** Determines the loss from the offset at which the former primary requests a partial resync from the new primary. */
const afterRejoining = (given: LossContext): LoggedLossAnalysis | null => {
  const { history, episode, events, own, name } = given;
  const { primary, successor, tenures } = episode;
  const promotedMs = (promotionIn(episode) ?? episode.replaced)?.atMs ?? 0;
  const [branch] = history.between('branched', promotedMs - MS_PER_SECOND, promotedMs + MS_PER_SECOND, successor);
  const demotion = own.find(isRoleChange('demoted'));
  const asked = demotion && firstFrom(history.all('resumeAsked', primary), demotion.atMs);
  const result = asked && firstFrom(history.all('synced', primary), asked.atMs);
  const noStart = asked && history.absent(['starting'], primary, episode.events[0].atMs, (result ?? asked).atMs);
  if (!asked || !noStart) {
    const ahead = history
      .between('ahead', promotedMs, events.at(-1)?.atMs ?? 0, successor)
      .find(({ other }) => other === primary);
    return ahead === undefined || own.length > 0 || events.some(isRefusal)
      ? null
      : bytesLost(given, ahead.bytes, ahead);
  }
  if (asked.subject !== successor && history.of(asked.subject).length > 0) return null;
  // If it first synced with another server, it lost whatever that one lacked, which these offsets do not show.
  if (result !== undefined && result.subject !== asked.subject) return null;
  if (asked.replicationId === branch?.replicationId && asked.offset > branch.offset)
    return bytesLost(given, asked.offset - branch.offset, asked, branch);
  // A server is granted a partial resync only if its new primary has all of its writes.
  const isLastChange = tenures.length <= 2 && own.findLast(isKind('role'))?.subject === demotion.subject;
  if (result?.isFull !== false || result.subject !== successor) return null;
  if (!isLastChange || own.some(isKind('discarded', 'starting'))) return null;
  const sentence = said`No write was lost: ${successor} had all that ${name} had, and let it resume replication.`;
  return account('none', inferred('nothing', sentence, ['twoServers'], asked, result, noStart));
};

/** Estimates the loss from writes that the promoted replica had not received. */
const unreplicated = ({ history, episode, events, own, name, failedMs }: LossContext): LoggedLossAnalysis => {
  const { primary, successor } = episode;
  const promotion = promotionIn(episode) ?? (episode.replaced as LogEvent);
  const lost = history.states.linkLoss(successor, primary, promotion.atMs);
  const noSync =
    lost &&
    promotionIn(episode) &&
    lost.atMs < failedMs - NOTICED_MS &&
    history.absent(['synced'], successor, lost.atMs, promotion.atMs);
  if (lost && noSync) {
    const sentence = said`Every write that ${name} accepted after ${clockText(lost.atMs)} is lost: ${successor} had no link to it from then until its promotion.`;
    return account('some', inferred('cutOff', sentence, ['anyWrites', 'stayed'], lost, noSync));
  }
  const lagging = own.filter(isKind('lagging')).find(({ other }) => other === successor);
  const last = lagging ?? own.find(isKind('allInSync'));
  const isKept =
    last &&
    (lost?.atMs ?? 0) >= last.atMs &&
    !own.some((event) => event.kind === 'replicaLost' && event.other === successor && event.atMs <= last.atMs);
  const noStart =
    isKept &&
    lost !== undefined &&
    history.absent(['starting', 'discarded', 'ended'], successor, lost.atMs, promotion.atMs);
  const isFirstEnd = last !== undefined && !own.some((event) => event.atMs < last.atMs && event.kind === 'starting');
  if (!noStart || !isFirstEnd) {
    const sentence = said`If ${name} had writes that it had not yet sent to ${successor}, they are lost.`;
    return account('unknown', unknown('unreplicated', sentence, promotion));
  }
  if (lagging !== undefined) {
    const sentence = said`At most ${grouped(lagging.bytes)} bytes from before its shutdown are lost, which ${successor} had not confirmed.`;
    return account('unknown', inferred('lagging', sentence, [], lagging, noStart));
  }
  const sentence = said`No write from before its shutdown was lost: ${name} found its replicas in sync, and ${successor} was linked to it.`;
  const wasBack =
    startsIn(own).some(({ isPrimary }) => isPrimary) || events.some(isKind('converted', 'shutdownFailed'));
  return account(wasBack ? 'unknown' : 'none', inferred('inSync', sentence, [], last, lost, noStart));
};

/** Reports a split brain: the period in which the former primary could accept writes alongside the new primary. */
const secondPrimary = ({
  history,
  episode: { replaced, primary },
  own,
  name,
}: LossContext): readonly LogStatement[] => {
  const demotion = own.find((event) => isRoleChange('demoted')(event) && event.atMs > (replaced?.atMs ?? Infinity));
  const flush = demotion && own.find(({ kind, atMs }) => kind === 'discarded' && atMs >= demotion.atMs);
  if (replaced === null || demotion === undefined || flush === undefined || history.isCluster) return [];
  const start = lastUpTo(startsIn(own), demotion.atMs);
  const from = (start?.atMs ?? 0) > replaced.atMs ? (start as LogEvent) : replaced;
  const noChange = history.absent(['starting'], primary, from.atMs + 1, demotion.atMs);
  if (noChange === null || demotion.atMs - from.atMs < MS_PER_SECOND) return [];
  const sentence = said`If clients wrote to ${name} from ${clockText(from.atMs)} to ${clockText(demotion.atMs)}, those writes are lost: it was a second primary.`;
  return [inferred('secondPrimary', sentence, ['stayed'], from, demotion, flush, noChange)];
};

const afterEmptyStart = (
  { history, episode, events, name }: LossContext,
  start: Logged<'role'>,
): LoggedLossAnalysis | null => {
  const began = lastUpTo(history.all('starting', start.node), start.atMs);
  const copies = events.filter(
    ({ kind, subject, atMs }) => kind === 'discarded' && subject === episode.primary && atMs >= start.atMs,
  );
  const isReplaced =
    episode.replaced !== null &&
    !copies.some(({ node, atMs }) => node === episode.successor && atMs < endOfTenure(episode));
  if (began === undefined || isReplaced || !start.isPrimary) return null;
  const sentence =
    copies.length === 0
      ? said`All data that ${name} had is lost: it loaded none when it started.`
      : said`All data that ${name} had is lost: it loaded none when it started, and full syncs then emptied ${namesPhrase(copies.map(({ node }) => node))}.`;
  const found = inferred('everything', sentence, ['hadData', 'complete'], began, start, ...copies);
  return account(
    'everything',
    ...withAdvice(found, said`Keep an AOF on a volume, or do not restart a primary before a replica has replaced it.`),
  );
};

/** Determines the loss after a primary's restart. A clean shutdown logs which data files it brought up to date. */
const afterRestart = ({ history, own, name }: LossContext, start: Logged<'role'>): LoggedLossAnalysis => {
  const { loaded, node, atMs } = start;
  const stop = own.findLast((event) => event.kind === 'stopping' && event.atMs <= atMs);
  const last = within(history.of(node), stop?.atMs ?? Infinity, atMs);
  const [exit, fsync, save] = (['ended', 'syncedAtExit', 'savedAtExit'] as const).map((kind) =>
    last.find(isKind(kind)),
  );
  const proof = loaded?.source === 'aof' ? fsync : loaded?.source === 'snapshot' ? save : undefined;
  const isPlain = startsIn(own).length === 1 && !own.some(isKind('truncated', 'discarded', 'crashed', 'MISCONF'));
  const isNewest = (loaded?.ageSeconds ?? 0) * MS_PER_SECOND <= atMs - (stop?.atMs ?? 0) + NOTICED_MS;
  if (exit !== undefined && proof !== undefined && isPlain && isNewest) {
    const sentence = said`No write was lost: ${name} saved its data as it shut down, and loaded that file again.`;
    return account('none', inferred('saved', sentence, ['sameFiles', 'complete'], proof, exit, start));
  }
  const noFsync =
    stop && exit && loaded?.source === 'aof' && history.absent(['syncedAtExit'], node, stop.atMs, exit.atMs);
  if (noFsync) {
    const sentence = said`The writes since the AOF was last written are lost: ${name} had no AOF open when it shut down, but then loaded an older one.`;
    const cure = said`The snapshot of that shutdown still has them: copy dump.rdb before ${name} saves again.`;
    return account(
      'some',
      ...withAdvice(inferred('staleAof', sentence, ['anyWrites'], noFsync, save, start), save && cure),
    );
  }
  if (loaded?.source !== 'snapshot' || (proof !== undefined && isNewest)) return account('unknown');
  const sentence =
    loaded.ageSeconds === null
      ? said`All writes since the snapshot that ${name} loaded are lost.`
      : said`All writes since the snapshot that ${name} loaded are lost. It was ${duration(loaded.ageSeconds * MS_PER_SECOND)} old.`;
  return account(
    'some',
    ...withAdvice(
      inferred('snapshot', sentence, ['anyWrites', 'hadData'], start, proof),
      proof === undefined
        ? said`Set appendonly yes, first with CONFIG SET and then in the file.`
        : said`${name} saved a newer snapshot as it shut down. Find that file before it saves again: check dir, dbfilename and its volume.`,
    ),
  );
};

const withoutRestart = ({
  history,
  episode: { primary, served },
  events,
  own,
  name,
}: LossContext): LoggedLossAnalysis => {
  const [first] = events as [LogEvent];
  const flush = own.find(isKind('discarded'));
  if (flush !== undefined) {
    const sentence = said`Whatever ${name} had and ${flush.subject} did not is lost: it replaced its data with that server's.`;
    return account('some', inferred('overwritten', sentence, ['hadData'], flush));
  }
  const same =
    served &&
    !events.some(isKind('rebooted')) &&
    history.between('role', first.atMs - NOTICED_MS, served.atMs, primary).length === 0 &&
    history.absent(['starting', 'discarded'], primary, first.atMs, served.atMs - MS_PER_SECOND);
  if (!same || same.around[0].entry.pid !== same.around[1].entry.pid) return account('unknown');
  const sentence = said`No write was lost: the same process of ${name} ran before and after, and stayed the primary.`;
  return account('none', inferred('nothing', sentence, [], same));
};

/**
 * Adds to the loss of a primary that was not replaced, if it returned with another history and a full sync then
 * overwrote a replica. Only a primary that loaded a snapshot logs how far the replica was ahead.
 */
const withOverwrittenReplica = (
  { history, episode: { primary }, events, name }: LossContext,
  found: LoggedLossAnalysis,
): LoggedLossAnalysis => {
  if (found.loss.extent === 'none') return found;
  const [fromMs, toMs] = [events[0]?.atMs ?? 0, events.at(-1)?.untilMs ?? 0];
  const [ahead] = history.between('ahead', fromMs, toMs, primary);
  const start = ahead && lastUpTo(history.all('role', primary), ahead.atMs);
  const flushes = events.filter(({ kind, subject }) => kind === 'discarded' && subject === primary);
  const copy =
    ahead &&
    (flushes.find(({ node }) => node === ahead.other) ??
      history.between('replicaOnline', ahead.atMs, toMs, primary).find(({ other }) => other === ahead.other));
  if (ahead && copy && start?.change === 'started') {
    const sentence = said`${name} returned with less data than ${ahead.other} had, by ${grouped(ahead.bytes)} bytes of replication, and a full sync overwrote that copy.`;
    return account('some', inferred('rolledBack', sentence, ['anyWrites'], ahead, start, copy), ...found.statements);
  }
  const flush = flushes.find(({ node, atMs }) => {
    const [asked, given] = (['resumeAsked', 'historyGiven'] as const).map((kind) =>
      lastUpTo(history.all(kind, node), atMs),
    );
    return asked && given && asked.atMs >= fromMs && asked.replicationId !== given.replicationId;
  });
  if (flush === undefined) return found;
  const sentence = said`${name} returned with another history, and ${flush.node} replaced its data with that. Any write that only ${flush.node} still had is lost.`;
  return { ...found, statements: [...found.statements, inferred('overwritten', sentence, ['hadData'], flush)] };
};

export const lossOf = (
  history: LogHistory,
  episode: Episode,
  events: readonly LogEvent[],
  name: Wording,
  failedMs: number,
): LoggedLossAnalysis => {
  const own = within(history.of(episode.primary), events[0]?.atMs ?? 0, events.at(-1)?.untilMs ?? 0);
  const given = { history, episode, events, own, name, failedMs };
  const starts = startsIn(own).filter(({ atMs }) => atMs <= endOfTenure(episode));
  const [empty, start] = [starts.findLast(({ isEmpty }) => isEmpty), starts.at(-1)];
  const total = (empty && afterEmptyStart(given, empty)) ?? afterEmptySuccessor(given) ?? afterEmptyCopy(given);
  if (total !== null) return total;
  if (episode.replaced === null && own.some(isKind('discarded'))) return withoutRestart(given);
  if (episode.replaced === null)
    return withOverwrittenReplica(given, start === undefined ? withoutRestart(given) : afterRestart(given, start));
  const { loss, statements } = afterRejoining(given) ?? unreplicated(given);
  return { loss, statements: [...statements, ...secondPrimary(given)] };
};
