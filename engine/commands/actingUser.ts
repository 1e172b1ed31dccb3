/** The part of a client's ACL user that commands need. Users are implemented in `server/access/aclUser.ts`. */
import type { Bytes } from '../core/bytes.ts';

/** A key in a request, with its flags as reported by COMMAND GETKEYSANDFLAGS. */
export interface FlaggedKey {
  readonly key: Bytes;
  readonly flags: readonly string[];
}

/** A command whose permissions are being checked. */
export interface RequestedCommand {
  readonly name: string;
  readonly argv: readonly Bytes[];
  /** Whether the command is always allowed. */
  readonly isFree: boolean;
  keys(): readonly FlaggedKey[];
}

export interface ActingUser {
  readonly name: Bytes;
  /** Whether the user has no restrictions. */
  readonly isUnrestricted: boolean;
  /** Returns whether the command may run with permissions that include reading all keys. */
  mayReadEveryKey(command: RequestedCommand): boolean;
}
