/** Recognises the programs of the Redis and Valkey images, by name or path. */
export const SERVER_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis(?:-stack)?|valkey)-(?:server|sentinel)$/;
export const SENTINEL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-sentinel$/;
export const TOOL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-cli$/;

/**
 * Prepends the server's name, as an image's entrypoint does, if the command is empty or begins with an option or
 * `.conf`.
 */
export const withServerProgram = (argv: readonly string[], program: string): readonly string[] => {
  const [first = ''] = argv;
  return argv.length === 0 || first.startsWith('-') || first.endsWith('.conf') ? [program, ...argv] : argv;
};
