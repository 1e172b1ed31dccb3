/**
 * A numbered index of all commands that ACL rules can name, with their categories and subcommands. Servers use the
 * complete list of redis-server 7.0, including unimplemented commands, so that rules mean the same as in Redis.
 *
 * Invariant: a command's number is its index in `commands`; subcommands come after their container.
 * Source: acl.c and commands.def of Redis 7.0, for behaviour.
 */
import type { Bytes } from '../../core/bytes.ts';
import { bytes, lower } from '../../core/bytes.ts';

/** The ACL categories in the order of ACL CAT. If several describe a user equally well, the first is used. */
export const CATEGORIES: readonly string[] = [
  'keyspace',
  'read',
  'write',
  'set',
  'sortedset',
  'list',
  'hash',
  'string',
  'bitmap',
  'hyperloglog',
  'geo',
  'stream',
  'pubsub',
  'admin',
  'fast',
  'slow',
  'blocking',
  'dangerous',
  'connection',
  'transaction',
  'scripting',
];

export interface AclCommand {
  readonly id: number;
  /** The command name. Subcommands have the form `config|get`. */
  readonly name: Bytes;
  readonly categories: readonly string[];
  readonly isSubcommand: boolean;
  /** The numbers of the command's subcommands. */
  readonly subcommands: readonly number[];
}

interface GrowingCommand extends AclCommand {
  readonly subcommands: number[];
}

export class AclCommandIndex {
  readonly commands: readonly AclCommand[];
  private readonly byName: ReadonlyMap<string, AclCommand>;
  private readonly byCategory: ReadonlyMap<string, readonly number[]>;

  /** Reads command names and categories from the lines of command metadata in `facts`. */
  constructor(facts: readonly string[]) {
    const commands: GrowingCommand[] = [];
    const byName = new Map<string, GrowingCommand>();
    const byCategory = new Map<string, number[]>(CATEGORIES.map((category) => [category, []]));
    for (const fact of [...facts].sort()) {
      const [name = '', words = ''] = fact.split(';');
      const categories = words.split(' ').filter((word) => word !== '');
      const id = commands.length;
      const bar = name.indexOf('|');
      const command = { id, name: bytes(name), categories, isSubcommand: bar >= 0, subcommands: [] };
      commands.push(command);
      byName.set(name, command);
      if (bar >= 0) byName.get(name.slice(0, bar))?.subcommands.push(id);
      for (const category of categories) byCategory.get(category)?.push(id);
    }
    this.commands = commands;
    this.byName = byName;
    this.byCategory = byCategory;
  }

  /** Finds a command by case-insensitive name. Subcommands have the form `config|get`. */
  find(name: string): AclCommand | undefined {
    return this.byName.get(lower(bytes(name)));
  }

  /** Returns the numbers of the commands in a category, including subcommands, or `null` for an unknown category. */
  category(name: string): readonly number[] | null {
    return this.byCategory.get(lower(bytes(name))) ?? null;
  }
}
