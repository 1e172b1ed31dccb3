/** Copies substrings, because a slice keeps its whole parent string in memory. */

/** Returns a copy that does not retain its parent string. Slicing a concatenation forces the runtime to copy it. */
export const copyString = (text: string): string => ` ${text}`.slice(1);
