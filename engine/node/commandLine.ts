/**
 * Parses the arguments of `faultline server` like those of redis-server: optionally a configuration file, then any
 * number of `--directive value …`; `-` at the start or end means more configuration on standard input.
 *
 * Invariant: the options are returned as configuration text, one directive per line, and are checked like any other.
 * Source: server.c main of Redis 7.0, read for its behaviour.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { type Sentence, said } from '../core/said.ts';
import { VERSION_NAMES } from '../versions.ts';
import { optionLines } from '../server/config/optionLines.ts';

export interface StartCommand {
  readonly kind: 'start';
  readonly configFile: string | null;
  readonly fromStandardInput: boolean;
  readonly sentinel: boolean;
  /** `--directive value …` as configuration text. */
  readonly options: Bytes;
}

export type CommandLine = StartCommand | { readonly kind: 'version' } | { readonly kind: 'help' };

/** Parses the arguments after `faultline server`. `isSentinel` means that the program was started as redis-sentinel. */
export const parseCommandLine = (argv: readonly string[], isSentinel = false): CommandLine => {
  const [first] = argv;
  if (first === '-v' || first === '--version') return { kind: 'version' };
  if (first === '-h' || first === '--help') return { kind: 'help' };
  const configFile = first !== undefined && !first.startsWith('-') ? first : null;
  const rest = argv.slice(configFile === null ? 0 : 1);
  let fromStandardInput = false;
  if (configFile === null && rest[0] === '-') {
    fromStandardInput = true;
    rest.shift();
  }
  if (rest.at(-1) === '-') {
    fromStandardInput = true;
    rest.pop();
  }
  return {
    kind: 'start',
    configFile,
    fromStandardInput,
    sentinel: isSentinel || argv.includes('--sentinel'),
    options: bytes(optionLines(rest).join('\n')),
  };
};

/** The widths of the left column in the help text, for options and for examples. */
const OPTION_WIDTH = 24;
const EXAMPLE_WIDTH = 56;

const rows = (
  width: number,
  given: readonly (readonly [string, Sentence])[],
  localize: (said: Sentence) => string,
): string =>
  given
    .map(([left, description]) => `  ${description === '' ? left : `${left.padEnd(width)}${localize(description)}`}`)
    .join('\n');

const OPTIONS: readonly (readonly [string, Sentence])[] = [
  ['--port N', said`Listen on this port (default: 6379; 0 disables it)`],
  ['--replicaof HOST PORT', said`Replicate from this primary (also accepts "--replicaof HOST PORT" as one argument)`],
  ['--directive value …', said`Set any redis.conf directive`],
  ['--sentinel', said`Run as a sentinel (requires a configuration file)`],
  ['-v, --version', said`Print the version`],
  ['-h, --help', said`Print this help`],
];

const VARIABLES: readonly (readonly [string, Sentence])[] = [
  ['FAULTLINE_NOTES=FILE', said`Append the engine's instrumentation events to FILE, one JSON document per line`],
  ['FAULTLINE_VERSION=NAME', said`Emulate this version: ${VERSION_NAMES.join(', ')}`],
];

const EXAMPLES: readonly (readonly [string, Sentence])[] = [
  ['faultline server', said`Listen on all addresses, port 6379`],
  ['faultline server /etc/redis/redis.conf', ''],
  ['faultline server --port 7777 --save 60 1000 --dir /var/lib/redis', ''],
  ['faultline server --port 7778 --replicaof 127.0.0.1 7777', ''],
  ['faultline server redis.conf --loglevel verbose -', said`Read more directives from standard input`],
];

/** Returns the help text. `localize` translates each message into the user's language. */
export const helpText = (
  localize: (said: Sentence) => string = String,
): string => `${localize(said`Usage:`)} faultline server [CONF] [--directive value …] [-]

${localize(said`Run the engine on real TCP, with the same arguments as redis-server. CONF is a redis.conf file. A final "-" reads\nmore configuration from standard input. Command-line options override both.`)}

${localize(said`Options:`)}
${rows(OPTION_WIDTH, OPTIONS, localize)}

${localize(said`Environment:`)}
${rows(OPTION_WIDTH, VARIABLES, localize)}

${localize(said`Examples:`)}
${rows(EXAMPLE_WIDTH, EXAMPLES, localize)}
`;
