/** Prints the lines of a sweep on standard error, where they cannot damage a test runner's JSON or TAP output. */

const PROGRESS_MS = 5000;

export const printLine = (line: string, source: string = 'sim.everyFault'): void =>
  void process.stderr.write(`${source}: ${line}\n`);

/** Test runners give their workers pipes, and tell them through these variables that the user has a terminal. */
const hasTerminal = ({ env, stderr }: NodeJS.Process): boolean =>
  stderr.isTTY || Boolean(env['FORCE_TTY']) || (env['FORCE_COLOR'] === '1' && env['CI'] === undefined);

/** Returns a function that prints a line every few seconds of real time, if the user has a terminal. */
export const progressPrinter = (nowMs: () => number): ((line: string) => void) => {
  let shownAt = nowMs();
  return (line) => {
    if (nowMs() - shownAt < PROGRESS_MS || !hasTerminal(process)) return;
    shownAt = nowMs();
    printLine(line);
  };
};
