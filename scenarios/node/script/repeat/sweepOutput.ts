/** Prints the lines of a sweep on standard error, where they cannot damage a test runner's JSON or TAP output. */
import { MS_PER_MINUTE, MS_PER_SECOND } from '../../../../engine/core/units.ts';

const TERMINAL_EVERY_MS = 5000;
const LOG_EVERY_MS = 30_000;
const MINUTES_FROM_MS = 100_000;

export const printLine = (line: string, source: string = 'sim.everyFault'): void =>
  void process.stderr.write(`${source}: ${line}\n`);

/** Test runners give their workers pipes, and tell them through these variables that the user has a terminal. */
const hasTerminal = ({ env, stderr }: NodeJS.Process): boolean =>
  stderr.isTTY || Boolean(env['FORCE_TTY']) || (env['FORCE_COLOR'] === '1' && env['CI'] === undefined);

const leftText = (ms: number): string =>
  ms < MINUTES_FROM_MS ? `${Math.ceil(ms / MS_PER_SECOND)} s` : `${Math.round(ms / MS_PER_MINUTE)} min`;

/**
 * Returns a function to call before each run, with the number of runs that are left. Now and then, it prints the line with
 * the real time that those will take, judging by the earlier ones.
 */
export const progressPrinter = (nowMs: () => number): ((line: string, left: number) => void) => {
  let [shownAt, firstAt, done] = [nowMs(), 0, -1];
  return (line, left) => {
    if (++done === 0) firstAt = nowMs();
    if (nowMs() - shownAt < (hasTerminal(process) ? TERMINAL_EVERY_MS : LOG_EVERY_MS)) return;
    shownAt = nowMs();
    printLine(done === 0 ? line : `${line}; about ${leftText(((shownAt - firstAt) / done) * left)} left`);
  };
};
