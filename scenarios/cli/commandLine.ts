/**
 * Runs the `faultline` command line and turns its result or exception into an exit status. Usage errors and unreadable
 * input print one line per problem and exit with 2. An internal error prints one line on how to report it and exits
 * with 1; its stack is shown only if FAULTLINE_DEBUG is 1. An error in the user's modules is shown with the user's
 * stack frames.
 */
import { CommanderError } from 'commander';
import { ConfigError, ScenarioError } from '../../engine/core/errors.ts';
import { type Sentence, said } from '../../engine/core/said.ts';
import { withoutCredentials } from '../node/io/credentials.ts';

const HELP_CODES: readonly string[] = ['commander.helpDisplayed', 'commander.version', 'commander.help'];

const SERVER_HELP: readonly string[] = ['-h', '--help'];

const oneLine = (text: string): string => text.replace(/^error: /, '').replace(/\s*\n\s*/g, ' ');

const reportError = async (error: unknown, argv: readonly string[]): Promise<number> => {
  const { localize } = await import('../node/io/language.ts');
  const fail = (message: Sentence, status: number): number => {
    process.stderr.write(`faultline: ${oneLine(withoutCredentials(localize(message), argv))}\n`);
    return status;
  };
  if (error instanceof CommanderError) {
    // `faultline` without arguments prints the help, but counts as a usage error.
    if (HELP_CODES.includes(error.code)) return error.exitCode === 0 ? 0 : 2;
    return fail((await import('./usageErrors.ts')).usageSentence(oneLine(error.message)), 2);
  }
  const frames = (await import('../node/runtime/userFrames.ts')).userFrames(error);
  const place = frames.map((frame) => `    at ${frame}\n`).join('');
  if (error instanceof ConfigError || error instanceof ScenarioError) {
    const problems =
      error instanceof ScenarioError
        ? (await import('../../sim/base/schema/problems.ts')).problemsOf(error)
        : [error.said];
    for (const problem of problems) fail(problem, 2);
    const { ImportError } = await import('../../sim/inputs/importers/warnings.ts');
    for (const warning of error instanceof ImportError ? error.warnings : []) fail(said`note: ${warning}`, 2);
    process.stderr.write(place);
    return 2;
  }
  if (frames.length > 0 && error instanceof Error) {
    const status = fail(said`error in your code: ${`${error.name}: ${error.message}`}`, 1);
    process.stderr.write(place);
    return status;
  }
  if (process.env['FAULTLINE_DEBUG'] === '1' && error instanceof Error) process.stderr.write(`${error.stack ?? ''}\n`);
  const what = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  return fail(
    said`internal error: ${what} (please report it, with this command line; set FAULTLINE_DEBUG=1 for a stack trace)`,
    1,
  );
};

/**
 * Dispatches the command. `faultline server` does not load the modules of the other commands, because loading them
 * takes several times as long as starting the server.
 */
const command = async (given: readonly string[]): Promise<number> => {
  const argv =
    given[0] === 'server'
      ? given
      : await (await import('../node/io/language.ts')).applyLanguageOption(given, process.env);
  if (argv[0] !== 'server') return (await import('./program.ts')).runProgram(argv);
  if (SERVER_HELP.includes(argv[1] ?? '')) {
    const { applyLanguageOption, localize } = await import('../node/io/language.ts');
    if (argv === given) await applyLanguageOption(argv, process.env);
    process.stdout.write((await import('../../engine/node/commandLine.ts')).helpText(localize));
    return 0;
  }
  (await import('../../engine/node/serverMain.ts')).runServer(argv.slice(1), 'faultline server');
  // The server keeps running after this returns. An invalid configuration has already set the exit code.
  return Number(process.exitCode ?? 0);
};

/** Runs the command line, prints any error, and resolves with the exit status. */
export const runCommandLine = (argv: readonly string[]): Promise<number> =>
  command(argv).catch((error: unknown) => reportError(error, argv));
