/**
 * The commands and flags of `faultline`, and nothing of what they do: a command is loaded when it is called. Answers
 * with the exit status.
 *
 * `server` is not parsed here: everything behind the word belongs to the server, which is started as redis-server is.
 */
import stringWidth from 'string-width';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Command, Option } from 'commander';
import { ConfigError } from '../../engine/core/errors.ts';
import { oneOf, said } from '../../engine/core/said.ts';
import { packageRoot } from '../../engine/node/packageRoot.ts';
import type { ExploreFlags } from './options/exploreOptions.ts';
import type { CheckFlags } from './options/checkOptions.ts';
import type { ClaimsFlags } from './catalog/claimsCommand.ts';
import type { CompareFlags } from './compare/compareCommand.ts';
import { compileLightly } from './compiling.ts';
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
  'claims',
  'server',
  'view',
  'help',
];

const EXAMPLES = (): string =>
  examples(
    [
      ['npx faultline check compose.yaml', say`find out which faults your deployment survives`],
      ["npx faultline check compose.yaml --require 'rpo<=1s,rto<=15s'", say`gate it in CI`],
      ['npx faultline run replication/primary-power-loss', say`run the default scenario`],
      ['npx faultline run replication/primary-power-loss --seed 7', say`run the same scenario with another seed`],
      ['npx faultline run my-compose.yaml', say`run the default scenario on your deployment`],
      ['npx faultline run replication/link-cut --seeds 200', say`a campaign, with distributions`],
      ['npx faultline run replication/link-cut --verify', say`run again, twice, and compare every event`],
      [
        'npx faultline explore sentinel/chaos --budget 60s',
        say`search for violations and the worst, shrink what is found`,
      ],
      ['npx faultline replay faultline-failures/FILE.json', say`run a saved failure again, bit for bit`],
      ['npx faultline quorum', say`which failures a quorum survives: every cell run`],
      ['npx faultline claims', say`what the operator's notes say, and what runs show`],
      ['npx faultline run sentinel/primary-killed --html run.html', say`one page of that run, to look at or to send`],
      ['npx faultline view faultline-failures/FILE.json', say`the browser timeline, on a saved failure`],
      ['npx faultline server --port 7000', say`the engine on real TCP`],
      ['npx faultline server --port 7001 --replicaof 127.0.0.1 7000', ''],
      ['npx faultline server sentinel.conf --sentinel', ''],
    ],
    say`Exit status: 0 as expected; 1 an expectation or invariant failed; 2 wrong usage or unreadable input.`,
  );

/** A command longer than this has a line of its own. */
const COMMAND_WIDTH_MAX = 64;

const examples = (rows: readonly (readonly [command: string, what: string])[], last: string = ''): string => {
  const width = Math.max(...rows.map(([command]) => command.length).filter((length) => length <= COMMAND_WIDTH_MAX));
  const lines = rows.map(([command, what]) =>
    `  ${command.length > width && what !== '' ? `${command}\n  ${' '.repeat(width)}` : command.padEnd(width)}  ${what}`.trimEnd(),
  );
  return `\n${say`Examples:`}\n${lines.join('\n')}\n${last === '' ? '' : `\n${last}\n`}`;
};

/**
 * Every command but `server`. `argv` without the program's name. Throws `CommanderError`, `ConfigError` or
 * `ScenarioError` for wrong usage.
 */
export const runProgram = async (argv: readonly string[]): Promise<number> => {
  const [first] = argv;
  if (first !== undefined && !first.startsWith('-') && !BUILT.includes(first)) throw unknownCommand(first);
  compileLightly();
  let status = 0;
  const program = buildProgram((result) => {
    status = result;
  });
  await program.parseAsync([...argv], { from: 'user' });
  return status;
};

const unknownCommand = (name: string): ConfigError => {
  const names = nearest(name, BUILT);
  return new ConfigError(
    names.length === 0
      ? said`unknown command '${name}': 'npx faultline --help' shows them`
      : said`unknown command '${name}': did you mean ${oneOf(names)}?`,
  );
};

const buildProgram = (finish: (status: number) => void): Command => {
  const program = new Command('npx faultline');
  program
    .description(
      say`A deterministic simulator for Redis high availability: breaks things from a seed and says what was lost, for how long, and why.`,
    )
    .configureHelp({ styleTitle: (title) => worded(undefined, title), displayWidth: (text) => stringWidth(text) })
    .helpOption('-h, --help', say`display help for command`)
    .version(version(), '-V, --version', say`output the version number`)
    .option(`${LANGUAGE_FLAG} <language>`, say`en or ko (한국어); FAULTLINE_LANG does the same for every command`)
    .exitOverride()
    // Whoever called prints the error, in one line.
    .configureOutput({ outputError: () => undefined })
    .addHelpText('after', EXAMPLES());
  program.commandsGroup(say`Test a deployment:`);
  addCheck(program, finish);
  addRun(program, finish);
  program
    .command('view')
    .description(say`the browser timeline on 127.0.0.1, until Ctrl-C`)
    .argument(
      '[file]',
      say`opened at once: a saved run, a failure, a report, a trace, a scenario as JSON, or a compose file`,
    )
    .option('--port <port>', say`where to serve it (default: any port that is free)`)
    .action(async (file: string | undefined, flags: ViewFlags) =>
      finish(await (await import('./view/viewCommand.ts')).viewCommand(file, flags)),
    );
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
    .description(say`the engine on real TCP, started the way redis-server is: [CONF] [--port N …]`);
  program.commandsGroup(say`Help:`).helpCommand('help [command]', say`display help for command`);
  program.commands.forEach(acceptOldFlags);
  return program;
};

/** Flags and their earlier names. Commands read the value under the earlier name. */
const RENAMED_FLAGS: Readonly<Record<string, string>> = {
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
    .description(say`what there is`)
    .option('--faults', say`the faults and actions that a plan can name, with their parameters`)
    .option('--targets', say`the roles that a plan can aim at`)
    .option('--checks', say`the checks that a scenario can expect something of`)
    .option('--json', say`as JSON`)
    .action(async (flags: ListFlags) => finish((await import('./catalog/listCommand.ts')).listCommand(flags)));
  program
    .command('new')
    .description(say`write a scenario that runs at once, to be changed`)
    .argument('<name>', say`its name, and that of its file`)
    .argument('[deployment]', say`a deployment file that it is about`)
    .action(async (name: string, deployment: string | undefined) =>
      finish((await import('./catalog/newCommand.ts')).newCommand(name, deployment)),
    );
  program
    .command('schema')
    .description(say`the JSON Schema of scenarios, by which editors complete and check them`)
    .action(async () => finish((await import('./catalog/schemaCommand.ts')).schemaCommand()));
};

const addReplay = (program: Command, finish: (status: number) => void): void => {
  program
    .command('replay')
    .description(
      say`run a saved run again, bit for bit: whether its hash is the same, and whether it fails in the same way`,
    )
    .argument('<file>', say`a file that \`npx faultline run --save\`, \`explore\` or \`shrink\` wrote`)
    .option('--module <files...>', say`modules with own checks and workloads that the run was made with`)
    .option('--property <file>', say`a module with the property that it was judged by`)
    .option('--json', say`one JSON document on standard output`)
    .option('--verbose', say`print every table of the report`)
    .option('--quiet', say`one line`)
    .action(async (file: string, flags: RunFlags) =>
      finish(await (await import('./run/replayCommand.ts')).replayCommand(file, flags)),
    );
};

const addQuorum = (program: Command, finish: (status: number) => void): void => {
  program
    .command('quorum')
    .description(say`the availability tables of Sentinel and Cluster, every cell run`)
    .option('--seeds <count>', say`runs of each cell of Sentinel, a fifth of that of Cluster (default: 20)`)
    .option('--seed <seed>', say`the first seed (default: 1)`)
    .option('--sentinels <count>', say`cells of up to so many sentinels (default: 7)`)
    .option('--primaries <count>', say`cells of clusters of up to so many primaries (default: 5)`)
    .option('--only <table>', say`sentinel or cluster`)
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`the verdict only`)
    .action(async (flags: QuorumFlags) =>
      finish(await (await import('./catalog/quorumCommand.ts')).quorumCommand(flags)),
    );
};

/** Of a flag that may be given several times. */
const collect = (value: string, before: readonly string[] = []): readonly string[] => [...before, value];

/** The flags of applications, wherever these take part. */
const APP = () =>
  [
    '--app <file>',
    say`a program of yours takes part, with its own packages; SERVICE=FILE: as that service of a deployment file`,
    collect,
  ] as const;
const INSTANCES = () => ['--instances <count>', say`with --app: so many processes of it (default: 1)`] as const;
const ENV = () =>
  [
    '--env <name=value>',
    say`set a variable for --app and for deployment files; NAME alone takes its value from the shell; may be repeated`,
    collect,
  ] as const;
/** A deployment, as its own tools take it. */
const FILE = () =>
  [
    '-f, --file <file>',
    say`files of one deployment, as docker compose and helm take them: later ones change earlier ones`,
    collect,
  ] as const;
const PROFILE = () =>
  ['--profile <name>', say`a profile of the compose file whose services are started too`, collect] as const;
const AS = () =>
  [
    '--as <version>',
    say`all servers are of this version: redis-7.0, redis-7.2, redis-7.4, redis-8.2, redis-8.8, valkey-8 or valkey-9 (default: what images say)`,
  ] as const;
const MOCKS = () =>
  [
    '--mocks <file>',
    say`with --app: a module that exports what the virtual world lacks: docs/applications.md`,
  ] as const;

const addRun = (program: Command, finish: (status: number) => void): void => {
  program
    .command('run')
    .description(say`run and report`)
    .argument(
      '[targets...]',
      say`a scenario by name or as JSON, a saved run, or a deployment: Compose file, Helm values, Kubernetes manifests, redis.conf`,
    )
    .option('--seed <seed>', say`decimal seed of the run, or of the first one (default: 1)`)
    .option('--seeds <count>', say`run this many seeds and show distributions`)
    .option('--shard <i/n>', say`with --seeds: only the i-th of n shares`)
    .option('--workers <count>', say`with --seeds: worker threads (default: the cores)`)
    .option('--csv <file>', say`with --seeds: write a line for each run, with every figure`)
    .option('--world <world>', say`virtual or real: on real Redis processes, on Linux (default: virtual)`)
    .option(
      '--network <kind>',
      say`with --world real: namespaces (as root), or proxies on the loopback (default: what this user can have)`,
    )
    .option('--server <path>', say`with --world real: the server to start (default: redis-server)`)
    .option(
      '--sentinel-server <path>',
      say`with --world real: the sentinel to start (default: the server, as a sentinel)`,
    )
    .option('--verify', say`run twice more and name the first event that differs`)
    .option('--trace <file>', say`write every event, one JSON line each (with --world real: the logs of the servers)`)
    .option('--save <file>', say`save the run for \`npx faultline replay\``)
    .option('--html <file>', say`write one page of the run, which opens in a browser without a server`)
    .option('--module <files...>', say`modules with own checks and workloads`)
    .option(
      '--property <file>',
      say`a module that exports \`property\`: from a report, what is wrong with the run, or nothing`,
    )
    .option(...FILE())
    .option(...PROFILE())
    .option(...APP())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option(...AS())
    .option(
      '--vary <what=a,b>',
      say`one run for each value, side by side: as=VERSION,VERSION, or with --app env.NAME=a,b`,
    )
    .option('--inspect', say`with --app: wait for a debugger, and stop at the program's first line`)
    .option('--json', say`one JSON document on standard output`)
    .option('--verbose', say`print every table of the report`)
    .option('--quiet', say`one line a run`)
    .addHelpText('after', RUN_EXAMPLES())
    .action(async (targets: string[], flags: RunFlags) =>
      finish(await (await import('./run/runCommand.ts')).runCommand(targets, flags)),
    );
};

const RUN_EXAMPLES = (): string =>
  examples(
    [
      ['npx faultline run sentinel/primary-killed --seed 7', say`one run, reported`],
      ['npx faultline run my-compose.yaml --seeds 200', say`your deployment, 200 seeds, as distributions`],
      ['npx faultline run sentinel/primary-killed --html run.html', say`a page of the run, to send`],
      [
        'npx faultline run sentinel/primary-killed --app worker.ts',
        say`your program takes part, with its client library`,
      ],
      [
        'npx faultline run sentinel/primary-killed --app worker.ts --vary env.COMMAND_TIMEOUT=0,500',
        say`two settings, side by side`,
      ],
      ['npx faultline run my-compose.yaml --seeds 20 --vary as=redis-7.0,valkey-9', say`two versions, side by side`],
    ],
    say`Exit status: 0 as expected; 1 an expectation or invariant failed; 2 wrong usage or unreadable input.`,
  );

const EXPLORE_EXAMPLES = (): string =>
  `\n${say`Half of each round are fresh seeds, half are new plans made from those of interesting runs (--no-mutate: fresh seeds only).`}\n${examples(
    [
      ['npx faultline explore sentinel/chaos --seeds 1000', say`1,000 runs on all cores`],
      [
        'npx faultline explore sentinel/chaos --budget 5m --resume s.json',
        say`five minutes more each time it is called`,
      ],
      [
        'npx faultline explore replication/link-cut --objective loss',
        say`the worst loss that changes of its plan can bring about`,
      ],
      [
        'npx faultline explore sentinel/chaos --shard 2/4 --junit r.xml --github',
        say`one job of four in continuous integration`,
      ],
      [
        'npx faultline explore sentinel/chaos --plant votesTwice',
        say`does it find a bug that is planted in the engine?`,
      ],
    ],
    say`Exit status: 0 nothing failed; 1 some run failed; 2 wrong usage or unreadable input; 130 interrupted.`,
  )}`;

const SHRINK_EXAMPLES = (): string =>
  examples([
    ['npx faultline shrink faultline-failures/FILE.json', say`a failure that explore or run --save wrote`],
    ['npx faultline shrink my-scenario.json --seed 17', say`a seed that fails`],
    ['npx faultline shrink my-scenario.json --seed 17 --check convergence', ''],
    [
      'npx faultline shrink faultline-failures/FILE.json --keep deployment --keep workload',
      say`only the plan becomes smaller`,
    ],
  ]);

const addExplore = (program: Command, finish: (status: number) => void): void => {
  program
    .command('explore')
    .description(say`search seeds and plans for violations and for the worst that can happen; shrink what is found`)
    .argument('[targets...]', say`scenarios by name, compose files, scenarios as JSON`)
    .option('--seed <seed>', say`the first seed (default: 1)`)
    .option('--seeds <count>', say`runs of all shards together (default: 200, with --budget as many as it takes)`)
    .option('--budget <time>', say`how long to search and shrink: 500ms, 60s, 5m, 1h`)
    .option('--stop-at-first', say`end the search with the first run that fails`)
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--shard <i/n>', say`only the i-th of n shares of the seeds`)
    .option('--queue <redis>', say`let other machines make the runs, by a Redis such as redis://host:6379: see worker`)
    .option('--machines <count>', say`how many machines are meant: a round has 64 runs for each (default: 1)`)
    .option(
      '--objective <what>',
      say`go on mostly from runs of the worst loss, the longest outage, or the rarest course: loss, outage, rare`,
    )
    .option('--no-mutate', say`fresh seeds only, no new plans from old ones`)
    .option('--no-shrink', say`leave failures as they were found`)
    .option('--resume <file>', say`keep the state of the search here after each round, and go on from it`)
    .option('--out <directory>', say`where failures are written (default: faultline-failures)`)
    .option('--inject-bug <names>', say`plant bugs in the engine, by their names, separated by commas`)
    .option('--module <files...>', say`modules with own checks and workloads, which each worker loads`)
    .option(
      '--property <file>',
      say`a module that exports \`property\`: from a report, what is wrong with the run, or nothing`,
    )
    .option(...AS())
    .option(...APP())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option('--junit <file>', say`write a JUnit report`)
    .option('--github', say`print annotations of GitHub Actions`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`one line for each scenario and each failure`)
    .addHelpText('after', EXPLORE_EXAMPLES())
    .action(async (targets: string[], flags: ExploreFlags) =>
      finish(await (await import('./explore/exploreCommand.ts')).exploreCommand(targets, flags)),
    );
};

const addDistributed = (program: Command, finish: (status: number) => void): void => {
  program
    .command('worker')
    .description(say`make runs for searches with --queue, until it is told to end`)
    .argument('<redis>', say`where they are given out: redis://host:6379`)
    .option('--module <files...>', say`modules with own checks and workloads, as the search was given them`)
    .option('--property <file>', say`the module with its property`)
    .option(...APP())
    .option(...MOCKS())
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--quiet', say`no progress`)
    .action(async (redis: string, flags: WorkerFlags) =>
      finish(await (await import('./explore/queue/workerCommand.ts')).workerCommand(redis, flags)),
    );
  program
    .command('merge')
    .description(say`one report of those of all shards: what a single machine would have printed`)
    .argument('<reports...>', say`what \`npx faultline explore … --shard I/N --json\` printed, of every shard`)
    .option('--out <directory>', say`where failures are written (default: faultline-failures)`)
    .option('--module <files...>', say`modules with own checks and workloads that the shards were given`)
    .option('--property <file>', say`the module with the property that they were given`)
    .option(...APP())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--junit <file>', say`write a JUnit report`)
    .option('--github', say`print annotations of GitHub Actions`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`one line for each scenario and each failure`)
    .action(async (reports: string[], flags: MergeFlags) =>
      finish(await (await import('./explore/mergeCommand.ts')).mergeCommand(reports, flags)),
    );
};

const addShrink = (program: Command, finish: (status: number) => void): void => {
  program
    .command('shrink')
    .description(say`the smallest plan, workload and deployment that still fail in the same way`)
    .argument('<target>', say`a saved run, or a scenario (with --seed)`)
    .option('--seed <seed>', say`the seed that fails (default: 1; a saved run has its own)`)
    .option('--check <name>', say`the failure to keep (default: the saved one, or the one nearest to the root)`)
    .option('--runs <count>', say`give up after so many runs (default: 400)`)
    .option('--out <directory>', say`where the result is written (default: faultline-failures)`)
    .option('--inject-bug <names>', say`plant bugs in the engine, by their names, separated by commas`)
    .option(
      '--keep <part>',
      say`leave this as it is: deployment, workload or plan; may be given several times`,
      collect,
    )
    .option('--module <files...>', say`modules with own checks and workloads that it fails with`)
    .option('--property <file>', say`a module with the property that it fails`)
    .option(...APP())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`no progress`)
    .addHelpText('after', SHRINK_EXAMPLES())
    .action(async (target: string, flags: ShrinkFlags) =>
      finish(await (await import('./explore/shrinkCommand.ts')).shrinkCommand(target, flags)),
    );
};

const CHECK_EXAMPLES = (): string =>
  examples(
    [
      ['npx faultline check docker-compose.yaml', say`every single failure, 12 seeds each`],
      ['npx faultline check values.yaml --pairs', say`and every two at once`],
      [
        'npx faultline check -f compose.yaml -f compose.prod.yaml --env TAG=7.2',
        say`files that change one another, and variables`,
      ],
      ['npx faultline check host-1.yaml host-2.yaml host-3.yaml', say`a compose file for each machine`],
      [
        'npx faultline check redis.conf replica.conf sentinel.conf',
        say`plain configuration files, together one deployment`,
      ],
      [
        "npx faultline check values.yaml --require 'survives=1machine,rpo<=1s,rto<=15s'",
        say`exit status 1 where that is not so: for continuous integration`,
      ],
      [
        'npx faultline check compose.yaml --app worker=src/worker.ts',
        say`and what each failure does to your own program`,
      ],
      ['npx faultline check compose.yaml --upgrade-to redis-8.2', say`which node first, and is there a way back?`],
      ['npx faultline check values.yaml --fix', say`mends what it can in a copy, and shows both tables side by side`],
      [
        "npx faultline check values.yaml --show 'node-0/power' --seed 7",
        say`one of those runs in full (--html FILE: as a timeline)`,
      ],
    ],
    say`Exit status: 0 as required; 1 a requirement is not met; 2 wrong usage or unreadable input.`,
  );

const addCheck = (program: Command, finish: (status: number) => void): void => {
  program
    .command('check')
    .description(say`your own deployment: what it survives, and what it can lose: every failure run, over seeds`)
    .argument('[files...]', say`a compose file, Helm values, Kubernetes manifests, redis.conf and sentinel.conf`)
    .option('--seeds <count>', say`runs of each single failure (default: 12)`)
    .option('--seed <seed>', say`the first seed (default: 1)`)
    .option('--pairs', say`every two failures at once, too`)
    .option('--pair-seeds <count>', say`runs of each pair (default: 4)`)
    .option(
      '--budget <time>',
      say`stop after this time, findings included; likely faults run first: 30s, 5m (default: run all)`,
    )
    .option(
      '--within <time>',
      say`how long a failure stands: 90s, 5m (default: what this configuration needs to recover)`,
    )
    .option(
      '--require <what>',
      say`set the exit status: 'survives=1machine,rpo<=1s,rto<=15s'; also lost<=0.1%, and outage for rto`,
    )
    .option(
      '--accept <name>',
      say`judge --require without something that is not modelled: ${OMISSION_NAMES.join(', ')}`,
      collect,
    )
    .option('--spread', say`give each container of a Compose project a host of its own (default: they share one)`)
    .option('--place <file>', say`which process runs on which machine, and which machine stands in which zone (YAML)`)
    .option('--only <text>', say`run only faults whose name contains this text`)
    .option(
      '--upgrade-to <version>',
      say`in place of failures: the way to that version of Redis or Valkey, with a failure at each step`,
    )
    .option('--no-findings', say`the table only: do not look for what is wrong`)
    .option('--fix', say`write the mended files beside the originals, and show both tables`)
    .option('--show <failure>', say`one run of that failure in full, of --seed; with --save or --html`)
    .option(...FILE())
    .option(...PROFILE())
    .option(...AS())
    .option(...APP())
    .option(...INSTANCES())
    .option(...ENV())
    .option(...MOCKS())
    .option('--save <file>', say`with --show: save the run for \`npx faultline replay\``)
    .option('--verbose', say`with --show: print every table of the report`)
    .option('--html <file>', say`write one page of the table; with --show: of that run`)
    .option('--junit <file>', say`write a JUnit report, with a case for each fault`)
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`the verdict lines only`)
    .addHelpText('after', CHECK_EXAMPLES())
    .action(async (files: string[], flags: CheckFlags) =>
      finish(await (await import('./check/checkCommand.ts')).checkCommand(files, flags)),
    );
};

const CLAIMS_EXAMPLES = (): string =>
  examples(
    [
      ['npx faultline claims', say`all statements, each with its verdict and its evidence`],
      ['npx faultline claims --only 3,11', say`two of them`],
      ['npx faultline claims --page claims.md', say`write a page of all verdicts`],
      ['npx faultline claims --check claims.md', say`does the page still say what runs show?`],
    ],
    say`Exit status: 0 every verdict is as recorded, and the page as it should be; 1 one is not; 2 wrong usage or unreadable input.`,
  );

const addClaims = (program: Command, finish: (status: number) => void): void => {
  program
    .command('claims')
    .description(say`the statements of the operator's notes, each run, with its verdict: holds, holds if, refuted`)
    .option('--only <numbers>', say`these only, separated by commas`)
    .option('--page <file>', say`write the page of all verdicts`)
    .option('--check <file>', say`hold a page against the run`)
    .option('--workers <count>', say`worker threads (default: the cores)`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`a line for each`)
    .addHelpText('after', CLAIMS_EXAMPLES())
    .action(async (flags: ClaimsFlags) =>
      finish(await (await import('./catalog/claimsCommand.ts')).claimsCommand(flags)),
    );
};

const addCompare = (program: Command, finish: (status: number) => void): void => {
  program
    .command('compare')
    .description(say`the same scenario in the virtual world and on real Redis processes, side by side (Linux)`)
    .argument('<targets...>', say`scenarios by name, or files`)
    .option('--runs <count>', say`real runs of each (default: 3)`)
    .option('--seeds <count>', say`virtual runs of each (default: 20)`)
    .option('--seed <seed>', say`the first seed (default: 1)`)
    .option('--parallel <count>', say`real runs at the same time (default: 1)`)
    .option('--server <path>', say`the server to start (default: redis-server)`)
    .option('--sentinel-server <path>', say`the sentinel to start (default: the server, as a sentinel)`)
    .option(...AS())
    .option(
      '--network <kind>',
      say`namespaces (as root), or proxies on the loopback (default: what this user can have)`,
    )
    .option('--own', say`a third column: Faultline's own server on real TCP`)
    .option('--workers <count>', say`worker threads for the virtual runs (default: the cores)`)
    .option('--json', say`one JSON document on standard output`)
    .option('--quiet', say`a line for each, and what differs`)
    .action(async (targets: string[], flags: CompareFlags) =>
      finish(await (await import('./compare/compareCommand.ts')).compareCommand(targets, flags)),
    );
};

const version = (): string => {
  const manifest: unknown = JSON.parse(readFileSync(join(packageRoot(), 'package.json'), 'utf8'));
  return String((manifest as { readonly version?: unknown }).version);
};
