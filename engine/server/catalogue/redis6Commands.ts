/**
 * The command table of Redis 6.2, derived from that of 7.0: without the commands and arguments that 7.0 added.
 * Source: the reply to COMMAND of Redis 6.2.6 and 7.0.15.
 */
import type { CommandRow } from '../../commands/command.ts';

/** The Redis 6.2 arities of the commands that accept more arguments in 7.0. */
const ARITIES: ReadonlyMap<string, number> = new Map([
  ['config|get', 3],
  ['config|set', 4],
  ['expire', 3],
  ['expireat', 3],
  ['pexpire', 3],
  ['pexpireat', 3],
  ['xsetid', 3],
]);

export const asInRedis6 = (rows: readonly CommandRow[]): readonly CommandRow[] =>
  rows.filter(({ since }) => since !== '7.0.0').map((row) => ({ ...row, arity: ARITIES.get(row.name) ?? row.arity }));
