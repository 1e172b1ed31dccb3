/**
 * Tracks the chain of processes from a container's command down to the command that is being interpreted.
 *
 * Invariant: a program that replaces a process keeps that process's ID and parent.
 * Source: POSIX shell command language, "Shell Execution Environment"; the documentation of tini, dumb-init and sudo.
 */
import type { ShellCommand } from '../shellTree.ts';
import type { ShellValues } from '../shellValues.ts';
import type { Coroutine } from '../scriptEnvironment.ts';

/**
 * The kind of a process. An `init`, such as tini, forwards signals to its child, and exits when the child does. A
 * `groupInit` forwards signals to all its descendants.
 */
type Kind = 'shell' | 'init' | 'groupInit' | 'program' | 'unknown';

export interface Process {
  readonly id: number;
  readonly parent: Process | null;
  readonly kind: Kind;
  readonly traps: ReadonlyMap<string, string>;
  readonly isBash: boolean;
  /** The commands that replace this shell process even without `exec`. */
  readonly last: readonly ShellCommand[];
}

/** The process and its ancestors, the oldest first. */
export const lineageOf = (process: Process | null): readonly Process[] =>
  process === null ? [] : [...lineageOf(process.parent), process];

export const isInit = ({ kind }: Process): boolean => kind === 'init' || kind === 'groupInit';

export class ProcessTree {
  /** The process that is currently executing, or null if the container's command has not started yet. */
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

  /** Called before the shell runs a command, to decide whether the command replaces the shell process. */
  begin(command: ShellCommand): void {
    this.replaces = this.current?.last.includes(command) === true && ![...this.values.traps.values()].some(Boolean);
  }

  /** Creates the process for a program that starts now. */
  next(kind: Kind, last: readonly ShellCommand[] = [], replaces: boolean = this.replaces): Process {
    const { current, values } = this;
    // A program does not inherit its shell's traps, but ignored signals stay ignored.
    const ignored = new Map([...(current?.traps ?? [])].filter(([, action]) => action === ''));
    const { id, parent } = replaces && current !== null ? current : { id: ++this.count, parent: current };
    return { id, parent, kind, last, traps: kind === 'shell' ? values.traps : ignored, isBash: values.dialect.isBash };
  }

  /** Runs a program, or a subshell that may replace its shell. */
  *run<Result>(kind: Kind, coroutine: Coroutine<Result>, last?: readonly ShellCommand[]): Coroutine<Result> {
    return yield* this.within(this.next(kind, last), coroutine);
  }

  /** Runs a subshell that is always a child. */
  *fork<Result>(coroutine: Coroutine<Result>, last: readonly ShellCommand[] = []): Coroutine<Result> {
    return yield* this.within(this.next('shell', last, false), coroutine);
  }

  /**
   * Runs a command that has a prefix such as `exec` or `tini --`. Most prefix programs are replaced by the command, and
   * so leave no process of their own.
   */
  *runWithPrefix<Result>([path = '', ...flags]: readonly string[], coroutine: Coroutine<Result>): Coroutine<Result> {
    const name = path.replace(/^.*\//, '');
    const has = (flag: RegExp): boolean => flags.some((word) => flag.test(word));
    this.replaces ||= name === 'exec';
    if (/^(?:time|timeout|setsid)$/.test(name)) return yield* this.run('unknown', coroutine);
    if (!/^(?:tini|dumb-init|sudo)$/.test(name)) return yield* coroutine;
    const isForGroup = name === 'tini' ? has(/^-\w*g/) : name === 'dumb-init' && !has(/^(?:-c|--single-child)$/);
    return yield* this.run(isForGroup ? 'groupInit' : 'init', coroutine);
  }

  private *within<Result>(process: Process, coroutine: Coroutine<Result>): Coroutine<Result> {
    const { current, replaces } = this;
    this.current = process;
    this.replaces = false;
    try {
      return yield* coroutine;
    } finally {
      this.current = current;
      this.replaces = replaces;
    }
  }
}
