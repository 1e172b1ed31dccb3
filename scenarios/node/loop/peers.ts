/** The ports of one process of a script, and its connections to the script's machines. */
import type { Connection, ConnectionHandlers, NetError } from '../../../engine/index.ts';
import type { PeerHandlers, PeerPlace } from '../../../sim/run/live/peerNetwork.ts';
import type { SimProcess } from '../../../sim/world/machine/simProcess.ts';
import { LOOPBACK } from '../../../sim/world/net/netStack.ts';
import { isLoopback } from '../../../sim/model/topology/addresses.ts';
import { runOutsideScript } from './context.ts';
import { addSimulatedAddress } from './simulatedAddresses.ts';
import type { ScriptProcess } from './scriptProcess.ts';

export const ANY_ADDRESS = '0.0.0.0';
/** Port 0 picks from here, below the ports of outgoing connections, because Node.js needs the number at once. */
const FREE_PORT_FIRST = 20_000;

/** The callbacks of one end. `opened` gets the connection, or the reason why there is none. */
export interface PeerEnd {
  readonly handlers: Required<ConnectionHandlers>;
  opened(result: Connection | NetError): void;
}

/** The ports on which each machine has listened in its run, also before it was killed. */
const usedPorts = new WeakMap<SimProcess, Set<number>>();

const isAny = (address: string): boolean => address === ANY_ADDRESS || address === '::';

export class Peers {
  /** Whether this process has opened a port. */
  hasListened = false;
  private readonly process: ScriptProcess;
  private readonly used: Set<number>;
  private readonly bound: Set<PeerPlace> = new Set();

  constructor(process: ScriptProcess) {
    this.process = process;
    this.used = usedPorts.get(process.simulated) ?? new Set();
    usedPorts.set(process.simulated, this.used);
  }

  /** Returns the address of the script's machine with this name or address, or undefined if there is none. */
  machineAt(host: string): string | undefined {
    return this.process.loop.run.world.applications.clients
      .map(({ running }) => running.machine)
      .find(({ name, address }) => name.toLowerCase() === host.toLowerCase() || address === host)?.address;
  }

  /**
   * Returns the address to connect to if this place is on a machine of the script. A port of `localhost` is, once this
   * machine has listened on it. Any other may be one that Redis publishes.
   */
  addressOf(host: string, port: number): string | undefined {
    if (!isLoopback(host) && !isAny(host)) return this.machineAt(host);
    return this.used.has(port) ? LOOPBACK : undefined;
  }

  /** The ports on which this process listens. */
  get places(): readonly PeerPlace[] {
    return [...this.bound];
  }

  dial(place: PeerPlace, end: PeerEnd): { cancel(): void } {
    const { loop, simulated } = this.process;
    return loop.run.peers.dial(simulated.name, place, this.handlersOf(end));
  }

  /** Opens a port, or any free one for 0. Returns its place and the function that closes it, or else the problem. */
  listen(wanted: PeerPlace, accept: () => PeerEnd): { readonly place: PeerPlace; close(): void } | NetError {
    const { loop, simulated } = this.process;
    const address = isAny(wanted.address) ? ANY_ADDRESS : isLoopback(wanted.address) ? LOOPBACK : wanted.address;
    if (![ANY_ADDRESS, LOOPBACK, simulated.machine.address].includes(address)) return 'badAddress';
    let port = wanted.port || FREE_PORT_FIRST;
    while (wanted.port === 0 && this.used.has(port)) port++;
    const overlaps = (other: PeerPlace): boolean =>
      other.port === port && (other.address === address || isAny(other.address) || isAny(address));
    if ([...this.bound].some(overlaps)) return 'inUse';
    const place = { ...wanted, address, port };
    this.bound.add(place);
    this.hasListened = true;
    this.used.add(port);
    for (const host of [simulated.name, simulated.machine.address]) addSimulatedAddress(host, port);
    const unlisten = runOutsideScript(() =>
      loop.run.peers.listen(simulated.name, place, () => this.handlersOf(accept())),
    );
    return {
      place,
      close: () => void (this.bound.delete(place) && !this.process.hasEnded && runOutsideScript(unlisten)),
    };
  }

  /** Runs each callback as code of the process, in its own turn. */
  private handlersOf({ handlers, opened }: PeerEnd): PeerHandlers {
    const post = (call: () => unknown): void => void this.process.post(call);
    let isOpen = false;
    return {
      onOpened: (connection) => {
        isOpen = true;
        post(() => opened(connection));
      },
      onData: (chunk) => post(() => handlers.onData(chunk)),
      onWritable: () => post(() => handlers.onWritable()),
      onEnd: () => (post(() => handlers.onEnd()), true),
      onClose: (problem) => post(() => (isOpen ? handlers.onClose(problem) : opened(problem ?? 'reset'))),
    };
  }
}
