/** Classifies a run's lost writes by extent, such as the last 0.9 s, all writes of isolated clients, or the dataset. */
import { lossClass } from '../../verify/ledger/lossExplanation.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import { PROBE_PERIOD_MS } from '../../world/client/probe.ts';
import { groupBy } from '../../base/groupBy.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { LedgerReport, LostWrite } from '../../model/report.ts';
import { sizeModelIn, sizeTimesOf } from '../../model/topology/size.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../model/topology/topology.ts';
import { type DataLoss, type Measurement, measured, notMeasured } from '../../model/results/outcome.ts';
import { type PartitionSpan, separates, sideOf } from './partitions.ts';
import { lossSeverity, worstOf } from './severity.ts';
import { LATE_MS } from './spans.ts';
import { listPhrase } from '../../base/text/formatValues.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import { savePointsOf } from '../../model/topology/savePoints.ts';

/** An acknowledged write. */
export interface AcknowledgedWrite {
  readonly client: string;
  readonly sentMs: number;
  readonly acknowledgedMs: number;
  /** The server that executed the write and its replication ID at that time, or null if no server did. */
  readonly executed: { readonly executedBy: NodeView; readonly id: string; readonly executedAt?: number } | null;
  /** The primary that serves the write's key at the end of the run, or null if none does. */
  readonly shard: NodeView | null;
  /** The details of the write's loss, or null if the write survived or its outcome is unknown. */
  readonly lost: LostWrite | null;
}

/**
 * An acknowledged write of an availability probe. Probes write regularly to every shard, so they show more exactly
 * where a loss begins and ends.
 */
export interface ProbedWrite {
  /** The replication ID under which the write was executed. */
  readonly id: string;
  readonly sentMs: number;
  readonly acknowledgedMs: number;
  readonly isLost: boolean;
}

export interface LossEvidence {
  readonly ledger: Pick<LedgerReport, 'acknowledged' | 'lost' | 'unknown'>;
  /** The acknowledged writes, in the order in which they were sent. */
  readonly writes: readonly AcknowledgedWrite[];
  readonly probed: readonly ProbedWrite[];
  /** The time at which each primary exited, by its replication ID. */
  readonly crashed: ReadonlyMap<string, number>;
  /** The clients whose writes the ledger does not track: queue, counter and lock clients. */
  readonly unfollowed: readonly string[];
  readonly partitions: readonly PartitionSpan[];
  readonly topology: Topology;
  /** The servers that are loading their data at the end. */
  readonly loading?: readonly string[];
  /** Whether no client wrote regularly, so that the last surviving write does not show when a loss began. */
  readonly isIrregular?: boolean;
}

/**
 * If a snapshot is overdue by more than this, the server's saves are assumed to fail. Redis retries a failed save after
 * 5 s.
 */
const OVERDUE_MS = 5000;

const NOTHING_LOST: DataLoss = { extent: 'none', writes: 0, losses: 0, spanMs: 0, rpoMs: 0, node: null, clients: [] };

export const dataLossOf = (evidence: LossEvidence): Measurement<DataLoss> => {
  const {
    ledger: { acknowledged, lost, unknown },
    writes,
    unfollowed,
    loading = [],
  } = evidence;
  if (unknown > 0 && lost === 0 && loading.length > 0)
    return notMeasured(phrase('unmeasured.loading', { count: unknown, nodes: listPhrase(loading) }));
  if (unknown > 0)
    return notMeasured(
      phrase(lost === 0 ? 'unmeasured.unread' : 'unmeasured.unreadAndLost', { count: unknown, acknowledged, lost }),
    );
  if (lost === 0 && unfollowed.length > 0)
    return notMeasured(phrase('unmeasured.unfollowed', { clients: listPhrase(unfollowed) }));
  if (acknowledged === 0) return notMeasured(phrase('unmeasured.noWrites'));
  if (lost === 0) return measured(NOTHING_LOST);
  const shards = groupBy(writes, ({ shard }) => shard);
  const losses = shards.flatMap((shard) => episodesOf(shard).map((episode) => lossOf(episode, shard, evidence)));
  const worst = worstOf(losses, (loss) => lossSeverity(measured(loss))) ?? NOTHING_LOST;
  const isAll = losses.filter(({ extent }) => extent === 'shard').length === shards.length;
  const loss: DataLoss = {
    ...worst,
    extent: isAll ? 'dataset' : worst.extent,
    writes: lost,
    losses: isAll && losses.length === shards.length ? 1 : losses.length,
  };
  return measured({ ...loss, ...atSizeOf(loss, evidence.topology) });
};

/**
 * Estimates how much would be lost at the data size and write rate that the user declared. There is no estimate for
 * evicted or scattered writes, because they do not cover one continuous period.
 */
const atSizeOf = ({ extent, rpoMs, spanMs }: DataLoss, topology: Topology): Pick<DataLoss, 'atSize'> => {
  const model = sizeModelIn(topology);
  if (model === null || extent === 'evicted' || extent === 'scattered') return {};
  if (extent === 'dataset' || extent === 'shard') {
    const bytes = Math.floor(model.dataBytes * (extent === 'dataset' ? model.shards : 1));
    return { atSize: { bytes, keys: Math.floor(bytes / model.keyBytes) } };
  }
  const bytes = Math.ceil((model.writeBytesPerSecond * (rpoMs ?? spanMs)) / MS_PER_SECOND);
  return bytes === 0 ? {} : { atSize: { bytes, writes: Math.ceil(bytes / model.writeBytes) } };
};

/**
 * Groups one shard's lost writes into separate incidents. A new incident begins when, after a surviving write, a write
 * with a new replication ID is lost. All writes that one flush removes are one incident.
 */
const episodesOf = (shard: readonly AcknowledgedWrite[]): readonly (readonly AcknowledgedWrite[])[] => {
  const episodes: AcknowledgedWrite[][] = [];
  const byHistory = new Map<string | undefined, AcknowledgedWrite[]>();
  const byFlush = new Map<number | undefined, AcknowledgedWrite[]>();
  let unbroken: AcknowledgedWrite[] | undefined;
  for (const write of shard) {
    if (write.lost === null) {
      unbroken = undefined;
      continue;
    }
    const flush = isFlushed(write) ? write.lost.chain.at(-1)?.event : undefined;
    unbroken = byFlush.get(flush) ?? byHistory.get(write.executed?.id) ?? unbroken ?? [];
    if (flush !== undefined) byFlush.set(flush, unbroken);
    if (unbroken.push(write) === 1) episodes.push(unbroken);
    byHistory.set(write.executed?.id, unbroken);
  }
  return episodes;
};

const lossOf = (
  episode: readonly AcknowledgedWrite[],
  shard: readonly AcknowledgedWrite[],
  evidence: LossEvidence,
): DataLoss => {
  const { partitions, topology } = evidence;
  const first = episode[0] as AcknowledgedWrite;
  const last = episode.reduce((latest, write) => (write.acknowledgedMs > latest.acknowledgedMs ? write : latest));
  const server = last.executed?.executedBy;
  const spanMs = Math.max(1, Math.ceil(last.acknowledgedMs - earliestOf(episode)));
  const known = {
    writes: episode.length,
    losses: 1,
    spanMs,
    node: server?.name ?? null,
    clients: [...new Set(episode.map(({ client }) => client))].sort(),
  };
  if (server === undefined) return { ...known, extent: 'scattered', rpoMs: null };
  const spec = topology.processes.find(({ name }) => name === server.name);
  const model = sizeModelIn(topology);
  const writesPerMs =
    episode.length / spanMs + (model === null ? 0 : model.writeBytesPerSecond / model.writeBytes / MS_PER_SECOND);
  const isAll = shard.every(({ lost, acknowledgedMs }) => lost !== null || acknowledgedMs > last.acknowledgedMs);
  // Decide whether the loss is a rollback to the last snapshot. If the shard lost every write up to this point, look
  // only at why the oldest write was lost.
  const isSinceSave = isAll ? isRolledBack(first) : episode.some(isRolledBack);
  const snapshotMs = spec !== undefined && isSinceSave ? snapshotIntervalMs(spec, writesPerMs) : null;
  // Add the duration of two saves. The save interval begins only when the previous save has ended, and a snapshot holds
  // the data from the moment at which its save began.
  const savesMs = model === null ? 0 : Math.ceil(2 * sizeTimesOf(model, 1, true).saveMs);
  // With a declared data size, a snapshot is saved before the run, so the data is never entirely unsaved.
  const unsaved = isAll && model === null ? ({ isUnsaved: true } as const) : {};
  if (snapshotMs !== null) {
    // In a rolling update, the old pod keeps accepting writes after the new pod has read the snapshot. Those writes are
    // lost too, so add the observed length of the loss to the expected window.
    const overlapMs = causeOf(last.lost) === 'cause.succeeded' ? spanMs : 0;
    const dueMs = snapshotMs + savesMs + overlapMs;
    // If the server's saves fail, the loss is unbounded.
    const rpoMs = spanMs > dueMs + OVERDUE_MS ? null : Math.max(dueMs, spanMs);
    return { ...known, ...unsaved, extent: 'snapshot', rpoMs };
  }
  if (episode.every(({ lost }) => causeOf(lost) === 'cause.evicted'))
    return { ...known, node: evictorOf(last) ?? known.node, extent: 'evicted', rpoMs: null };
  // Replacing a container loses all its data, even if writes that the new pod accepted at the same time survive.
  const isReplaced = first === shard[0] && first.lost?.chain.at(-1)?.ruleId === 'rule.containerReplaced';
  if (isAll || isReplaced || episode.some(isFlushed)) return { ...known, extent: 'shard', rpoMs: null };
  if (episode.some(({ lost }) => causeOf(lost) === 'cause.evicted') || hasSurvivorsInside(episode, shard))
    return { ...known, extent: 'scattered', rpoMs: null };
  const { name: machine } = server.process.machine;
  const during = partitions.filter((span) => span.fromMs < last.acknowledgedMs && first.sentMs < span.toMs);
  // A primary partitioned only from its sentinels is replaced, and does not learn that until the partition ends.
  const isUnawareOfFailover = (span: PartitionSpan): boolean =>
    sideOf(span, machine) >= 0 &&
    last.acknowledgedMs > span.toMs - LATE_MS &&
    causeOf(last.lost)?.startsWith('cause.acceptedAfter') === true;
  const partition =
    during.find((span) => separates(span, machine, last.shard?.process.machine.name ?? '')) ??
    during.find(isUnawareOfFailover);
  const rpoMs = evidence.isIrregular === true ? spanMs : windowMs(episode, last, shard, evidence);
  // If clients write only occasionally, a write lost after the partition does not prove that writes during the
  // partition would have been lost too.
  const isLater = evidence.isIrregular === true && last.sentMs > (partition?.toMs ?? Infinity);
  if (partition === undefined || isLater) return { ...known, extent: 'recent', rpoMs };
  // If the primary accepted writes until the partition ended, a longer partition loses more.
  if (last.acknowledgedMs > partition.toMs - LATE_MS) return { ...known, extent: 'isolated', rpoMs: null };
  return { ...known, extent: 'isolated', rpoMs, ...lagAllowance(spec, rpoMs) };
};

/**
 * The most seconds by which Redis can exceed `min-replicas-max-lag`: it counts lag in whole seconds, and checks it once
 * a second.
 */
export const LAG_EXCESS_SECONDS = 2;
const MAX_LAG_DEFAULT = 10;

/**
 * Returns the worst-case loss window that `min-replicas-max-lag` allows, if that setting made the primary stop
 * accepting writes. The value is calculated because runs with other seeds would not reach the worst case: outside a
 * cluster, the timers of all simulated servers start together.
 */
const lagAllowance = (spec: ProcessSpec | undefined, rpoMs: number): Pick<DataLoss, 'allowedMs'> => {
  if (spec === undefined || Number(directiveOf(spec, 'min-replicas-to-write')?.[0] ?? 0) === 0) return {};
  const lag = Number(directiveOf(spec, 'min-replicas-max-lag')?.[0] ?? MAX_LAG_DEFAULT);
  const allowedMs = (lag + LAG_EXCESS_SECONDS) * MS_PER_SECOND;
  return lag > 0 && rpoMs > (lag - 1) * MS_PER_SECOND && rpoMs < allowedMs ? { allowedMs } : {};
};

/**
 * Returns the length of the loss window: from the last surviving write to the last lost write, or to the crash right
 * after it. Any write in this window would have been lost.
 */
const windowMs = (
  episode: readonly AcknowledgedWrite[],
  last: AcknowledgedWrite,
  shard: readonly AcknowledgedWrite[],
  { probed, crashed }: LossEvidence,
): number => {
  const first = episode[0] as AcknowledgedWrite;
  const kept = [
    ...shard.filter(({ lost, executed }) => lost === null && executed?.id === first.executed?.id),
    ...probed.filter(({ id, isLost }) => !isLost && id === first.executed?.id),
  ].filter(({ sentMs }) => sentMs <= first.sentMs);
  const fromMs =
    kept.length === 0 ? earliestOf(episode) : kept.reduce((latest, { sentMs }) => Math.max(latest, sentMs), 0);
  const lostProbes = probed.filter(({ id, isLost }) => isLost && id === last.executed?.id);
  const lastMs = lostProbes.reduce(
    (latest, { acknowledgedMs }) => Math.max(latest, acknowledgedMs),
    last.acknowledgedMs,
  );
  // If no probe wrote to this primary, it may have kept accepting writes until the next client write was due.
  const pauseMs =
    lostProbes.length > 0
      ? 0
      : episode.reduce(
          (longest, { sentMs }, index) =>
            Math.max(longest, sentMs - pauseStartMs(episode[index - 1] ?? (episode[0] as AcknowledgedWrite))),
          0,
        );
  // The loss window ends no later than the moment at which the primary lost the writes.
  const goneMs = last.lost?.chain.find(({ node }) => node === last.executed?.executedBy.name)?.atMs ?? Infinity;
  const dueMs = Math.max(lastMs, Math.min(lastMs + pauseMs, goneMs));
  const crashMs = crashed.get(last.executed?.id ?? '') ?? Infinity;
  return Math.max(
    1,
    Math.ceil((crashMs - lastMs <= Math.max(pauseMs, PROBE_PERIOD_MS) ? Math.max(crashMs, lastMs) : dueMs) - fromMs),
  );
};

/** Returns when a write was sent, or when it was executed if it had to wait for its server, as during a failover. */
const startOf = ({ sentMs, executed }: AcknowledgedWrite): number => {
  const executedMs = (executed?.executedAt ?? 0) / MICROS_PER_MS;
  return executedMs - sentMs > PROBE_PERIOD_MS ? executedMs : sentMs;
};

const earliestOf = (episode: readonly AcknowledgedWrite[]): number =>
  episode.reduce((earliest, write) => Math.min(earliest, startOf(write)), Infinity);

const causeOf = (lost: LostWrite | null): string | null =>
  lost?.phrase === undefined ? null : lossClass(lost.phrase).code;

/** Returns the node that evicted a write's key. After a failover, that is not the node that executed the write. */
const evictorOf = ({ lost }: AcknowledgedWrite): string | undefined =>
  lost?.chain.find((step) => step.phrase?.code === 'step.evicted')?.phrase?.values['node'] as string | undefined;

const isFlushed = ({ lost }: AcknowledgedWrite): boolean =>
  causeOf(lost) === 'cause.removed' && /^flush/i.test(String(lost?.phrase?.values['command']));

/**
 * Returns whether a write was lost in a rollback: the server that executed the write had not saved it, and the data was
 * later loaded from that server's disk.
 */
const isRolledBack = ({ lost, executed, shard }: AcknowledgedWrite): boolean =>
  lost !== null &&
  executed !== null &&
  (causeOf(lost) === 'cause.diedAlone' ||
    causeOf(lost) === 'cause.discarded' ||
    causeOf(lost) === 'cause.succeeded' ||
    ((causeOf(lost) === 'cause.died' || causeOf(lost) === 'cause.allDied') &&
      hasDiskOf(shard?.process ?? null, executed.executedBy.process))) &&
  lost.chain.some(
    ({ node, rulePhrase }) =>
      node === executed.executedBy.name && /^rule\.(?:memoryOnly|volumeShared)$/.test(rulePhrase?.code ?? ''),
  );

/**
 * Returns whether `process` is `owner` or has inherited its volume, as a Deployment's new pod does. Pods are reused, so
 * the chain of predecessors may be circular.
 */
const hasDiskOf = (process: SimProcess | null, owner: SimProcess): boolean => {
  const chain = new Set<SimProcess>();
  for (let at = process; at !== null && !chain.has(at); at = at.predecessor) chain.add(at);
  return chain.has(owner);
};

/** Whether some write survived although it was made between the first and last lost writes, on the same primary. */
const hasSurvivorsInside = (episode: readonly AcknowledgedWrite[], shard: readonly AcknowledgedWrite[]): boolean => {
  const [first, last] = [episode[0], episode.at(-1)] as [AcknowledgedWrite, AcknowledgedWrite];
  return shard.some(
    ({ lost, executed, sentMs, acknowledgedMs }) =>
      lost === null &&
      executed?.id === first.executed?.id &&
      sentMs > first.acknowledgedMs &&
      acknowledgedMs < last.sentMs,
  );
};

/**
 * Returns the longest time between two snapshots at this write rate, or null if the server takes none or has an AOF.
 */
const snapshotIntervalMs = (spec: ProcessSpec, writesPerMs: number): number | null => {
  if (directiveOf(spec, 'appendonly')?.[0] === 'yes') return null;
  // Redis compares whole seconds with `>`, so `save 60 1` triggers only after 61 s.
  const intervals = savePointsOf(spec).map(({ seconds, changes }) =>
    Math.max((seconds + 1) * MS_PER_SECOND, changes / writesPerMs),
  );
  return intervals.length === 0 ? null : Math.ceil(Math.min(...intervals));
};

/** Returns when a client's pause after this write began. A long wait for the reply does not count as a pause. */
const pauseStartMs = ({ sentMs, acknowledgedMs }: AcknowledgedWrite): number =>
  acknowledgedMs - sentMs > LATE_MS ? acknowledgedMs : sentMs;
