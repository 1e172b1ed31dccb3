/** The start of every command that Faultline prints or writes for someone to run. */

/**
 * The package is a project's own, and not on the npm registry. Where it is not installed, plain `npx` would fetch and
 * run whatever has that name there, without asking if there is no terminal.
 */
export const FAULTLINE: string = 'npx --no -- faultline';
