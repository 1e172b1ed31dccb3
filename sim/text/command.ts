/** The commands that Faultline prints or writes for someone to run. */

/**
 * The package is a project's own, and not on the npm registry. Where it is not installed, plain `npx` would fetch and
 * run whatever has that name there, without asking if there is no terminal.
 */
export const FAULTLINE: string = 'npx --no -- faultline';

const UNGUARDED = 'npx faultline';

/** A command as the library's results have always had it, for a project in which the package is installed. */
export const unguarded = (command: string): string => command.replace(FAULTLINE, UNGUARDED);

/** Such a command, to be printed. */
export const guarded = (command: string): string => command.replace(UNGUARDED, FAULTLINE);

/** A path of Windows. Within double quotes, it means the same to cmd.exe, PowerShell and sh. */
const WINDOWS_PATH = /^[\w .:-]*(?:\\[\w .-]+)+$/;

/** A word of a command, as a shell takes it. */
export const quoteArgument = (argument: string): string => {
  if (/^[\w./:-]+$/.test(argument)) return argument;
  return WINDOWS_PATH.test(argument) ? `"${argument}"` : `'${argument.replaceAll("'", "'\\''")}'`;
};
