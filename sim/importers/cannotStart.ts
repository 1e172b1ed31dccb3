/**
 * Files that were understood, and whose real server, image or start script would exit. For `check` this is a result,
 * whereas any other `ScenarioError` means that the input cannot be read.
 *
 * Throw `cannotStart(place, mainFile, { why, output, fix })`, or `reader.cannotStart(place, { why, output, fix })`, and
 * only if the real program is known to exit. A limit of an importer, or a file that was not passed, is a plain error.
 */
import { type Sentence, said } from '../../engine/core/said.ts';
import { type Place, asLine, placedError } from './placed.ts';
import { ImportError } from './warnings.ts';

/** Why a program exits at its start. */
export interface Exit {
  /** What is wrong. It follows `file:line: key:`, like the message of any other error. */
  readonly why: Sentence;
  /** The program's own error, word for word; missing if it prints none, or if that is not known. */
  readonly output?: Sentence | undefined;
  /** What to change, as an instruction in lower case. */
  readonly fix: Sentence;
}

/** An exit with its place in the user's files. `why` begins with that place. */
export interface StartFailure extends Exit {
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

/** `mainFile` is the file of a place that names none. */
export const cannotStart = (place: Place, mainFile: string, { why, output, fix }: Exit): CannotStartError => {
  const { file = mainFile, line } = place.writtenBy?.at ?? place;
  return new CannotStartError({
    file,
    line,
    why: placedError(place, mainFile, why).said,
    output: output === undefined ? output : asLine(output),
    fix: asLine(fix),
  });
};

/** Why a deployment cannot start. */
export interface CannotStart {
  /** The file that has the defect. */
  readonly file: string;
  /** Its line in that file. */
  readonly line: number;
  /** The error that the server, image or script prints, or `null` if none is known. */
  readonly error: string | null;
  /** What to change. */
  readonly fix: string;
}

/** The same message as a plain error, for an exit that something unknown to the importer may prevent. */
export const unproven = ({ failure: { why, output }, warnings }: CannotStartError): ImportError =>
  new ImportError(output === undefined ? why : said`${why}: ${output}`, warnings);
