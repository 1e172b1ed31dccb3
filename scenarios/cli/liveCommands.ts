/** Defines the `up`, `sweep` and `inject` commands and their flags. */
import type { Command } from 'commander';
import { ConfigError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import { translate } from '../node/io/language.ts';
import { INJECT_EXAMPLES, SWEEP_EXAMPLES, UP_EXAMPLES } from './helpExamples.ts';
import { ACCEPT, AS, CHART, FAILOVER_DELAY, FILE, PROFILE, PROGRESS, REQUIRE, collect } from './sharedFlags.ts';
import type { InjectFlags } from './up/injectCommand.ts';
import type { UpFlags } from './up/upFlags.ts';
import type { SweepFlags } from './sweep/sweepFlags.ts';
import { PORT_MARK } from '../node/service/serviceOptions.ts';

/** Splits the arguments at `--`. That needs the full `argv`, because commander drops it. */
const targetAndCommand = (
  name: string,
  args: readonly string[],
  argv: readonly string[],
): readonly [target: string | undefined, command: readonly string[]] => {
  const command = argv.includes('--') ? argv.slice(argv.indexOf('--') + 1) : [];
  const [target, surplus] = args.slice(0, args.length - command.length);
  if (surplus !== undefined)
    throw new ConfigError(
      said`${name}: unexpected argument '${surplus}'; put a command after --, and several files after -f`,
    );
  if (argv.includes('--') && command.length === 0) throw new ConfigError(said`${name}: expected a command after --`);
  return [target, command];
};

/** Adds the flags that describe a deployment on real ports. */
const addDeploymentFlags = (command: Command): void => {
  command
    .option(...FILE())
    .option(...PROFILE())
    .option(...CHART())
    .option(...AS())
    .option(...FAILOVER_DELAY())
    .option('--env <name=value>', translate`Set a variable for deployment files (repeatable)`, collect)
    .option('--tls-cert <file>', translate`Serve TLS with this certificate; required if the deployment uses TLS`)
    .option('--tls-key <file>', translate`Read the certificate's private key from this file`)
    .option(
      '--tls-ca <file>',
      translate`Require client certificates from this authority (default: none are requested)`,
    );
};

export const addSweep = (program: Command, finish: (status: number) => void, argv: readonly string[]): void => {
  const sweep = program
    .command('sweep')
    .summary(translate`Try each fault on a service in any language, without a test`)
    .description(
      translate`Start a service, make a request under each fault of Redis, and judge it from outside. The service is real, so its other dependencies, such as a database, get every request.`,
    )
    .usage('[options] <target> (--url <url> | --call <line>) -- <command...>')
    .argument(
      '[target]',
      translate`standalone, replication, sentinel, cluster, managed, a scenario or a deployment file`,
    )
    .argument(
      '[command...]',
      translate`The service. It gets the REDIS_* variables and PORT, which also replaces ${PORT_MARK}`,
    )
    .option('--url <url>', translate`Make this GET request on this machine; a status below 400 is a success`)
    .option('--call <line>', translate`Run this shell line as the request; exit status 0 is a success`)
    .option('--set-up <line>', translate`Run this shell line after each start of the service, to create its data`)
    .option('--set-up-each-round', translate`Run the set-up before each round, for a request that works only once`)
    .option('--optional', translate`Treat Redis as a cache: no request may fail, but writes may be lost or repeated`)
    .option('--within <time>', translate`Fail a request that waits longer while Redis is away (default: 12s)`)
    .option('--recover <time>', translate`Fail if the service does not work this long after a fault (default: 10s)`)
    .option('--accept <file>', translate`Accept the failures that this YAML file lists; a stale entry fails`)
    .option('--only <fault>', translate`Try only the faults of this name or kind (repeatable)`, collect)
    .option(
      '--jobs <count>',
      translate`Run this many services side by side (default: up to 8 with ${PORT_MARK}, or else 1)`,
    )
    .option('--json', translate`Print one JSON document to standard output`)
    .option('--junit <file>', translate`Write a JUnit XML report, with a test case for each fault`)
    .option('--out <directory>', translate`Save the recordings of failures here (default: faultline-failures)`)
    .addHelpText('after', SWEEP_EXAMPLES())
    .action(async (_target: unknown, _command: unknown, flags: SweepFlags, { args }: Command) => {
      const [target, command] = targetAndCommand('sweep', args, argv);
      finish(await (await import('./sweep/sweepCommand.ts')).sweepCommand(target, command, flags));
    });
  addDeploymentFlags(sweep);
};

export const addUp = (program: Command, finish: (status: number) => void, argv: readonly string[]): void => {
  const up = program
    .command('up')
    .description(translate`Serve a simulated deployment on real ports, for tests in any language`)
    .usage('[options] [target] [-- command...]')
    .argument(
      '[target]',
      translate`standalone, replication, sentinel, cluster, managed, a scenario or a deployment file`,
    )
    .argument(
      '[command...]',
      translate`Run this command with REDIS_* variables and FAULTLINE_URL, and stop when it exits`,
    )
    .option(...PROGRESS())
    .option(...REQUIRE())
    .option(...ACCEPT())
    .option(
      '--client <name[@zone]>',
      translate`Add an outside client with its own ports, which partitions can name (repeatable; default: outside)`,
      collect,
    )
    .option('--port <port>', translate`Use consecutive ports from this one (default: free ports)`)
    .option(
      '--max-recording <size>',
      translate`Stop recording and tracking writes beyond this much memory (default: 256MiB)`,
    )
    .option('--seed <seed>', translate`Use this seed for the simulation (default: 1)`)
    .option('--save <file>', translate`Save the run for \`faultline replay\``)
    .option('--html <file>', translate`Write a self-contained HTML report of the run`)
    .option('--view', translate`Serve a web UI that shows the deployment and injects faults, and print its address`)
    .option('--stop-on-eof', translate`Stop when standard input ends, as it does when the parent process exits`)
    .option('--json', translate`Print JSON lines: the addresses, each event, and the result`)
    .option('--verbose', translate`Print all report tables`)
    .option('--quiet', translate`Print no events and no report, only the verdict`)
    .addHelpText('after', UP_EXAMPLES())
    .action(async (_target: unknown, _command: unknown, flags: UpFlags, { args }: Command) => {
      const [target, command] = targetAndCommand('up', args, argv);
      finish(await (await import('./up/upCommand.ts')).upCommand(target, command, flags));
    });
  addDeploymentFlags(up);
};

export const addInject = (program: Command, finish: (status: number) => void): void => {
  program
    .command('inject')
    .description(translate`Inject a fault into a running \`faultline up\``)
    .argument('<fault>', translate`Any fault or action of \`faultline list --faults\``)
    .argument('[words...]', translate`The target, as a name or a role such as primary; parameters as NAME=value`)
    .option('--for <time>', translate`End the fault after this time: 500ms, 5s`)
    .option('--wait <event>', translate`Then wait for an event, such as failover, or for healthy`)
    .option('--timeout <time>', translate`Fail if --wait takes longer (default: 60s)`)
    .option('--url <url>', translate`Use this control address (default: FAULTLINE_URL, or the only running deployment)`)
    .option('--json', translate`Print one JSON document to standard output`)
    .addHelpText('after', INJECT_EXAMPLES())
    .action(async (fault: string, words: string[], flags: InjectFlags) =>
      finish(await (await import('./up/injectCommand.ts')).injectCommand(fault, words, flags)),
    );
};
