/** The flags of `run`. */
import type { Command } from 'commander';
import { translate } from '../node/io/language.ts';
import { RUN_EXAMPLES } from './helpExamples.ts';
import type { RunFlags } from './options/options.ts';
import {
  ACCEPT,
  ADD_ON,
  APP,
  APP_LOG,
  AS,
  CHANGE,
  CHART,
  ENV,
  FAILOVER_DELAY,
  FILE,
  FRESH,
  INSTANCES,
  MOCKS,
  PROFILE,
  PROGRESS,
  REQUIRE,
  SERVER_LOGS,
  WATCHDOG,
  WATCHDOG_MEMORY,
  WHY,
} from './sharedFlags.ts';

export const addRun = (program: Command, finish: (status: number) => void): void => {
  program
    .command('run')
    .description(translate`Run a scenario and report the results`)
    .argument(
      '[targets...]',
      translate`Scenario name, JSON scenario, saved run, or deployment (Compose file, Helm values, Kubernetes manifests, redis.conf)`,
    )
    .option('--seed <seed>', translate`Use this decimal seed, or start from it with --seeds (default: 1)`)
    .option(...WHY())
    .option(...CHANGE())
    .option('--seeds <count>', translate`Run this many seeds and show distributions`)
    .option('--shard <i/n>', translate`Run only shard i of n (with --seeds)`)
    .option(
      '--workers <count>',
      translate`Use this many worker threads with --seeds or --why (default: number of cores)`,
    )
    .option(...FRESH())
    .option('--csv <file>', translate`Write all metrics as CSV, one row per run (with --seeds)`)
    .option(
      '--world <world>',
      translate`Choose virtual (simulation) or real (real Redis processes, Linux only) (default: virtual)`,
    )
    .option(
      '--network <kind>',
      translate`Choose the network for --world real: namespaces (requires root) or loopback proxies (default: depends on your privileges)`,
    )
    .option('--server <path>', translate`Start this server binary with --world real (default: redis-server)`)
    .option(
      '--sentinel-server <path>',
      translate`Start this sentinel binary with --world real (default: the server, in sentinel mode)`,
    )
    .option(...REQUIRE())
    .option(...ACCEPT())
    .option('--verify', translate`Rerun twice and report the first event that differs`)
    .option('--trace <file>', translate`Write every event as a JSON line (with --world real, write the server logs)`)
    .option('--save <file>', translate`Save the run for \`faultline replay\``)
    .option('--html <file>', translate`Write a self-contained HTML report of the run`)
    .option('--module <files...>', translate`Load custom invariants and workloads from these modules`)
    .option(
      '--property <file>',
      translate`Load a module that exports \`property\`, a function that takes a report and fails the run by throwing, or by returning false or a message`,
    )
    .option(...FILE())
    .option(...PROFILE())
    .option(...CHART())
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...ADD_ON())
    .option(...APP_LOG())
    .option(...SERVER_LOGS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option(...AS())
    .option(...FAILOVER_DELAY())
    .option(
      '--vary <what=a,b>',
      translate`Run once per value and compare the results: as=VERSION,VERSION, failover-delay=TIME,TIME, or env.NAME=a,b with --app`,
    )
    .option('--inspect', translate`Wait for a debugger and break on the first line of --app`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--verbose', translate`Print all report tables`)
    .option('--quiet', translate`Print one line per run`)
    .addHelpText('after', RUN_EXAMPLES())
    .action(async (targets: string[], flags: RunFlags) => {
      const { runCommand } = await import('./run/runCommand.ts');
      finish(await runCommand(targets, flags));
    });
};
