/** Everything that is wrong with a scenario, each with its place, so that its author hears of all of it at once. */
import { ScenarioError } from '../../engine/core/errors.ts';
import { type Sentence, said } from '../../engine/core/said.ts';

/** Further ones are only counted: a file may have a million wrong entries. */
const TOLD_MAX = 20;

/** An error that tells of several problems. Its message has them on one line. */
class ScenarioErrors extends ScenarioError {
  readonly problems: readonly Sentence[];

  constructor(problems: readonly Sentence[]) {
    super(problems.reduce((before, next) => said`${before}; ${next}`));
    this.problems = problems;
  }
}

const errorOf = (problems: readonly Sentence[]): ScenarioError =>
  problems.length === 1 ? new ScenarioError(problems[0] as Sentence) : new ScenarioErrors(problems);

/** Each thing that an error tells. */
export const problemsOf = (error: ScenarioError): readonly Sentence[] =>
  error instanceof ScenarioErrors ? error.problems : [error.said];

/** The same error, with the name of the file in front of everything that it tells. */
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
  /** How many there are. */
  count = 0;
  private readonly told: Sentence[] = [];

  /** `path`: the place in the scenario, as `plan[3].when.atMs`. */
  add(path: string, what: Sentence): void {
    this.tell(said`${path === '' ? '(top)' : path}: ${what}`);
  }

  /** Keeps what `check` throws. */
  during(check: () => void): void {
    try {
      check();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      for (const problem of problemsOf(error)) this.tell(problem);
    }
  }

  /** Throws one error for all of them, if there are any. */
  throwAll(): void {
    const untold = this.count - this.told.length;
    if (this.count > 0)
      throw errorOf(untold === 0 ? this.told : [...this.told, said`and ${untold} more {0|problem|problems}`]);
  }

  private tell(problem: Sentence): void {
    this.count++;
    if (this.told.length < TOLD_MAX) this.told.push(problem);
  }
}
