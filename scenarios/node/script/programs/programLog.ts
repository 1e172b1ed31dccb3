/**
 * Keeps the last lines that the programs of `sim.start` have printed, with their times, for the actions of a failed test.
 *
 * Invariant: a line is redacted whole, after the run, and only then shortened. So a secret is found even if it was printed
 * in pieces, or before it became known.
 */
import { withoutAnsi } from '../../../../sim/base/text/withoutAnsi.ts';
import type { LoggedLine, TestAction } from '../../../../sim/model/results/testActions.ts';
import { escapeControls } from '../../io/language.ts';
import type { TestSteps } from '../body/testSteps.ts';
import { startOf } from '../../../../sim/base/text/bytesText.ts';

/** The lines that are kept of each program: its last ones, its last on standard error, and its first refusals. */
const KEPT = { last: 100, stderr: 5, refusal: 3 } as const;
const STORED_LENGTH_MAX = 10_000;
/** A long line keeps its end too, where a log in JSON has its message. */
const [HEAD_LENGTH, TAIL_LENGTH] = [140, 60];
/** Matches the rest of a printed object or stack. */
const CONTINUATION = /^(?:\s|[}\]])/;
const FRAME = /^ +at (?:.*:\d+:\d+\)?|.*<anonymous>\)?|.*\(index \d+\))(?: \{)?$/gm;
const TIMESTAMP = /\d\d:\d\d:\d\d(?:[.,]\d+)?|\b\d{13}\b/g;

interface Line {
  readonly number: number;
  readonly machine: string;
  readonly at: number;
  readonly source: LoggedLine['source'];
  text: string;
  repeats?: LoggedLine['repeats'];
}

const cut = (text: string): string => (text.length > STORED_LENGTH_MAX ? `${startOf(text, STORED_LENGTH_MAX)}…` : text);

export const withoutTimes = (text: string): string => text.replace(TIMESTAMP, '');

const shapeOf = ({ source, text }: Line): string => `${source} ${withoutTimes(text)}\n`;

/** Returns the user's line in a printed stack. Its file URL may be one that no path stands for. */
const placeOf = ({ text }: Line, steps: TestSteps): string | undefined => {
  try {
    return steps.sourceOf({ stack: withoutAnsi(text) }).place;
  } catch {
    return undefined;
  }
};

/** Returns a line that is safe to print, without the frames of a stack. */
const briefLine = (redacted: string): string => {
  const whole = redacted.replace(FRAME, (frame) => (frame.endsWith('{') ? '{' : ''));
  const characters = [...escapeControls(whole.replace(/\s+/g, ' ').trim())];
  if (characters.length > HEAD_LENGTH + TAIL_LENGTH)
    characters.splice(HEAD_LENGTH, characters.length - HEAD_LENGTH - TAIL_LENGTH, '…');
  return characters.join('');
};

/** The lines of one program, over all its starts. */
export class MachineLog {
  readonly kept: Record<keyof typeof KEPT, Line[]> = { last: [], stderr: [], refusal: [] };
  private readonly begin: (source: Line['source'], text: string) => Line;
  /** For each stream, the line whose end has not been printed yet. */
  private readonly open: Map<Line['source'], Line> = new Map();

  constructor(begin: MachineLog['begin']) {
    this.begin = begin;
  }

  write(source: 'stdout' | 'stderr', text: string): void {
    const pieces = text.split('\n');
    let line = this.open.get(source);
    for (const [index, piece] of pieces.entries()) {
      if (line !== undefined && index === 0) line.text = cut(line.text + piece);
      else if (line !== undefined && CONTINUATION.test(piece)) line.text = cut(`${line.text}\n${piece}`);
      else line = piece.trim() === '' ? undefined : this.add(this.begin(source, cut(piece)));
    }
    if (line === undefined) this.open.delete(source);
    else this.open.set(source, line);
  }

  /** Notes the error of an unsupported call, which the program may catch. */
  refused(message: string, frames: readonly string[]): void {
    const { refusal } = this.kept;
    if (refusal.length < KEPT.refusal && !refusal.some(({ text }) => text.startsWith(message)))
      refusal.push(this.begin('refusal', [message, ...frames].join('\n')));
  }

  /** Ends the unfinished lines of a process that has ended. */
  close(): void {
    this.open.clear();
  }

  /** Folds the repetitions before a line into the first of them. The latest one keeps its own time. */
  private add(line: Line): Line {
    const { last, stderr } = this.kept;
    const [first, second] = [last.at(-2), last.at(-1)];
    // The new line does not have its continuation yet.
    if (first && second && shapeOf(first) === shapeOf(second) && shapeOf(second).startsWith(shapeOf(line))) {
      first.repeats = { count: (first.repeats?.count ?? 1) + 1, until: second.at };
      for (const lines of [last, stderr]) if (lines.at(-1) === second) lines.pop();
    }
    if (last.push(line) > KEPT.last) last.shift();
    if (line.source === 'stderr' && stderr.push(line) > KEPT.stderr) stderr.shift();
    return line;
  }
}

export class ProgramLog {
  private readonly now: () => number;
  private readonly machines: MachineLog[] = [];
  /** When each machine's program was first ready. */
  private readonly readyAt: Map<string | null, number> = new Map();
  private count = 0;

  constructor(now: () => number) {
    this.now = now;
  }

  open(machine: string): MachineLog {
    const log = new MachineLog((source, text) => ({ number: this.count++, machine, at: this.now(), source, text }));
    this.machines.push(log);
    return log;
  }

  noteReady(machine: string): void {
    this.readyAt.set(machine, this.now());
  }

  /** Hides the lines of each program's first start, also where a later start repeats them. */
  withoutStartUp(actions: readonly TestAction[]): readonly TestAction[] {
    const keyOf = ({ kind, machine, text }: TestAction): string | null =>
      kind === 'log' ? `${machine} ${withoutTimes(text as string)}` : null;
    const usual = new Set(actions.filter(({ machine, at }) => at <= (this.readyAt.get(machine) ?? -1)).map(keyOf));
    usual.delete(null);
    return actions.map((action) => (usual.has(keyOf(action)) ? { ...action, isShown: false } : action));
  }

  /** Returns the lines of all programs, in the order in which they began. */
  save(steps: TestSteps): readonly LoggedLine[] {
    const lines = [...new Set(this.machines.flatMap(({ kept }) => Object.values(kept).flat()))];
    // Read all source files first, since one file may reveal that a string in another is a password.
    const places = new Map(lines.map((line) => [line, placeOf(line, steps)]));
    const shown = (text: string): string => briefLine(steps.redact(text));
    return lines
      .sort((left, right) => left.number - right.number)
      .map((line) => {
        const [{ machine, at, source, text, repeats }, place] = [line, places.get(line)];
        return {
          ...{ machine, at, source, text: shown(text) },
          ...(place !== undefined && { place: shown(place) }),
          ...(repeats && { repeats }),
        };
      })
      .filter(({ text }) => text !== '');
  }
}
