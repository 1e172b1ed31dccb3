/** A word of a printed command, as a shell takes it. */
export const quoteArgument = (argument: string): string =>
  /^[\w./:-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", "'\\''")}'`;
