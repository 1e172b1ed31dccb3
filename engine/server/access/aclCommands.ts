/**
 * The ACL command and its subcommands. Connections that lose the permissions they depend on are closed.
 * Source: acl.c of Redis 7.0 (aclCommand, ACLKillPubsubClientsIfNeeded, ACLFreeUserAndKillClients), for behaviour.
 */
import { type Host, HostFileError } from '../../host.ts';
import { type Bytes, EMPTY, bytes, lower, toHex } from '../../core/bytes.ts';
import { parseSafeInteger } from '../../core/integers.ts';
import type { Client } from '../../commands/client.ts';
import { type Call, type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { MapReply, NOT_AN_INTEGER, OK, type Reply, SetReply, error } from '../../protocol/reply.ts';
import { DEFAULT_USER, channelsLeft, hasForbiddenSubscription, joinSelectors } from './acl.ts';
import { readAclFile, writeAclFile } from './aclFile.ts';
import { type Denial, hasSpaces } from './aclSelector.ts';
import { CATEGORIES } from './aclCommandIndex.ts';
import { User } from './aclUser.ts';
import { hasArity } from '../catalogue/commandLookup.ts';
import type { Command } from '../catalogue/commandTable.ts';
import type { AccessSettings } from './accessSettings.ts';
import type { ProcessState } from '../state/processState.ts';
import { helpRow } from '../../commands/help.ts';

export interface AclDependencies {
  readonly host: Host;
  readonly config: AccessSettings;
  readonly state: ProcessState;
  /** Returns all commands by their current names. This is a function because the command table can change. */
  commands(): ReadonlyMap<string, Command>;
  drop(client: Client, reason: string): void;
}

const LOG_COUNT = 10;
const GENERATED_BITS = 256;
const GENERATED_BITS_MAX = 4096;
const BITS_PER_DIGIT = 4;

const NO_FILE = error(
  'ERR This Redis instance is not configured to use an ACL file. You may want to specify users via the ACL SETUSER ' +
    'command and then issue a CONFIG REWRITE (assuming you have a Redis configuration file set) in order to store users in the Redis ' +
    'configuration.',
);
const NOT_SAVED = error(
  'ERR There was an error trying to save the ACLs. Please check the server logs for more information',
);
const BAD_BITS = error(
  'ERR ACL GENPASS argument must be the number of bits for the output password, a positive number up to 4096',
);

/** Returns the arity error for an ACL subcommand. `word` is the subcommand as the client spelled it. */
const arityError = (word: Bytes | undefined): Reply =>
  error(`ERR unknown subcommand or wrong number of arguments for '${word ?? EMPTY}'. Try ACL HELP.`);

/** Disconnects a client that has lost its permissions. The calling client receives its reply first. */
const disconnect = ({ drop }: AclDependencies, client: Client, caller: Client, reason: string): void => {
  if (client === caller) client.closing = true;
  else drop(client, reason);
};

/** Disconnects the clients of removed users. */
const disconnectClientsOf = (deps: AclDependencies, users: ReadonlySet<unknown>, caller: Client): void => {
  for (const client of [...deps.state.clients.values()]) {
    if (!users.has(client.user)) continue;
    client.user = deps.config.acl.defaultUser;
    client.authenticated = false;
    disconnect(deps, client, caller, 'its user is gone');
  }
};

const setUser = (deps: AclDependencies, { client: caller }: Call, name: Bytes, rules: readonly Bytes[]): Reply => {
  const { acl } = deps.config;
  if (hasSpaces(name)) return error("ERR Usernames can't contain spaces or null characters");
  const joined = joinSelectors(rules);
  if ('unclosed' in joined) return error(`ERR Unmatched parenthesis in acl selector starting at '${joined.unclosed}'.`);
  const before = acl.user(name) ?? null;
  const made = acl.make(name, joined, before);
  if (!(made instanceof User)) return error(`ERR Error in ACL SETUSER modifier '${made.rule}': ${made.reason}`);
  const left = before === null ? null : channelsLeft(before, made);
  const user = acl.set(made);
  if (left === null) return OK;
  for (const client of [...deps.state.clients.values()]) {
    if (client.user === user && hasForbiddenSubscription(client, left))
      disconnect(deps, client, caller, 'it may not listen to its channels any more');
  }
  return OK;
};

const deleteUsers = (deps: AclDependencies, { client }: Call, names: readonly Bytes[]): Reply => {
  const { acl } = deps.config;
  let count = 0;
  for (const name of names) {
    if (name === DEFAULT_USER) return error("ERR The 'default' user cannot be removed");
    const user = acl.remove(name);
    if (user === null) continue;
    count++;
    disconnectClientsOf(deps, new Set([user]), client);
  }
  return count;
};

const getUser = ({ config: { acl } }: AclDependencies, name: Bytes): Reply => {
  const user = acl.user(name);
  if (user === undefined) return null;
  const described = user.selectors.map((selector) => selector.describe(() => acl.commands));
  const pairs = ({
    keys,
    channels,
    commands,
  }: {
    keys: string;
    channels: string;
    commands: string;
  }): (readonly [Bytes, Reply])[] => [
    [bytes('commands'), bytes(commands)],
    [bytes('keys'), bytes(keys)],
    [bytes('channels'), bytes(channels)],
  ];
  const [root, ...others] = described.map(pairs);
  return new MapReply([
    [bytes('flags'), new SetReply(user.flags.map(bytes))],
    [bytes('passwords'), [...user.hashes]],
    ...(root ?? []),
    [bytes('selectors'), others.map((one) => new MapReply(one))],
  ]);
};

const categoryCommands = (
  { config: { acl } }: AclDependencies,
  [, word, category, ...others]: readonly Bytes[],
): Reply => {
  if (others.length > 0) return arityError(word);
  if (category === undefined) return CATEGORIES.map(bytes);
  const ids = acl.commands.category(category);
  if (ids === null) return error(`ERR Unknown category '${category}'`);
  return ids.map((id) => acl.commands.commands[id]?.name ?? EMPTY);
};

const DRY_RUN_REFUSALS: Readonly<Record<Denial['reason'], (object: Bytes) => string>> = {
  command: (object) => `This user has no permissions to run the '${object}' command`,
  key: (object) => `This user has no permissions to access the '${object}' key`,
  channel: (object) => `This user has no permissions to access the '${object}' channel`,
};

const dryRun = (deps: AclDependencies, name: Bytes, argv: readonly Bytes[]): Reply => {
  const { acl } = deps.config;
  const user = acl.user(name);
  if (user === undefined) return error(`ERR User '${name}' not found`);
  const found = deps.commands().get(lower(argv[0] as Bytes));
  const command = found?.subcommands === null || argv[1] === undefined ? found : found?.subcommands.get(lower(argv[1]));
  if (command === undefined) return error(`ERR Command '${argv[0] as Bytes}' not found`);
  if (!hasArity(command, argv.length)) return error(`ERR wrong number of arguments for '${command.name}' command`);
  const denial = acl.denialOf(user, command, argv);
  return denial === null ? OK : bytes(DRY_RUN_REFUSALS[denial.reason](denial.object));
};

const log = (
  { config: { acl } }: AclDependencies,
  call: Call,
  [, subcommand, word, ...others]: readonly Bytes[],
): Reply => {
  if (others.length > 0) return arityError(subcommand);
  if (word !== undefined && lower(word) === 'reset') {
    acl.log.clear();
    return OK;
  }
  const count = word === undefined ? LOG_COUNT : parseSafeInteger(word);
  return count === null ? NOT_AN_INTEGER : acl.log.reply(Math.max(0, count), call.nowMs);
};

const generatePassword = ({ host }: AclDependencies, [, subcommand, word, ...others]: readonly Bytes[]): Reply => {
  if (others.length > 0) return arityError(subcommand);
  const bits = word === undefined ? GENERATED_BITS : parseSafeInteger(word);
  if (bits === null) return NOT_AN_INTEGER;
  if (bits <= 0 || bits > GENERATED_BITS_MAX) return BAD_BITS;
  const digits = Math.ceil(bits / BITS_PER_DIGIT);
  return bytes(toHex(host.entropy(Math.ceil(digits / 2))).slice(0, digits));
};

const load = (deps: AclDependencies, { client }: Call): Reply => {
  const { config, host } = deps;
  const path = config.text('aclfile');
  if (path === EMPTY) return NO_FILE;
  const users = readAclFile(host, config.acl, path);
  if (typeof users === 'string') return error(`ERR ${users}`);
  disconnectClientsOf(deps, config.acl.replaceAll(users), client);
  return OK;
};

const save = ({ config, host }: AclDependencies): Reply => {
  const path = config.text('aclfile');
  if (path === EMPTY) return NO_FILE;
  try {
    writeAclFile(host, config.acl, path);
  } catch (failure) {
    if (!(failure instanceof HostFileError)) throw failure;
    host.log('warning', `Opening temp ACL file for ACL SAVE: ${failure.message}`);
    return NOT_SAVED;
  }
  return OK;
};

export const aclCommands = (deps: AclDependencies): readonly CommandRow[] => {
  const { acl } = deps.config;
  const row = (
    name: string,
    arity: number,
    since: string,
    isAdmin: boolean,
    handler: CommandRow['handler'],
  ): CommandRow => ({
    name: `acl|${name}`,
    arity,
    flags: [...(isAdmin ? (['admin'] as const) : []), 'noscript', 'loading', 'stale'],
    keys: NO_KEYS,
    since,
    handler,
  });
  return [
    row('whoami', 2, '6.0.0', false, ({ client }) => client.user?.name ?? null),
    row('setuser', -3, '6.0.0', true, (call, argv) => setUser(deps, call, argv[2] as Bytes, argv.slice(3))),
    row('deluser', -3, '6.0.0', true, (call, argv) => deleteUsers(deps, call, argv.slice(2))),
    row('getuser', 3, '6.0.0', true, (_call, argv) => getUser(deps, argv[2] as Bytes)),
    row('list', 2, '6.0.0', true, () => acl.list().map((user) => bytes(`user ${user.name} ${user.describe()}`))),
    row('users', 2, '6.0.0', true, () => acl.list().map(({ name }) => name)),
    row('cat', -2, '6.0.0', false, (_call, argv) => categoryCommands(deps, argv)),
    row('dryrun', -4, '7.0.0', true, (_call, argv) => dryRun(deps, argv[2] as Bytes, argv.slice(3))),
    row('log', -2, '6.0.0', true, (call, argv) => log(deps, call, argv)),
    row('genpass', -2, '6.0.0', false, (_call, argv) => generatePassword(deps, argv)),
    row('load', 2, '6.0.0', true, (call) => load(deps, call)),
    row('save', 2, '6.0.0', true, () => save(deps)),
    helpRow('acl', '6.0.0'),
  ];
};
