/**
 * Stands between an application and one of its connections. It shows the traffic to the run's traps, and holds the
 * command or reply that springs one.
 *
 * Invariant: without a sprung trap, chunks pass unchanged. With one, what precedes its command or reply still passes.
 */
import type { Bytes, Connection, Reply } from '../../../engine/index.ts';
import { callAfter, killsSender } from '../../fault/commandKind.ts';
import type { CaughtCommand } from '../../fault/faultDependencies.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { SimSocket } from '../../world/net/simSocket.ts';
import type { AppConnectionTraffic } from '../appConnection.ts';
import type { SentCommand } from '../appTraffic.ts';
import type { CommandTraps, Trap } from './commandTraps.ts';
import { type Passage, passageLabel } from './passage.ts';

/** How long a command waits for the replies to the commands ahead of it, before its fault begins anyway. */
const TURN_MS_MAX = 1000;
/** The same, behind a blocking command, which may well have no reply for long. */
const BLOCKED_TURN_MS_MAX = 20;

/** The application that a gate belongs to, from its start to its exit. */
export interface GateOwner {
  readonly name: string;
  readonly traps: CommandTraps;
  /** Whether the application runs outside the simulation, where its own runtime makes it wait during a pause. */
  readonly isOutside: boolean;
  /** Whether it is being killed before a command. It dies after its turn, and sends nothing more until then. */
  isDying: boolean;
}

interface Waiter {
  readonly isDue: () => boolean;
  readonly call: () => void;
}

const nothingHeld = (): void => {};

export class CommandGate {
  private readonly owner: GateOwner;
  private readonly log: AppConnectionTraffic;
  private localPort = 0;
  private hasWritten = false;
  /** The socket on which a reply has been lost, and with it all later ones. Null until then. */
  private deafSocket: SimSocket | null = null;
  /** What is waiting for a reply. The end of the connection also ends the wait. */
  private readonly waiters: Set<Waiter> = new Set();

  constructor(owner: GateOwner, log: AppConnectionTraffic) {
    this.owner = owner;
    this.log = log;
  }

  opened(connection: Connection): void {
    this.localPort = connection.localPort;
    this.log.opened(connection);
    if (this.log.isData) this.owner.traps.countConnection(this.owner.name, 'opened');
  }

  /** `isLost` is set if the server or the network has ended the connection. */
  ended(isLost: boolean): void {
    if (isLost && this.log.isInUse) this.owner.traps.countConnection(this.owner.name, 'broken');
    this.log.ended(isLost);
    for (const waiter of this.waiters) this.wake(waiter);
  }

  write(connection: Connection, chunk: Bytes): boolean {
    const { owner } = this;
    const { traps } = owner;
    if (owner.isDying) return true;
    if (!this.hasWritten && traps.dooms && this.log.isData) this.resetIfDoomed();
    this.hasWritten = true;
    let from = 0;
    this.log.wrote(chunk, (command, start) => {
      const passage = traps.passageOf(command);
      const trap = passage === null ? undefined : traps.pass(passage);
      if (passage === null || trap === undefined) return true;
      connection.write(chunk.slice(from, start) as Bytes);
      from = start;
      if (killsSender(trap.fault)) this.killBefore(trap, passage);
      else this.holdRequest(trap, passage, command);
      return !owner.isDying;
    });
    return owner.isDying || connection.write(from === 0 ? chunk : (chunk.slice(from) as Bytes));
  }

  receive(chunk: Bytes, deliver: (chunk: Bytes) => void): void {
    if (this.deafSocket !== null) return this.deafSocket.observeUnread(chunk.length);
    const { traps, name, isOutside } = this.owner;
    let isPaused = false;
    const passes = (about: SentCommand | Bytes, reply: Reply): boolean => {
      const passage = typeof about === 'string' ? traps.messageOf(name, about, reply) : traps.passageOf(about, reply);
      const trap = passage === null ? undefined : traps.pass(passage);
      if (passage === null || trap === undefined) return true;
      const caught = this.caught(passage);
      trap.caught(caught);
      if (trap.fault === 'paused') isPaused = true;
      else this.deafSocket = caught.socket;
      return trap.fault === 'paused';
    };
    const passed = this.log.received(chunk, passes);
    (this.deafSocket as SimSocket | null)?.observeUnread(chunk.length - passed.length);
    for (const waiter of this.waiters) if (waiter.isDue()) this.wake(waiter);
    if (isPaused && !isOutside) this.deliverOnResume(passed, deliver);
    else if (passed !== '') deliver(passed);
  }

  private deliverOnResume(chunk: Bytes, deliver: (chunk: Bytes) => void): void {
    const { sender, socket } = this;
    let held = chunk.length;
    sender.whenEnded(() => socket?.observeUnread(held));
    sender.submitNow(() => {
      held = 0;
      deliver(chunk);
    });
  }

  private get sender(): SimProcess {
    return this.owner.traps.world.process(this.owner.name) as SimProcess;
  }

  private get socket(): SimSocket | undefined {
    return [...this.sender.machine.stack.sockets].find(({ localPort }) => localPort === this.localPort);
  }

  private resetIfDoomed(): void {
    const { socket } = this;
    if (socket !== undefined && !socket.isLost() && this.owner.traps.takeHandshake(socket)) socket.sever();
  }

  private caught(passage: Passage): CaughtCommand {
    const { sender } = this;
    return {
      label: passageLabel(passage),
      isMessage: passage.command === null,
      sender,
      socket: this.socket as SimSocket,
      server: this.owner.traps.world.process(this.log.server ?? '') ?? null,
      replicas: [],
      release: nothingHeld,
    };
  }

  /** A kill discards the output of the current turn, so what precedes the command leaves now, on all connections. */
  private killBefore(trap: Trap, passage: Passage): void {
    const { machine, node, kernel } = this.sender;
    for (const socket of machine.stack.sockets) if (socket.node === node) socket.out?.flush(kernel.now);
    this.owner.isDying = true;
    trap.caught(this.caught(passage));
  }

  private holdRequest(trap: Trap, passage: Passage, command: SentCommand): void {
    const found = this.caught(passage);
    const { socket, sender } = found;
    socket.flush(sender.kernel.now);
    const caught = { ...found, release: socket.out?.hold() ?? nothingHeld };
    if (trap.fault === 'delayed') return trap.caught(caught);
    // The commands ahead are executed, answered and replicated as usual.
    const waiter = {
      isDue: () => this.log.isNext(command),
      call: () => (trap.fault === 'primaryLost' ? this.keepFromReplicas(trap, caught, command) : trap.caught(caught)),
    };
    if (waiter.isDue()) return waiter.call();
    this.waiters.add(waiter);
    callAfter(sender.kernel, command.turnAt === Infinity ? BLOCKED_TURN_MS_MAX : TURN_MS_MAX, () => this.wake(waiter));
  }

  /** Lets the command go, and holds the primary's traffic to its replicas from the command's first write on. */
  private keepFromReplicas(trap: Trap, caught: CaughtCommand, command: SentCommand): void {
    const { server } = caught;
    const replicas = this.owner.traps.world.replicasOf(server?.name ?? '');
    let releases: readonly (() => void)[] | null = null;
    const hold = (): readonly (() => void)[] =>
      (releases ??= [...(server?.machine.stack.sockets ?? [])].flatMap(({ node, out }) =>
        node === server?.node && replicas.some(({ process }) => process.node === out?.receiver.node)
          ? (out?.hold() ?? [])
          : [],
      ));
    const call = (): void => {
      const held = hold();
      trap.caught({ ...caught, replicas, release: () => held.forEach((release) => release()) });
    };
    command.onExecuted = hold;
    // A real server's writes are noticed late, and those of its scripts not at all.
    if (server?.hasRunBinary === true && !command.isBlocking) hold();
    caught.release();
    if (command.isOver || caught.sender.state === 'dead') return call();
    const waiter = { isDue: () => command.isOver, call };
    this.waiters.add(waiter);
    caught.sender.whenEnded(() => this.wake(waiter));
  }

  private wake(waiter: Waiter): void {
    if (this.waiters.delete(waiter)) waiter.call();
  }
}
