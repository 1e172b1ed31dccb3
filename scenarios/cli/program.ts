/**
 * Declares the commands and flags of `faultline`. Each command's implementation is loaded only when it runs.
 *
 * The `server` command is not parsed here: its arguments go straight to the server, as with redis-server.
 */
import stringWidth from 'string-width';
import { Command } from 'commander';
import { ConfigError } from '../../engine/core/errors.ts';
import { oneOf, said } from '../../engine/core/said.ts';
import type { InitFlags } from './ci/initCommand.ts';
import { packageVersion } from './output/packageVersion.ts';
import type { ExploreFlags } from './options/exploreOptions.ts';
import type { CheckFlags } from './options/checkOptions.ts';
import type { ClaimsFlags } from './catalog/claimsCommand.ts';
import type { CompareFlags } from './compare/compareCommand.ts';
import { groupFlags } from './flagGroups.ts';
import { addSizeOptions } from './sizeOptions.ts';
import { FAULTLINE } from '../../sim/base/text/command.ts';
import { nearest } from '../../sim/base/text/nearest.ts';
import { OMISSION_NAMES } from '../../sim/model/topology/topology.ts';
import { LANGUAGE_FLAG, localize, translate } from '../node/io/language.ts';
import type { ListFlags } from './catalog/listCommand.ts';
import type { MergeFlags } from './explore/mergeCommand.ts';
import type { RunFlags } from './options/options.ts';
import type { QuorumFlags } from './catalog/quorumCommand.ts';
import type { ShrinkFlags } from './explore/shrinkCommand.ts';
import type { ViewFlags } from './view/viewCommand.ts';
import type { WorkerFlags } from './explore/queue/workerCommand.ts';
import {
  CHECK_EXAMPLES,
  CLAIMS_EXAMPLES,
  EXAMPLES,
  EXPLORE_EXAMPLES,
  INIT_EXAMPLES,
  SHORT_EXAMPLES,
  SHRINK_EXAMPLES,
} from './helpExamples.ts';
import { addExplain } from './explainFlags.ts';
import { addRun } from './runFlags.ts';
import { addInject, addSweep, addUp } from './liveCommands.ts';
import {
  AGAINST,
  AGAINST_MODULE,
  ADD_ON,
  APP,
  APP_LOG,
  AS,
  BINARY,
  BINARY_MODULE,
  CHANGE,
  CHART,
  ENV,
  FILE,
  FRESH,
  INSTANCES,
  MOCKS,
  PROGRESS,
  PROFILE,
  SERVER_LOGS,
  WATCHDOG,
  WATCHDOG_MEMORY,
  WHY,
  collect,
  NO_EXCUSES,
} from './sharedFlags.ts';

const COMMAND_NAMES: readonly string[] = [
  'run',
  'list',
  'new',
  'schema',
  'explore',
  'merge',
  'worker',
  'replay',
  'shrink',
  'compare',
  'quorum',
  'check',
  'explain',
  'init',
  'claims',
  'server',
  'view',
  'sweep',
  'up',
  'inject',
  'help',
];

const WITH_BINARIES: readonly string[] = ['view', 'run', 'replay', 'explore', 'worker', 'merge', 'shrink', 'check'];
const WITH_EXCUSES: readonly string[] = ['run', 'explore', 'shrink'];

/**
 * Runs any command except `server`, and returns its exit status. `argv` excludes the program's name. Throws
 * `CommanderError`, `ConfigError` or `ScenarioError` for invalid usage.
 */
export const runProgram = async (argv: readonly string[]): Promise<number> => {
  const [first] = argv;
  if (first !== undefined && !first.startsWith('-') && !COMMAND_NAMES.includes(first)) throw unknownCommand(first);
  let status = 0;
  const program = buildProgram((result) => {
    status = result;
  }, argv);
  await program.parseAsync([...argv], { from: 'user' });
  return status;
};

const unknownCommand = (name: string): ConfigError => {
  const names = nearest(name, COMMAND_NAMES);
  return new ConfigError(
    names.length === 0
      ? said`unknown command '${name}'; run '${FAULTLINE} --help' to see all commands`
      : said`unknown command '${name}'; did you mean ${oneOf(names)}?`,
  );
};

/** Builds the commander program. `finish` receives the exit status of the command that runs. */
export const buildProgram = (finish: (status: number) => void, argv: readonly string[]): Command => {
  const program = new Command('faultline');
  program
    .description(
      translate`A deterministic simulator for Redis high availability. It injects faults and reports data loss, downtime and their causes.`,
    )
    .configureHelp({ styleTitle: (title) => localize(undefined, title), displayWidth: (text) => stringWidth(text) })
    .helpOption('-h, --help', translate`Show help for a command`)
    .version(packageVersion(), '-V, --version', translate`Print the version number`)
    .option(
      `${LANGUAGE_FLAG} <language>`,
      translate`Set the output language: en or ko (한국어); or set FAULTLINE_LANG for all commands`,
    )
    .exitOverride()
    // Suppress commander's error output: the caller prints the error on one line.
    .configureOutput({ outputError: () => undefined })
    .addHelpText('after', EXAMPLES());
  program.commandsGroup(translate`Write and run scenarios:`);
  addNew(program, finish);
  addRun(program, finish);
  addListings(program, finish);
  program.commandsGroup(translate`Check invariants:`);
  addExplore(program, finish);
  addQuorum(program, finish);
  addReplay(program, finish);
  addShrink(program, finish);
  addDistributed(program, finish);
  program.commandsGroup(translate`Watch and learn:`);
  program
    .command('view')
    .description(translate`Serve the timeline, the course and the sandbox on 127.0.0.1 until you press Ctrl-C`)
    .argument('[file]', translate`File to open: a saved run, failure, report, trace, JSON scenario or Compose file`)
    .option('--port <port>', translate`Listen on this port (default: any free port)`)
    .option('--module <files...>', translate`Load the custom invariants and workloads that the run used`)
    .option('--property <file>', translate`Load the property module that the run used`)
    .action(async (file: string | undefined, flags: ViewFlags) =>
      finish(await (await import('./view/viewCommand.ts')).viewCommand(file, flags)),
    );
  addClaims(program, finish);
  program.commandsGroup(translate`Test a deployment:`);
  addCheck(program, finish);
  addInit(program, finish);
  program.commandsGroup(translate`Understand an outage:`);
  addExplain(program, finish);
  program.commandsGroup(translate`Test an application in any language:`);
  addSweep(program, finish, argv);
  addUp(program, finish, argv);
  addInject(program, finish);
  program.commandsGroup(translate`Compare with real servers:`);
  addCompare(program, finish);
  program
    .command('server [arguments...]')
    .description(translate`Run the engine on real TCP, with redis-server arguments: [CONF] [--port N …]`);
  program.commandsGroup(translate`Help:`).helpCommand('help [command]', translate`Show help for a command`);
  program.commands.forEach(addSizeOptions);
  for (const command of program.commands)
    if (WITH_BINARIES.includes(command.name())) command.option(...BINARY()).option(...BINARY_MODULE());
  for (const command of program.commands)
    if (['explore', 'merge'].includes(command.name())) command.option(...AGAINST()).option(...AGAINST_MODULE());
  for (const command of program.commands) if (WITH_EXCUSES.includes(command.name())) command.option(...NO_EXCUSES());
  program.commands.forEach(groupFlags);
  for (const [name, text] of Object.entries(SHORT_EXAMPLES()))
    program.commands.find((command) => command.name() === name)?.addHelpText('after', text);
  return program;
};

const addNew = (program: Command, finish: (status: number) => void): void => {
  program
    .command('new')
    .description(translate`Create a runnable test or scenario to edit`)
    .argument('<name>', translate`NAME.test.ts for a test, or the name of a JSON scenario`)
    .argument('[deployment]', translate`Deployment file to use in the scenario`)
    .action(async (name: string, deployment: string | undefined) =>
      finish((await import('./catalog/newCommand.ts')).newCommand(name, deployment)),
    );
};

const addListings = (program: Command, finish: (status: number) => void): void => {
  program
    .command('list')
    .description(translate`List built-in scenarios, faults, targets and invariants`)
    .option('--faults', translate`List the faults and actions that a plan can use, with their parameters`)
    .option('--targets', translate`List the roles that a plan can target`)
    .option('--checks', translate`List the invariants that a scenario can set expectations for`)
    .option('--json', translate`Print JSON`)
    .action(async (flags: ListFlags) => finish((await import('./catalog/listCommand.ts')).listCommand(flags)));
  program
    .command('schema')
    .description(translate`Print the JSON Schema for scenarios, for editor completion and validation`)
    .option('--config', translate`Print the schema for faultline.yaml instead`)
    .action(async (flags: { readonly config?: boolean }) =>
      finish((await import('./catalog/schemaCommand.ts')).schemaCommand(flags)),
    );
};

const addReplay = (program: Command, finish: (status: number) => void): void => {
  program
    .command('replay')
    .description(translate`Replay a saved run exactly, and verify that it has the same hash and fails in the same way`)
    .argument('<file>', translate`File written by \`faultline run --save\`, \`explore\` or \`shrink\``)
    .option('--module <files...>', translate`Load the custom invariants and workloads that the run used`)
    .option('--property <file>', translate`Load the property module that the run used`)
    .option('--html <file>', translate`Write a self-contained HTML report of the run`)
    .option(...APP_LOG())
    .option(...SERVER_LOGS())
    .option(...WHY())
    .option(...CHANGE())
    .option('--workers <count>', translate`Use this many worker threads with --why (default: number of cores)`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--verbose', translate`Print all report tables`)
    .option('--quiet', translate`Print a one-line summary`)
    .action(async (file: string, flags: RunFlags) =>
      finish(await (await import('./run/replayCommand.ts')).replayCommand(file, flags)),
    );
};

const addQuorum = (program: Command, finish: (status: number) => void): void => {
  program
    .command('quorum')
    .description(translate`Show how many sentinels, or cluster primaries, can fail before failover stops working`)
    .option(
      '--seeds <count>',
      translate`Run this many seeds per Sentinel case, and a fifth as many per Cluster case (default: 1, and more where one failure decides)`,
    )
    .option('--seed <seed>', translate`Start from this seed (default: 1)`)
    .option('--sentinels <count>', translate`Test up to this many sentinels (default: 7)`)
    .option('--primaries <count>', translate`Test clusters with up to this many primaries (default: 5)`)
    .option('--only <table>', translate`Run only one table: sentinel or cluster`)
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option(...FRESH())
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print only the verdict`)
    .action(async (flags: QuorumFlags) =>
      finish(await (await import('./catalog/quorumCommand.ts')).quorumCommand(flags)),
    );
};

const addExplore = (program: Command, finish: (status: number) => void): void => {
  program
    .command('explore')
    .description(translate`Search seeds and plans for violations and worst cases, and shrink any failures`)
    .argument('[targets...]', translate`Scenario names, Compose files or JSON scenarios`)
    .option('--seed <seed>', translate`Start from this seed (default: 1)`)
    .option(
      '--seeds <count>',
      translate`Set the total number of runs across all shards (default: 200, or as many as fit in --budget)`,
    )
    .option('--budget <time>', translate`Limit the time spent searching and shrinking: 500ms, 60s, 5m, 1h`)
    .option('--stop-at-first', translate`Stop at the first failing run`)
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option('--shard <i/n>', translate`Run only shard i of n of the seeds`)
    .option(
      '--queue <redis>',
      translate`Distribute runs to other machines through a Redis server, such as redis://host:6379; see the worker command`,
    )
    .option('--machines <count>', translate`Size each round for this many machines, at 64 runs each (default: 1)`)
    .option(
      '--objective <what>',
      translate`Steer the search towards the worst data loss, longest downtime or rarest behaviour: loss, outage, rare`,
    )
    .option('--no-mutate', translate`Use only new seeds; do not mutate plans`)
    .option('--no-shrink', translate`Do not shrink failures`)
    .option('--resume <file>', translate`Save the search state to this file after each round, and resume from it`)
    .option('--out <directory>', translate`Write failures to this directory (default: faultline-failures)`)
    .option('--inject-bug <names>', translate`Inject these bugs into the engine (comma-separated names)`)
    .option('--module <files...>', translate`Load custom invariants and workloads from these modules in each worker`)
    .option(
      '--property <file>',
      translate`Load a module that exports \`property\`, a function that takes a report and fails the run by throwing, or by returning false or a message`,
    )
    .option(...CHART())
    .option(...AS())
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...ADD_ON())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--junit <file>', translate`Write a JUnit report`)
    .option('--github', translate`Print GitHub Actions annotations`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print one line per scenario and per failure`)
    .option('--verbose', translate`Also list what was never reached, and all distributions`)
    .addHelpText('after', EXPLORE_EXAMPLES())
    .action(async (targets: string[], flags: ExploreFlags) =>
      finish(await (await import('./explore/exploreCommand.ts')).exploreCommand(targets, flags)),
    );
};

const addDistributed = (program: Command, finish: (status: number) => void): void => {
  program
    .command('worker')
    .description(translate`Execute runs for searches that use --queue, until stopped`)
    .argument('<redis>', translate`Address of the queue: redis://host:6379`)
    .option('--module <files...>', translate`Load the same custom invariants and workloads as the search`)
    .option('--property <file>', translate`Load the same property module as the search`)
    .option(...APP())
    .option(...MOCKS())
    .option(...ADD_ON())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option('--quiet', translate`Hide progress output`)
    .action(async (redis: string, flags: WorkerFlags) =>
      finish(await (await import('./explore/queue/workerCommand.ts')).workerCommand(redis, flags)),
    );
  program
    .command('merge')
    .description(translate`Merge shard reports into the report that a single machine would have produced`)
    .argument('<reports...>', translate`Output of \`faultline explore … --shard I/N --json\` from every shard`)
    .option('--out <directory>', translate`Write failures to this directory (default: faultline-failures)`)
    .option('--module <files...>', translate`Load the same custom invariants and workloads as the shards`)
    .option('--property <file>', translate`Load the same property module as the shards`)
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...ADD_ON())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option('--junit <file>', translate`Write a JUnit report`)
    .option('--github', translate`Print GitHub Actions annotations`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print one line per scenario and per failure`)
    .option('--verbose', translate`Also list what was never reached, and all distributions`)
    .action(async (reports: string[], flags: MergeFlags) =>
      finish(await (await import('./explore/mergeCommand.ts')).mergeCommand(reports, flags)),
    );
};

const addShrink = (program: Command, finish: (status: number) => void): void => {
  program
    .command('shrink')
    .description(translate`Find the smallest plan, workload and deployment that still fail in the same way`)
    .argument('<target>', translate`Saved run, or scenario (with --seed)`)
    .option('--seed <seed>', translate`Use this failing seed (default: 1; a saved run uses its own)`)
    .option(
      '--check <name>',
      translate`Preserve this failure (default: the saved one, or the one closest to the root cause)`,
    )
    .option('--runs <count>', translate`Stop after this many runs (default: 400)`)
    .option('--out <directory>', translate`Write the result to this directory (default: faultline-failures)`)
    .option('--inject-bug <names>', translate`Inject these bugs into the engine (comma-separated names)`)
    .option('--keep <part>', translate`Do not shrink this part: deployment, workload or plan (repeatable)`, collect)
    .option('--module <files...>', translate`Load the custom invariants and workloads that the failure needs`)
    .option('--property <file>', translate`Load the module with the failing property`)
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...ADD_ON())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Hide progress output`)
    .addHelpText('after', SHRINK_EXAMPLES())
    .action(async (target: string, flags: ShrinkFlags) =>
      finish(await (await import('./explore/shrinkCommand.ts')).shrinkCommand(target, flags)),
    );
};

const addCheck = (program: Command, finish: (status: number) => void): void => {
  const command = program
    .command('check')
    .description(
      translate`Inject crashes, pauses, power loss and partitions into your deployment, and report downtime and data loss`,
    )
    .argument(
      '[files...]',
      translate`Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, a folder, or - for standard input (default: from faultline.yaml, or found in the current folder)`,
    )
    .option('--config <file>', translate`Read settings from this file; flags override them (default: faultline.yaml)`)
    .option('--no-config', translate`Ignore faultline.yaml`)
    .option(
      '--seeds <count>',
      translate`Run every single fault in full with this many seeds (default: up to 12 as needed, and interchangeable faults once)`,
    )
    .option('--seed <seed>', translate`Start from this seed (default: 1)`)
    .option('--pairs', translate`Also run every pair of simultaneous faults`)
    .option('--pair-seeds <count>', translate`Run every pair with this many seeds (default: up to 4 as needed)`)
    .option(
      '--budget <time>',
      translate`Stop after this time, including findings; likely faults run first: 30s, 5m (default: no limit)`,
    )
    .option(
      '--within <time>',
      translate`Set how long each fault lasts: 90s, 5m (default: long enough for this configuration to recover)`,
    )
    .option(
      '--require <what>',
      translate`Set the exit status from requirements: 'survives=1machine,rpo<=1s,rto<=15s'; also accepts lost<=0.1%, and with --app counts such as lost-jobs<=0 (docs/reference/app-runtime.md)`,
    )
    .option(
      '--accept <name>',
      translate`Evaluate --require even though this is not modelled: ${OMISSION_NAMES.join(', ')}`,
      collect,
    )
    .option(
      '--fail-on <severity>',
      translate`Fail on unaccepted findings of at least this severity: critical, high, medium, low or none (default: none)`,
    )
    .option('--baseline <file>', translate`Compare with this earlier --json report, and fail only on regressions`)
    .option('--no-baseline', translate`Ignore the baseline in faultline.yaml`)
    .option('--spread', translate`Put each container of a Compose project on its own host (default: one shared host)`)
    .option('--no-spread', translate`Ignore spread in faultline.yaml`)
    .option(
      '--supervised',
      translate`Assume that systemd or another supervisor restarts the servers of configuration files`,
    )
    .option(
      '--slow-dns <time>',
      translate`Assume that DNS takes this long to deny a stopped container's name, such as 3s`,
    )
    .option(
      '--dns-ttl <time>',
      translate`Assume that the names of pods and containers are cached this long, such as 30s`,
    )
    .option('--place <file>', translate`Assign processes to machines and machines to zones from this YAML file`)
    .option('--only <text>', translate`Run only faults whose name contains this text`)
    .option(
      '--upgrade-to <version>',
      translate`Test an upgrade to this Redis or Valkey version, with a fault at each step, instead of the usual faults`,
    )
    .option('--cache', translate`Declare that the data can be rebuilt: its loss is shown, but raises no finding`)
    .option('--no-cache', translate`Treat the data as irreplaceable, even if faultline.yaml sets cache`)
    .option(
      '--finding <id>',
      translate`Show one finding with its evidence, diff and rollout, and the faults that its fix makes worse`,
    )
    .option('--no-findings', translate`Print only the table; do not look for configuration problems`)
    .option(
      '--fix',
      translate`Write a patch and fixed copies with the fixes that can be rolled out safely and the settings that --require needs, and compare the results`,
    )
    .option('--migrate', translate`With --fix: also write the fixes that need a migration of data or clients`)
    .option('--show <fault>', translate`Show one run of this fault in full, using --seed; works with --save and --html`)
    .option('--why', translate`With --show: find what the loss or downtime of that run depends on, by experiment`)
    .option('--change <names>', translate`With --show: repeat an experiment of --why`);
  addCheckInputsAndOutputs(command)
    .addHelpText('after', CHECK_EXAMPLES())
    .action(async (files: string[], flags: CheckFlags) =>
      finish(await (await import('./check/checkCommand.ts')).checkCommand(files, flags)),
    );
};

const addCheckInputsAndOutputs = (command: Command): Command =>
  command
    .option(...FILE())
    .option(
      '--group <server>',
      translate`Of several independent servers, check only this one and its replicas (default: each in turn)`,
    )
    .option(...PROFILE())
    .option(...CHART())
    .option(...AS())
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
    .option('--save <file>', translate`Save the run for \`faultline replay\` (with --show)`)
    .option(
      '--verbose',
      translate`Print the full summary, all assumptions and every finding in detail; with --show, all tables of the run`,
    )
    .option('--html <file>', translate`Write an HTML report of the table, or of the run with --show`)
    .option('--junit <file>', translate`Write a JUnit report with one test case per fault and per finding`)
    .option('--sarif <file>', translate`Write findings, unmet requirements and regressions as SARIF 2.1.0`)
    .option('--markdown <file>', translate`Write a Markdown summary, such as a GitHub job summary`)
    .option('--github', translate`Print GitHub Actions annotations`)
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option(...FRESH())
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print only the verdict lines`);

const addInit = (program: Command, finish: (status: number) => void): void => {
  program
    .command('init')
    .description(translate`Create faultline.yaml and a GitHub Actions workflow that checks each pull request`)
    .argument('[files...]', translate`Deployment files, or their folder (default: found in the current folder)`)
    .option(...FILE())
    .option('--no-workflow', translate`Create only faultline.yaml`)
    .option('--force', translate`Replace existing files`)
    .addHelpText('after', INIT_EXAMPLES())
    .action(async (files: string[], flags: InitFlags) =>
      finish((await import('./ci/initCommand.ts')).initCommand(files, flags)),
    );
};

const addClaims = (program: Command, finish: (status: number) => void): void => {
  program
    .command('claims')
    .description(translate`Test common claims about Redis and give each a verdict: holds, holds if or refuted`)
    .option('--only <numbers>', translate`Test only these claims (comma-separated numbers)`)
    .option('--page <file>', translate`Write all verdicts to a Markdown file`)
    .option('--check <file>', translate`Compare a Markdown file with the current results`)
    .option('--workers <count>', translate`Use this many worker threads (default: number of cores)`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print one line per claim`)
    .addHelpText('after', CLAIMS_EXAMPLES())
    .action(async (flags: ClaimsFlags) =>
      finish(await (await import('./catalog/claimsCommand.ts')).claimsCommand(flags)),
    );
};

const addCompare = (program: Command, finish: (status: number) => void): void => {
  program
    .command('compare')
    .description(translate`Run a scenario in the simulation and on real Redis, and compare the results (Linux only)`)
    .argument('<targets...>', translate`Scenario names or files`)
    .option('--runs <count>', translate`Run each scenario this many times on real Redis (default: 3)`)
    .option('--seeds <count>', translate`Simulate each scenario this many times (default: 20)`)
    .option('--seed <seed>', translate`Start from this seed (default: 1)`)
    .option('--parallel <count>', translate`Run this many real runs in parallel (default: 1)`)
    .option('--server <path>', translate`Start this server binary (default: redis-server)`)
    .option('--sentinel-server <path>', translate`Start this sentinel binary (default: the server, in sentinel mode)`)
    .option(...AS())
    .option(
      '--network <kind>',
      translate`Choose the network: namespaces (requires root) or loopback proxies (default: depends on your privileges)`,
    )
    .option('--own', translate`Add a third column for Faultline's own server on real TCP`)
    .option('--workers <count>', translate`Use this many worker threads for simulated runs (default: number of cores)`)
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--quiet', translate`Print one line per scenario, plus any differences`)
    .action(async (targets: string[], flags: CompareFlags) =>
      finish(await (await import('./compare/compareCommand.ts')).compareCommand(targets, flags)),
    );
};
