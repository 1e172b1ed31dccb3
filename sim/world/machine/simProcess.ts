/**
 * A simulated process: its name, its program, and the signals and faults that it can receive. Each start creates a new
 * `Incarnation` and a new Host.
 *
 *     dead --start--> running --pause--> paused --unpause--> running
 *     running, paused --kill, power, exit--> dead
 *
 * `state` describes the server, not its container. If a `Wrapper`, such as a shell, is the container's PID 1, the
 * server may miss a signal, and the container may keep running after the server has exited.
 */
import type { Obstacle } from '../../../engine/core/obstacles.ts';
import type { Note } from '../../../engine/core/notes.ts';
import { type CauseId, micros, MICROS_PER_MS } from '../../../engine/core/units.ts';
import { assert } from '../../../engine/core/errors.ts';
import type { ChildTarget, Host } from '../../../engine/host.ts';
import type { SimDirectory } from '../disk/simDirectory.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { ClosureEvent } from '../../base/time/simEvent.ts';
import { AofLayout } from './aofLayout.ts';
import type { Machine } from './machine.ts';
import { Callback, Incarnation } from './incarnation.ts';
import { SimHost } from './simHost.ts';
import type { DataServerHandle, VersionName } from '../../../engine/index.ts';
import type { Wrapper } from '../../model/topology/platform.ts';
import { lostFiles } from '../../model/topology/lostFiles.ts';
import type { ProcessSpec, Revision } from '../../model/topology/topology.ts';
import type { Said } from '../../../engine/core/said.ts';

export type Program = (host: Host) => void;

/** The exit status that a shell reports for a process terminated by SIGTERM. */
export const TERMINATED = 143;

/** A release of Redis or Valkey. */
export interface Software {
  readonly product: 'redis' | 'valkey';
  /** The version number, such as `7.0.15`. */
  readonly number: string;
}

/** Why the platform, rather than a plan step, terminated a process: as a code and as a message. */
export interface Termination {
  readonly reason: 'memory' | 'probe' | 'grace' | 'sidecar';
  readonly why: Phrase;
}

/** How a process exited. */
export type ProcessEnd = ({ readonly kind: 'exit'; readonly status: number } | { readonly kind: 'kill' | 'power' }) &
  Partial<Termination>;

/** Returns a message with the platform's reason for terminating a process, or null if the platform did not do so. */
export const endedByPlatform = (
  node: string,
  { kind, why }: Pick<ProcessEnd, 'kind'> & { readonly why?: Phrase | undefined },
): Phrase | null =>
  why === undefined ? null : phrase(kind === 'kill' ? 'end.killed' : 'end.terminated', { node, why });

/** Receives the instrumentation events of programs, in event order. */
export interface NoteSink {
  /**
   * Returns the IDs of the trace events that caused `note`, to list in its trace record; empty for most events. Called
   * before that record is created.
   */
  because?(process: SimProcess, note: Note): readonly CauseId[];
  /** Handles an instrumentation event. `event` is the ID of its trace record. */
  note(process: SimProcess, note: Note, event: CauseId): void;
  /** Receives the reason why a server could not carry out an action. */
  obstacle?(process: SimProcess, obstacle: Obstacle): void;
  /** Handles a vote that a cluster node has counted. */
  voteCounted?(process: SimProcess, voter: string, epoch: number): void;
}

export interface SimProcessOptions {
  readonly name: string;
  readonly program: Program;
  /** The data directory on the machine's disk. Default: the process name. */
  readonly directory?: string;
  /** Called when the process exits. Implements the restart policy, and may schedule the next start. */
  readonly onExit?: (process: SimProcess, end: ProcessEnd) => void;
  readonly notes?: NoteSink;
  /** Whether this is the machine's agent (its kubelet) rather than one of its regular processes. */
  readonly isAgent?: boolean;
}

export class SimProcess {
  readonly machine: Machine;
  readonly kernel: Kernel;
  readonly name: string;
  /** The process's index among the simulation kernel's nodes. */
  readonly node: number;
  /** The program for the next start. */
  program: Program;
  /** The data directory for the next start. */
  directoryName: string;
  onExit: ((process: SimProcess, end: ProcessEnd) => void) | null;
  /** Called on each start. */
  onStart: (() => void) | null = null;
  /** The times at which the readiness probe made the container ready, in order. */
  readonly readiedAt: number[] = [];
  notes: NoteSink | null;
  /** Receives each log message. `line` formats the full log line for a given role letter. */
  onLog: ((message: string, line: (role: string) => string) => void) | null = null;
  /**
   * Whether this process has run a real server binary instead of the built-in engine. If so, no checksum of its data is
   * available.
   */
  hasRunBinary = false;
  /** The release that the process last ran or emulated, or `null` before its first start. */
  software: Software | null = null;
  /** Whether the process, like Redis, reads every ready connection once before it notices that a connection closed. */
  readsInRounds = false;
  /**
   * Whether input is handled before overdue timers after a pause. Real Redis runs one cron tick first, but only one
   * tick in ten runs the replication cron. A simulated server paused at a whole second would always resume with that
   * one tick, so its input is handled first instead.
   */
  resumesWithInput = false;
  /** Whether the process has ever been sent SIGTERM. */
  wasTerminated = false;
  /** The slowdown factor applied to the process's costs. */
  slowness = 1;
  /** Number of times the process has started. */
  starts = 0;
  /** The process's definition in the topology, or `null` if it is not a server. */
  spec: ProcessSpec | null = null;
  /** Whether the data directory outlives the container. */
  keepsData = true;
  /** Number of times the process's container was replaced. */
  replacements = 0;
  /** Whether the process's children are terminated when it exits. */
  isContainer = false;
  /** The wrapper that runs as process 1 of the container, or `null` if the server is process 1. */
  wrapper: Wrapper | null = null;
  /** Whether the server is down, but its container keeps running. */
  lingers = false;
  /** Called when a container that kept running without its server has been stopped. */
  onContainerEnd: (() => void) | null = null;
  hasLivenessProbe = false;
  /** Whether the process is in its termination grace period. */
  isStopping = false;
  /** Whether the memory limit kills all processes of the container, as in Kubernetes, and not only the largest. */
  hasOomGroup = false;
  /** The container's own time between SIGTERM and SIGKILL, or `null` if the platform's default applies. */
  graceMs: number | null = null;
  /** The extra time that its next start takes to load the data. */
  nextLoadMs = 0;
  /** The times at which a rolling update started a successor in another pod, in simulated microseconds. */
  readonly successions: number[] = [];
  /** The role changes that a Kubernetes operator or managed service ordered, with times in simulated microseconds. */
  readonly orders: { readonly at: number; readonly what: Phrase }[] = [];
  /** The process whose volume this one took over in a rolling update, or `null` if there is none. */
  predecessor: SimProcess | null = null;
  /** The times at which the data directory was lost with its container, in simulated microseconds. */
  readonly erasures: number[] = [];
  /** The times at which the start script removed a snapshot or an AOF. */
  readonly removals: number[] = [];
  /** The times at which `rdb-del-sync-files` removed the server's snapshot. */
  readonly syncFileRemovals: number[] = [];
  /**
   * When the server first truncated its AOF, while loading it, to a point inside a MULTI. `null` if it never has, or if
   * that is not a known defect of the server's version.
   */
  transactionOpenSince: number | null = null;
  /** The value of `starts` when a real server binary was last terminated for computing endlessly, or `null`. */
  hungStart: number | null = null;
  /** Whether the pod's init container has yet to finish. Until then, the process is neither probed nor ready. */
  isInInit = false;
  /** The start script used for the last start, or `null` if there is none. */
  script: { readonly isOver: boolean } | null = null;
  /** Warnings about actions of the start script that are not modelled, keyed by their English text. */
  readonly omissions: Map<string, Said> = new Map();
  /**
   * Whether redis-ha's sidecar has seen the server disagree with the sentinels about the primary, and may restart it.
   */
  isSuspected = false;
  /** Whether an operator stopped the process, so that the restart policy does not restart it. */
  isStoppedByHand = false;
  /** Whether the last start was configured to load an AOF rather than a snapshot. `null` before the first start. */
  startsWithAof: boolean | null = null;
  readonly aofLayout: AofLayout = new AofLayout();
  /** When the process last started, in simulated microseconds. */
  startedAt = 0;
  /** How the process last exited, or `null` if it never has. */
  lastEnd: ProcessEnd | null = null;
  /** Whether the last start was that of a new pod or a rebooted machine, rather than only a container restart. */
  isNewPod = true;
  /**
   * Whether the entrypoint has written a new configuration file, discarding what the process saved in the previous one.
   */
  hasNewConfig = true;
  /** Whether the process has ever been paused or slowed down. If so, timing invariants are skipped for it. */
  wasHindered = false;
  /** Since when the process has been blocked in a sync on a hung disk, or `null` if it is not. */
  syncHungSince: number | null = null;
  /**
   * The data server of the running process. `null` if the process is down, has not started its server yet, or is not a
   * data node.
   */
  server: Omit<DataServerHandle, 'shutdown' | 'heldBytes' | 'roleLetter' | 'logLevel'> | null = null;
  private running: Incarnation | null = null;
  /** The platform's reason for the SIGTERM sent to the running process, or `undefined` if there is none. */
  private terminatedFor: Termination | undefined;
  private isStopped = false;
  /** The version after an upgrade, or `null` if the process runs the version given in the topology. */
  version: VersionName | null = null;
  /** The updated definition for the process's next container, or `null` if there is none. */
  next: Revision | null = null;
  /** The updated definition that took effect when the container was replaced, or `null` if there is none. */
  revision: Revision | null = null;
  /** Whether a new container is replacing the previous one. */
  private isReplaced = false;
  /** Callbacks to invoke when the running process exits. */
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
    this.kernel.offer({ kind: 'blocked', name: this.name, read: () => (this.isBlocked ? 'yes' : '') });
    this.kernel.offer({
      kind: 'data',
      name: this.name,
      digest: () => this.server?.dataDigest?.() ?? null,
      read: (onlyExpiring) => this.server?.preview?.(onlyExpiring) ?? null,
      status: () => this.server?.status?.() ?? null,
      files: () => this.machine.disk.sizesIn(this.directoryName),
    });
  }

  get state(): 'running' | 'paused' | 'dead' {
    if (this.running === null) return 'dead';
    return this.isStopped ? 'paused' : 'running';
  }

  /** Whether the container keeps running without its server, and has no liveness probe to notice that. */
  get isStranded(): boolean {
    return this.lingers && !this.hasLivenessProbe;
  }

  /** Whether the event loop is blocked for long, for example by a slow command or a wait for the disk. */
  get isBlocked(): boolean {
    return this.running?.isBlocked === true;
  }

  /** The PID, or `null` while the process is down. */
  get pid(): number | null {
    return this.running === null ? null : this.running.pid;
  }

  /** Where the current child process writes its snapshot, or `null` if there is no child. */
  get childTarget(): ChildTarget | null {
    const [child] = this.running?.children ?? [];
    return child?.target ?? null;
  }

  /** The data directory of the current or next start. */
  get directory(): SimDirectory {
    return this.machine.disk.directory(this.directoryName);
  }

  /** Starts the program, as an event at the current time. The process must be down and its machine powered on. */
  start(): void {
    assert(this.running === null, `${this.name} is already running`);
    assert(this.machine.isUp, `${this.name} was started on a machine without power`);
    const running = new Incarnation(this);
    const host = new SimHost(running);
    const program = this.program;
    this.running = running;
    this.isStopped = false;
    this.starts++;
    this.lingers = false;
    this.isNewPod = this.lastEnd === null || this.lastEnd.kind === 'power' || this.isReplaced;
    this.isReplaced = false;
    this.startedAt = this.kernel.now;
    this.syncHungSince = null;
    this.kernel.schedule(new Callback(KIND.start, running, this.starts, () => program(host)), this.kernel.now);
    this.onStart?.();
  }

  /**
   * Sends SIGKILL. On each connection, the machine's OS sends the data already written, then FIN, or a RST if there is
   * unread input. Connections held by a child process close only when the child exits too.
   */
  kill(termination?: Termination): void {
    if (this.running === null) return;
    this.kernel.observe(KIND.kill, this.node, this.starts, 0, null);
    this.end({ kind: 'kill', ...termination });
  }

  /** Records why the platform is about to make the running process exit. */
  explainEnd(termination: Termination): void {
    if (this.running !== null) this.terminatedFor ??= termination;
  }

  /** Sets the SIGTERM handler of the running program. */
  onTerminate(handler: () => void): void {
    if (this.running !== null) this.running.onTerminate = handler;
  }

  /**
   * Sends SIGTERM. The program handles it in its event loop, and may exit immediately, later or never. Calls `ended`
   * when the process exits for any reason.
   */
  terminate(ended: (end: ProcessEnd) => void): void {
    const { running } = this;
    if (running === null) return;
    this.wasTerminated = true;
    this.whenEnded(ended);
    this.submit(() => {
      if (running.onTerminate === null) running.exitStatus ??= TERMINATED;
      else running.onTerminate();
    });
  }

  /** Calls `ended` when the running process exits for any reason. */
  whenEnded(ended: (end: ProcessEnd) => void): void {
    if (this.running !== null) this.awaitingEnd.push(ended);
  }

  /**
   * Sends SIGTERM, then SIGKILL if the process is still running after `graceMs`. Calls `ended` when the process ends
   * for any reason, including a power loss. `isOutOfTime` is whether it was killed because `graceMs` ran out.
   */
  terminateWithin(
    graceMs: number,
    ended: (end: ProcessEnd, isOutOfTime: boolean) => void,
    termination?: Termination,
  ): void {
    const { kernel, starts } = this;
    const isRunning = this.state !== 'dead';
    let isOutOfTime = false;
    const onStop = this.wrapper?.onStop ?? 'forwards';
    this.lingers = false;
    const killing = new ClosureEvent(KIND.plan, this.node, starts, 0, () => {
      isOutOfTime = onStop !== 'exits';
      const ms = Math.ceil(graceMs);
      const why = isOutOfTime
        ? phrase(onStop === 'ignores' ? 'end.unsignalled' : 'end.grace', { ms })
        : phrase('end.withWrapper');
      this.killWithChildren(
        termination === undefined
          ? { reason: 'grace', why }
          : {
              ...termination,
              why: isOutOfTime ? phrase('end.graceAfter', { why: termination.why, ms }) : termination.why,
            },
      );
    });
    this.isStopping = isRunning;
    if (isRunning) this.terminatedFor ??= termination;
    const over = (end: ProcessEnd): void => {
      kernel.cancel(killing);
      this.endContainer();
      ended(end, isOutOfTime);
    };
    if (onStop === 'forwards') this.terminate(over);
    else this.whenEnded(over);
    const leftMs = onStop === 'exits' ? 0 : graceMs;
    if (isRunning) kernel.schedule(killing, micros(kernel.now + Math.floor(leftMs * MICROS_PER_MS)));
  }

  /** Stops a container that has kept running without its server. */
  endContainer(): void {
    if (!this.lingers) return;
    this.lingers = false;
    this.onContainerEnd?.();
  }

  /** Kills the process and all its children, as a container runtime does. */
  killWithChildren(termination?: Termination): void {
    this.kill(termination);
    if (termination?.reason !== 'memory' || this.hasOomGroup) this.endContainer();
    for (const orphan of [...this.machine.orphans]) if (orphan.isOf(this)) orphan.end();
  }

  /**
   * Makes the next start use a new container, which keeps the old data only if it is on a volume. The process must be
   * down.
   */
  replace(): void {
    this.loseFiles('replacement', this.replaceContainer());
  }

  /**
   * Prepares this process to replace `old` in a new pod at its next start. If the data is on a volume, it gets the
   * files that `old` has written so far. The process must be down.
   */
  succeed(old: SimProcess): void {
    const keepsData = this.replaceContainer();
    this.machine.disk.erase(this.directoryName);
    if (this.starts > 0) this.erasures.push(this.kernel.now);
    if (old.state !== 'dead') old.successions.push(this.kernel.now);
    this.machine.scripts.succeed(old.machine.scripts);
    if (!keepsData) return;
    this.predecessor = old;
    this.directory.copyFrom(old.directory);
    this.loseFiles('replacement', true);
  }

  /** Sends SIGSTOP. */
  pause(): void {
    if (this.running === null || this.isStopped) return;
    this.isStopped = true;
    this.wasHindered = true;
    this.kernel.observe(KIND.pause, this.node, 0, 0, null);
    this.running.pause();
  }

  /** Sends SIGCONT. */
  resume(): void {
    if (this.running === null || !this.isStopped) return;
    this.isStopped = false;
    this.kernel.observe(KIND.unpause, this.node, 0, 0, null);
    this.running.unpause();
  }

  /** Sets the slowdown factor. 1 is normal speed. */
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

  /**
   * Schedules `call` to run in the process's event loop. Plan steps use this to send commands through the admin client.
   */
  submit(call: () => void): void {
    if (this.running === null) return;
    this.kernel.schedule(new Callback(KIND.action, this.running, this.starts, call), this.kernel.now);
  }

  /**
   * Passes `call` to the process's event loop immediately, without scheduling an event. Returns false if the process is
   * down.
   */
  submitNow(call: () => void): boolean {
    this.running?.submit(new Callback(KIND.action, this.running, this.starts, call));
    return this.running !== null;
  }

  /** Called by the machine when it loses power. */
  losePower(): void {
    if (this.lingers) this.lastEnd = { kind: 'power' };
    this.lingers = false;
    if (this.running !== null) this.end({ kind: 'power' });
  }

  /** Called when the program has exited with `status`. */
  exited(status: number): void {
    this.kernel.observe(KIND.exit, this.node, status, this.starts, this.kernel.tracing ? { status } : null);
    this.end({ kind: 'exit', status, ...this.terminatedFor });
  }

  /** Returns the next connection number for a destination, counted across restarts. */
  nextConnection(endpoint: string): number {
    const ordinal = this.connections.get(endpoint) ?? 0;
    this.connections.set(endpoint, ordinal + 1);
    return ordinal;
  }

  private loseFiles(event: 'restart' | 'replacement', keepsData: boolean): void {
    const lost = lostFiles(this.spec, event, keepsData);
    if (lost === null) return;
    this.machine.disk.erase(this.directoryName, lost.has);
    if (lost.hasData) this.erasures.push(this.kernel.now);
  }

  /** Switches to a new container. Returns whether it keeps the old container's data. */
  private replaceContainer(): boolean {
    const { next, keepsData } = this;
    this.isReplaced = true;
    this.replacements++;
    this.lingers = false;
    const hasData = keepsData && next?.startsEmpty !== true;
    this.machine.scripts.replaced(this.name, hasData);
    if (next === null) return hasData;
    this.revision = next;
    this.wrapper = next.wrapper ?? null;
    this.next = null;
    this.keepsData = next.persistentData;
    return hasData;
  }

  private end(end: ProcessEnd): void {
    const running = this.running;
    if (running === null) return;
    this.running = null;
    this.isStopped = false;
    this.isStopping = false;
    this.lastEnd = end;
    // If a start script exits before its server has started, the container exits too.
    const isOfServer = end.kind === 'kill' || (end.kind === 'exit' && running.onTerminate !== null);
    this.lingers = isOfServer && this.wrapper?.onServerExit === 'stays';
    this.terminatedFor = undefined;
    this.server = null;
    running.die(end.kind !== 'power' && !this.isContainer);
    if (end.kind !== 'power') this.machine.stack.abandon(running, this.kernel.now);
    this.loseFiles('restart', this.keepsData);
    if (this.onExit !== null) this.onExit(this, end);
    for (const ended of this.awaitingEnd.splice(0)) ended(end);
  }
}
