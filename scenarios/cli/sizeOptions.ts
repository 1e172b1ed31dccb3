/** Declares the flags for dataset size and write rate. `options/sizeFlags.ts` parses them. */
import type { Command } from 'commander';
import { SPEED_NAMES } from '../../sim/model/topology/size.ts';
import { translate } from '../node/io/language.ts';

const COMMANDS: readonly string[] = ['check', 'run', 'explore'];

/** Adds the size flags to `check`, `run` and `explore`. Does nothing for other commands. */
export const addSizeOptions = (command: Command): void => {
  if (!COMMANDS.includes(command.name())) return;
  command
    .option('--data <size>', translate`Simulate a dataset of this size: 500MB, 20GB (default: a tiny dataset)`)
    .option('--write-rate <rate>', translate`Keep up this write rate, as the replication stream grows: 30MB/s`)
    .option('--keys <count>', translate`Divide the dataset into this many keys: 20M (default: one for each KB)`)
    .option(
      '--info <files...>',
      translate`Take size, write rate, and fork and save speeds from saved redis-cli INFO output`,
    )
    .option(
      '--speeds <name=rate,…>',
      translate`Set the speeds of each server, such as network=1Gbit/s,disk=125MB/s; the names are ${SPEED_NAMES.join(', ')}`,
    );
  if (command.name() === 'check')
    command.option('--headroom', translate`Search for the size and write rate at which the deployment first breaks`);
};
