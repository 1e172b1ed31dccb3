/** Parses the flags of the development tools. An invalid flag prints one line and exits with status 2. */
import { type ParseArgsConfig, parseArgs } from 'node:util';

export const exitWithUsageError = (message: string): never => {
  process.stderr.write(`${message.replace(/\s*\n\s*/g, ' ')}\n`);
  process.exit(2);
};

const usageOf = ({ options = {} }: ParseArgsConfig): string =>
  [
    'Options (CONTRIBUTING.md explains them):',
    ...Object.entries(options).map(([name, { type, default: usual }]) =>
      type === 'boolean'
        ? `  --${name}`
        : `  --${name} VALUE${usual === undefined ? '' : ` (default: ${String(usual)})`}`,
    ),
  ].join('\n');

/** Like `parseArgs`, but exits the process on an invalid command line or `--help`. */
export const parseFlags = <Config extends ParseArgsConfig>(
  config: Config,
  help: string = usageOf(config),
): ReturnType<typeof parseArgs<Config>> => {
  if (process.argv.includes('--help')) {
    process.stdout.write(`${help}\n`);
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    // Node's message continues with advice on positional arguments, which no tool needs.
    const problem = (error as Error).message.replace(/\. To specify a positional.*/s, '');
    return exitWithUsageError(`${problem}; see --help`);
  }
};

/** Parses a flag's value as a positive integer, or exits with an error. */
export const countOf = (name: string, text: string): number => {
  const value = Number(text);
  return Number.isSafeInteger(value) && value >= 1
    ? value
    : exitWithUsageError(`--${name}: '${text}' is not a whole number from 1`);
};

/** Parses a flag's value as a positive number, or exits with an error. */
export const positiveOf = (name: string, text: string): number => {
  const value = Number(text);
  return Number.isFinite(value) && value > 0
    ? value
    : exitWithUsageError(`--${name}: '${text}' is not a number above 0`);
};
