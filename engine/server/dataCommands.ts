/** The command families that depend only on the dataset. */
import type { CommandRow } from '../commands/command.ts';
import { bitmapCommands } from '../commands/strings/bitmaps.ts';
import { expiryCommands } from '../commands/keys/expiry.ts';
import { geoCommands } from '../commands/geo/geo.ts';
import { hashCommands } from '../commands/hashes/hashes.ts';
import { hyperLogLogCommands } from '../commands/strings/hyperLogLogCommands.ts';
import { keyCommands } from '../commands/keys/keys.ts';
import { listCommands } from '../commands/lists/lists.ts';
import { setCommands } from '../commands/sets/sets.ts';
import { sortedSetCommands } from '../commands/sortedSets/sortedSets.ts';
import { sortCommands } from '../commands/keys/sort.ts';
import { streamCommands } from '../commands/streams/streams.ts';
import { stringCommands } from '../commands/strings/strings.ts';
import { dumpCommands } from '../persistence/dumpCommands.ts';

export const dataCommands: readonly (readonly CommandRow[])[] = [
  stringCommands,
  keyCommands,
  expiryCommands,
  setCommands,
  listCommands,
  hashCommands,
  sortedSetCommands,
  sortCommands,
  streamCommands,
  dumpCommands,
  bitmapCommands,
  hyperLogLogCommands,
  geoCommands,
];
