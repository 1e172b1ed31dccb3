/**
 * Records a test's calls of `sim` methods, for the timeline of a saved run. Stacks are formatted and source files are
 * read only if the test fails.
 *
 * Invariant: a saved step never contains a secret of the run, or a password literal from the test's source.
 */
import { readFileSync } from 'node:fs';
import { passwordsInText } from '../../../../sim/inputs/importers/secrets/findSecrets.ts';
import type { Redactor } from '../../../../sim/model/secrets/redactor.ts';
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';
import type { SavedTest, TestStep } from '../../../../sim/model/results/testActions.ts';
import { userFrames } from '../../runtime/userFrames.ts';
import { BODY_MACHINE } from './tasks.ts';
import { startOf } from '../../../../sim/base/text/bytesText.ts';

/**
 * The maximum number of `sim` calls of each kind that are kept for the timeline. The limit is per kind, so that many
 * `sleep` calls cannot push out a fault.
 */
const STEPS_OF_KIND_MAX = 50;
const CODE_LENGTH_MAX = 200;
const TEXT_LENGTH_MAX = 1000;
const FRAME_LOCATION = /^(?:.+? \((.+):(\d+):\d+\)|(.+):(\d+):\d+)$/;
/** Matches secrets in source code, such as `password: 'x'`, `const API_TOKEN = "x"`, SQL's `PASSWORD 'x'` or `.auth('user', 'x')`. */
const LITERAL_SECRET =
  /(?:(?:pass(?:word|wd|phrase)?|pwd|secret|token|api_?key)['"]?(?::\s*string)?\s*(?:[:=]|\?\?|\|\|)|\bpassword(?=\s)|\.auth\((?:[^,()\n]{1,100},)?)\s*(['"`])(.{1,400}?)\1/gi;

interface Call {
  readonly number: number;
  readonly machine: string;
  readonly from: number;
  to: number | null;
  readonly text: string;
  /** An error whose stack leads to the test's code. */
  readonly origin: unknown;
}

export class TestSteps {
  private readonly calls: Map<string, Call[]> = new Map();
  private readonly files: Map<string, readonly string[]> = new Map();
  private readonly now: () => number;
  private readonly redactor: Redactor;
  private count = 0;

  constructor(now: () => number, redactor: Redactor) {
    this.now = now;
    this.redactor = redactor;
  }

  /** Records the start of a step and returns a function that ends it. The first word of `text` is the kind of step. */
  begin(machine: string, text: string, origin: Error): () => void {
    const call: Call = { number: this.count++, machine, from: this.now(), to: null, text, origin };
    const [kind = ''] = text.split(' ', 1);
    const calls = this.calls.get(kind) ?? [];
    if (calls.push(call) > STEPS_OF_KIND_MAX) calls.shift();
    this.calls.set(kind, calls);
    return () => {
      call.to = this.now();
    };
  }

  save(endAt: number, failure: { readonly text: string; readonly origin: unknown } | null): SavedTest {
    const calls = [...this.calls.values()].flat().sort((left, right) => left.number - right.number);
    const failed = failure && { ...failure, number: this.count, machine: BODY_MACHINE, from: endAt, to: endAt };
    // Read all source files first, since one file may reveal that a string in another is a password.
    for (const call of [...calls, failed]) this.sourceOf(call?.origin);
    const stepOf = ({ machine, from, to, text, origin }: Call): TestStep => ({
      machine,
      from,
      to: Math.min(endAt, to ?? endAt),
      text: startOf(this.redact(text), TEXT_LENGTH_MAX),
      ...this.sourceOf(origin),
    });
    return { steps: calls.map(stepOf), omitted: this.count - calls.length, ...(failed && { failure: stepOf(failed) }) };
  }

  /** Returns the innermost line of the user's code in an error's stack. */
  sourceOf(origin: unknown): Pick<TestStep, 'place' | 'code'> {
    const [frame = ''] = userFrames(origin);
    const [file, line] = FRAME_LOCATION.exec(frame)?.slice(1).filter(Boolean) ?? [];
    if (file === undefined) return {};
    const code = this.linesOf(file)[Number(line) - 1]?.trim() ?? '';
    return { place: `${file}:${line}`, ...(code !== '' && { code: startOf(this.redact(code), CODE_LENGTH_MAX) }) };
  }

  private linesOf(file: string): readonly string[] {
    const known = this.files.get(file);
    if (known !== undefined) return known;
    const source = readSource(file);
    for (const [, , secret = ''] of source.matchAll(LITERAL_SECRET)) this.redactor.add(secret);
    for (const secret of passwordsInText(source)) this.redactor.add(secret);
    const lines = source.split('\n');
    this.files.set(file, lines);
    return lines;
  }

  redact(text: string): string {
    return redactText(this.redactor, text);
  }
}

/** Removes secrets from text, including the start of a secret that an assertion library truncated with an ellipsis. */
export const redactText = (redactor: Redactor, text: string): string =>
  redactor.shortened(
    withoutAnsi(text).replace(
      LITERAL_SECRET,
      (found, quote: string, secret: string) => `${found.slice(0, -secret.length - 1)}redacted${quote}`,
    ),
  );

/** Reads a source file, or returns '' if it cannot be read. A source map may name a file that does not exist. */
const readSource = (file: string): string => {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
};
