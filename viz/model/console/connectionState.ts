/**
 * Tracks the connection state of the web UI's console for a finished run. That console sends each command on a new
 * connection, because the user may have moved to another time in the run. It first repeats the earlier commands that
 * still apply to the connection, such as SELECT, ASKING or an open transaction.
 */
export type Commands = readonly (readonly string[])[];

/** The commands with a lasting effect on a connection, mapped to the part of its state that they set. */
const LASTING: ReadonlyMap<string, string> = new Map([
  ['select', 'database'],
  ['readonly', 'reads'],
  ['readwrite', 'reads'],
]);

/** The commands that cannot run on a fresh connection, because their result depends on the connection's history. */
const UNREPEATABLE: readonly string[] = ['watch', 'wait', 'waitaof'];

export const EARLIER_MAX = 100;

/** How far time advances after a command, so that the next command sees its effect. */
export const AFTER_COMMAND_MICROS = 5000;

const nameOf = ([name = '']: readonly string[]): string => name.toLowerCase();

export const needsOwnConnection = (argv: readonly string[]): boolean => UNREPEATABLE.includes(nameOf(argv));

const isInTransaction = (earlier: Commands): boolean => earlier.some((argv) => nameOf(argv) === 'multi');

/**
 * Returns the commands that the server executes when it receives `argv` after the commands `earlier`. Outside a
 * transaction, that is `argv` itself. Inside one, it is `earlier` for EXEC, and nothing for any other command.
 */
export const executedBy = (earlier: Commands, argv: readonly string[]): Commands =>
  isInTransaction(earlier) ? (nameOf(argv) === 'exec' ? earlier : []) : [argv];

/** Returns the commands that must be replayed before the next command, once `argv` has run. */
export const stateAfter = (earlier: Commands, argv: readonly string[], isError: boolean): Commands => {
  const name = nameOf(argv);
  if (name === 'reset' || name === 'quit') return [];
  const multi = earlier.findIndex((one) => nameOf(one) === 'multi');
  if (multi < 0 ? name === 'multi' && !isError : name !== 'exec' && name !== 'discard') return [...earlier, argv];
  const executed = multi >= 0 && (name === 'discard' || isError) ? earlier.slice(0, multi) : earlier;
  const lasting = executed.filter((one) => LASTING.has(nameOf(one)));
  if (isError || (name !== 'asking' && !LASTING.has(name))) return lasting;
  return [...lasting.filter((one) => LASTING.get(nameOf(one)) !== LASTING.get(name)), argv];
};
