/**
 * One process of a real run, a server or an application: its starts and ends, its restart policy, and what it prints.
 *
 *     dead --start--> starting (it is made ready) --> running --pause--> paused --resume--> running
 *     starting, running, paused --kill, power, exit--> dead
 *
 * Always holds: a start that was overtaken (by a kill, by the machine's power) never brings a process about.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { TERMINATED } from '../../../sim/machine/simProcess.ts';
import type { RestartDelays, Wrapper } from '../../../sim/topology/platform.ts';
import type { RestartPolicy } from '../../../sim/topology/topology.ts';
import type { RealMachine, WorldNetwork } from './net/worldNetwork.ts';
import { RestartBackoff } from '../../../sim/machine/restartBackoff.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export type ProcessState = 'running' | 'paused' | 'dead';

/** Where it lives. */
export interface ProcessPlace {
  readonly machine: RealMachine;
  readonly network: WorldNetwork;
  /** The machine has power. */
  isUp(): boolean;
}

export interface Life {
  readonly name: string;
  readonly restart: RestartPolicy;
  readonly restartsMax?: number;
  readonly restartDelays?: RestartDelays;
  /** Its children end with it. */
  readonly isContainer: boolean;
  /** What it leaves outlives its container. */
  readonly keepsData: boolean;
  readonly graceMs?: number;
  readonly wrapper?: Wrapper;
}

/** A start that is being made ready. */
export interface Start {
  isCurrent(): boolean;
  /** It ends before there is a process. */
  failed(): void;
}

export interface Command {
  readonly words: readonly string[];
  readonly directory: string;
  /** Ours when absent. */
  readonly env?: Readonly<Record<string, string>>;
}

export abstract class LivingProcess {
  readonly name: string;
  readonly machine: RealMachine;
  readonly keepsData: boolean;
  /** The container's own time between SIGTERM and SIGKILL, or `null` if the default applies. */
  readonly graceMs: number | null;
  starts = 0;
  /** Whether the last start was that of a new pod or a rebooted machine, rather than only a container restart. */
  protected isNewPod = true;
  private isReplaced = true;
  /** Somebody stopped it, or asked it to end: only a hand starts it again. */
  isStoppedByHand = false;
  protected readonly place: ProcessPlace;
  protected startedAt = 0;
  private readonly life: Life;
  private readonly restarts: RestartBackoff;
  private child: ChildProcess | null = null;
  private isPaused = false;
  private hasEndedWell = false;
  /** Counts starts and ends: what was begun before is out of date. */
  private generation = 0;
  private isStarting = false;
  private timer: NodeJS.Timeout | null = null;

  constructor(life: Life, place: ProcessPlace) {
    this.name = life.name;
    this.keepsData = life.keepsData;
    this.graceMs = life.graceMs ?? null;
    this.machine = place.machine;
    this.life = life;
    this.place = place;
    this.restarts = new RestartBackoff(life.restart, life.restartsMax, life.restartDelays);
  }

  get state(): ProcessState {
    if (this.child === null) return 'dead';
    return this.isPaused ? 'paused' : 'running';
  }

  get isIdle(): boolean {
    return this.child === null && !this.isStarting;
  }

  start(): void {
    if (!this.isIdle || !this.place.isUp()) return;
    this.isStarting = true;
    this.isStoppedByHand = false;
    const generation = ++this.generation;
    const isCurrent = (): boolean => generation === this.generation;
    this.starts++;
    this.hasEndedWell = false;
    this.isNewPod = this.isReplaced;
    this.isReplaced = false;
    this.makeReady({
      isCurrent,
      failed: () => {
        if (!isCurrent()) return;
        this.isStarting = false;
        this.restartLater(true);
      },
    });
  }

  kill(): void {
    this.end(this.life.isContainer);
    this.restartLater(true);
  }

  /** As `docker kill` does: it stays dead until somebody starts it. */
  stop(): void {
    this.isStoppedByHand = true;
    this.end();
  }

  /**
   * As `docker stop` does. `ended` hears of the end; the answer starts it again, at once or when the old one has ended.
   */
  terminate(graceMs: number, ended: (outcome: string) => void): () => void {
    this.isStoppedByHand = true;
    const { child } = this;
    if (child === null) {
      this.end();
      return () => this.start();
    }
    const since = performance.now();
    let isOver = false;
    const killing = setTimeout(() => {
      ended(`killed: still running ${graceMs} ms after SIGTERM`);
      this.end();
    }, graceMs);
    child.once('exit', (status, signal) => {
      clearTimeout(killing);
      const last = signal === 'SIGTERM' ? TERMINATED : status;
      if (last !== null) ended(`exited with status ${last}, ${Math.round(performance.now() - since)} ms after SIGTERM`);
      if (isOver) this.start();
    });
    const onStop = this.life.wrapper?.onStop;
    if (onStop !== 'ignores') child.kill(onStop === 'exits' ? 'SIGKILL' : 'SIGTERM');
    return () => {
      isOver = true;
      this.start();
    };
  }

  /** Ends its container; the next one has the data only where these are on a volume. The answer starts it. */
  recreate(): () => void {
    this.stop();
    this.isReplaced = true;
    this.loseData();
    return () => this.start();
  }

  /** Ends it with its machine: nothing follows before the machine's boot. */
  losePower(): void {
    this.isReplaced = true;
    this.end();
  }

  /** The machine came up by itself: what its policy starts, starts. */
  booted(): void {
    const delayMs = this.isStoppedByHand ? null : this.restarts.atBoot(!this.hasEndedWell);
    if (delayMs !== null) this.startAfter(delayMs);
  }

  pause(): void {
    if (this.state !== 'running') return;
    this.child?.kill('SIGSTOP');
    this.isPaused = true;
  }

  resume(): void {
    if (this.state !== 'paused') return;
    this.child?.kill('SIGCONT');
    this.isPaused = false;
  }

  /** Does what comes before the process, and then calls `launch`, unless the start is no longer current. */
  protected abstract makeReady(start: Start): void;
  /** Removes the files that a new container does not have. */
  protected abstract loseData(): void;
  protected abstract printed(line: string): void;
  /** As which process it runs now; null: it has ended. */
  protected abstract runsAs(pid: number | null): void;
  /** It ended, and was not killed. */
  protected abstract endedByItself(status: number | null, signal: string | null): void;

  protected launch({ words, directory, env }: Command): void {
    this.isStarting = false;
    const [program = '', ...rest] = this.place.network.commandOn(this.machine, words);
    const child = spawn(program, rest, {
      cwd: directory,
      stdio: ['ignore', 'pipe', 'pipe'],
      ...(env === undefined ? {} : { env }),
    });
    this.child = child;
    if (child.pid !== undefined) this.runsAs(child.pid);
    this.startedAt = performance.now();
    for (const stream of [child.stdout, child.stderr])
      createInterface({ input: stream }).on('line', (line) => this.printed(line));
    child.on('error', () => undefined);
    child.on('exit', (status, signal) => this.exited(child, status, signal));
  }

  /** What ends with its container or its machine ends with all children. */
  private end(withChildren: boolean = true): void {
    this.generation++;
    this.isStarting = false;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    if (this.child === null) return;
    const children = withChildren && this.child.pid !== undefined ? childrenOf(this.child.pid) : [];
    this.child.kill('SIGKILL');
    for (const child of children) killNow(child);
    this.gone();
  }

  /** Nobody listens any more. */
  private gone(): void {
    this.child = null;
    this.isPaused = false;
    this.runsAs(null);
  }

  private restartLater(hasServerFailed: boolean): void {
    const onExit = this.life.wrapper?.onServerExit;
    if (onExit === 'stays') return;
    const failed = hasServerFailed && onExit !== 'succeeds';
    this.hasEndedWell = !failed;
    const delayMs = this.isStoppedByHand ? null : this.restarts.ended(failed, performance.now() * MICROS_PER_MS);
    if (delayMs !== null) this.startAfter(delayMs);
  }

  private startAfter(delayMs: number): void {
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = setTimeout(() => {
      this.timer = null;
      this.start();
    }, delayMs);
  }

  private exited(child: ChildProcess, status: number | null, signal: string | null): void {
    if (this.child !== child) return;
    this.gone();
    this.generation++;
    this.endedByItself(status, signal);
    this.restartLater(status !== 0);
  }
}

const childrenOf = (pid: number): readonly number[] => {
  try {
    return readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1')
      .split(' ')
      .filter((word) => word !== '')
      .map(Number);
  } catch {
    return [];
  }
};

const killNow = (pid: number): void => {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended meanwhile.
  }
};
