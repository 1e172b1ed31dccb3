/** The flags of `faultline explain`. */
import type { Command } from 'commander';
import { say } from '../node/io/language.ts';
import type { ExplainFlags } from './explain/explainCommand.ts';
import { EXPLAIN_EXAMPLES } from './helpExamples.ts';
import { FRESH } from './sharedFlags.ts';

export const addExplain = (program: Command, finish: (status: number) => void): void => {
  program
    .command('explain')
    .description(say`Read the logs of an outage, and report what happened, why, and what was lost`)
    .argument(
      '[files...]',
      say`Logs of servers and sentinels, configuration files, folders, .gz files, or - for standard input`,
    )
    .option('--since <time>', say`Report only from this time on: 10:08, 10:08:30 or 2026-12-23T10:08`)
    .option('--until <time>', say`Report only up to this time`)
    .option('--scenario <file>', say`Write the main incident as a scenario, run it, and compare it with the logs`)
    .option('--why', say`If the scenario reproduces the logs, find the settings that would have helped`)
    .option('--workers <count>', say`Use this many worker threads with --why (default: number of cores)`)
    .option(...FRESH())
    .option('--html <file>', say`Write a self-contained HTML report`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--verbose', say`Print every incident with all its evidence, and the timeline of each server`)
    .option('--quiet', say`Print no progress and no next steps`)
    .addHelpText('after', EXPLAIN_EXAMPLES())
    .action(async (files: string[], flags: ExplainFlags) =>
      finish(await (await import('./explain/explainCommand.ts')).explainCommand(files, flags)),
    );
};
