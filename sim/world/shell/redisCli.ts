/**
 * Models `redis-cli` and `valkey-cli` in a script: one connection, and their output when stdout is not a terminal.
 * `test/realtime/startScripts.test.ts` compares the model with the real programs.
 *
 * Source: the behaviour of redis-cli 6.2 to 8.8 and valkey-cli 9.
 */
import { ErrorReply, type Reply, Status, type VersionName, bytes, quote, versionOf } from '../../../engine/index.ts';
import { linesOf } from './shellText.ts';
import { splitShellWords } from './shellWords.ts';
import type { Coroutine, ScriptConnection } from './scriptEnvironment.ts';
import type { ToolResult } from './tool.ts';
import type { ScriptWaits } from './waits.ts';
import { isList } from '../client/operator.ts';

/** Opens a connection, or returns the system's message for why it cannot. */
export type Connect = (host: string, port: number) => Coroutine<ScriptConnection | string>;

interface Call {
  /** The option values by name. A flag has an empty value. */
  readonly options: ReadonlyMap<string, string>;
  readonly argv: readonly string[];
}

const PORT = '6379';
const WITH_VALUE = /^(?:-[hpanut]|--(?:pass|user|sni|cert|key|cacert|cacertdir))$/;
const FLAG = /^(?:-[ec2]|--(?:raw|no-raw|csv|tls|insecure|no-auth-warning))$/;
const URL = /^(?:redis|valkey)s?:\/\/(?:(?:([^:@]*):)?([^@]*)@)?([^:/@]+)(?::(\d+))?(?:\/(\d*))?$/;
/** Matches the commands whose replies are printed verbatim in every output format. */
const VERBATIM = /^(?:info|cluster (?:nodes|info)|client (?:list|info))(?: |$)/i;
/** Matches the commands that keep the connection open for more replies. */
const ENDLESS = /^(?:[ps]?subscribe|monitor|p?sync)$/i;
const WITHOUT_TIMEOUT: readonly VersionName[] = ['redis-6.2', 'redis-7.0', 'redis-7.2'];
const WARNING = "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

/** Parses redis-cli's arguments. Returns its error message if they are invalid, or null for an unmodelled option. */
const parseArguments = (args: readonly string[], version: VersionName): Call | string | null => {
  const options = new Map<string, string>();
  let at = 0;
  for (let word = args[at]; word?.startsWith('-') === true; word = args[++at]) {
    if (FLAG.test(word)) options.set(word, '');
    else if (!WITH_VALUE.test(word)) return null;
    else if (at + 1 === args.length || (word === '-t' && WITHOUT_TIMEOUT.includes(version)))
      return `Unrecognized option or bad number of args for: '${word}'\n`;
    else options.set(word === '--pass' ? '-a' : word, args[++at] ?? '');
  }
  if (options.has('-u')) {
    const match = URL.exec(options.get('-u') ?? '');
    if (match === null) return null;
    for (const [index, name] of ['--user', '-a', '-h', '-p', '-n'].entries())
      if (match[index + 1]) options.set(name, match[index + 1] ?? '');
  }
  return { options, argv: args.slice(at) };
};

const raw = (reply: Reply): string => {
  if (reply instanceof ErrorReply) return `${reply.text}\n`;
  if (reply instanceof Status) return reply.text;
  if (isList(reply)) return reply.map(raw).join('\n');
  return typeof reply === 'object' || typeof reply === 'symbol' ? '' : String(reply);
};

const csv = (reply: Reply): string => {
  if (reply instanceof ErrorReply) return `ERROR,${quote(bytes(reply.text))}`;
  if (reply instanceof Status || typeof reply === 'string') return quote(bytes(raw(reply)));
  if (isList(reply)) return reply.map(csv).join(',');
  return typeof reply === 'object' || typeof reply === 'symbol' ? 'NULL' : String(reply);
};

/** Formats a reply as redis-cli does on a terminal. */
const formatted = (reply: Reply, indent: string = ''): string => {
  if (reply instanceof ErrorReply) return `(error) ${reply.text}`;
  if (reply instanceof Status) return reply.text;
  if (typeof reply === 'string') return quote(reply);
  if (!isList(reply)) return raw(reply) === '' ? '(nil)' : `(integer) ${raw(reply)}`;
  const width = String(reply.length).length;
  const members = reply.map(
    (member, index) => `${String(index + 1).padStart(width)}) ${formatted(member, indent + ' '.repeat(width + 2))}`,
  );
  return members.length === 0 ? '(empty array)' : members.join(`\n${indent}`);
};

/** Returns redis-cli's output for the reply to `argv`. The default format is the raw format used for pipes. */
export const printedReply = (reply: Reply, argv: readonly string[], options: Call['options'] = new Map()): string => {
  if (VERBATIM.test(argv.join(' '))) return raw(reply);
  return `${options.has('--csv') ? csv(reply) : options.has('--no-raw') ? formatted(reply) : raw(reply)}\n`;
};

/** The environment in which the modelled redis-cli runs. */
export interface RedisCliContext {
  readonly waits: ScriptWaits;
  readonly connect: Connect;
  variable(name: string): string | undefined;
  input(): string;
}

/** Runs the modelled redis-cli. Returns null if the call is not supported. */
export function* runCli(args: readonly string[], context: RedisCliContext): Coroutine<ToolResult | null> {
  const { version } = context.waits.environment;
  const call = parseArguments(args, version);
  if (call === null || typeof call === 'string') return call === null ? null : { status: 1, output: '', errors: call };
  const { options, argv } = call;
  const commands = argv.length > 0 ? [argv] : linesOf(context.input()).map((line) => splitShellWords(line) ?? []);
  if (commands.some(([name = '']) => ENDLESS.test(name))) return null;
  const warning = options.has('-a') && !options.has('--no-auth-warning') ? WARNING : '';
  const [host, port] = [options.get('-h') ?? '127.0.0.1', Number.parseInt(options.get('-p') ?? PORT) || 0];
  const link =
    (yield* context.waits.within(Number(options.get('-t') ?? 0) * 1000, context.connect(host, port))) ??
    'Connection timed out';
  if (typeof link === 'string') {
    const product = versionOf(version).product === 'valkey' ? 'Valkey' : 'Redis';
    const errors = `${warning}Could not connect to ${product} at ${host}:${port}: ${link}\n`;
    return { status: Number(argv.length > 0), output: '', errors };
  }
  try {
    const result = yield* sendCommands(link, call, commands, context);
    return result && { ...result, errors: warning + result.errors };
  } finally {
    link.close();
  }
}

function* sendCommands(
  link: ScriptConnection,
  { options }: Call,
  commands: readonly (readonly string[])[],
  { waits, variable }: RedisCliContext,
): Coroutine<(ToolResult & { readonly errors: string }) | null> {
  const { version } = waits.environment;
  const ofValkey = versionOf(version).product === 'valkey' ? variable('VALKEYCLI_AUTH') : undefined;
  const password = options.get('-a') ?? ofValkey ?? variable('REDISCLI_AUTH');
  const [user, database = '0'] = [options.get('--user'), options.get('-n')];
  const greetings = [
    ...(password === undefined ? [] : [['AUTH', ...(user === undefined ? [] : [user]), password]]),
    ...(database === '0' ? [] : [['SELECT', database]]),
  ];
  let [output, errors] = ['', ''];
  for (const argv of [...greetings, ...commands.filter((words) => words.length > 0)]) {
    const reply = yield* waits.for<Reply | undefined>((done) => link.send(argv, done));
    if (reply === undefined)
      return /^shutdown$/i.test(argv[0] ?? '')
        ? { status: 0, output, errors }
        : { status: 1, output, errors: `${errors}Error: Server closed the connection\n` };
    const failure = reply instanceof ErrorReply ? reply.text : null;
    if (greetings.includes(argv as string[])) {
      if (failure !== null) errors += `${argv[0] === 'AUTH' ? 'AUTH' : argv.join(' ')} failed: ${failure}\n`;
      if (failure !== null && version === 'redis-6.2') return { status: 1, output, errors };
    } else if (failure !== null && options.has('-c') && /^(?:MOVED|ASK) /.test(failure)) return null;
    else if (failure !== null && options.has('-e')) return { status: 1, output, errors: `${errors}${failure}\n` };
    else output += printedReply(reply, argv, options);
  }
  return { status: 0, output, errors };
}
