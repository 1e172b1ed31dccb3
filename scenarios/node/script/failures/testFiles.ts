/**
 * The files that one call of `simulate` saves. They are named after its test, as in
 * `order-takes-one-item-3fa2c1d8-seed-1-fault-2.json`.
 *
 * Invariant: only the hash in a name says whose file it is, and a test removes no file with another hash.
 */
import { createHash } from 'node:crypto';
import { readdirSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathFrom, shownPath } from '../../io/files.ts';
import { writeTextFile } from '../../io/outputs.ts';
import { makeDirectory } from '../../io/files.ts';
import type { TestName } from '../testRunner/testName.ts';
import type { FileSubject } from '../repeat/runSelection.ts';

/** With up to three bytes for a letter, a name stays below the 255 bytes that file systems allow. */
const LETTERS_MAX = 60;
const HASH_LENGTH = 8;
const SUFFIX = /-([\da-f]{8})-seed-(\d+)(?:-fault-(\d+))?(?:-(shard-\d+-of-\d+))?\.(json|txt)$/;

const slugOf = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+|[^\0-\uffff]+/gu, '-')
    .slice(0, LETTERS_MAX)
    .replace(/^-+|-+$/g, '');

export class TestFiles {
  readonly directory: string;
  /** The length of all that has been written. */
  written = 0;
  private readonly name: TestName;
  private readonly hash: string;

  constructor(directory: string, name: TestName) {
    const identity = JSON.stringify([pathFrom(directory, name.file), name.titles, name.variant]);
    this.directory = directory;
    this.name = name;
    this.hash = createHash('sha256').update(identity).digest('hex').slice(0, HASH_LENGTH);
  }

  /** The name of the test, for people. */
  get title(): string {
    return this.name.titles.join(' > ') || basename(this.name.file);
  }

  /** Removes what the test has saved earlier, for the runs that are about to be repeated. */
  remove(isRepeated: (file: FileSubject) => boolean): void {
    const attempt = <Result>(call: () => Result): Result | undefined => {
      try {
        return call();
      } catch {
        // A directory that is missing or read-only matters only when a failure is saved, which then says so.
        return undefined;
      }
    };
    for (const file of attempt(() => readdirSync(this.directory)) ?? []) {
      const [, hash, seed, fault, part, extension] = SUFFIX.exec(file) ?? [];
      const run = { seed: Number(seed), ...(fault && { fault: Number(fault) }) };
      if (hash === this.hash && isRepeated({ ...run, part, extension: extension as FileSubject['extension'] }))
        attempt(() => unlinkSync(join(this.directory, file)));
    }
  }

  /** Writes a file of the run, and returns its path. `redact` is applied to the title. Throws `ScenarioError`. */
  write({ seed, fault, part, extension }: FileSubject, text: string, redact: (title: string) => string): string {
    const words = `${basename(this.name.file).split('.', 1).join()} ${redact(this.name.titles.at(-1) ?? '')}`;
    const run = `seed-${seed}${fault === undefined ? '' : `-fault-${fault}`}${part === undefined ? '' : `-${part}`}`;
    const file = join(this.directory, `${slugOf(words) || 'test'}-${this.hash}-${run}.${extension}`);
    makeDirectory(this.directory);
    writeTextFile(file, text);
    this.written += text.length;
    return shownPath(file);
  }
}
