/** Names a call of `simulate` in a way that stays the same from one run of its test to the next. */
import { realProcess } from '../../internals/process.ts';
import { callPath } from '../../errors/callPath.ts';
import { callerFile } from '../../errors/callSites.ts';
import type { RunnerTests } from './testContext.ts';

export interface TestName {
  readonly file: string;
  /** The titles of the test's suites, and then its own. Empty if the runner is unknown. */
  readonly titles: readonly string[];
  /** What tells the call from others with the same file and titles. */
  readonly variant: string;
}

const FRAMES_MAX = 50;

/** How many calls each name has had. Tests may share their titles, and one test may call `simulate` many times. */
const counts = new Map<string, number>();

/** Call it once for each call of `simulate`, while the test is on the stack. */
export const nameCall = (tests: RunnerTests, test: object | undefined): TestName => {
  const known = test === undefined ? undefined : tests.describe(test);
  const [script = '', ...args] = realProcess.argv.slice(1);
  const [file, titles] = [known?.file ?? callerFile(nameCall, FRAMES_MAX) ?? script, known?.titles ?? []];
  // A script counts as one test. In an unknown runner, only their source lines tell tests apart.
  const place = known ? (known.project ?? '') : (file === script ? args : callPath(new Error())).join();
  const key = JSON.stringify([file, titles, place, test && tests.attempt(test)]);
  counts.set(key, (counts.get(key) ?? 0) + 1);
  return { file, titles, variant: `${place} ${counts.get(key)}` };
};
