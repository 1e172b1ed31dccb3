/**
 * Access control: the ACL users of a process, and the permissions of clients.
 *
 * Invariant: the `default` user exists, and every connection has its permissions until it authenticates. It is always
 * the same object, because clients refer to it. A client without a user (the primary link, or a file being loaded) may
 * do everything.
 * Source: acl.c of Redis 7.0 (ACLInit, ACLSetUser, ACLLoadFromFile, ACLAuthenticateUser, ACLCheckAllPerm), for
 * behaviour.
 */
import { type Bytes, bytes, compare } from '../../core/bytes.ts';
import { assert } from '../../core/errors.ts';
import type { RequestedCommand } from '../../commands/actingUser.ts';
import type { Client } from '../../commands/client.ts';
import type { Settings } from '../../commands/settings.ts';
import { AclLog, type AclLogEntry } from './aclLog.ts';
import { type AclContext, type Denial, UNKNOWN_COMMAND, hasSpaces, isChannelAllowed } from './aclSelector.ts';
import { AclCommandIndex } from './aclCommandIndex.ts';
import { User } from './aclUser.ts';
import { describeClient } from '../state/clientDescription.ts';
import { keysAndFlags } from '../catalogue/commandMetadataReader.ts';
import type { Command } from '../catalogue/commandTable.ts';

export const DEFAULT_USER: Bytes = bytes('default');

/** An invalid ACL rule: its index, its text and the reason. */
export interface RuleProblem {
  readonly index: number;
  readonly rule: Bytes;
  readonly reason: string;
}

export class Acl {
  readonly log: AclLog = new AclLog();
  readonly defaultUser: User;
  private readonly settings: Settings;
  private readonly facts: () => readonly string[];
  private known: AclCommandIndex | null = null;
  private users: Map<Bytes, User> = new Map();
  /** Returns the commands known to the ACL system. Built lazily, because only restricted users need them. */
  private readonly universe = (): AclCommandIndex => (this.known ??= new AclCommandIndex(this.facts()));

  /** `facts` describes the commands for which permissions can be granted. */
  constructor(settings: Settings, facts: () => readonly string[]) {
    this.settings = settings;
    this.facts = facts;
    this.defaultUser = this.freshDefault();
    this.users.set(DEFAULT_USER, this.defaultUser);
  }

  get commands(): AclCommandIndex {
    return this.universe();
  }

  user(name: Bytes): User | undefined {
    return this.users.get(name);
  }

  /** Returns the users sorted by name, as in ACL LIST, ACL USERS and ACL files. */
  list(): readonly User[] {
    return [...this.users.values()].sort((left, right) => compare(left.name, right.name));
  }

  /** Creates a user with these rules, without adding it. If a rule is invalid, returns the first such rule instead. */
  make(name: Bytes, rules: readonly Bytes[], from: User | null = null): User | RuleProblem {
    const user = new User(name, this.universe, this.userDefaults());
    if (from !== null) user.become(from);
    const surroundings: AclContext = { universe: this.universe, ...this.userDefaults() };
    for (const [index, rule] of rules.entries()) {
      const reason = user.apply(rule, surroundings);
      if (reason !== null) return { index, rule, reason };
    }
    return user;
  }

  /**
   * Adds a user, or copies its permissions to the existing user of that name. Returns the object that clients refer to.
   */
  set(user: User): User {
    const present = this.users.get(user.name) ?? user;
    assert(
      user.name !== DEFAULT_USER || present === this.defaultUser,
      'the default user must always be the same object',
    );
    if (present !== user) present.become(user);
    this.users.set(user.name, present);
    return present;
  }

  remove(name: Bytes): User | null {
    assert(name !== DEFAULT_USER, 'the default user must not be removed');
    const user = this.users.get(name) ?? null;
    this.users.delete(name);
    return user;
  }

  /** Replaces all users. If `users` has no default user, it is reset. Returns the removed users. */
  replaceAll(users: ReadonlyMap<Bytes, User>): ReadonlySet<User> {
    const gone = new Set([...this.users.values()].filter((user) => user !== this.defaultUser));
    this.defaultUser.become(users.get(DEFAULT_USER) ?? this.freshDefault());
    this.users = new Map([...users, [DEFAULT_USER, this.defaultUser]]);
    return gone;
  }

  /** Sets the user of a connection when it opens and on RESET. */
  begin(client: Client): void {
    client.user = this.defaultUser;
    client.authenticated = this.isOpen;
  }

  /** Returns whether the client must authenticate first. */
  mustAuthenticate(client: Client): boolean {
    return !client.authenticated && !this.isOpen;
  }

  /** Whether clients can use the default user without authentication. */
  private get isOpen(): boolean {
    return this.defaultUser.isEnabled && this.defaultUser.needsNoPassword;
  }

  /** Handles AUTH and returns whether it succeeded. Failures are recorded in ACL LOG. */
  authenticate(client: Client, name: Bytes, password: Bytes, word: Bytes, nowMs: number): boolean {
    const user = this.users.get(name);
    if (user === undefined || !user.accepts(password)) {
      const context = client.transaction === null ? 'toplevel' : 'multi';
      this.logDenial(
        { reason: 'auth', context, object: word, user: name, client: describeClient(client, nowMs) },
        nowMs,
      );
      return false;
    }
    client.user = user;
    client.authenticated = true;
    return true;
  }

  /**
   * Returns the reason why the client may not run the command, or `null` if it may. Denials are recorded in ACL LOG.
   */
  refusal(
    client: Client,
    command: Command,
    argv: readonly Bytes[],
    context: AclLogEntry['context'],
    nowMs: number,
  ): Denial | null {
    return this.refusalOf(client, client, command, argv, context, nowMs);
  }

  /** Like `refusal`, for when `client` runs the command on behalf of `caller`, as in a script. */
  refusalOf(
    caller: Client,
    client: Client,
    command: Command,
    argv: readonly Bytes[],
    context: AclLogEntry['context'],
    nowMs: number,
  ): Denial | null {
    const { user } = client;
    if (!(user instanceof User) || user.isUnrestricted) return null;
    const denial = user.denial(toAclRequest(command, argv));
    if (denial === null) return null;
    this.logDenial(
      { reason: denial.reason, context, object: denial.object, user: user.name, client: describeClient(caller, nowMs) },
      nowMs,
    );
    return denial;
  }

  /** Returns whether a client may run a command, without logging a denial. */
  mayRun(client: Client, command: Command, argv: readonly Bytes[]): boolean {
    return !(client.user instanceof User) || client.user.denial(toAclRequest(command, argv)) === null;
  }

  denialOf(user: User, command: Command, argv: readonly Bytes[]): Denial | null {
    return user.denial(toAclRequest(command, argv));
  }

  private logDenial(entry: AclLogEntry, nowMs: number): void {
    this.log.add(entry, nowMs, this.settings.number('acllog-max-len'));
  }

  private userDefaults(): Pick<AclContext, 'allowsAllChannels'> {
    return { allowsAllChannels: this.settings.text('acl-pubsub-default') === 'allchannels' };
  }

  private freshDefault(): User {
    const user = new User(DEFAULT_USER, this.universe, { allowsAllChannels: true });
    user.isEnabled = true;
    user.needsNoPassword = true;
    user.root.setKeys(true);
    user.root.setAllCommands(true);
    user.isUnrestricted = true;
    return user;
  }
}

const toAclRequest = (command: Command, argv: readonly Bytes[]): RequestedCommand => ({
  name: command.name,
  argv,
  isFree: command.needsNoAuth,
  keys: () => keysAndFlags(command, argv),
});

/** Joins the arguments of each parenthesised selector into one rule, or returns the start of an unclosed selector. */
export const joinSelectors = (rules: readonly Bytes[]): readonly Bytes[] | { readonly unclosed: Bytes } => {
  const joined: Bytes[] = [];
  let open: Bytes[] | null = null;
  for (const rule of rules) {
    if (open !== null) open.push(rule);
    else if (rule.startsWith('(') && !rule.endsWith(')')) open = [rule];
    else joined.push(rule);
    if (open !== null && open.length > 1 && rule.endsWith(')')) {
      joined.push(bytes(open.join(' ')));
      open = null;
    }
  }
  return open === null ? joined : { unclosed: open[0] as Bytes };
};

/** Whether the client is subscribed to a channel that it may not use any more. */
export const hasForbiddenSubscription = ({ subscriptions }: Client, patterns: readonly Bytes[]): boolean =>
  subscriptions !== null &&
  ([...subscriptions.channel, ...subscriptions.shard].some((channel) => !isChannelAllowed(patterns, channel, false)) ||
    [...subscriptions.pattern].some((pattern) => !isChannelAllowed(patterns, pattern, true)));

/** Returns the channel patterns that a user keeps after its rules change, or null if it lost none. */
export const channelsLeft = (before: User, after: User): readonly Bytes[] | null => {
  if (after.selectors.some(({ allChannels }) => allChannels)) return null;
  const left = after.selectors.flatMap(({ channels }) => channels);
  const isSubset = before.selectors.every(
    ({ allChannels, channels }) => !allChannels && channels.every((pattern) => left.includes(pattern)),
  );
  return isSubset ? null : left;
};

/**
 * Creates a user from a configuration file's `user` line, or returns an error message. `words` starts with the name.
 */
export const userOfLine = (acl: Acl, words: readonly Bytes[]): User | string => {
  const [name = bytes(''), ...rules] = words;
  if (hasSpaces(name)) return 'Spaces not allowed in ACL usernames';
  const joined = joinSelectors(rules);
  if ('unclosed' in joined) return `Unmatched parenthesis in acl selector starting at '${joined.unclosed}'.`;
  const user = acl.make(name, name === DEFAULT_USER ? [bytes('reset'), ...joined] : joined);
  if (user instanceof User) return user;
  if (user.reason === UNKNOWN_COMMAND)
    return `Error loading ACL rule '${user.rule}' for the user named '${name}': ${user.reason}`;
  return `Error in user declaration '${user.rule}': ${user.reason}`;
};
