/**
 * A process of the world: a name, a program and what is done to it. Each start makes a new `Running` and a new host.
 *
 *     dead --start--> running --pause--> paused --unpause--> running
 *     running, paused --kill, power, exit--> dead
 */
import type { Note } from '../../engine/core/notes.ts';
import { type CauseId, micros, MICROS_PER_MS } from '../../engine/core/units.ts';
import { assert } from '../../engine/core/errors.ts';
import type { ChildTarget, Host } from '../../engine/host.ts';
import type { DataDirectory } from '../disk/dataDirectory.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import type { Kernel } from '../time/kernel.ts';
import { KIND } from '../time/kinds.ts';
import { Later } from '../time/simEvent.ts';
import type { Machine } from './machine.ts';
import { Callback, Running } from './running.ts';
import { SimHost } from './simHost.ts';
import type { DataServerHandle, VersionName } from '../../engine/index.ts';

export type Program = (host: Host) => void;

/** The status that a shell gives a process which SIGTERM has ended. */
export const TERMINATED = 143;

/**
 * How a process ended. `why`: the platform's reason for ending it, such as a memory limit, a failed probe or the end of
 * a grace period.
 */
export type ProcessEnd =
  | { readonly kind: 'exit'; readonly status: number; readonly why?: Phrase }
  | { readonly kind: 'kill'; readonly why?: Phrase }
  | { readonly kind: 'power'; readonly why?: undefined };

/** A sentence that names the process and the platform's reason for ending it; null: the platform did not end it. */
export const endedByPlatform = (
  node: string,
  { kind, why }: Pick<ProcessEnd, 'kind'> & { readonly why?: Phrase | undefined },
): Phrase | null =>
  why === undefined ? null : phrase(kind === 'kill' ? 'end.killed' : 'end.terminated', { node, why });

/** Gets the notes of programs, in the order of events. */
export interface NoteSink {
  /** Causes to list in the note's record; empty for most notes. Called before the record is made. */
  because?(process: SimProcess, note: Note): readonly CauseId[];
  /** `event` is the ID of the note's record. */
  note(process: SimProcess, note: Note, event: CauseId): void;
}

export interface SimProcessOptions {
  readonly name: string;
  readonly program: Program;
  /** The data directory on the machine's disk; by default it has the process's name. */
  readonly directory?: string;
  /** For the restart policy. Called when the process ends; it may schedule the next start. */
  readonly onExit?: (process: SimProcess, end: ProcessEnd) => void;
  readonly notes?: NoteSink;
  /** It is the machine's agent, and none of its processes. */
  readonly isAgent?: boolean;
}

export class SimProcess {
  readonly machine: Machine;
  readonly kernel: Kernel;
  readonly name: string;
  /** Index among the kernel's nodes. */
  readonly node: number;
  /** The program for the next start. */
  program: Program;
  /** The data directory for the next start. */
  directoryName: string;
  onExit: ((process: SimProcess, end: ProcessEnd) => void) | null;
  /** Called at each start. */
  onStart: (() => void) | null = null;
  notes: NoteSink | null;
  /** Gets the lines of its log. */
  onLog: ((line: string) => void) | null = null;
  /** The factor for its costs. */
  slowness = 1;
  /** The number of starts. */
  starts = 0;
  /** Whether its data directory outlives its container. */
  keepsData = true;
  /** When it ends, its children end too. */
  isContainer = false;
  /** When its data directory was lost with its container, in virtual microseconds. */
  readonly erasures: number[] = [];
  /** An operator stopped it, so no restart policy starts it. */
  isStoppedByHand = false;
  /**
   * Whether its last start was to read an append-only file rather than a snapshot, by the directives of that start;
   * null: there was none yet.
   */
  startsWithAof: boolean | null = null;
  /** When it was last started, in virtual microseconds. */
  startedAt = 0;
  /** How it last ended; null: it never did. */
  lastEnd: ProcessEnd | null = null;
  /** Not only its container was started last, but a new pod, or its machine. */
  isNewPod = true;
  /** The entrypoint has given it a new configuration file, so it knows nothing of what it wrote into the last one. */
  hasNewConfig = true;
  /** It was stopped or slowed at some time, so checks of its timing are skipped. */
  wasHindered = false;
  /** The data server of the present start; null: it is dead, has not started one yet, or is something else. */
  server: DataServerHandle | null = null;
  private running: Running | null = null;
  /** The platform's reason for the SIGTERM that the present start has received; undefined: there is none. */
  private terminatedFor: Phrase | undefined;
  private isStopped = false;
  /** What it is since it was upgraded; null: what the topology says. */
  version: VersionName | null = null;
  /** A new container takes the place of the last one. */
  private isReplaced = false;
  /** Who wants to hear how the present start ends. */
  private awaitingEnd: ((end: ProcessEnd) => void)[] = [];
  private readonly connections: Map<string, number> = new Map();

  constructor(machine: Machine, options: SimProcessOptions) {
    this.machine = machine;
    this.kernel = machine.kernel;
    this.name = options.name;
    this.node = machine.kernel.addNode(options.name);
    this.program = options.program;
    this.directoryName = options.directory ?? options.name;
    this.onExit = options.onExit ?? null;
    this.notes = options.notes ?? null;
    if (options.isAgent === true) machine.agent = this;
    else machine.processes.push(this);
  }

  get state(): 'running' | 'paused' | 'dead' {
    if (this.running === null) return 'dead';
    return this.isStopped ? 'paused' : 'running';
  }

  /** PID of the running start; null while dead. */
  get pid(): number | null {
    return this.running === null ? null : this.running.pid;
  }

  /** Where the child of the present start writes its snapshot; null: it has no child. */
  get childTarget(): ChildTarget | null {
    const [child] = this.running?.children ?? [];
    return child?.target ?? null;
  }

  /** Its files as the current or next start has them. */
  get directory(): DataDirectory {
    return this.machine.disk.directory(this.directoryName);
  }

  /** Starts the program, as an event at this time. It must be dead, and its machine on. */
  start(): void {
    assert(this.running === null, `${this.name} runs already`);
    assert(this.machine.isUp, `${this.name} was started on a machine without power`);
    const running = new Running(this);
    const host = new SimHost(running);
    const program = this.program;
    this.running = running;
    this.isStopped = false;
    this.starts++;
    this.isNewPod = this.lastEnd === null || this.lastEnd.kind === 'power' || this.isReplaced;
    this.isReplaced = false;
    this.startedAt = this.kernel.now;
    this.kernel.schedule(new Callback(KIND.start, running, this.starts, () => program(host)), this.kernel.now);
    this.onStart?.();
  }

  /**
   * SIGKILL. The kernel sends what was written, then FIN, or a RST if there is unread input. Peers of connections that
   * a child holds hear of it when that has ended too. `why`: the platform's reason, if it is not the plan that kills.
   */
  kill(why?: Phrase): void {
    if (this.running === null) return;
    this.kernel.observe(KIND.kill, this.node, this.starts, 0, null);
    this.end({ kind: 'kill', ...(why === undefined ? {} : { why }) });
  }

  /** What the present start of the program does at SIGTERM. */
  onTerminate(handler: () => void): void {
    if (this.running !== null) this.running.onTerminate = handler;
  }

  /**
   * SIGTERM: a turn of the program, which ends it now, later or never. `ended` hears how this start ends, whatever ends
   * it.
   */
  terminate(ended: (end: ProcessEnd) => void): void {
    const { running } = this;
    if (running === null) return;
    this.whenEnded(ended);
    this.submit(() => {
      if (running.onTerminate === null) running.exitStatus ??= TERMINATED;
      else running.onTerminate();
    });
  }

  /** `ended` hears how the present start ends, whatever ends it. */
  whenEnded(ended: (end: ProcessEnd) => void): void {
    if (this.running !== null) this.awaitingEnd.push(ended);
  }

  /**
   * SIGTERM, and SIGKILL if it is still there after `graceMs`. `ended` hears which of them it was, unless the power
   * went first. `why`: the platform's reason, if it is not the plan that asks.
   */
  terminateWithin(graceMs: number, ended: (end: ProcessEnd, isOutOfTime: boolean) => void, why?: Phrase): void {
    const { kernel, starts } = this;
    const isRunning = this.state !== 'dead';
    let isOutOfTime = false;
    const killing = new Later(KIND.plan, this.node, starts, 0, () => {
      isOutOfTime = true;
      const ms = Math.ceil(graceMs);
      this.killWithChildren(why === undefined ? phrase('end.grace', { ms }) : phrase('end.graceAfter', { why, ms }));
    });
    if (isRunning) this.terminatedFor ??= why;
    this.terminate((end) => {
      kernel.cancel(killing);
      ended(end, isOutOfTime);
    });
    if (isRunning) kernel.schedule(killing, micros(kernel.now + Math.floor(graceMs * MICROS_PER_MS)));
  }

  /** The container runtime ends it with all of its children. */
  killWithChildren(why?: Phrase): void {
    this.kill(why);
    for (const orphan of [...this.machine.orphans]) if (orphan.isOf(this)) orphan.end();
  }

  /**
   * The next start is that of a new container, which has the old one's data only if these are on a volume. It must be
   * dead.
   */
  replace(): void {
    this.isReplaced = true;
    if (this.keepsData) return;
    this.machine.disk.erase(this.directoryName);
    this.erasures.push(this.kernel.now);
  }

  /** SIGSTOP. */
  pause(): void {
    if (this.running === null || this.isStopped) return;
    this.isStopped = true;
    this.wasHindered = true;
    this.kernel.observe(KIND.pause, this.node, 0, 0, null);
    this.running.pause();
  }

  /** SIGCONT. */
  resume(): void {
    if (this.running === null || !this.isStopped) return;
    this.isStopped = false;
    this.kernel.observe(KIND.unpause, this.node, 0, 0, null);
    this.running.unpause();
  }

  /** Sets the factor for its costs; 1 is normal. */
  slow(multiplier: number): void {
    assert(multiplier > 0 && multiplier <= 1_000_000, 'slowness out of range');
    this.slowness = multiplier;
    this.wasHindered = true;
    this.kernel.observe(
      KIND.slow,
      this.node,
      Math.floor(multiplier * 1000),
      0,
      this.kernel.tracing ? { multiplier } : null,
    );
  }

  /** Runs `call` as a turn of the program. An action of the plan reaches the operator's client this way. */
  submit(call: () => void): void {
    if (this.running === null) return;
    this.kernel.schedule(new Callback(KIND.action, this.running, this.starts, call), this.kernel.now);
  }

  /** Called by the machine when it loses power. */
  losePower(): void {
    if (this.running !== null) this.end({ kind: 'power' });
  }

  /** Called by `Running` after the program's last turn. */
  exited(status: number): void {
    this.kernel.observe(KIND.exit, this.node, status, this.starts, this.kernel.tracing ? { status } : null);
    const why = this.terminatedFor;
    this.end({ kind: 'exit', status, ...(why === undefined ? {} : { why }) });
  }

  /** Numbers connections by destination, over all starts. */
  nextConnection(place: string): number {
    const ordinal = this.connections.get(place) ?? 0;
    this.connections.set(place, ordinal + 1);
    return ordinal;
  }

  private end(end: ProcessEnd): void {
    const running = this.running;
    if (running === null) return;
    this.running = null;
    this.isStopped = false;
    this.lastEnd = end;
    this.terminatedFor = undefined;
    this.server = null;
    running.die(end.kind !== 'power' && !this.isContainer);
    if (end.kind !== 'power') this.machine.stack.abandon(running, this.kernel.now);
    if (this.onExit !== null) this.onExit(this, end);
    for (const ended of this.awaitingEnd.splice(0)) ended(end);
  }
}
