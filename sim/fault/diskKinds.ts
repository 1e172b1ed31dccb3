/**
 * Disk faults. Each lasts for its duration or until the recovery phase, except corruption (`bitRot`), which is
 * permanent. The disk records them in the trace.
 */
import { bytes } from '../../engine/index.ts';
import type { Disk } from '../disk/disk.ts';
import { phrase } from '../text/phrase.ts';
import type { PlanEntry } from '../scenario.ts';
import { milliseconds, number, text } from '../schema/parameters.ts';
import { type ExecutedStep, type KindRow, type KindTraits, fault, numberOf, textOf } from './injection.ts';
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
    (deps, entry): ExecutedStep | null => {
      const machine = resolveMachine(deps, entry.target as string);
      if (machine === null) return null;
      const { disk } = machine;
      const end = change(disk, entry);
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

/** Makes reads, writes or fsyncs fail. `with.times` sets the number of failing fsyncs (default: 1). */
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
    (disk) => {
      disk.setStuck(true);
      return () => disk.setStuck(false);
    },
    { says: 'Makes every fsync hang.', label: 'Hung disk' },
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
  diskFault(
    'lyingFsync',
    (disk) => {
      disk.isLying = true;
      return () => {
        disk.isLying = false;
      };
    },
    { says: 'Makes fsync report success without writing anything. A power loss exposes this.' },
  ),
  diskFault(
    'tornWrites',
    (disk) => {
      disk.losesOutOfOrder = true;
      return () => {
        disk.losesOutOfOrder = false;
      };
    },
    { says: 'Lets any unsynced sectors survive a power loss, not just the first ones.' },
  ),
  diskFault(
    'undoneRename',
    (disk) => {
      disk.undoesNames = true;
      return () => {
        disk.undoesNames = false;
      };
    },
    { says: 'Makes a power loss undo file renames if the directory was not fsynced.' },
  ),
  fault('bitRot', bitRot, {
    says: 'Flips one bit in a file.',
    needs: { file: text("the file's path, relative to the server's directory") },
    isOver: 'a flipped bit is permanent',
    example: { with: { file: 'dump.rdb' } },
  }),
];
