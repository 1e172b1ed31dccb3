/**
 * An ACL selector: a set of permissions for commands, keys and channels. Each user has a root selector, and may have
 * more in parentheses. A request is allowed if a single selector allows its command, keys and channels.
 *
 * Invariant: if `isUnrestricted` is true, every check succeeds.
 * Source: acl.c of Redis 7.0 (ACLSetSelector, ACLSelectorCheckCmd, ACLSelectorCheckKey), for behaviour.
 */
import { type Bytes, bytes, lower, slice } from '../../core/bytes.ts';
import type { FlaggedKey, RequestedCommand } from '../../commands/actingUser.ts';
import { globMatch } from '../../commands/glob.ts';
import type { AclCommand, AclCommandIndex } from './aclCommandIndex.ts';
import { describeCommands } from './aclDescription.ts';

/** The context that ACL rules can refer to. */
export interface AclContext {
  /**
   * Returns the known commands. Computed lazily, because it is needed only if a rule names individual commands or
   * categories.
   */
  universe(): AclCommandIndex;
  /** Whether a new selector allows all channels (`acl-pubsub-default`). */
  readonly allowsAllChannels: boolean;
}

export type DenialReason = 'command' | 'key' | 'channel';

export interface Denial {
  readonly reason: DenialReason;
  /** The index of the denied key or channel. */
  readonly ordinal: number;
  /** The name of the denied command, key or channel. */
  readonly object: Bytes;
}

export const UNKNOWN_COMMAND = 'Unknown command or category name in ACL';
export const RULE_SYNTAX = 'Syntax error';
const PATTERN_BEHIND_ALL_KEYS =
  "Adding a pattern after the * pattern (or the 'allkeys' flag) is not valid and does not have any effect. " +
  "Try 'resetkeys' to start with an empty list of patterns";
const PATTERN_BEHIND_ALL_CHANNELS =
  "Adding a pattern after the * pattern (or the 'allchannels' flag) is not valid and does not have any " +
  "effect. Try 'resetchannels' to start with an empty list of channels";
const FIRST_ARGUMENT_OF_SUBCOMMAND = 'Allowing first-arg of a subcommand is not supported';

interface KeyPattern {
  readonly pattern: Bytes;
  reads: boolean;
  writes: boolean;
}

/** For each Pub/Sub command: whether it takes patterns, and whether only its first argument is a channel. */
const CHANNELS: Readonly<Partial<Record<string, { readonly isPattern: boolean; readonly isOne: boolean }>>> = {
  subscribe: { isPattern: false, isOne: false },
  ssubscribe: { isPattern: false, isOne: false },
  psubscribe: { isPattern: true, isOne: false },
  publish: { isPattern: false, isOne: true },
  spublish: { isPattern: false, isOne: true },
};

const WRITING_FLAGS: readonly string[] = ['insert', 'delete', 'update'];

export const hasSpaces = (text: string): boolean => /[\t-\r \0]/.test(text);

export class Selector {
  allKeys = false;
  allChannels: boolean;
  /** Allowed commands, by number. `null` means all or none, depending on `future`. */
  private allowed: Uint8Array | null = null;
  /** Whether the rules start by allowing all commands, including those of future versions. */
  private allowsFutureCommands = false;
  private keys: KeyPattern[] = [];
  private channelPatterns: Bytes[] = [];
  /** For each command that is otherwise denied, the first arguments with which it is allowed. */
  private firstArguments: Map<number, Bytes[]> = new Map();

  constructor({ allowsAllChannels }: Pick<AclContext, 'allowsAllChannels'>) {
    this.allChannels = allowsAllChannels;
  }

  get isUnrestricted(): boolean {
    return this.allKeys && this.allChannels && this.allowed === null && this.allowsFutureCommands;
  }

  get channels(): readonly Bytes[] {
    return this.channelPatterns;
  }

  copy(): Selector {
    const other = new Selector({ allowsAllChannels: this.allChannels });
    other.allKeys = this.allKeys;
    other.allowed = this.allowed?.slice() ?? null;
    other.allowsFutureCommands = this.allowsFutureCommands;
    other.keys = this.keys.map((pattern) => ({ ...pattern }));
    other.channelPatterns = [...this.channelPatterns];
    other.firstArguments = new Map([...this.firstArguments].map(([id, words]) => [id, [...words]]));
    return other;
  }

  /** Applies a rule. Returns `null` on success, or the reason why it is invalid. */
  apply(rule: Bytes, context: AclContext): string | null {
    switch (lower(rule) as string) {
      case 'allkeys':
      case '~*':
        this.setKeys(true);
        return null;
      case 'resetkeys':
        this.setKeys(false);
        return null;
      case 'allchannels':
      case '&*':
        this.setChannels(true);
        return null;
      case 'resetchannels':
        this.setChannels(false);
        return null;
      case 'allcommands':
      case '+@all':
        this.setAllCommands(true);
        return null;
      case 'nocommands':
      case '-@all':
        this.setAllCommands(false);
        return null;
      default:
        break;
    }
    if (/^[~%]/.test(rule)) return this.addKeyPattern(rule);
    if (rule.startsWith('&')) return this.addChannel(slice(rule, 1));
    if (!/^[+-]/.test(rule)) return RULE_SYNTAX;
    const universe = context.universe();
    if (rule.charAt(1) === '@') return this.setCategory(universe, rule.slice(2), rule.startsWith('+'));
    return rule.startsWith('+') ? this.allow(universe, rule.slice(1)) : this.deny(universe, rule.slice(1));
  }

  setAllCommands(isAllowed: boolean): void {
    this.allowed = null;
    this.allowsFutureCommands = isAllowed;
    this.firstArguments.clear();
  }

  setKeys(isAll: boolean): void {
    this.allKeys = isAll;
    this.keys = [];
  }

  setChannels(isAll: boolean): void {
    this.allChannels = isAll;
    this.channelPatterns = [];
  }

  /** Returns why this selector denies the request, or null if it allows it. */
  check(request: RequestedCommand, universe: () => AclCommandIndex): Denial | null {
    if (!request.isFree && !this.mayRun(request, universe))
      return { reason: 'command', ordinal: 0, object: bytes(request.name) };
    if (!this.allKeys) {
      const ordinal = request.keys().findIndex((key) => !this.mayAccessKey(key));
      if (ordinal >= 0) return { reason: 'key', ordinal, object: (request.keys()[ordinal] as FlaggedKey).key };
    }
    const channelSpec = this.allChannels ? undefined : CHANNELS[request.name];
    if (channelSpec === undefined) return null;
    const names = request.argv.slice(1, channelSpec.isOne ? 2 : undefined);
    const ordinal = names.findIndex((name) => !isChannelAllowed(this.channelPatterns, name, channelSpec.isPattern));
    return ordinal < 0 ? null : { reason: 'channel', ordinal, object: names[ordinal] as Bytes };
  }

  /** Whether the selector allows reading all keys. */
  get readsEveryKey(): boolean {
    return this.allKeys || this.keys.some(({ pattern, reads }) => pattern === '*' && reads);
  }

  /** Returns the rules as shown by ACL GETUSER and ACL LIST. */
  describe(universe: () => AclCommandIndex): {
    readonly keys: string;
    readonly channels: string;
    readonly commands: string;
  } {
    const keys = this.allKeys
      ? ['~*']
      : this.keys.map(({ pattern, reads, writes }) => `${reads && writes ? '' : reads ? '%R' : '%W'}~${pattern}`);
    const channels = this.allChannels ? ['&*'] : this.channelPatterns.map((pattern) => `&${pattern}`);
    const commands =
      this.allowed === null && this.firstArguments.size === 0
        ? this.allowsFutureCommands
          ? '+@all'
          : '-@all'
        : describeCommands(universe(), {
            allowed: this.bits(universe()),
            future: this.allowsFutureCommands,
            firstArguments: this.firstArguments,
          });
    return { keys: keys.join(' '), channels: channels.join(' '), commands };
  }

  private mayRun({ name, argv }: RequestedCommand, universe: () => AclCommandIndex): boolean {
    if (this.allowed === null && this.allowsFutureCommands) return true;
    if (this.allowed === null && this.firstArguments.size === 0) return false;
    const command = universe().find(name);
    // An unknown command is allowed only if the rules start with `+@all`.
    if (command === undefined) return this.allowsFutureCommands;
    if (this.bits(universe())[command.id] === 1) return true;
    const word = argv[1];
    return word !== undefined && (this.firstArguments.get(command.id) ?? []).some((one) => lower(one) === lower(word));
  }

  private mayAccessKey({ key, flags }: FlaggedKey): boolean {
    // Shard channels have positions like keys, but are checked as channels.
    if (flags.includes('not_key')) return true;
    const needsRead = flags.includes('access');
    const needsWrite = flags.some((flag) => WRITING_FLAGS.includes(flag));
    return this.keys.some(
      ({ pattern, reads, writes }) =>
        (reads || !needsRead) && (writes || !needsWrite) && globMatch(pattern, key, false),
    );
  }

  private bits(universe: AclCommandIndex): Uint8Array {
    return (this.allowed ??= new Uint8Array(universe.commands.length).fill(this.allowsFutureCommands ? 1 : 0));
  }

  private addKeyPattern(rule: Bytes): string | null {
    if (this.allKeys) return PATTERN_BEHIND_ALL_KEYS;
    // The syntax is `%`, then `R` and `W` at most once each, then `~` and the pattern. Without `~` the pattern is
    // empty.
    const parts = rule.startsWith('~') ? ['', 'RW', rule.slice(1)] : /^%([RrWw]{1,2})(?:~([^]*))?$/.exec(rule);
    const permissions = (parts?.[1] ?? '').toUpperCase();
    if (permissions === '' || permissions === 'RR' || permissions === 'WW') return RULE_SYNTAX;
    const pattern = bytes(parts?.[2] ?? '');
    if (hasSpaces(pattern)) return RULE_SYNTAX;
    const known = this.keys.find((candidate) => candidate.pattern === pattern);
    const reads = permissions.includes('R');
    const writes = permissions.includes('W');
    if (known === undefined) this.keys.push({ pattern, reads, writes });
    else {
      known.reads ||= reads;
      known.writes ||= writes;
    }
    return null;
  }

  private addChannel(pattern: Bytes): string | null {
    if (this.allChannels) return PATTERN_BEHIND_ALL_CHANNELS;
    if (hasSpaces(pattern)) return RULE_SYNTAX;
    if (!this.channelPatterns.includes(pattern)) this.channelPatterns.push(pattern);
    return null;
  }

  private setCategory(universe: AclCommandIndex, category: string, isAllowed: boolean): string | null {
    const ids = universe.category(category);
    if (ids === null) return UNKNOWN_COMMAND;
    for (const id of ids) this.set(universe, universe.commands[id] as AclCommand, isAllowed);
    return null;
  }

  private allow(universe: AclCommandIndex, name: string): string | null {
    const bar = name.lastIndexOf('|');
    const command = universe.find(bar < 0 ? name : name.slice(0, bar));
    if (command === undefined) return UNKNOWN_COMMAND;
    if (bar < 0) {
      this.set(universe, command, true);
      return null;
    }
    const word = bytes(name.slice(bar + 1));
    if (command.isSubcommand) return FIRST_ARGUMENT_OF_SUBCOMMAND;
    if (word === '') return RULE_SYNTAX;
    if (command.subcommands.length === 0) {
      this.addFirstArgument(universe, command, word);
      return null;
    }
    const subcommand = universe.find(name);
    if (subcommand === undefined) return UNKNOWN_COMMAND;
    this.set(universe, subcommand, true);
    return null;
  }

  private deny(universe: AclCommandIndex, name: string): string | null {
    const command = universe.find(name);
    if (command === undefined) return UNKNOWN_COMMAND;
    this.set(universe, command, false);
    return null;
  }

  /** Allows or denies a command and all its subcommands. */
  private set(universe: AclCommandIndex, command: AclCommand, isAllowed: boolean): void {
    const bits = this.bits(universe);
    for (const id of [command.id, ...command.subcommands]) {
      bits[id] = isAllowed ? 1 : 0;
      this.firstArguments.delete(id);
    }
  }

  private addFirstArgument(universe: AclCommandIndex, { id }: AclCommand, word: Bytes): void {
    this.bits(universe);
    const words = this.firstArguments.get(id) ?? [];
    this.firstArguments.set(id, words);
    if (!words.some((candidate) => lower(candidate) === lower(word))) words.push(word);
  }
}

/** Returns whether the ACL patterns allow a channel. A pattern subscription must equal one of them exactly. */
export const isChannelAllowed = (patterns: readonly Bytes[], channel: Bytes, isPattern: boolean): boolean =>
  isPattern ? patterns.includes(channel) : patterns.some((pattern) => globMatch(pattern, channel, false));
