/** Collects all validation problems of a scenario with their paths, so that they are reported together. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';

/** The maximum number of problems to report. The rest are only counted: a file may have a million invalid entries. */
const REPORTED_MAX = 20;

/** An error that carries several problems. Its message lists them on one line. */
class ScenarioErrors extends ScenarioError {
  readonly problems: readonly Sentence[];

  constructor(problems: readonly Sentence[]) {
    super(problems.reduce((before, next) => said`${before}; ${next}`));
    this.problems = problems;
  }
}

const errorOf = (problems: readonly Sentence[]): ScenarioError =>
  problems.length === 1 ? new ScenarioError(problems[0] as Sentence) : new ScenarioErrors(problems);

/** Returns the individual validation messages that a `ScenarioError` contains. */
export const problemsOf = (error: ScenarioError): readonly Sentence[] =>
  error instanceof ScenarioErrors ? error.problems : [error.said];

/** Returns a copy of the error with the file name before each of its problems. */
export const inFile = (file: string, error: ScenarioError): ScenarioError =>
  errorOf(problemsOf(error).map((problem) => said`${file}: ${problem}`));

/** Calls `read`, and puts the name of the file before every problem that it throws. */
export const readingFile = <Value>(file: string, read: () => Value): Value => {
  try {
    return read();
  } catch (error) {
    throw error instanceof ScenarioError ? inFile(file, error) : error;
  }
};

export class Problems {
  /** The total number of validation errors, including those beyond the reporting limit. */
  count = 0;
  private readonly reported: Sentence[] = [];

  /** Records a problem at a path in the scenario, such as `plan[3].when.atMs`. */
  add(path: string, what: Sentence): void {
    this.record(said`${path === '' ? '(top)' : path}: ${what}`);
  }

  /** Runs `check`, and records the problems of any `ScenarioError` that it throws. */
  during(check: () => void): void {
    try {
      check();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      for (const problem of problemsOf(error)) this.record(problem);
    }
  }

  /** Throws one error with all recorded problems, if there are any. */
  throwAll(): void {
    const unreported = this.count - this.reported.length;
    if (this.count > 0)
      throw errorOf(
        unreported === 0 ? this.reported : [...this.reported, said`and ${unreported} more {0|problem|problems}`],
      );
  }

  private record(problem: Sentence): void {
    this.count++;
    if (this.reported.length < REPORTED_MAX) this.reported.push(problem);
  }
}
