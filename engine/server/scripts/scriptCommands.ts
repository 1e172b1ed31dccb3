/**
 * The EVAL family and SCRIPT: commands that run and manage scripts by source text or SHA-1.
 * Source: eval.c of Redis 7.0 (evalGenericCommand, scriptCommand), for behaviour and messages.
 */
import { type Bytes, lower } from '../../core/bytes.ts';
import { scriptHashOf } from '../../core/sha.ts';
import { isKeyword, readInt64 } from '../../commands/arguments.ts';
import { type Call, type CommandFlag, type CommandRow, type Handler, NO_KEYS } from '../../commands/command.ts';
import { ErrorReply, OK, type Reply, error } from '../../protocol/reply.ts';
import type { ScriptEngine } from '../../scripting/scriptEngine.ts';
import { productErrors } from '../state/productErrors.ts';
import { NO_ENGINE } from './functionLibraries.ts';
import { type ScriptFlags, effectsOf, readScriptHead } from './scriptFlags.ts';
import type { ScriptRunner } from './scriptRunner.ts';
import { helpRow } from '../../commands/help.ts';

const SHA_LENGTH = 40;
const WRONG_FLUSH = error('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
const NO_DEBUGGER = error('ERR SCRIPT DEBUG is not supported: there is no debugger');
const WRONG_DEBUG = error('ERR Use SCRIPT DEBUG YES/SYNC/NO');
const TOO_MANY_KEYS = error("ERR Number of keys can't be greater than number of args");
const NEGATIVE_KEYS = error("ERR Number of keys can't be negative");
const NOT_AN_INTEGER = error('ERR value is not an integer or out of range');

/** The compiled scripts, by SHA-1. They are not persisted, so clients must resend them after a restart. */
export class ScriptCache {
  private readonly engine: () => ScriptEngine | null;
  private readonly scripts: Map<Bytes, ScriptFlags> = new Map();

  constructor(engine: () => ScriptEngine | null) {
    this.engine = engine;
  }

  get size(): number {
    return this.scripts.size;
  }

  flagsOf(sha: Bytes): ScriptFlags | undefined {
    return this.scripts.get(sha);
  }

  /** Compiles and caches a script. Returns its SHA-1, or an error reply if it does not compile. */
  add(body: Bytes): Bytes | ErrorReply {
    const sha = scriptHashOf(body);
    if (this.scripts.has(sha)) return sha;
    const head = readScriptHead(body);
    if (typeof head === 'string') return error(head);
    const engine = this.engine();
    if (engine === null) return error(NO_ENGINE);
    const problem = engine.compile(sha, head.code);
    if (problem !== null) return error(`ERR Error compiling script (new function): ${problem}`);
    this.scripts.set(sha, head.flags);
    return sha;
  }

  flush(): void {
    const engine = this.engine();
    for (const sha of this.scripts.keys()) engine?.forget(sha);
    this.scripts.clear();
  }
}

/** Splits the arguments after `numkeys` into keys and other arguments. Returns an error for an invalid `numkeys`. */
export const splitKeys = (
  argv: readonly Bytes[],
  notANumber: ErrorReply = NOT_AN_INTEGER,
): { readonly keys: readonly Bytes[]; readonly args: readonly Bytes[] } | ErrorReply => {
  const count = readInt64(argv[2] as Bytes);
  if (typeof count !== 'bigint') return notANumber;
  if (count > BigInt(argv.length - 3)) return TOO_MANY_KEYS;
  if (count < 0n) return NEGATIVE_KEYS;
  const end = 3 + Number(count);
  return { keys: argv.slice(3, end), args: argv.slice(end) };
};

/** Returns the keys that a script call declares, or none if `numkeys` is invalid, which the handler reports. */
export const declaredKeys = (argv: readonly Bytes[]): readonly Bytes[] => {
  const split = splitKeys(argv);
  return split instanceof ErrorReply ? [] : split.keys;
};

const flush = (cache: ScriptCache, argv: readonly Bytes[]): Reply => {
  const isGood =
    argv.length === 2 || (argv.length === 3 && (isKeyword(argv[2], 'sync') || isKeyword(argv[2], 'async')));
  if (!isGood) return WRONG_FLUSH;
  cache.flush();
  return OK;
};

const headFlags = (body: Bytes): ScriptFlags | undefined => {
  const head = readScriptHead(body);
  return typeof head === 'string' ? undefined : head.flags;
};

/** The flags shared by all commands that run scripts or functions. */
export const SCRIPT_COMMAND_FLAGS: readonly CommandFlag[] = [
  'noscript',
  'stale',
  'skip_monitor',
  'no_mandatory_keys',
  'movablekeys',
];

export const scriptCommands = (
  cache: ScriptCache,
  runner: ScriptRunner,
  engine: () => ScriptEngine | null,
): readonly CommandRow[] => {
  const runCached = (call: Call, argv: readonly Bytes[], sha: Bytes, isReadOnlyCommand: boolean): Reply => {
    const split = splitKeys(argv);
    if (split instanceof ErrorReply) return split;
    const flags = cache.flagsOf(sha);
    const lua = engine();
    if (flags === undefined || lua === null) return productErrors(call.keyspace.version).noScript;
    const { client } = call;
    return runner.run({
      client,
      kind: 'script',
      name: sha,
      argv,
      keys: split.keys,
      flags,
      isReadOnlyCommand,
      start: () => lua.start(sha, split.keys, split.args, client.protocol),
    });
  };
  const evaluate =
    (isReadOnlyCommand: boolean): Handler =>
    (call, argv) => {
      const split = splitKeys(argv);
      if (split instanceof ErrorReply) return split;
      const sha = cache.add(argv[1] as Bytes);
      return sha instanceof ErrorReply ? sha : runCached(call, argv, sha, isReadOnlyCommand);
    };
  const evaluateCached =
    (isReadOnlyCommand: boolean): Handler =>
    (call, argv) => {
      const sha = lower(argv[1] as Bytes);
      return sha.length === SHA_LENGTH
        ? runCached(call, argv, sha, isReadOnlyCommand)
        : productErrors(call.keyspace.version).noScript;
    };
  const running = (
    name: string,
    since: string,
    handler: Handler,
    flagsOf: (script: Bytes) => ScriptFlags | undefined,
    flag: CommandFlag,
  ): CommandRow => ({
    name,
    arity: -3,
    flags: [flag, ...SCRIPT_COMMAND_FLAGS],
    keys: NO_KEYS,
    movableKeys: declaredKeys,
    since,
    handler,
    effects: (argv) => effectsOf(flagsOf(argv[1] as Bytes)),
  });
  const cachedFlags = (sha: Bytes): ScriptFlags | undefined => cache.flagsOf(lower(sha));
  const row = (name: string, arity: number, handler: Handler, more: readonly CommandFlag[] = []): CommandRow => ({
    name: `script|${name}`,
    arity,
    flags: ['noscript', ...more],
    keys: NO_KEYS,
    since: '2.6.0',
    handler,
  });
  return [
    running('eval', '2.6.0', evaluate(false), headFlags, 'may_replicate'),
    running('evalsha', '2.6.0', evaluateCached(false), cachedFlags, 'may_replicate'),
    running('eval_ro', '7.0.0', evaluate(true), headFlags, 'readonly'),
    running('evalsha_ro', '7.0.0', evaluateCached(true), cachedFlags, 'readonly'),
    row('kill', 2, () => runner.kill('script'), ['allow_busy']),
    row('exists', -3, (_call, argv) => argv.slice(2).map((sha) => (cache.flagsOf(lower(sha)) === undefined ? 0 : 1))),
    row('flush', -2, (_call, argv) => flush(cache, argv)),
    row('load', 3, (_call, argv) => cache.add(argv[2] as Bytes), ['stale']),
    row('debug', 3, (_call, argv) =>
      isKeyword(argv[2], 'no') ? OK : ['yes', 'sync'].includes(lower(argv[2] as Bytes)) ? NO_DEBUGGER : WRONG_DEBUG,
    ),
    helpRow('script', '5.0.0'),
  ];
};
