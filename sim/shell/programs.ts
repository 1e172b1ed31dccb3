/** Programs of Redis and Valkey in their images, by name or path. */
export const SERVER_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis(?:-stack)?|valkey)-(?:server|sentinel)$/;
export const SENTINEL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-sentinel$/;
export const TOOL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-cli$/;

/** An image's entrypoint adds the server's name if the command begins with an option or a configuration file. */
export const prefixed = (words: readonly string[], program: string): readonly string[] => {
  const [first = ''] = words;
  return words.length === 0 || first.startsWith('-') || first.endsWith('.conf') ? [program, ...words] : words;
};
