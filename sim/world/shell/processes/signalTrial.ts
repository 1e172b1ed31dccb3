/**
 * Tests how a start script that keeps running alongside its server reacts to SIGTERM or to a server crash. The script
 * is interpreted until it has nothing left to do but wait. Then either the container gets SIGTERM or the server is
 * killed, and interpretation continues.
 *
 * Invariant: a result that depends on timing, or on a command that is not understood, is `unknown`.
 * Source: pid_namespaces(7): process 1 ignores a signal for which it has no handler, and its exit kills all others;
 * POSIX shell command language, "Signals and Error Handling": a trap waits for a command in the foreground, but
 * interrupts `wait`.
 */
import type { Wrapper } from '../../../model/topology/platform.ts';
import { durationMsOf } from '../networkTools.ts';
import { TOOL_PROGRAM } from '../programs.ts';
import type { Status } from '../shellText.ts';
import type { Coroutine } from '../scriptEnvironment.ts';
import type { ToolContext } from '../tool.ts';
import { type Process, type ProcessTree, isInit, lineageOf } from './processTree.ts';
import { reachesServer } from './serverSettings.ts';

/**
 * How a start script reacts to SIGTERM or to its server's crash. `leaves` means that the script exits before either
 * happens, while its server runs in the background.
 */
export type TrialResult = Wrapper[keyof Wrapper] | 'leaves' | 'unknown';

/** Thrown to stop interpreting a start script as soon as its reaction to SIGTERM or a server crash is known. */
export class TrialDecided extends Error {
  readonly result: TrialResult;

  constructor(result: TrialResult) {
    super();
    this.result = result;
  }
}

/** The parts of the shell interpreter needed to test how a start script reacts to SIGTERM or a server crash. */
export interface TrialShell {
  readonly processes: ProcessTree;
  readonly place: ToolContext;
  readonly server: readonly string[] | null;
  evaluate(text: string, isTested: boolean): Coroutine<Status>;
  /** Stops interpreting the background job that contains the current command, if there is one. */
  leaveJob(): void;
}

interface Job {
  readonly id: number;
  readonly parent: number | undefined;
  /** The job's exit status, or null if it keeps running. */
  status: Status | null;
}

const KILLED = 137;
const INTERRUPTED = 143;
/** A `sleep` of at least this length counts as endless: it only keeps the container alive. */
const ENDLESS_MS = 3_600_000;
/**
 * The longest foreground `sleep` after which a SIGTERM trap still runs in time. A longer sleep may use up the grace
 * period.
 */
const PROMPT_MS = 2000;

export const isEndless = (words: readonly string[]): boolean =>
  /^(?:tail .*(?:-[fF]\b|--follow)|sleep inf)/.test(words.join(' '));

export class SignalTrial {
  /**
   * The number of commands so far that make the script's behaviour uncertain. A command counts if its result is
   * unknown, or if the script could use it to notice that the server has exited.
   */
  doubts = 0;
  private readonly event: 'stop' | 'crash';
  private readonly hasInit: boolean;
  private readonly jobs: Job[] = [];
  private server: Process | null = null;
  private serverState: 'running' | 'signalled' | 'saved' = 'running';
  private hasHappened = false;
  /** The length of the last `sleep` in the foreground since the server started. */
  private sleepMs = 0;
  /** The IDs of the jobs that the current command is part of. */
  private readonly open: number[] = [];

  /** `hasInit` means that an init runs as process 1, and forwards the signal to the container's command. */
  constructor(event: 'stop' | 'crash', hasInit: boolean) {
    this.event = event;
    this.hasInit = hasInit;
  }

  /** The ID of the last background job, which is the value of `$!`. */
  get lastJob(): string {
    return String(this.jobs.at(-1)?.id ?? '');
  }

  /** Called when the interpreter skips an unsupported command, which makes the result uncertain. */
  skipped(): void {
    if (this.hasHappened) throw new TrialDecided('unknown');
    if (this.server !== null) this.doubts++;
  }

  *job({ nextId: id, current }: ProcessTree, running: Coroutine<Status>): Coroutine<Status> {
    const job: Job = { id, parent: current?.id, status: null };
    this.open.push(id);
    try {
      job.status = yield* running;
      return job.status;
    } finally {
      this.open.pop();
      this.jobs.push(job);
    }
  }

  /**
   * Called when the script starts its server. Returns the command's status. In a background job, the script sees a
   * crash only when it waits for the job.
   */
  *started(shell: TrialShell, server: Process, isDaemon: boolean): Coroutine<Status> {
    this.server = isDaemon ? { ...server, id: 0, parent: null } : server;
    if (isDaemon) return 0;
    if (this.event === 'stop') return yield* this.block(shell, server);
    this.hasHappened = this.open.length === 0;
    return KILLED;
  }

  /** Handles a command that waits or sends a signal, and returns its status. Returns null for any other command. */
  *command(shell: TrialShell, name: string, args: readonly string[]): Coroutine<Status | null> {
    const sleepMs = name === 'sleep' ? (durationMsOf(args[0] ?? '') ?? 0) : 0;
    if (isEndless([name, ...args]) || sleepMs >= ENDLESS_MS)
      return yield* this.block(shell, shell.processes.next('program'));
    if (this.server === null) return null;
    if (name === 'wait') return yield* this.wait(shell, args);
    if (name === 'kill') return this.kill(args);
    if (name === 'sleep' && this.open.length === 0) this.sleepMs = sleepMs;
    if (name === 'sleep') return 0;
    if (TOOL_PROGRAM.test(name) && this.hasHappened) {
      const isShutdown = /(?:^| )shutdown(?: save)?$/i.test(args.join(' '));
      if (!isShutdown || !reachesServer(args, shell.server ?? [], shell.place)) throw new TrialDecided('unknown');
      this.serverState = 'saved';
      return 0;
    }
    if (!/^(?:true|:|date)$/.test(name)) this.doubts++;
    return null;
  }

  /** Called for a loop that does not terminate. `isWatching` means that the loop may notice the server's exit. */
  *looping(shell: TrialShell, isWatching: boolean): Coroutine<void> {
    if (isWatching && this.event === 'crash') throw new TrialDecided('unknown');
    yield* this.block(shell, shell.processes.current, this.sleepMs > PROMPT_MS);
  }

  /**
   * Classifies the script's reaction to SIGTERM or a server crash, given that the container's command exited with
   * `status`.
   */
  ended(status: number): TrialResult {
    if (!this.hasHappened) return this.server !== null && this.doubts + this.sleepMs === 0 ? 'leaves' : 'unknown';
    if (this.sleepMs > (this.serverState === 'signalled' ? 0 : PROMPT_MS)) return 'unknown';
    if (this.event === 'crash') return status === 0 ? 'succeeds' : 'exits';
    return this.serverState === 'saved' ? 'forwards' : 'exits';
  }

  private hasServer({ id }: Job): boolean {
    return lineageOf(this.server).some((process) => process.id === id);
  }

  private *wait(shell: TrialShell, args: readonly string[]): Coroutine<Status> {
    const { current } = shell.processes;
    const isAny = args[0] === '-n' && current?.isBash === true;
    const ids = args.slice(Number(isAny));
    const jobs = this.jobs.filter(
      ({ id, parent }) => parent === current?.id && (ids.length === 0 || ids.includes(String(id))),
    );
    const own = jobs.find((job) => this.hasServer(job));
    const isRace = isAny && jobs.some((job) => job !== own && job.status !== null);
    if (isRace || jobs.length < ids.length) throw new TrialDecided('unknown');
    if (own !== undefined && this.serverState !== 'running') {
      this.serverState = 'saved';
      own.status = 0;
    }
    const awaited = isAny && own !== undefined ? [own] : jobs;
    if (awaited.some(({ status }) => status === null)) return yield* this.block(shell, current);
    if (own !== undefined && !this.hasHappened) this.triggerEvent();
    return args.length === 0 ? 0 : (awaited.at(-1)?.status ?? 0);
  }

  private kill(args: readonly string[]): Status {
    this.doubts++;
    if (!this.hasHappened) return 0;
    if (this.event === 'crash') return 1;
    if (args[0] === '-0' && this.serverState === 'running') return 0;
    // dash does not accept signal names with the SIG prefix.
    const signal = this.server?.isBash === true ? /^-(?:s )?(?:(?:SIG)?TERM|15) / : /^-(?:s )?(?:TERM|15) /;
    for (const word of args.join(' ').replace(signal, '').split(' ')) {
      const job = this.jobs.find(({ id }) => String(id) === word);
      if (job === undefined || (this.hasServer(job) && job.id !== this.server?.id)) throw new TrialDecided('unknown');
      if (!this.hasServer(job)) job.status = INTERRUPTED;
      else if (this.serverState === 'running') this.serverState = 'signalled';
    }
    return 0;
  }

  private triggerEvent(): void {
    this.hasHappened = true;
    this.sleepMs = 0;
  }

  /**
   * Called when the script would wait forever, to decide its reaction to SIGTERM or a server crash. Returns only if a
   * trap interrupts the wait. `isSlow` means that a trap would run late.
   */
  private *block(shell: TrialShell, blocked: Process | null, isSlow: boolean = false): Coroutine<Status> {
    shell.leaveJob();
    const lineage = lineageOf(blocked);
    if (this.server === null || lineage.some(({ kind }) => kind === 'unknown')) throw new TrialDecided('unknown');
    if (this.event === 'crash') throw new TrialDecided('stays');
    if (this.hasHappened) throw new TrialDecided(this.serverState === 'running' ? 'ignores' : 'unknown');
    const receiver = lineage.find((process) => !isInit(process));
    const trap = receiver?.traps.get('TERM');
    if (trap === undefined) {
      // Bash catches SIGTERM in order to run an EXIT trap.
      if (receiver?.isBash === true && receiver.traps.has('EXIT')) throw new TrialDecided('unknown');
      throw new TrialDecided(this.hasInit || receiver !== lineage[0] ? 'exits' : 'ignores');
    }
    if (isSlow || lineage.some(({ kind }) => kind === 'groupInit')) throw new TrialDecided('unknown');
    if (trap === '' || receiver !== blocked) throw new TrialDecided('ignores');
    this.triggerEvent();
    yield* shell.evaluate(trap, false);
    return INTERRUPTED;
  }
}
