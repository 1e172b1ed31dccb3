/** Collects the evidence for a run's outcome from the finished simulation: each write, and whether it survived. */
import { type Bytes, keySlot } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { describeOperation } from '../../world/client/history.ts';
import type { LedgerReport, StrikeReport } from '../../model/report.ts';
import type { FinishedWorld } from './finishedWorld.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { Serving } from '../../verify/views/serving.ts';
import type { AcknowledgedWrite, ProbedWrite } from './dataLoss.ts';
import { type PartitionSpan, firstStepMsOf, partitionsOf, separates } from './partitions.ts';
import type { ExecutedWrite } from './probeWrites.ts';
import { type WriteEvidence, acknowledgedOf } from './services.ts';
import { covers } from './spans.ts';

/** The state of a simulation at the end of its run. */
export interface FinishedRun {
  readonly world: FinishedWorld;
  readonly serving: Serving;
  readonly partitions: readonly PartitionSpan[];
  /** When the first step of the plan took effect; Infinity if none did. */
  readonly firstStepMs: number;
  /**
   * When the built-in clients and the clients outside the simulation stopped. The recovery phase begins then: the time
   * that the deployment gets to recover before its data is read back.
   */
  readonly clientsEndMs: number;
  /** When the recovery phase ended. */
  readonly endMs: number;
}

export const finishedRunOf = (
  world: FinishedWorld,
  serving: Serving,
  strikes: readonly StrikeReport[],
  endMs: number,
): FinishedRun => ({
  world,
  serving,
  partitions: partitionsOf(strikes),
  firstStepMs: firstStepMsOf(strikes),
  clientsEndMs: world.scenario.durationMs,
  endMs,
});

/** Returns all acknowledged writes with their outcome, or an empty list if no write was lost. */
export const acknowledgedWrites = (
  { world: { history, observers }, serving }: FinishedRun,
  { lostWrites }: LedgerReport,
): readonly AcknowledgedWrite[] => {
  if (lostWrites.length === 0) return [];
  const lost = new Map(lostWrites.map((write) => [`${write.client} ${write.operation}`, write]));
  return history.operations
    .filter((operation) => operation.outcome === 'ok' && !observers.ledger.expired.has(operation))
    .map((operation) => ({
      client: operation.client,
      sentMs: operation.invokedAt / MICROS_PER_MS,
      acknowledgedMs: (operation.completedAt ?? 0) / MICROS_PER_MS,
      executed: observers.ledger.write(operation) ?? null,
      shard: observers.ledger.servingOf(serving, operation),
      lost: lost.get(`${operation.client} ${describeOperation(operation)}`) ?? null,
    }))
    .sort((left, right) => left.sentMs - right.sentMs);
};

const livingOwner = (world: FinishedWorld, key: Bytes): NodeView | null => {
  const owner = world.observers.clusterWatch.owner(keySlot(key))?.node;
  return owner?.isAlive === true ? owner : null;
};

/**
 * Checks a write against the primary that serves its key at the end of the run. Returns that primary if its replication
 * history lacks the write, or else null.
 */
const primaryWithout = ({ world, serving }: FinishedRun, write: ExecutedWrite): NodeView | null => {
  const {
    operation: { key },
    executedBy,
  } = write;
  const isInCluster = world.groups.of(executedBy.name).topology.cluster !== undefined;
  // `serving` knows only the slots that the clients used, and an availability probe may use another slot.
  const primary = serving.of(key, executedBy) ?? (isInCluster ? livingOwner(world, key) : null);
  return primary === null ||
    primary.id === null ||
    world.observers.ledger.moves.passes(primary.id, primary.offset, write)
    ? null
    : primary;
};

export const probedWrites = (ended: FinishedRun): readonly ProbedWrite[] => {
  const writes: ProbedWrite[] = [];
  for (const probe of ended.world.probes)
    for (const { value, invokedAt, completedAt } of acknowledgedOf(probe)) {
      const write = ended.world.probeWrites.find(probe, value);
      if (write === undefined) continue;
      const [sentMs, acknowledgedMs] = [invokedAt / MICROS_PER_MS, completedAt / MICROS_PER_MS];
      writes.push({ id: write.id, sentMs, acknowledgedMs, isLost: primaryWithout(ended, write) !== null });
    }
  return writes;
};

/**
 * Returns the last replication ID that the primary used for the history that contains `write`. The ID may differ from
 * the write's own, because a primary changes its ID when it creates or frees its backlog.
 */
const lastIdOf = ({ world }: FinishedRun, { id, executedBy }: ExecutedWrite): Bytes =>
  world.observers.ledger.positions.changes(executedBy).reduce((last, { what, fromId, toId }) => {
    const isRenamed = what.kind === 'history' && (what.reason === 'newBacklog' || what.reason === 'backlogExpired');
    return isRenamed && fromId === last ? (toId ?? last) : last;
  }, id);

/**
 * Returns whether an acknowledged write counts as downtime, because the final primary lacks it. A write lost in a crash
 * counts only as data loss, unless a partition had isolated the crashed primary.
 */
const isAbandoned = (ended: FinishedRun, write: ExecutedWrite | undefined, atMs: number): boolean => {
  if (write === undefined) return ended.world.observers.ledger.hasWritableReplicas;
  const primary = primaryWithout(ended, write);
  if (primary === null) return false;
  const [from, to] = [write.executedBy.process.machine.name, primary.process.machine.name];
  return (
    !ended.world.nodeLog.crashed.has(lastIdOf(ended, write)) ||
    ended.partitions.some((partition) => covers(partition, atMs) && separates(partition, from, to))
  );
};

/**
 * Returns when a replica was first promoted, or Infinity if none was. A promotion before the node's first sync does not
 * count, because operators start a deployment in that way.
 */
const firstFailoverMsOf = ({ views, observers }: FinishedWorld): number =>
  Math.min(
    ...views.map((view) => {
      let hasSynced = false;
      for (const { what, at } of observers.ledger.positions.changes(view)) {
        if (what.kind !== 'history') continue;
        if (what.reason === 'promotion' && hasSynced) return at / MICROS_PER_MS;
        hasSynced ||= what.reason === 'full-sync' || what.reason === 'partial-sync';
      }
      return Infinity;
    }),
  );

export const writeEvidenceOf = (ended: FinishedRun): WriteEvidence => {
  const { world, serving, firstStepMs, endMs } = ended;
  return {
    history: world.history,
    probes: world.probes,
    workload: world.scenario.workload,
    paces: world.thinning?.paces,
    firstStepMs,
    firstFailoverMs: firstFailoverMsOf(world),
    endMs,
    shardOf: (operation) => world.observers.ledger.servingOf(serving, operation),
    isDiscarded: (operation, atMs) => {
      const write = world.observers.ledger.write(operation);
      // An application's command may have had nothing to write.
      return (write !== undefined || operation.kind !== 'command') && isAbandoned(ended, write, atMs);
    },
    isProbeDiscarded: (probe, value, atMs) =>
      probe.spec.leavesNoKey !== true && isAbandoned(ended, world.probeWrites.find(probe, value), atMs),
  };
};
