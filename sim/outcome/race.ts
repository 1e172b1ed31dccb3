/**
 * Finds out whether a run came close to losing a dataset: see `Race`.
 *
 * Always holds: it reports the chance of a loss, never a loss. Only further runs can show one.
 */
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { PositionChange } from '../check/ledger/positionLog.ts';
import type { Ended } from './evidence.ts';
import type { Race } from './outcome.ts';

/** The order of two events can change if they are this close: a full sync waits 5 s, and sentinels poll every 10 s. */
const CLOSE_MS = 10_000;

/** The first race of the run; null if it had none. */
export const raceIn = ({ world: { views, observers, nodeLog, scenario }, firstStepMs }: Ended): Race | null => {
  if (views.length < 2) return null;
  const logs = views.map((view) => ({ node: view.name, changes: observers.ledger.positions.changes(view) }));
  const isEndOfPrimary = (change: PositionChange | undefined): boolean =>
    change?.what.kind === 'ended' && nodeLog.crashed.get(change.fromId ?? '') === msOf(change);
  const handovers = logs
    .flatMap(({ changes }) => changes)
    .filter((change) => reasonOf(change) === 'promotion' || isEndOfPrimary(change));
  const races = logs.flatMap(({ node, changes }) =>
    changes.flatMap((start, index): readonly Race[] => {
      const [end, atMs] = [changes[index - 1], msOf(start)];
      if (atMs < firstStepMs || !lacksData(start, end)) return [];
      const synced = changes.slice(index).find((later) => reasonOf(later)?.endsWith('-sync'));
      const untilMs = synced === undefined ? Infinity : msOf(synced);
      // After a split vote a failover takes minutes, so a primary that returns automatically can always precede it.
      const isRace =
        (isEndOfPrimary(end) && atMs < scenario.durationMs) ||
        handovers.some((change) => msOf(change) > atMs - CLOSE_MS && msOf(change) < untilMs + CLOSE_MS);
      return isRace ? [{ node, atMs }] : [];
    }),
  );
  return races.reduce<Race | null>((first, race) => (first === null || race.atMs < first.atMs ? race : first), null);
};

const msOf = ({ at }: PositionChange): number => at / MICROS_PER_MS;

const reasonOf = ({ what }: PositionChange): string | null => (what.kind === 'history' ? what.reason : null);

/** It started empty, or from a snapshot that was not saved at its exit. */
const lacksData = (start: PositionChange, end: PositionChange | undefined): boolean =>
  reasonOf(start) === 'start' ||
  (reasonOf(start) === 'load' && end?.what.kind === 'ended' && end.what.aof === null && end.what.how !== 'exit');
