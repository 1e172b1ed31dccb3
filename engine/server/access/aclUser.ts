/**
 * An ACL user: whether it is enabled, its passwords, and its selectors.
 * Source: acl.c of Redis 7.0 (ACLSetUser, ACLDescribeUser, ACLCheckAllUserCommandPerm), for behaviour.
 */
import { type Bytes, bytes, lower, slice, toHex } from '../../core/bytes.ts';
import { sha256 } from '../../core/sha.ts';
import type { ActingUser, RequestedCommand } from '../../commands/actingUser.ts';
import { splitArguments } from '../../protocol/splitArguments.ts';
import { type AclContext, type Denial, type DenialReason, RULE_SYNTAX, Selector } from './aclSelector.ts';
import type { AclCommandIndex } from './aclCommandIndex.ts';

const NO_SUCH_PASSWORD = 'The password you are trying to remove from the user does not exist';
const BAD_HASH = 'The password hash must be exactly 64 characters and contain only lowercase hexadecimal characters';

/**
 * The priority of each denial reason. If all selectors deny a command, the highest priority is reported, and the later
 * argument wins a tie.
 */
const DENIAL_PRIORITY: Readonly<Record<DenialReason, number>> = { command: 1, key: 2, channel: 3 };

export class User implements ActingUser {
  readonly name: Bytes;
  isEnabled = false;
  needsNoPassword = false;
  /** Whether RESTORE payloads are sanitised, or `null` if no rule specifies it. */
  sanitizes: boolean | null = null;
  /** Hex SHA-256 hashes of the user's passwords, in the order in which they were added. */
  hashes: readonly Bytes[] = [];
  /** The user's selectors, starting with the root selector. */
  selectors: readonly Selector[];
  isUnrestricted = false;
  private readonly universe: () => AclCommandIndex;

  constructor(name: Bytes, universe: () => AclCommandIndex, context: Pick<AclContext, 'allowsAllChannels'>) {
    this.name = name;
    this.universe = universe;
    this.selectors = [new Selector(context)];
  }

  /** Copies the permissions of another user. */
  become(other: User): void {
    this.isEnabled = other.isEnabled;
    this.needsNoPassword = other.needsNoPassword;
    this.sanitizes = other.sanitizes;
    this.hashes = [...other.hashes];
    this.selectors = other.selectors.map((selector) => selector.copy());
    this.isUnrestricted = other.isUnrestricted;
  }

  get root(): Selector {
    return this.selectors[0] as Selector;
  }

  accepts(password: Bytes): boolean {
    return this.isEnabled && (this.needsNoPassword || this.hashes.includes(hashOf(password)));
  }

  /**
   * Applies a rule. Returns `null` on success. If the rule is invalid, returns the reason and leaves the user
   * unchanged.
   */
  apply(rule: Bytes, context: AclContext): string | null {
    const problem = this.applyRule(rule, context);
    if (problem === null) this.isUnrestricted = this.selectors.some((selector) => selector.isUnrestricted);
    return problem;
  }

  /** Sets the user's only password, as `requirepass` does. An empty password means that none is required. */
  setPassword(password: Bytes): void {
    this.needsNoPassword = password === '';
    this.hashes = this.needsNoPassword ? [] : [hashOf(password)];
  }

  /** Returns why the user may not run the request, or null if any selector allows it. */
  denial(request: RequestedCommand): Denial | null {
    if (this.isUnrestricted) return null;
    let gravest: Denial | null = null;
    for (const selector of this.selectors) {
      const denial = selector.check(request, this.universe);
      if (denial === null) return null;
      if (
        gravest === null ||
        DENIAL_PRIORITY[denial.reason] > DENIAL_PRIORITY[gravest.reason] ||
        (denial.reason === gravest.reason && denial.ordinal > gravest.ordinal)
      )
        gravest = denial;
    }
    return gravest;
  }

  /** Returns whether the command may run with a selector that can read all keys. */
  mayReadEveryKey(request: RequestedCommand): boolean {
    return this.selectors.some((selector) => selector.readsEveryKey && selector.check(request, this.universe) === null);
  }

  get flags(): readonly string[] {
    return [
      this.isEnabled ? 'on' : 'off',
      ...(this.needsNoPassword ? ['nopass'] : []),
      ...(this.sanitizes === null ? [] : [this.sanitizes ? 'sanitize-payload' : 'skip-sanitize-payload']),
    ];
  }

  /** Returns the user's rules in configuration file format. */
  describe(): Bytes {
    const [root, ...others] = this.selectors.map((selector) => describeSelector(selector, this.universe));
    return bytes(
      [...this.flags, ...this.hashes.map((hash) => `#${hash}`), root, ...others.map((rules) => `(${rules})`)].join(' '),
    );
  }

  private applyRule(rule: Bytes, context: AclContext): string | null {
    switch (lower(rule) as string) {
      case '':
        return null;
      case 'on':
        this.isEnabled = true;
        return null;
      case 'off':
        this.isEnabled = false;
        return null;
      case 'nopass':
        this.setPassword(bytes(''));
        return null;
      case 'resetpass':
        this.clearPasswords();
        return null;
      case 'sanitize-payload':
        this.sanitizes = true;
        return null;
      case 'skip-sanitize-payload':
        this.sanitizes = false;
        return null;
      case 'clearselectors':
        this.selectors = [this.root];
        return null;
      case 'reset':
        this.reset(context);
        return null;
      default:
        break;
    }
    if (/^[>#]/.test(rule)) return this.addPassword(rule);
    if (/^[<!]/.test(rule)) return this.removePassword(rule);
    if (rule.startsWith('(') && rule.endsWith(')')) return this.addSelector(rule, context);
    return this.root.apply(rule, context);
  }

  private clearPasswords(): void {
    this.needsNoPassword = false;
    this.hashes = [];
  }

  private addPassword(rule: Bytes): string | null {
    const hash = hashIn(rule);
    if (hash === null) return BAD_HASH;
    if (!this.hashes.includes(hash)) this.hashes = [...this.hashes, hash];
    this.needsNoPassword = false;
    return null;
  }

  private removePassword(rule: Bytes): string | null {
    const hash = hashIn(rule);
    if (hash === null) return BAD_HASH;
    if (!this.hashes.includes(hash)) return NO_SUCH_PASSWORD;
    this.hashes = this.hashes.filter((candidate) => candidate !== hash);
    return null;
  }

  private addSelector(rule: Bytes, context: AclContext): string | null {
    const selector = new Selector(context);
    const words = splitArguments(bytes(rule.slice(1, -1)));
    if (words === null) return RULE_SYNTAX;
    for (const word of words) {
      const problem = selector.apply(word, context);
      if (problem !== null) return problem;
    }
    this.selectors = [...this.selectors, selector];
    return null;
  }

  private reset(context: AclContext): void {
    this.clearPasswords();
    this.isEnabled = false;
    this.sanitizes = true;
    this.selectors = [new Selector(context)];
  }
}

/**
 * Returns the hash in a `#` or `!` rule, or hashes the password in a `>` or `<` rule. Returns null for an invalid hash.
 */
const hashIn = (rule: Bytes): Bytes | null => {
  const word = slice(rule, 1);
  if (/^[><]/.test(rule)) return hashOf(word);
  return /^[0-9a-f]{64}$/.test(word) ? word : null;
};

const hashOf = (password: Bytes): Bytes => toHex(sha256(password));

const describeSelector = (selector: Selector, universe: () => AclCommandIndex): string => {
  const { keys, channels, commands } = selector.describe(universe);
  // `resetchannels` comes first, because new users may begin with all channels.
  const shownChannels = selector.allChannels ? channels : `resetchannels${channels === '' ? '' : ` ${channels}`}`;
  return `${keys === '' ? '' : `${keys} `}${shownChannels} ${commands}`;
};
