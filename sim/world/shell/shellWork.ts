/**
 * Limits the cost of interpreting a script: the number of steps, and the amount of text.
 *
 * Invariant: all text that the interpreter scans or creates counts towards a limit, so no script can run forever
 * without waiting.
 */
import { said } from '../../../engine/core/said.ts';
import { ShellProblem } from './shellSyntax.ts';

const STEPS_MAX = 20_000;
const TEXT_MAX = 1_000_000;
/** Scanning this many characters costs as much as running one command. */
const CHARACTERS_OF_STEP = 1000;

export class ShellWork {
  /** The line number of the command that is being interpreted. */
  line = 1;
  private steps = 0;
  private length = 0;

  /** Resets the counters after the script has waited. The limits apply to the work between two waits. */
  reset(): void {
    this.steps = 0;
    this.length = 0;
  }

  /** Counts one command towards the script's step limit. Throws `ShellProblem` if the limit is exceeded. */
  step(): void {
    this.chargeScan(CHARACTERS_OF_STEP);
  }

  chargeScan(characters: number): void {
    this.steps += characters / CHARACTERS_OF_STEP;
    if (this.steps > STEPS_MAX)
      throw new ShellProblem(
        said`has not started a server after ${STEPS_MAX} steps, so the importer cannot interpret it; specify the server command directly`,
        this.line,
      );
  }

  /** Counts new text, such as a variable's value or a command's output, towards the script's size limit. */
  chargeText(characters: number): void {
    this.length += characters;
    this.checkSize(this.length);
  }

  /** Checks the size of a file or another stored text against the limit. */
  checkSize(characters: number): void {
    if (characters > TEXT_MAX)
      throw new ShellProblem(
        said`produces more than ${TEXT_MAX} characters of text, so the importer cannot interpret it; specify the server command directly`,
        this.line,
      );
  }
}
