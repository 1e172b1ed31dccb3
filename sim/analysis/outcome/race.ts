/**
 * Finds out whether the outcome of a run may have depended on the order of a server's restart and a failover.
 *
 * Invariant: a race means only that the other order could lose data or add downtime. Only further runs can show that it
 * does.
 */
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { PositionChange } from '../../verify/ledger/positionLog.ts';
import { isClusterNode } from '../../model/topology/topology.ts';
import type { FinishedRun } from './evidence.ts';
import type { Race } from '../../model/results/outcome.ts';

/**
 * Two events that are closer than this could also occur in the other order, because a full sync waits 5 s before it
 * starts, and sentinels poll every 10 s.
 */
const CLOSE_MS = 10_000;

/**
 * Returns a race between a server's restart and a failover, or null if the run had none. If there are several, it
 * prefers one in which the server restarted without its latest data.
 */
export const raceIn = ({ world: { views, observers, nodeLog, scenario }, firstStepMs }: FinishedRun): Race | null => {
  if (views.length < 2) return null;
  const logs = views.map((view) => ({ node: view.name, changes: observers.ledger.positions.changes(view) }));
  const isEndOfPrimary = (change: PositionChange | undefined): boolean =>
    change?.what.kind === 'ended' && nodeLog.crashed.get(change.fromId ?? '') === msOf(change);
  const { processes, operator } = scenario.topology;
  const failsOver =
    operator !== undefined || processes.some((process) => process.kind === 'sentinel' || isClusterNode(process));
  const handovers = logs
    .flatMap(({ changes }) => changes)
    .filter((change) => reasonOf(change) === 'promotion' || (failsOver && isEndOfPrimary(change)));
  const races = logs.flatMap(({ node, changes }) =>
    changes.flatMap((start, index): readonly Race[] => {
      const [end, atMs] = [changes[index - 1], msOf(start)];
      if (atMs < firstStepMs) return [];
      if (!lacksData(start, end)) {
        const isEarly = handovers.some((change) => reasonOf(change) === 'promotion' && msOf(change) > atMs);
        return isEndOfPrimary(end) && isEarly ? [{ node, atMs, about: 'failover' }] : [];
      }
      const synced = changes.slice(index).find((later) => reasonOf(later)?.endsWith('-sync'));
      const untilMs = synced === undefined ? Infinity : msOf(synced);
      // If a primary restarts without its latest data, that is a race however far away the failover is. A split vote
      // can delay a failover by minutes.
      const isRace =
        (failsOver && isEndOfPrimary(end) && atMs < scenario.durationMs) ||
        handovers.some((change) => msOf(change) > atMs - CLOSE_MS && msOf(change) < untilMs + CLOSE_MS);
      return isRace ? [{ node, atMs, about: 'data' }] : [];
    }),
  );
  return races.find(({ about }) => about === 'data') ?? races[0] ?? null;
};

const msOf = ({ at }: PositionChange): number => at / MICROS_PER_MS;

const reasonOf = ({ what }: PositionChange): string | null => (what.kind === 'history' ? what.reason : null);

/** Returns whether a server started empty, or from a snapshot that was not saved at its exit. */
const lacksData = (start: PositionChange, end: PositionChange | undefined): boolean =>
  reasonOf(start) === 'start' ||
  (reasonOf(start) === 'load' && end?.what.kind === 'ended' && end.what.aof === null && end.what.how !== 'exit');
