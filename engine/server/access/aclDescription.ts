/**
 * Describes a set of allowed commands as rules: the categories that fit best, then single commands for the differences.
 * As in Redis 7.0 the original rules are not kept, so LIST, GETUSER and configuration files show this description.
 *
 * Invariant: applying the rules in their order gives the same set again. Source: acl.c of Redis 7.0
 * (ACLDescribeSelectorCommandRules), for behaviour. Redis lists single commands in the order of a hash table, we sort
 * them by name.
 */
import type { Bytes } from '../../core/bytes.ts';
import { type AclCommand, type AclCommandIndex, CATEGORIES } from './aclCommandIndex.ts';

export interface AllowedCommands {
  /** For each command: 1 if it is allowed. */
  readonly allowed: Uint8Array;
  /** Whether the rules start from `+@all` rather than `-@all`. */
  readonly future: boolean;
  readonly firstArguments: ReadonlyMap<number, readonly Bytes[]>;
}

export const describeCommands = (
  universe: AclCommandIndex,
  { allowed, future, firstArguments }: AllowedCommands,
): string => {
  const rules = [future ? '+@all' : '-@all'];
  /** The commands allowed by the rules generated so far. */
  const described = new Uint8Array(allowed.length).fill(future ? 1 : 0);
  /** The commands still to describe: a copy of `allowed` in which each category is masked once it has a rule. */
  const left = allowed.slice();
  const wanted = future ? 0 : 1;
  const unusedCategories = new Set(CATEGORIES);
  for (;;) {
    const best = bestCategory(universe, left, unusedCategories, wanted);
    if (best === null) break;
    unusedCategories.delete(best);
    rules.push(`${future ? '-' : '+'}@${best}`);
    for (const id of universe.category(best) ?? []) {
      setWithSubcommands(universe, described, id, wanted);
      setWithSubcommands(universe, left, id, 1 - wanted);
    }
  }
  for (const { id, name } of universe.commands) {
    if (allowed[id] !== described[id]) {
      rules.push(`${allowed[id] === 1 ? '+' : '-'}${name}`);
      setWithSubcommands(universe, described, id, allowed[id] as number);
    }
    if (allowed[id] === 0) for (const word of firstArguments.get(id) ?? []) rules.push(`+${name}|${word}`);
  }
  return rules.join(' ');
};

/**
 * Returns the category with the fewest commands that differ from `wanted`, then with the most that match it. Returns
 * null if no category has a majority that matches.
 */
const bestCategory = (
  universe: AclCommandIndex,
  left: Uint8Array,
  unusedCategories: ReadonlySet<string>,
  wanted: number,
): string | null => {
  let best: string | null = null;
  let fewestWrong = Infinity;
  let mostRight = 0;
  for (const category of unusedCategories) {
    const ids = universe.category(category) ?? [];
    const right = ids.filter((id) => left[id] === wanted).length;
    const wrong = ids.length - right;
    if (right <= wrong || wrong > fewestWrong || (wrong === fewestWrong && right <= mostRight)) continue;
    best = category;
    fewestWrong = wrong;
    mostRight = right;
  }
  return best;
};

const setWithSubcommands = (universe: AclCommandIndex, bits: Uint8Array, id: number, value: number): void => {
  bits[id] = value;
  for (const subcommand of (universe.commands[id] as AclCommand).subcommands) bits[subcommand] = value;
};
