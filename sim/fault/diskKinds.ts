/**
 * Faults of disks. Each lasts until its time is over or settling begins, except bit rot, which stays. The disk itself
 * writes them into the trace.
 */
import { bytes } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import { phrase } from '../text/phrase.ts';
import type { PlanEntry } from '../scenario.ts';
import { milliseconds, number, text } from '../schema/parameters.ts';
import { type KindRow, type KindTraits, type Strike, fault, numberOf, textOf } from './strikes.ts';
import { resolveMachine, resolveProcess } from './target.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

type DiskFault = 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename';

/** A fault of the target's disk. `change` starts it and returns the function that ends it. */
const diskFault = (
  name: DiskFault,
  change: (disk: Disk, entry: PlanEntry) => () => void,
  traits: KindTraits,
): KindRow =>
  fault(
    name,
    (parts, entry): Strike | null => {
      const machine = resolveMachine(parts, entry.target as string);
      if (machine === null) return null;
      const { disk } = machine;
      const end = change(disk, entry);
      disk.observe(name, 1);
      return {
        resolved: machine.name,
        outcome: phrase(`strike.${name}`),
        reach: { machines: [machine] },
        undo: () => {
          end();
          disk.observe(name, 0);
        },
      };
    },
    traits,
  );

/** Reads, writes or syncs fail. For syncs `with.times` says how many, 1 by default. */
const ioError = (disk: Disk, entry: PlanEntry): (() => void) => {
  const on = textOf(entry, 'on');
  if (on === 'read') disk.failsReads = true;
  else if (on === 'write') disk.failsWrites = true;
  else disk.failingSyncs += numberOf(entry, 'times', 1);
  return () => {
    if (on === 'read') disk.failsReads = false;
    else if (on === 'write') disk.failsWrites = false;
    else disk.failingSyncs = 0;
  };
};

const bitRot: KindRow['strike'] = (parts, entry) => {
  const process = resolveProcess(parts, entry.target as string);
  if (process === null) return null;
  const file = textOf(entry, 'file');
  const isHit = process.machine.disk.rot(process.directoryName, bytes(file));
  return { resolved: process.name, outcome: phrase(isHit ? 'strike.flipped' : 'strike.noFile', { file }) };
};

export const DISK_KINDS: readonly KindRow[] = [
  diskFault(
    'slowDisk',
    (disk, entry) => {
      const delay = { micros: numberOf(entry, 'byMs') * MICROS_PER_MS };
      disk.syncDelays.add(delay);
      return () => {
        disk.syncDelays.delete(delay);
      };
    },
    {
      says: 'Every sync of the disk takes longer.',
      label: 'Slow disk',
      needs: { byMs: milliseconds('longer than usual', 500) },
    },
  ),
  diskFault(
    'stuckDisk',
    (disk) => {
      disk.setStuck(true);
      return () => disk.setStuck(false);
    },
    { says: 'No sync of the disk ends.', label: 'Stuck disk' },
  ),
  diskFault(
    'fullDisk',
    (disk, entry) => {
      disk.limitRoom(numberOf(entry, 'roomBytes', 0));
      return () => {
        disk.capacityBytes = Infinity;
      };
    },
    {
      says: 'The disk has no room left.',
      label: 'Full disk',
      may: {
        roomBytes: number('bytes', 'that can still be written; 0 where it is missing', { max: 1_000_000_000_000_000 }),
      },
    },
  ),
  diskFault('ioError', ioError, {
    says: 'Operations on files fail.',
    needs: { on: text('what fails', ['read', 'write', 'sync']) },
    may: { times: number('syncs', 'that fail; 1 where it is missing', { max: 1_000_000 }) },
    example: { with: { on: 'write' } },
  }),
  diskFault(
    'lyingFsync',
    (disk) => {
      disk.isLying = true;
      return () => {
        disk.isLying = false;
      };
    },
    { says: 'Syncs report success without writing anything; a power loss shows it.' },
  ),
  diskFault(
    'tornWrites',
    (disk) => {
      disk.losesOutOfOrder = true;
      return () => {
        disk.losesOutOfOrder = false;
      };
    },
    { says: 'After a power loss any of the sectors that were not synced may be on the disk, not just the first ones.' },
  ),
  diskFault(
    'undoneRename',
    (disk) => {
      disk.undoesNames = true;
      return () => {
        disk.undoesNames = false;
      };
    },
    { says: 'A power loss undoes renames of files if the directory was not synced.' },
  ),
  fault('bitRot', bitRot, {
    says: 'A bit of a file flips.',
    needs: { file: text("its path in the server's directory") },
    isOver: 'a flipped bit stays as it is',
    example: { with: { file: 'dump.rdb' } },
  }),
];
