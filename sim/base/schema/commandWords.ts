/**
 * The arguments of a command in a plan. Each is text, or `{idOf}` for a process's cluster node ID at the time of
 * sending.
 */

/**
 * A command argument that is replaced with a process's cluster node ID when the command is sent. The process is given
 * by name or role.
 */
export interface NodeIdOf {
  readonly idOf: string;
}

export type CommandWord = string | NodeIdOf;

export const isNodeIdOf = (word: unknown): word is NodeIdOf =>
  typeof word === 'object' && word !== null && !Array.isArray(word) && typeof (word as NodeIdOf).idOf === 'string';

/** Formats a command argument for display. */
const argumentText = (word: CommandWord): string => (typeof word === 'string' ? word : `ID(${word.idOf})`);

/** Formats the command in a plan step's `with.argv` for display. Returns '' if there is none. */
export const commandText = (argv: unknown): string =>
  Array.isArray(argv) ? (argv as readonly CommandWord[]).map(argumentText).join(' ') : '';

/** Replaces each `{idOf}` argument with its node ID. Returns null if a target matches no process or has no node ID. */
export const resolveArgv = (
  argv: readonly CommandWord[],
  idOf: (target: string) => string | null,
): readonly string[] | null => {
  const words = argv.map((word) => (typeof word === 'string' ? word : idOf(word.idOf)));
  return words.every((word) => word !== null) ? words : null;
};
