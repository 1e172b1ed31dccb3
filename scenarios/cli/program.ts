/**
 * Declares the commands and flags of `faultline`. Each command's implementation is loaded only when it runs.
 *
 * The `server` command is not parsed here: its arguments go straight to the server, as with redis-server.
 */
import stringWidth from 'string-width';
import { Command, Option } from 'commander';
import { ConfigError } from '../../engine/core/errors.ts';
import { oneOf, said } from '../../engine/core/said.ts';
import type { InitFlags } from './ci/initCommand.ts';
import { packageVersion } from './output/packageVersion.ts';
import type { ExploreFlags } from './options/exploreOptions.ts';
import type { CheckFlags } from './options/checkOptions.ts';
import type { ClaimsFlags } from './catalog/claimsCommand.ts';
import type { CompareFlags } from './compare/compareCommand.ts';
import { compileLightly } from './compiling.ts';
import { addSizeOptions } from './sizeOptions.ts';
import { FAULTLINE } from '../../sim/text/command.ts';
import { nearest } from '../../sim/text/nearest.ts';
import { OMISSION_NAMES } from '../../sim/topology/topology.ts';
import { LANGUAGE_FLAG, say, worded } from '../node/io/language.ts';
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
import { addInject, addUp } from './liveCommands.ts';
import {
  AGAINST,
  AGAINST_MODULE,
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

const BUILT: readonly string[] = [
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
  if (first !== undefined && !first.startsWith('-') && !BUILT.includes(first)) throw unknownCommand(first);
  // `run` sets the V8 flags after its modules load, because changed flags invalidate Node.js's built-in code cache.
  if (first !== 'run') compileLightly(first === 'check' && !argv.some((word) => /^--(?:seeds|pair)/.test(word)));
  let status = 0;
  const program = buildProgram((result) => {
    status = result;
  }, argv);
  await program.parseAsync([...argv], { from: 'user' });
  return status;
};

const unknownCommand = (name: string): ConfigError => {
  const names = nearest(name, BUILT);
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
      say`A deterministic simulator for Redis high availability. It injects faults and reports data loss, downtime and their causes.`,
    )
    .configureHelp({ styleTitle: (title) => worded(undefined, title), displayWidth: (text) => stringWidth(text) })
    .helpOption('-h, --help', say`Show help for a command`)
    .version(packageVersion(), '-V, --version', say`Print the version number`)
    .option(
      `${LANGUAGE_FLAG} <language>`,
      say`Set the output language: en or ko (한국어); or set FAULTLINE_LANG for all commands`,
    )
    .exitOverride()
    // Suppress commander's error output: the caller prints the error on one line.
    .configureOutput({ outputError: () => undefined })
    .addHelpText('after', EXAMPLES());
  program.commandsGroup(say`Test a deployment:`);
  addCheck(program, finish);
  addInit(program, finish);
  addRun(program, finish);
  program
    .command('view')
    .description(say`Serve the web UI on 127.0.0.1 until you press Ctrl-C`)
    .argument('[file]', say`File to open: a saved run, failure, report, trace, JSON scenario or Compose file`)
    .option('--port <port>', say`Listen on this port (default: any free port)`)
    .option('--module <files...>', say`Load the custom invariants and workloads that the run used`)
    .option('--property <file>', say`Load the property module that the run used`)
    .action(async (file: string | undefined, flags: ViewFlags) =>
      finish(await (await import('./view/viewCommand.ts')).viewCommand(file, flags)),
    );
  program.commandsGroup(say`Understand an outage:`);
  addExplain(program, finish);
  program.commandsGroup(say`Test an application in any language:`);
  addUp(program, finish, argv);
  addInject(program, finish);
  program.commandsGroup(say`Find and reproduce failures:`);
  addExplore(program, finish);
  addReplay(program, finish);
  addShrink(program, finish);
  addDistributed(program, finish);
  program.commandsGroup(say`Write scenarios:`);
  addAuthoring(program, finish);
  program.commandsGroup(say`Study Redis:`);
  addQuorum(program, finish);
  addClaims(program, finish);
  addCompare(program, finish);
  program
    .command('server [arguments...]')
    .description(say`Run the engine on real TCP, with redis-server arguments: [CONF] [--port N …]`);
  program.commandsGroup(say`Help:`).helpCommand('help [command]', say`Show help for a command`);
  program.commands.forEach(acceptOldFlags);
  program.commands.forEach(addSizeOptions);
  for (const command of program.commands)
    if (WITH_BINARIES.includes(command.name())) command.option(...BINARY()).option(...BINARY_MODULE());
  for (const command of program.commands)
    if (['explore', 'merge'].includes(command.name())) command.option(...AGAINST()).option(...AGAINST_MODULE());
  for (const command of program.commands) if (WITH_EXCUSES.includes(command.name())) command.option(...NO_EXCUSES());
  for (const [name, text] of Object.entries(SHORT_EXAMPLES()))
    program.commands.find((command) => command.name() === name)?.addHelpText('after', text);
  return program;
};

/** Maps renamed flags to their old forms, which still work. Commands read the value under the old name. */
export const RENAMED_FLAGS: Readonly<Record<string, string>> = {
  mocks: '--stand-ins <file>',
  'inject-bug': '--plant <names>',
};

const acceptOldFlags = (command: Command): void => {
  for (const [name, earlier] of Object.entries(RENAMED_FLAGS)) {
    if (!command.options.some((option) => option.name() === name)) continue;
    const option = new Option(earlier).hideHelp();
    command
      .addOption(option)
      .on(`option:${name}`, (value: string) => command.setOptionValue(option.attributeName(), value));
  }
};

const addAuthoring = (program: Command, finish: (status: number) => void): void => {
  program
    .command('list')
    .description(say`List built-in scenarios, faults, targets and invariants`)
    .option('--faults', say`List the faults and actions that a plan can use, with their parameters`)
    .option('--targets', say`List the roles that a plan can target`)
    .option('--checks', say`List the invariants that a scenario can set expectations for`)
    .option('--json', say`Print JSON`)
    .action(async (flags: ListFlags) => finish((await import('./catalog/listCommand.ts')).listCommand(flags)));
  program
    .command('new')
    .description(say`Create a runnable test or scenario to edit`)
    .argument('<name>', say`NAME.test.ts for a test, or the name of a JSON scenario`)
    .argument('[deployment]', say`Deployment file to use in the scenario`)
    .action(async (name: string, deployment: string | undefined) =>
      finish((await import('./catalog/newCommand.ts')).newCommand(name, deployment)),
    );
  program
    .command('schema')
    .description(say`Print the JSON Schema for scenarios, for editor completion and validation`)
    .option('--config', say`Print the schema for faultline.yaml instead`)
    .action(async (flags: { readonly config?: boolean }) =>
      finish((await import('./catalog/schemaCommand.ts')).schemaCommand(flags)),
    );
};

const addReplay = (program: Command, finish: (status: number) => void): void => {
  program
    .command('replay')
    .description(say`Replay a saved run exactly, and verify that it has the same hash and fails in the same way`)
    .argument('<file>', say`File written by \`faultline run --save\`, \`explore\` or \`shrink\``)
    .option('--module <files...>', say`Load the custom invariants and workloads that the run used`)
    .option('--property <file>', say`Load the property module that the run used`)
    .option('--html <file>', say`Write a self-contained HTML report of the run`)
    .option(...APP_LOG())
    .option(...SERVER_LOGS())
    .option(...WHY())
    .option(...CHANGE())
    .option('--workers <count>', say`Use this many worker threads with --why (default: number of cores)`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--verbose', say`Print all report tables`)
    .option('--quiet', say`Print a one-line summary`)
    .action(async (file: string, flags: RunFlags) =>
      finish(await (await import('./run/replayCommand.ts')).replayCommand(file, flags)),
    );
};

const addQuorum = (program: Command, finish: (status: number) => void): void => {
  program
    .command('quorum')
    .description(say`Show how many sentinels, or cluster primaries, can fail before failover stops working`)
    .option(
      '--seeds <count>',
      say`Run this many seeds per Sentinel case, and a fifth as many per Cluster case (default: 1, and more where one failure decides)`,
    )
    .option('--seed <seed>', say`Start from this seed (default: 1)`)
    .option('--sentinels <count>', say`Test up to this many sentinels (default: 7)`)
    .option('--primaries <count>', say`Test clusters with up to this many primaries (default: 5)`)
    .option('--only <table>', say`Run only one table: sentinel or cluster`)
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option(...FRESH())
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print only the verdict`)
    .action(async (flags: QuorumFlags) =>
      finish(await (await import('./catalog/quorumCommand.ts')).quorumCommand(flags)),
    );
};

const addExplore = (program: Command, finish: (status: number) => void): void => {
  program
    .command('explore')
    .description(say`Search seeds and plans for violations and worst cases, and shrink any failures`)
    .argument('[targets...]', say`Scenario names, Compose files or JSON scenarios`)
    .option('--seed <seed>', say`Start from this seed (default: 1)`)
    .option(
      '--seeds <count>',
      say`Set the total number of runs across all shards (default: 200, or as many as fit in --budget)`,
    )
    .option('--budget <time>', say`Limit the time spent searching and shrinking: 500ms, 60s, 5m, 1h`)
    .option('--stop-at-first', say`Stop at the first failing run`)
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option('--shard <i/n>', say`Run only shard i of n of the seeds`)
    .option(
      '--queue <redis>',
      say`Distribute runs to other machines through a Redis server, such as redis://host:6379; see the worker command`,
    )
    .option('--machines <count>', say`Size each round for this many machines, at 64 runs each (default: 1)`)
    .option(
      '--objective <what>',
      say`Steer the search towards the worst data loss, longest downtime or rarest behaviour: loss, outage, rare`,
    )
    .option('--no-mutate', say`Use only new seeds; do not mutate plans`)
    .option('--no-shrink', say`Do not shrink failures`)
    .option('--resume <file>', say`Save the search state to this file after each round, and resume from it`)
    .option('--out <directory>', say`Write failures to this directory (default: faultline-failures)`)
    .option('--inject-bug <names>', say`Inject these bugs into the engine (comma-separated names)`)
    .option('--module <files...>', say`Load custom invariants and workloads from these modules in each worker`)
    .option(
      '--property <file>',
      say`Load a module that exports \`property\`, a function that takes a report and fails the run by throwing, or by returning false or a message`,
    )
    .option(...CHART())
    .option(...AS())
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--junit <file>', say`Write a JUnit report`)
    .option('--github', say`Print GitHub Actions annotations`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print one line per scenario and per failure`)
    .option('--verbose', say`Also list what was never reached, and all distributions`)
    .addHelpText('after', EXPLORE_EXAMPLES())
    .action(async (targets: string[], flags: ExploreFlags) =>
      finish(await (await import('./explore/exploreCommand.ts')).exploreCommand(targets, flags)),
    );
};

const addDistributed = (program: Command, finish: (status: number) => void): void => {
  program
    .command('worker')
    .description(say`Execute runs for searches that use --queue, until stopped`)
    .argument('<redis>', say`Address of the queue: redis://host:6379`)
    .option('--module <files...>', say`Load the same custom invariants and workloads as the search`)
    .option('--property <file>', say`Load the same property module as the search`)
    .option(...APP())
    .option(...MOCKS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option('--quiet', say`Hide progress output`)
    .action(async (redis: string, flags: WorkerFlags) =>
      finish(await (await import('./explore/queue/workerCommand.ts')).workerCommand(redis, flags)),
    );
  program
    .command('merge')
    .description(say`Merge shard reports into the report that a single machine would have produced`)
    .argument('<reports...>', say`Output of \`faultline explore … --shard I/N --json\` from every shard`)
    .option('--out <directory>', say`Write failures to this directory (default: faultline-failures)`)
    .option('--module <files...>', say`Load the same custom invariants and workloads as the shards`)
    .option('--property <file>', say`Load the same property module as the shards`)
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option('--junit <file>', say`Write a JUnit report`)
    .option('--github', say`Print GitHub Actions annotations`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print one line per scenario and per failure`)
    .option('--verbose', say`Also list what was never reached, and all distributions`)
    .action(async (reports: string[], flags: MergeFlags) =>
      finish(await (await import('./explore/mergeCommand.ts')).mergeCommand(reports, flags)),
    );
};

const addShrink = (program: Command, finish: (status: number) => void): void => {
  program
    .command('shrink')
    .description(say`Find the smallest plan, workload and deployment that still fail in the same way`)
    .argument('<target>', say`Saved run, or scenario (with --seed)`)
    .option('--seed <seed>', say`Use this failing seed (default: 1; a saved run uses its own)`)
    .option('--check <name>', say`Preserve this failure (default: the saved one, or the one closest to the root cause)`)
    .option('--runs <count>', say`Stop after this many runs (default: 400)`)
    .option('--out <directory>', say`Write the result to this directory (default: faultline-failures)`)
    .option('--inject-bug <names>', say`Inject these bugs into the engine (comma-separated names)`)
    .option('--keep <part>', say`Do not shrink this part: deployment, workload or plan (repeatable)`, collect)
    .option('--module <files...>', say`Load the custom invariants and workloads that the failure needs`)
    .option('--property <file>', say`Load the module with the failing property`)
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Hide progress output`)
    .addHelpText('after', SHRINK_EXAMPLES())
    .action(async (target: string, flags: ShrinkFlags) =>
      finish(await (await import('./explore/shrinkCommand.ts')).shrinkCommand(target, flags)),
    );
};

const addCheck = (program: Command, finish: (status: number) => void): void => {
  const command = program
    .command('check')
    .description(say`Run every fault against your deployment, with several seeds, and report downtime and data loss`)
    .argument(
      '[files...]',
      say`Compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf, a folder, or - for standard input (default: from faultline.yaml, or found in the current folder)`,
    )
    .option('--config <file>', say`Read settings from this file; flags override them (default: faultline.yaml)`)
    .option('--no-config', say`Ignore faultline.yaml`)
    .option(
      '--seeds <count>',
      say`Run every single fault in full with this many seeds (default: up to 12 as needed, and interchangeable faults once)`,
    )
    .option('--seed <seed>', say`Start from this seed (default: 1)`)
    .option('--pairs', say`Also run every pair of simultaneous faults`)
    .option('--pair-seeds <count>', say`Run every pair with this many seeds (default: up to 4 as needed)`)
    .option(
      '--budget <time>',
      say`Stop after this time, including findings; likely faults run first: 30s, 5m (default: no limit)`,
    )
    .option(
      '--within <time>',
      say`Set how long each fault lasts: 90s, 5m (default: long enough for this configuration to recover)`,
    )
    .option(
      '--require <what>',
      say`Set the exit status from requirements: 'survives=1machine,rpo<=1s,rto<=15s'; also accepts lost<=0.1%, and with --app counts such as lost-jobs<=0 (docs/reference/app-runtime.md)`,
    )
    .option(
      '--accept <name>',
      say`Evaluate --require even though this is not modelled: ${OMISSION_NAMES.join(', ')}`,
      collect,
    )
    .option(
      '--fail-on <severity>',
      say`Fail on unaccepted findings of at least this severity: critical, high, medium, low or none (default: none)`,
    )
    .option('--baseline <file>', say`Compare with this earlier --json report, and fail only on regressions`)
    .option('--no-baseline', say`Ignore the baseline in faultline.yaml`)
    .option('--spread', say`Put each container of a Compose project on its own host (default: one shared host)`)
    .option('--no-spread', say`Ignore spread in faultline.yaml`)
    .option('--supervised', say`Assume that systemd or another supervisor restarts the servers of configuration files`)
    .option('--slow-dns <time>', say`Assume that DNS takes this long to deny a stopped container's name, such as 3s`)
    .option('--dns-ttl <time>', say`Assume that the names of pods and containers are cached this long, such as 30s`)
    .option('--place <file>', say`Assign processes to machines and machines to zones from this YAML file`)
    .option('--only <text>', say`Run only faults whose name contains this text`)
    .option(
      '--upgrade-to <version>',
      say`Test an upgrade to this Redis or Valkey version, with a fault at each step, instead of the usual faults`,
    )
    .option('--cache', say`Declare that the data can be rebuilt: its loss is shown, but raises no finding`)
    .option('--no-cache', say`Treat the data as irreplaceable, even if faultline.yaml sets cache`)
    .option(
      '--finding <id>',
      say`Show one finding with its evidence, diff and rollout, and the faults that its fix makes worse`,
    )
    .option('--no-findings', say`Print only the table; do not look for configuration problems`)
    .option(
      '--fix',
      say`Write a patch and fixed copies with the fixes that can be rolled out safely and the settings that --require needs, and compare the results`,
    )
    .option('--migrate', say`With --fix: also write the fixes that need a migration of data or clients`)
    .option('--show <fault>', say`Show one run of this fault in full, using --seed; works with --save and --html`)
    .option('--why', say`With --show: find what the loss or downtime of that run depends on, by experiment`)
    .option('--change <names>', say`With --show: repeat an experiment of --why`);
  addCheckInputsAndOutputs(command)
    .addHelpText('after', CHECK_EXAMPLES())
    .action(async (files: string[], flags: CheckFlags) =>
      finish(await (await import('./check/checkCommand.ts')).checkCommand(files, flags)),
    );
};

const addCheckInputsAndOutputs = (command: Command): Command =>
  command
    .option(...FILE())
    .option(...PROFILE())
    .option(...CHART())
    .option(...AS())
    .option(...APP())
    .option(...PROGRESS())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...APP_LOG())
    .option(...SERVER_LOGS())
    .option(...WATCHDOG())
    .option(...WATCHDOG_MEMORY())
    .option('--save <file>', say`Save the run for \`faultline replay\` (with --show)`)
    .option(
      '--verbose',
      say`Print the full summary, all assumptions and every finding in detail; with --show, all tables of the run`,
    )
    .option('--html <file>', say`Write an HTML report of the table, or of the run with --show`)
    .option('--junit <file>', say`Write a JUnit report with one test case per fault and per finding`)
    .option('--sarif <file>', say`Write findings, unmet requirements and regressions as SARIF 2.1.0`)
    .option('--markdown <file>', say`Write a Markdown summary, such as a GitHub job summary`)
    .option('--github', say`Print GitHub Actions annotations`)
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option(...FRESH())
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print only the verdict lines`);

const addInit = (program: Command, finish: (status: number) => void): void => {
  program
    .command('init')
    .description(say`Create faultline.yaml and a GitHub Actions workflow that checks each pull request`)
    .argument('[files...]', say`Deployment files, or their folder (default: found in the current folder)`)
    .option(...FILE())
    .option('--no-workflow', say`Create only faultline.yaml`)
    .option('--force', say`Replace existing files`)
    .addHelpText('after', INIT_EXAMPLES())
    .action(async (files: string[], flags: InitFlags) =>
      finish((await import('./ci/initCommand.ts')).initCommand(files, flags)),
    );
};

const addClaims = (program: Command, finish: (status: number) => void): void => {
  program
    .command('claims')
    .description(say`Test common claims about Redis and give each a verdict: holds, holds if or refuted`)
    .option('--only <numbers>', say`Test only these claims (comma-separated numbers)`)
    .option('--page <file>', say`Write all verdicts to a Markdown file`)
    .option('--check <file>', say`Compare a Markdown file with the current results`)
    .option('--workers <count>', say`Use this many worker threads (default: number of cores)`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print one line per claim`)
    .addHelpText('after', CLAIMS_EXAMPLES())
    .action(async (flags: ClaimsFlags) =>
      finish(await (await import('./catalog/claimsCommand.ts')).claimsCommand(flags)),
    );
};

const addCompare = (program: Command, finish: (status: number) => void): void => {
  program
    .command('compare')
    .description(say`Run a scenario in the simulation and on real Redis, and compare the results (Linux only)`)
    .argument('<targets...>', say`Scenario names or files`)
    .option('--runs <count>', say`Run each scenario this many times on real Redis (default: 3)`)
    .option('--seeds <count>', say`Simulate each scenario this many times (default: 20)`)
    .option('--seed <seed>', say`Start from this seed (default: 1)`)
    .option('--parallel <count>', say`Run this many real runs in parallel (default: 1)`)
    .option('--server <path>', say`Start this server binary (default: redis-server)`)
    .option('--sentinel-server <path>', say`Start this sentinel binary (default: the server, in sentinel mode)`)
    .option(...AS())
    .option(
      '--network <kind>',
      say`Choose the network: namespaces (requires root) or loopback proxies (default: depends on your privileges)`,
    )
    .option('--own', say`Add a third column for Faultline's own server on real TCP`)
    .option('--workers <count>', say`Use this many worker threads for simulated runs (default: number of cores)`)
    .option('--json', say`Print one JSON document to standard output`)
    .option('--quiet', say`Print one line per scenario, plus any differences`)
    .action(async (targets: string[], flags: CompareFlags) =>
      finish(await (await import('./compare/compareCommand.ts')).compareCommand(targets, flags)),
    );
};
