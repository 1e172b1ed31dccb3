/** Returns the environment without this project's `npm_*` variables, for running npm in another project. */
export const outsideNpm = (): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^npm_(?!config_(?:registry|cache|userconfig)$)/i.test(name)),
  );
