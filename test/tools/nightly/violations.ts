/** The violations that nightly searches have found. Each fails every night, until it is fixed or listed as known. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** The violations that do not fail the run: the ID that the run prints, and why that violation is accepted. */
const KNOWN: Readonly<Record<string, string>> = {};

export interface Violation {
  readonly id: string;
  /** The `faultline` arguments that reproduce the violation, or null if the search saved no file. */
  readonly argv: readonly string[] | null;
}

export class Violations {
  private readonly file: string;

  constructor(file: string) {
    this.file = file;
  }

  add(found: readonly Violation[]): void {
    const byId = new Map([...this.read(), ...found].map((violation) => [violation.id, violation]));
    writeFileSync(this.file, JSON.stringify([...byId.values()], null, 2));
  }

  /** Returns the recorded violations of all nights that are not in `known`, and that `fails` still reproduces. */
  open(fails: (argv: readonly string[]) => boolean, known = KNOWN): readonly Violation[] {
    return this.read().filter(({ id, argv }) => !(id in known) && (argv === null || fails(argv)));
  }

  private read(): readonly Violation[] {
    return existsSync(this.file) ? (JSON.parse(readFileSync(this.file, 'utf8')) as readonly Violation[]) : [];
  }
}
