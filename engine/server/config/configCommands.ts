/**
 * The CONFIG command. A change of `port` or `bind` blocks the client, and further such changes, until the host has
 * opened the new sockets. It is rejected inside MULTI, where clients cannot block.
 * Source: config.c of Redis 7.0 (configSetCommand, configGetCommand, configRewriteCommand).
 */
import { type Bytes, EMPTY, bytes, lower } from '../../core/bytes.ts';
import type { Client } from '../../commands/client.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { globMatch } from '../../commands/glob.ts';
import { fileProblem } from '../../persistence/aofLoader.ts';
import { readWhole, replaceFile, rewriteConfig } from '../../persistence/configRewrite.ts';
import { MapReply, NO_REPLY, OK, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isEnabledForClient } from '../catalogue/commandLookup.ts';
import { productErrors } from '../state/productErrors.ts';
import { type Config, LOADING_PROBLEM } from './config.ts';
import { configLines, optionOf } from './configLines.ts';
import type { Dispatch, DispatchDependencies } from '../dispatch.ts';
import type { ListeningDirective, ListeningSockets } from '../clients/listeningSockets.ts';
import type { ThroughputMeter } from '../observe/machineInfo.ts';
import { helpRow } from '../../commands/help.ts';

export interface ConfigCommandDependencies extends DispatchDependencies {
  readonly dispatch: Dispatch;
  readonly listening: ListeningSockets;
  readonly throughput: ThroughputMeter;
}

type Pair = readonly [Bytes, Bytes];

const UNABLE_TO_LISTEN = 'Unable to listen on this port. Check server logs.';
const LISTENING_PROBLEMS: Readonly<Record<ListeningDirective, string>> = {
  port: UNABLE_TO_LISTEN,
  'tls-port': UNABLE_TO_LISTEN,
  bind: 'Failed to bind to specified addresses.',
};
const NOT_FROM_MULTI = error("ERR CONFIG SET of port or bind isn't allowed for DENY BLOCKING client");
/**
 * Handles CONFIG GET. A directive named without wildcards is returned as spelled in the request, even if it is hidden.
 */
const configGet = (config: Config, patterns: readonly Bytes[]): Reply => {
  const found: (readonly [Reply, Reply])[] = [];
  const globs = patterns.filter((pattern) => /[*?[]/.test(pattern));
  const exact = new Map(
    patterns.filter((pattern) => !globs.includes(pattern)).map((name) => [lower(name) as string, name]),
  );
  for (const { name, value, isHidden } of config.list()) {
    const asked = exact.get(name);
    if (asked !== undefined) found.push([asked, value]);
    else if (!isHidden && globs.some((pattern) => globMatch(lower(pattern), bytes(name), false)))
      found.push([bytes(name), value]);
  }
  return new MapReply(found);
};

const resetStatistics = ({
  dispatch,
  keyspace,
  throughput,
  persistence: { aof },
  primarySide,
  state,
}: ConfigCommandDependencies): Reply => {
  state.resetStats();
  throughput.reset();
  keyspace.hits = 0;
  keyspace.misses = 0;
  keyspace.lazilyFreed = 0;
  primarySide.counters.full = 0;
  primarySide.counters.partialOk = 0;
  primarySide.counters.partialRefused = 0;
  state.saver.stats.forks = 0;
  state.saver.stats.saves = 0;
  aof.rewriteStats.rewrites = 0;
  aof.limit.failures = 0;
  aof.writer.delayedSyncs = 0;
  for (const command of dispatch.commands.values()) command.resetStats();
  return OK;
};

const configSet = (deps: ConfigCommandDependencies, call: Call, argv: readonly Bytes[]): Reply => {
  if (argv.length % 2 !== 0) return SYNTAX_ERROR;
  const pairs: Pair[] = [];
  for (let index = 2; index < argv.length; index += 2) pairs.push([argv[index] as Bytes, argv[index + 1] as Bytes]);
  const { client } = call;
  if (!pairs.some(([name]) => isListening(name))) return setNow(deps, client, pairs);
  if (call.denyBlocking) return NOT_FROM_MULTI;
  deps.blocked.blockOnHost(client);
  deps.listening.whenIdle(() => setListening(deps, client, pairs));
  return NO_REPLY;
};

const LISTENING_DIRECTIVES: readonly string[] = ['port', 'tls-port', 'bind'];
const isListening = (name: Bytes): boolean => LISTENING_DIRECTIVES.includes(lower(name));

const setNow = ({ config, state }: ConfigCommandDependencies, client: Client, pairs: readonly Pair[]): Reply => {
  const problem = config.set(pairs, isEnabledForClient(config, 'enable-protected-configs', client), state.loading);
  if (problem === LOADING_PROBLEM) return productErrors(config.version).loading;
  return problem === null ? OK : error(`ERR ${problem}`);
};

/** Applies a CONFIG SET that may reopen the listening sockets, then replies to the blocked client. */
const setListening = (deps: ConfigCommandDependencies, client: Client, pairs: readonly Pair[]): void => {
  const { config, dispatch, listening } = deps;
  const before = pairs.map(([name]): Pair => [name, config.presentText(name) ?? EMPTY]);
  const reply = setNow(deps, client, pairs);
  // An unchanged port needs no new sockets; a new `bind` always does.
  const spelled =
    reply !== OK
      ? undefined
      : pairs.find(
          ([name], index) =>
            lower(name) === 'bind' || (isListening(name) && config.presentText(name) !== before[index]?.[1]),
        )?.[0];
  if (spelled === undefined) {
    dispatch.replyAndUnblock(client, reply);
    return;
  }
  const directive: ListeningDirective = lower(spelled) as string as ListeningDirective;
  listening.change(
    directive,
    () => config.set(before, true),
    (hasWorked) => {
      dispatch.replyAndUnblock(
        client,
        hasWorked
          ? OK
          : error(
              `ERR CONFIG SET failed (possibly related to argument '${directive}') - ${LISTENING_PROBLEMS[directive]}`,
            ),
      );
    },
  );
};

/** Rewrites the configuration file. Returns null on success, or an error message with the old file left unchanged. */
export const rewriteConfigFile = (
  { config, host, state }: Pick<ConfigCommandDependencies, 'config' | 'host' | 'state'>,
  forcesAll: boolean,
): string | null => {
  const path = state.configFile;
  // Without a configuration file, return the operating system's error for a null path.
  if (path === EMPTY) return 'Bad address';
  try {
    replaceFile(host, path, rewriteConfig(readWhole(host, path), configLines(config), optionOf(config), forcesAll));
    return null;
  } catch (failure) {
    return fileProblem(failure);
  }
};

const configRewrite = (deps: ConfigCommandDependencies): Reply => {
  const { host, state } = deps;
  if (state.configFile === EMPTY) return error('ERR The server is running without a config file');
  const problem = rewriteConfigFile(deps, false);
  if (problem !== null) {
    host.log('warning', `CONFIG REWRITE failed: ${problem}`);
    return error(`ERR Rewriting config file: ${problem}`);
  }
  host.log('warning', 'CONFIG REWRITE executed with success.');
  return OK;
};

export const configCommands = (deps: ConfigCommandDependencies): readonly CommandRow[] => {
  const row = (name: string, arity: number, since: string, handler: CommandRow['handler']): CommandRow => ({
    name: `config|${name}`,
    arity,
    flags: ['admin', 'noscript', 'loading', 'stale'],
    keys: NO_KEYS,
    since,
    handler,
  });
  return [
    row('get', -3, '2.0.0', (_call, argv) => configGet(deps.config, argv.slice(2))),
    row('set', -4, '2.0.0', (call, argv) => configSet(deps, call, argv)),
    row('rewrite', 2, '2.8.0', () => configRewrite(deps)),
    row('resetstat', 2, '2.0.0', () => resetStatistics(deps)),
    helpRow('config', '5.0.0'),
  ];
};
