/** The flags of `faultline explain`. */
import type { Command } from 'commander';
import { translate } from '../node/io/language.ts';
import type { ExplainFlags } from './explain/explainCommand.ts';
import { EXPLAIN_EXAMPLES } from './helpExamples.ts';
import { FRESH } from './sharedFlags.ts';

export const addExplain = (program: Command, finish: (status: number) => void): void => {
  program
    .command('explain')
    .description(translate`Read the logs of an outage, and report what happened, why, and what was lost`)
    .argument(
      '[files...]',
      translate`Logs of servers and sentinels, configuration files, folders, .gz files, or - for standard input`,
    )
    .option('--since <time>', translate`Report only from this time on: 10:08, 10:08:30 or 2026-12-23T10:08`)
    .option('--until <time>', translate`Report only up to this time`)
    .option('--scenario <file>', translate`Write the main incident as a scenario, run it, and compare it with the logs`)
    .option('--why', translate`If the scenario reproduces the logs, find the settings that would have helped`)
    .option('--workers <count>', translate`Use this many worker threads with --why (default: number of cores)`)
    .option(...FRESH())
    .option('--html <file>', translate`Write a self-contained HTML report`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--verbose', translate`Print every incident with all its evidence, and the timeline of each server`)
    .option('--quiet', translate`Print no progress and no next steps`)
    .addHelpText('after', EXPLAIN_EXAMPLES())
    .action(async (files: string[], flags: ExplainFlags) =>
      finish(await (await import('./explain/explainCommand.ts')).explainCommand(files, flags)),
    );
};
