/**
 * The processes between a container's command and the command that is being followed.
 *
 * Always holds: a program that replaces another has its ID and its parent.
 * Source: POSIX shell command language, "Shell Execution Environment"; the documentation of tini, dumb-init and sudo.
 */
import type { Command } from '../shellTree.ts';
import type { ShellValues } from '../shellValues.ts';
import type { Running } from '../surroundings.ts';

/** An `init` passes signals to its child and exits with it. A `groupInit` passes them to all its descendants. */
type Kind = 'shell' | 'init' | 'groupInit' | 'program' | 'unknown';

export interface Process {
  readonly id: number;
  readonly parent: Process | null;
  readonly kind: Kind;
  readonly traps: ReadonlyMap<string, string>;
  readonly isBash: boolean;
  /** The commands that replace it without `exec`. */
  readonly last: readonly Command[];
}

/** The process and its ancestors, the oldest first. */
export const lineageOf = (process: Process | null): readonly Process[] =>
  process === null ? [] : [...lineageOf(process.parent), process];

export const isInit = ({ kind }: Process): boolean => kind === 'init' || kind === 'groupInit';

export class ProcessTree {
  /** Null: the container's command has not started yet. */
  current: Process | null = null;
  private readonly values: ShellValues;
  /** Whether the next program replaces the current process. */
  private replaces = false;
  private count = 0;

  constructor(values: ShellValues) {
    this.values = values;
  }

  /** The ID that the next child gets. */
  get nextId(): number {
    return this.count + 1;
  }

  /** The shell is about to run this command. */
  begin(command: Command): void {
    this.replaces = this.current?.last.includes(command) === true && ![...this.values.traps.values()].some(Boolean);
  }

  /** The process of a program that starts now. */
  next(kind: Kind, last: readonly Command[] = [], replaces: boolean = this.replaces): Process {
    const { current, values } = this;
    // A program loses the traps of its shell, but keeps ignoring what that has ignored.
    const ignored = new Map([...(current?.traps ?? [])].filter(([, action]) => action === ''));
    const { id, parent } = replaces && current !== null ? current : { id: ++this.count, parent: current };
    return { id, parent, kind, last, traps: kind === 'shell' ? values.traps : ignored, isBash: values.dialect.isBash };
  }

  /** Runs a program, or a subshell that may replace its shell. */
  *run<Result>(kind: Kind, running: Running<Result>, last?: readonly Command[]): Running<Result> {
    return yield* this.within(this.next(kind, last), running);
  }

  /** Runs a subshell that is always a child. */
  *fork<Result>(running: Running<Result>, last: readonly Command[] = []): Running<Result> {
    return yield* this.within(this.next('shell', last, false), running);
  }

  /** Runs the command behind these words, such as `exec` or `tini --`. Most such programs become that command. */
  *behind<Result>([path = '', ...flags]: readonly string[], running: Running<Result>): Running<Result> {
    const name = path.replace(/^.*\//, '');
    const has = (flag: RegExp): boolean => flags.some((word) => flag.test(word));
    this.replaces ||= name === 'exec';
    if (/^(?:time|timeout|setsid)$/.test(name)) return yield* this.run('unknown', running);
    if (!/^(?:tini|dumb-init|sudo)$/.test(name)) return yield* running;
    const isForGroup = name === 'tini' ? has(/^-\w*g/) : name === 'dumb-init' && !has(/^(?:-c|--single-child)$/);
    return yield* this.run(isForGroup ? 'groupInit' : 'init', running);
  }

  private *within<Result>(process: Process, running: Running<Result>): Running<Result> {
    const { current, replaces } = this;
    this.current = process;
    this.replaces = false;
    try {
      return yield* running;
    } finally {
      this.current = current;
      this.replaces = replaces;
    }
  }
}
