/** Builds the command lines that Faultline prints or writes for the user to run. */

/**
 * The command that runs Faultline, which is installed locally and is not on the npm registry. `--no` protects users who
 * have not installed it: plain `npx` would fetch and run any registry package named `faultline`, and would not even ask
 * if there is no terminal.
 */
export const FAULTLINE: string = 'npx --no -- faultline';

/** Matches a Windows path. Within double quotes, it means the same to cmd.exe, PowerShell and sh. */
const WINDOWS_PATH = /^[\w .:-]*(?:\\[\w .-]+)+$/;

/** Quotes a command-line argument for a shell, if necessary. */
export const quoteArgument = (argument: string): string => {
  if (/^[\w./:-]+$/.test(argument)) return argument;
  return WINDOWS_PATH.test(argument) ? `"${argument}"` : `'${argument.replaceAll("'", "'\\''")}'`;
};
