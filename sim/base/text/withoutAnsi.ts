/** Removes terminal escape sequences from text that a user's code produced. Source: ECMA-48. */

/** Control sequences (colours, cursor movement), terminated control strings (links, titles), and short escapes. */
const ESCAPES = /(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]|\x1b[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b[ -/]*[0-~]/g;

export const withoutAnsi = (text: string): string => text.replace(ESCAPES, '');
