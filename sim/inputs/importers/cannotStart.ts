/**
 * Errors for deployments whose files were parsed, but whose real server, image or start script would exit.
 * `faultline check` reports such an error as a result. Any other `ScenarioError` means that the input cannot be read.
 *
 * Throw `cannotStart(place, mainFile, { why, output, fix })`, or `reader.cannotStart(place, { why, output, fix })`, and
 * only if the real program is known to exit. Throw a plain error for an importer limit or a file that was not passed.
 */
import { type Sentence, said } from '../../../engine/core/said.ts';
import { type SourceLocation, asLine, locatedError } from './sourceLocation.ts';
import { ImportError } from './warnings.ts';

/** The reason why a program exits at start-up, and the fix. */
export interface StartupExit {
  /** The description of the problem. It is printed after `file:line: key:`, like any other error message. */
  readonly why: Sentence;
  /** The program's error output, verbatim. Absent if the program prints none or the output is unknown. */
  readonly output?: Sentence | undefined;
  /** The suggested fix, as a lower-case instruction. */
  readonly fix: Sentence;
}

/** A start-up exit with its location in the user's files. `why` begins with that location. */
export interface StartFailure extends StartupExit {
  readonly file: string;
  readonly line: number;
}

/** Thrown for a deployment that cannot start. */
export class CannotStartError extends ImportError {
  readonly failure: StartFailure;

  constructor(failure: StartFailure, warnings: readonly Sentence[] = []) {
    const { why, output, fix } = failure;
    super(said`${output === undefined ? why : said`${why}: ${output}`} (fix: ${fix})`, warnings);
    this.failure = failure;
  }

  override reworded(reword: (sentence: Sentence) => Sentence, warnings: readonly Sentence[]): CannotStartError {
    const { why, output, fix } = this.failure;
    return new CannotStartError(
      { ...this.failure, why: reword(why), output: output === undefined ? output : reword(output), fix: reword(fix) },
      warnings.map(reword),
    );
  }
}

/** Creates the error for a deployment that cannot start. `mainFile` is used if the location has no file name. */
export const cannotStart = (
  place: SourceLocation,
  mainFile: string,
  { why, output, fix }: StartupExit,
): CannotStartError => {
  const { file = mainFile, line } = place.writtenBy?.at ?? place;
  return new CannotStartError({
    file,
    line,
    why: locatedError(place, mainFile, why).said,
    output: output === undefined ? output : asLine(output),
    fix: asLine(fix),
  });
};

/** Why a deployment cannot start. */
export interface CannotStart {
  /** The file that has the defect. */
  readonly file: string;
  /** The line of the defect in `file`. */
  readonly line: number;
  /** The error that the server, image or script prints, or `null` if none is known. */
  readonly error: string | null;
  /** The suggested fix. */
  readonly fix: string;
}

/**
 * Converts a `CannotStartError` to a plain error. Use it when the real program may start after all, for example because
 * of a file or variable that the importer cannot see.
 */
export const asPlainImportError = ({ failure: { why, output }, warnings }: CannotStartError): ImportError =>
  new ImportError(output === undefined ? why : said`${why}: ${output}`, warnings);
