/**
 * The maximum length of an opened file, in characters. It is apart from `source.ts`, so that the page can check it without
 * loading the readers of files.
 */
export const SOURCE_LENGTH_MAX = 268_435_456;
