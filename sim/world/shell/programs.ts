/** Recognises the programs of the Redis and Valkey images, by name or path. */
export const SERVER_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis(?:-stack)?|valkey)-(?:server|sentinel)$/;
export const SENTINEL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-sentinel$/;
export const TOOL_PROGRAM: RegExp = /^(?:\/\S*\/)?(?:redis|valkey)-cli$/;

/**
 * Prepends the server program to a container's command, as the image's entrypoint does. This applies if the command is
 * empty, or if its first word is an option or a `.conf` file.
 */
export const withServerProgram = (argv: readonly string[], program: string): readonly string[] => {
  const [first = ''] = argv;
  return argv.length === 0 || first.startsWith('-') || first.endsWith('.conf') ? [program, ...argv] : argv;
};
