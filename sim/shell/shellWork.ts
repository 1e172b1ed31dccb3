/**
 * What it may cost to follow a script: steps, and characters of text.
 *
 * Always holds: whoever looks through a text says so while doing it, and whoever makes one before it is there. So every
 * script comes to an end, or waits.
 */
import { said } from '../../engine/core/said.ts';
import { ShellProblem } from './shellSyntax.ts';

const STEPS_MAX = 20_000;
const TEXT_MAX = 1_000_000;
/** So many characters that are looked at are as much work as a command. */
const CHARACTERS_OF_STEP = 1000;

export class ShellWork {
  /** Of the command that is being followed. */
  line = 1;
  private steps = 0;
  private length = 0;

  /** The script has waited. The limits apply to the work between two waits. */
  rested(): void {
    this.steps = 0;
    this.length = 0;
  }

  /** A command is followed. Throws `ShellProblem`, as the others do. */
  step(): void {
    this.looked(CHARACTERS_OF_STEP);
  }

  looked(characters: number): void {
    this.steps += characters / CHARACTERS_OF_STEP;
    if (this.steps > STEPS_MAX)
      throw new ShellProblem(
        said`has not started a server after ${STEPS_MAX} steps, so the importer cannot interpret it; specify the server command directly`,
        this.line,
      );
  }

  /** A text is made, for a variable or for who reads it. */
  made(characters: number): void {
    this.length += characters;
    this.kept(this.length);
  }

  /** A file has that many from now on. */
  kept(characters: number): void {
    if (characters > TEXT_MAX)
      throw new ShellProblem(
        said`produces more than ${TEXT_MAX} characters of text, so the importer cannot interpret it; specify the server command directly`,
        this.line,
      );
  }
}
