/**
 * Disk faults. Each lasts for its duration or until the recovery phase, except corruption (`bitRot`), which is
 * permanent. The disk records them in the trace.
 */
import { bytes } from '../../engine/index.ts';
import type { Disk } from '../world/disk/disk.ts';
import { phrase } from '../base/text/phrase.ts';
import type { PlanEntry } from '../model/scenario.ts';
import { milliseconds, number, text } from '../base/schema/parameters.ts';
import type { Holds } from './holds.ts';
import { type ExecutedStep, type KindRow, type KindTraits, fault, numberOf, textOf } from './injection.ts';
import { resolveMachine, resolveProcess } from './target.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';

type DiskFault = 'slowDisk' | 'stuckDisk' | 'fullDisk' | 'ioError' | 'lyingFsync' | 'tornWrites' | 'undoneRename';

/** Starts a fault of a disk, and returns the function that ends it. */
type DiskChange = (disk: Disk, entry: PlanEntry, holds: Holds) => () => void;

/** A fault of the target's disk. */
const diskFault = (name: DiskFault, change: DiskChange, traits: KindTraits): KindRow =>
  fault(
    name,
    (deps, entry): ExecutedStep | null => {
      const machine = resolveMachine(deps, entry.target as string);
      if (machine === null) return null;
      const { disk } = machine;
      const end = change(disk, entry, deps.holds);
      disk.observe(name, 1);
      return {
        targets: [machine.name],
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

/** Sets a flag of the disk until the last fault that needs it has ended. */
const setting =
  (flag: 'failsReads' | 'failsWrites' | 'isLying' | 'losesOutOfOrder' | 'undoesNames'): DiskChange =>
  (disk, _entry, holds) => {
    const hold = holds.take(disk, flag, null);
    disk[flag] = true;
    return () => {
      disk[flag] = hold.release().length > 0;
    };
  };

/** Makes reads, writes or fsyncs fail. `with.times` sets the number of failing fsyncs (default: 1). */
const ioError: DiskChange = (disk, entry, holds) => {
  const on = textOf(entry, 'on');
  if (on !== 'sync') return setting(on === 'read' ? 'failsReads' : 'failsWrites')(disk, entry, holds);
  const failures = { left: numberOf(entry, 'times', 1) };
  const hold = holds.take(disk, 'failingSyncs', failures);
  disk.failingSyncs = [...disk.failingSyncs, failures];
  return () => {
    disk.failingSyncs = hold.release();
  };
};

const bitRot: KindRow['strike'] = (deps, entry) => {
  const process = resolveProcess(deps, entry.target as string);
  if (process === null) return null;
  const file = textOf(entry, 'file');
  const isHit = process.machine.disk.rot(process.directoryName, bytes(file));
  return { targets: [process.name], outcome: phrase(isHit ? 'strike.flipped' : 'strike.noFile', { file }) };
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
    { says: 'Slows down every fsync.', label: 'Slow disk', needs: { byMs: milliseconds('extra time per fsync', 500) } },
  ),
  diskFault(
    'stuckDisk',
    (disk, _entry, holds) => {
      const hold = holds.take(disk, 'stuck', null);
      disk.setStuck(true);
      return () => disk.setStuck(hold.release().length > 0);
    },
    { says: 'Makes every fsync hang.', label: 'Hung disk' },
  ),
  diskFault(
    'fullDisk',
    (disk, entry, holds) => {
      const hold = holds.take(disk, 'capacity', disk.usedBytes() + numberOf(entry, 'roomBytes', 0));
      disk.capacityBytes = Math.min(...hold.values);
      return () => {
        disk.capacityBytes = Math.min(Infinity, ...hold.release());
      };
    },
    {
      says: 'Fills up the disk.',
      label: 'Full disk',
      may: { roomBytes: number('bytes', 'free space that remains (default: 0)', { max: 1_000_000_000_000_000 }) },
    },
  ),
  diskFault('ioError', ioError, {
    says: 'Makes file operations fail.',
    needs: { on: text('the operation that fails', ['read', 'write', 'sync']) },
    may: { times: number('syncs', 'number of failures (default: 1)', { max: 1_000_000 }) },
    example: { with: { on: 'write' } },
  }),
  diskFault('lyingFsync', setting('isLying'), {
    says: 'Makes fsync report success without writing anything. A power loss exposes this.',
  }),
  diskFault('tornWrites', setting('losesOutOfOrder'), {
    says: 'Lets any unsynced sectors survive a power loss, not just the first ones.',
  }),
  diskFault('undoneRename', setting('undoesNames'), {
    says: 'Makes a power loss undo file renames if the directory was not fsynced.',
  }),
  fault('bitRot', bitRot, {
    says: 'Flips one bit in a file.',
    needs: { file: text("the file's path, relative to the server's directory") },
    isOver: 'a flipped bit is permanent',
    example: { with: { file: 'dump.rdb' } },
  }),
];
