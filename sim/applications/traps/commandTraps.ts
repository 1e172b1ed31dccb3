/**
 * The steps `atCommand` that are waiting for their commands, and the observers of commands, for all applications of a
 * run.
 *
 * Invariant: an observer sees exactly the passages that a trap counts, so counting a recorded list gives a trap's `nth`.
 */
import { type Bytes, type Reply, factOf } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { isHandshake } from '../../world/client/commands/appCommands.ts';
import { type CommandPattern, KeyFinder, patternName, patternOf } from '../../world/client/commands/commandPattern.ts';
import { COMMAND_FAULTS, commandFaultOf, killsSender } from '../../fault/commandKind.ts';
import type { CaughtCommand, UserCommands } from '../../fault/faultDependencies.ts';
import { numberOf, textOf } from '../../fault/injection.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { NetStack } from '../../world/net/netStack.ts';
import type { SimSocket } from '../../world/net/simSocket.ts';
import type { PlanEntry } from '../../model/scenario.ts';
import type { CommandFault } from '../../base/text/stepKindName.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { SentCommand } from '../appTraffic.ts';
import { type Passage, type Subject, matchesPassage } from './passage.ts';

export interface Trap {
  readonly fault: CommandFault;
  readonly pattern: CommandPattern;
  readonly machine: string | undefined;
  readonly caught: (command: CaughtCommand) => void;
  readonly untilMicros: number;
  /** Whether only the replies to commands that have changed data count. */
  readonly hasWritten: boolean;
  /** The number of matches up to and including the one to hit. */
  left: number;
}

/** The new connections from one machine to another that are still to be reset. */
interface DoomedHandshakes {
  readonly from: NetStack;
  readonly to: NetStack;
  readonly untilMicros: number;
  left: number;
}

/** The parts of a run that traps need. */
export interface TrapWorld {
  readonly failsOver: boolean;
  process(name: string): SimProcess | undefined;
  /** Returns the replicas of a data node that is a primary, and none otherwise. */
  replicasOf(server: string): readonly NodeView[];
}

const isCounted = ({ fault, machine, pattern, hasWritten }: Trap, passage: Passage): boolean =>
  COMMAND_FAULTS[fault].side === passage.side &&
  (!hasWritten || Boolean(passage.command?.operation)) &&
  (machine ?? passage.machine) === passage.machine &&
  matchesPassage(pattern, passage);

export class CommandTraps implements UserCommands {
  readonly senders: string[] = [];
  /** Called for each passage. They must not affect the run. */
  readonly observers: Set<(passage: Passage) => void> = new Set();
  /** For each machine, how many more of its connections to data nodes have broken than it has opened since. */
  readonly missingConnections: Map<string, number> = new Map();
  /** The passages that have sprung a trap. */
  readonly hits: WeakSet<Passage> = new WeakSet();
  readonly world: TrapWorld;
  private readonly traps: Set<Trap> = new Set();
  private readonly doomed: DoomedHandshakes[] = [];
  private readonly keys = new KeyFinder();

  constructor(world: TrapWorld) {
    this.world = world;
  }

  get failsOver(): boolean {
    return this.world.failsOver;
  }

  arm(entry: PlanEntry, caught: Trap['caught']): () => void {
    let isArmed = true;
    const trap: Trap = {
      fault: commandFaultOf(entry) as CommandFault,
      pattern: patternOf(textOf(entry, 'command')),
      machine: entry.target,
      left: numberOf(entry, 'nth', 1),
      untilMicros: numberOf(entry, 'untilMicros', Infinity),
      hasWritten: entry.with?.['hasWritten'] === true,
      caught: (command) => (isArmed ? caught(command) : command.release()),
    };
    this.traps.add(trap);
    return () => {
      isArmed = false;
      this.traps.delete(trap);
    };
  }

  /** A machine that has no connection yet loses its first. */
  resetSuccessors(left: readonly NetStack[], right: readonly NetStack[], withinMs: number): void {
    for (const { machine, kernel } of this.senders.flatMap((name) => this.world.process(name) ?? [])) {
      const from = machine.stack;
      for (const to of left.includes(from) ? right : right.includes(from) ? left : []) {
        const open = [...from.sockets].filter((socket) => socket.out?.receiver.stack === to && !socket.isLost());
        this.doomed.push({
          from,
          to,
          untilMicros: kernel.now + withinMs * MICROS_PER_MS,
          left: Math.max(1, open.length),
        });
      }
    }
  }

  /** Whether any handshake may still be reset. */
  get dooms(): boolean {
    return this.doomed.length > 0;
  }

  /** Counts the first command of a new connection, and returns whether the connection is to be reset at it. */
  takeHandshake({ stack, out }: SimSocket): boolean {
    const doomed = this.doomed.find(
      ({ from, to, left, untilMicros }) =>
        from === stack && to === out?.receiver.stack && left > 0 && stack.kernel.now <= untilMicros,
    );
    if (doomed !== undefined) doomed.left--;
    return doomed !== undefined;
  }

  /** Returns the passage of a command or its reply, or null if no fault can begin at it or nothing is interested. */
  passageOf(command: SentCommand, reply?: Reply): Passage | null {
    const { by: machine, name, transaction, connection } = command;
    if (this.isIdle || !connection.isData || isHandshake(name)) return null;
    // EXEC stands for the commands of its transaction.
    if (transaction === 'queued' && name !== 'multi') return null;
    const queued = transaction === 'queued' || name !== 'exec' ? [] : transaction;
    const subjects = [this.subjectOf(command), ...queued.map((one) => this.subjectOf(one))] as const;
    return { machine, side: reply === undefined ? 'request' : 'reply', command, subjects, reply };
  }

  /** Like `passageOf`, for a Pub/Sub message. */
  messageOf(machine: string, channel: Bytes, message: Reply): Passage | null {
    const subject = { name: 'subscribe', keys: [channel] };
    return this.isIdle
      ? null
      : { machine, side: 'reply', command: null, subjects: [subject], reply: undefined, message };
  }

  /** Counts a passage, and returns the trap that it springs, if any. Of several, the others take their next match. */
  pass(passage: Passage): Trap | undefined {
    for (const observe of this.observers) observe(passage);
    let sprung: Trap | undefined;
    for (const trap of this.traps) {
      if ((this.world.process(passage.machine)?.kernel.now ?? 0) > trap.untilMicros) this.traps.delete(trap);
      else if (isCounted(trap, passage) && --trap.left <= 0 && this.applies(trap.fault, passage)) sprung ??= trap;
    }
    if (sprung === undefined) return undefined;
    this.traps.delete(sprung);
    this.hits.add(passage);
    return sprung;
  }

  /**
   * Whether a trap would spring at the reply to one of these commands if they were answered next, or, if the machine
   * `receivesMessages`, may spring at its next Pub/Sub message.
   */
  awaitsReply(machine: string, commands: readonly SentCommand[], receivesMessages: boolean): boolean {
    return [...this.traps].some((trap) => {
      if (COMMAND_FAULTS[trap.fault].side !== 'reply' || (trap.machine ?? machine) !== machine) return false;
      if (receivesMessages && trap.pattern.name === 'subscribe' && trap.left <= 1) return true;
      const replies = commands.flatMap((command) => this.passageOf(command, null) ?? []);
      return replies.filter((reply) => isCounted(trap, reply)).length >= trap.left;
    });
  }

  /** Returns the traps that may kill the machine's process before it sends a command. */
  killersOf(machine: string): readonly Trap[] {
    return [...this.traps].filter(
      ({ fault, machine: own = machine }) =>
        own === machine && killsSender(fault) && COMMAND_FAULTS[fault].side === 'request',
    );
  }

  /** Whether a fault can begin at this passage. Only a primary with a replica can be lost. */
  applies(fault: CommandFault, { command }: Passage): boolean {
    return fault !== 'primaryLost' || this.world.replicasOf(command?.connection.server ?? '').length > 0;
  }

  /** Whether the command has written. On a real server, scripts and the commands of modules may do so unnoticed. */
  mayHaveWritten({ command, subjects }: Passage): boolean {
    const isHidden = ({ name }: Subject): boolean =>
      /^(?:eval|fcall)$/.test(name) || factOf(name).categories.length === 0;
    if (command === null) return false;
    const server = this.world.process(command.connection.server ?? '');
    return command.operation !== null || (server?.hasRunBinary === true && subjects.some(isHidden));
  }

  /** Notes that a connection to a data node has opened or broken. */
  countConnection(machine: string, change: 'opened' | 'broken'): void {
    const missing = (this.missingConnections.get(machine) ?? 0) + (change === 'broken' ? 1 : -1);
    this.missingConnections.set(machine, Math.max(0, missing));
  }

  private get isIdle(): boolean {
    return this.traps.size + this.observers.size === 0;
  }

  subjectOf({ name, argv }: Pick<SentCommand, 'name' | 'argv'>): Subject {
    // The subcommand takes the place of a key, as in `SCRIPT LOAD`.
    const keys =
      name === 'script' ? argv.slice(1, 2).map((word) => word.toUpperCase() as Bytes) : this.keys.keysOf(argv);
    return { name: patternName(name), keys };
  }
}
