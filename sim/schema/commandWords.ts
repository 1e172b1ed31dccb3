/**
 * The words of a command that a plan sends: text, or `{idOf}` for the node ID that a process of a cluster has when it
 * is sent.
 */
import type { CommandWord, NodeIdOf } from '../scenario.ts';

export const isNodeIdOf = (word: unknown): word is NodeIdOf =>
  typeof word === 'object' && word !== null && !Array.isArray(word) && typeof (word as NodeIdOf).idOf === 'string';

/** For people. */
const wordText = (word: CommandWord): string => (typeof word === 'string' ? word : `ID(${word.idOf})`);

/** The command in `with.argv`, for people; empty if there is none. */
export const commandText = (argv: unknown): string =>
  Array.isArray(argv) ? (argv as readonly CommandWord[]).map(wordText).join(' ') : '';

/** The command as it is sent; null: one of its processes has no node ID, or nobody has the role. */
export const wordsToSend = (
  argv: readonly CommandWord[],
  idOf: (target: string) => string | null,
): readonly string[] | null => {
  const words = argv.map((word) => (typeof word === 'string' ? word : idOf(word.idOf)));
  return words.every((word) => word !== null) ? words : null;
};
