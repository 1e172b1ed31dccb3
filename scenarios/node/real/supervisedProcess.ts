/**
 * Supervises one server or application process of a real run: its starts and exits, its restart policy, and its output.
 *
 *     dead --start--> starting (being prepared) --> running --pause--> paused --resume--> running
 *     starting, running, paused --kill, power, exit--> dead
 *
 * Invariant: a start that is interrupted by a kill or a power loss never spawns a process.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { TERMINATED } from '../../../sim/world/machine/simProcess.ts';
import type { RestartDelays, Wrapper } from '../../../sim/model/topology/platform.ts';
import type { RestartPolicy } from '../../../sim/model/topology/topology.ts';
import type { RealMachine, WorldNetwork } from './net/worldNetwork.ts';
import { RestartBackoff } from '../../../sim/world/machine/restartBackoff.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

export type ProcessState = 'running' | 'paused' | 'dead';

/** The machine and network that a process runs on. */
export interface ProcessEnvironment {
  readonly machine: RealMachine;
  readonly network: WorldNetwork;
  /** Whether the machine has power. */
  isUp(): boolean;
}

export interface ProcessLifecycle {
  readonly name: string;
  readonly restart: RestartPolicy;
  readonly restartsMax?: number;
  readonly restartDelays?: RestartDelays;
  /** Whether the process runs in a container, so that its children are killed with it. */
  readonly isContainer: boolean;
  /** Whether the process's data survives when its container is replaced. */
  readonly keepsData: boolean;
  readonly graceMs?: number;
  readonly wrapper?: Wrapper;
}

/** A process start that is still being prepared. */
export interface PendingStart {
  isCurrent(): boolean;
  /** Reports that the start failed before a process was spawned. */
  failed(): void;
}

export interface Command {
  readonly words: readonly string[];
  readonly directory: string;
  /** The command's environment. Default: that of the Faultline process. */
  readonly env?: Readonly<Record<string, string>>;
}

export abstract class SupervisedProcess {
  readonly name: string;
  readonly machine: RealMachine;
  readonly keepsData: boolean;
  /** The container's configured grace period between SIGTERM and SIGKILL, or `null` if the default applies. */
  readonly graceMs: number | null;
  starts = 0;
  /** Whether the last start was that of a new pod or a rebooted machine, rather than only a container restart. */
  protected isNewPod = true;
  private isReplaced = true;
  /** Whether the process was stopped manually, in which case its restart policy does not apply. */
  isStoppedManually = false;
  protected readonly place: ProcessEnvironment;
  protected startedAt = 0;
  private readonly lifecycle: ProcessLifecycle;
  private readonly restarts: RestartBackoff;
  private child: ChildProcess | null = null;
  private isPaused = false;
  private hasEndedWell = false;
  /** A counter that increases with each start and exit, to detect stale start attempts. */
  private generation = 0;
  private isStarting = false;
  private timer: NodeJS.Timeout | null = null;

  constructor(life: ProcessLifecycle, place: ProcessEnvironment) {
    this.name = life.name;
    this.keepsData = life.keepsData;
    this.graceMs = life.graceMs ?? null;
    this.machine = place.machine;
    this.lifecycle = life;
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
    this.isStoppedManually = false;
    const generation = ++this.generation;
    const isCurrent = (): boolean => generation === this.generation;
    this.starts++;
    this.hasEndedWell = false;
    this.isNewPod = this.isReplaced;
    this.isReplaced = false;
    this.prepare({
      isCurrent,
      failed: () => {
        if (!isCurrent()) return;
        this.isStarting = false;
        this.restartLater(true);
      },
    });
  }

  kill(): void {
    this.end(this.lifecycle.isContainer);
    this.restartLater(true);
  }

  /** Kills the process like `docker kill`: it stays down until it is started manually. */
  stop(): void {
    this.isStoppedManually = true;
    this.end();
  }

  /**
   * Stops the process like `docker stop`, and reports the outcome to `ended`. Returns a function that restarts it as
   * soon as the old process has exited.
   */
  terminate(graceMs: number, ended: (outcome: string) => void): () => void {
    this.isStoppedManually = true;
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
    const onStop = this.lifecycle.wrapper?.onStop;
    if (onStop !== 'ignores') child.kill(onStop === 'exits' ? 'SIGKILL' : 'SIGTERM');
    return () => {
      isOver = true;
      this.start();
    };
  }

  /**
   * Removes the container, and its data unless that is on a volume. Returns a function that starts the new container.
   */
  recreate(): () => void {
    this.stop();
    this.isReplaced = true;
    this.loseData();
    return () => this.start();
  }

  /** Kills the process when its machine loses power. It is not restarted until the machine boots. */
  losePower(): void {
    this.isReplaced = true;
    this.end();
  }

  /** Called when the machine has rebooted automatically. Starts the process if its restart policy requires that. */
  booted(): void {
    const delayMs = this.isStoppedManually ? null : this.restarts.atBoot(!this.hasEndedWell);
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

  /** Prepares the start and then calls `launch`, unless the start is no longer current. */
  protected abstract prepare(start: PendingStart): void;
  /** Deletes the files that would not survive the replacement of the container. */
  protected abstract loseData(): void;
  protected abstract printed(line: string): void;
  /** Called with the PID when the process starts, and with null when it ends. */
  protected abstract onPidChanged(pid: number | null): void;
  /** Called when the process exits, unless this class has already killed it. */
  protected abstract onExited(status: number | null, signal: string | null): void;

  protected launch({ words, directory, env }: Command): void {
    this.isStarting = false;
    const [program = '', ...rest] = this.place.network.commandOn(this.machine, words);
    const child = spawn(program, rest, {
      cwd: directory,
      stdio: ['ignore', 'pipe', 'pipe'],
      ...(env === undefined ? {} : { env }),
    });
    this.child = child;
    if (child.pid !== undefined) this.onPidChanged(child.pid);
    this.startedAt = performance.now();
    for (const stream of [child.stdout, child.stderr])
      createInterface({ input: stream }).on('line', (line) => this.printed(line));
    child.on('error', () => undefined);
    child.on('exit', (status, signal) => this.exited(child, status, signal));
  }

  /** Kills the process and cancels any pending start. Children are killed too by default, as when a container stops. */
  private end(withChildren: boolean = true): void {
    this.generation++;
    this.isStarting = false;
    if (this.timer !== null) clearTimeout(this.timer);
    this.timer = null;
    if (this.child === null) return;
    const children = withChildren && this.child.pid !== undefined ? childrenOf(this.child.pid) : [];
    this.child.kill('SIGKILL');
    for (const child of children) killNow(child);
    this.clearChild();
  }

  /** Clears the state of a process that has ended. */
  private clearChild(): void {
    this.child = null;
    this.isPaused = false;
    this.onPidChanged(null);
  }

  private restartLater(hasServerFailed: boolean): void {
    const onExit = this.lifecycle.wrapper?.onServerExit;
    if (onExit === 'stays') return;
    const failed = hasServerFailed && onExit !== 'succeeds';
    this.hasEndedWell = !failed;
    const delayMs = this.isStoppedManually ? null : this.restarts.ended(failed, performance.now() * MICROS_PER_MS);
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
    this.clearChild();
    this.generation++;
    this.onExited(status, signal);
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
    // The process has already exited.
  }
};
