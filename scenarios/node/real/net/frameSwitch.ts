/**
 * The switch that connects the machines of a real run: a UDP socket that forwards, delays or drops every frame.
 *
 * A machine is a network namespace with a single VXLAN device, which sends to the switch's socket. Latency, loss and
 * one-way partitions therefore need no kernel support beyond VXLAN, and frames are dropped silently, with no RST or
 * ICMP.
 *
 * A bandwidth-limited link sends frames one after another. A connection is reset when its next segment arrives: the
 * segment is dropped, and both ends get a RST with the sequence numbers that they expect.
 *
 * Invariant: the switch never reorders the frames of one direction.
 */
import { type Socket, createSocket } from 'node:dgram';
import { frameEnds, readdress, resetsFor, segmentOf } from './frame.ts';
import type { LinkRules, LinkState } from './linkRules.ts';
import { MS_PER_SECOND, PER_CENT } from '../../../../engine/core/units.ts';

/** The link-local address of the switch's socket. `TUNNEL_ADDRESS` is the kernel's end of all VXLAN devices. */
export const SWITCH_ADDRESS = '169.254.254.2';
export const TUNNEL_ADDRESS = '169.254.254.1';
export const VXLAN_PORT = 4789;
const RECEIVE_BUFFER_BYTES: number = 4 * 1024 * 1024;

/** The machine or client that owns an address on the switch. */
export interface Station {
  /** The name of the machine or client, by which faults refer to it. */
  readonly machine: string;
  /** The VXLAN network identifier of the device that has the address. */
  readonly vni: number;
  /**
   * Whether this address belongs to Faultline's monitoring client, whose traffic bypasses partitions and link faults.
   */
  readonly isObserver?: boolean;
}

/** The delayed frames of one direction of a link. */
interface Queue {
  /** The time at which the last queued frame will be sent. */
  until: number;
  readonly frames: { readonly due: number; readonly datagram: Buffer }[];
  timer: NodeJS.Timeout | null;
}

export class FrameSwitch {
  private readonly rules: LinkRules;
  private readonly stations: Map<number, Station> = new Map();
  private readonly queues: Map<string, Queue> = new Map();
  /**
   * The links whose connections a fault must reset. Each link maps to the connections that were opened after the fault,
   * which are not reset.
   */
  private readonly pendingResets: Map<string, Set<string>> = new Map();
  private readonly socket: Socket = createSocket('udp4');
  passed = 0;
  dropped = 0;

  constructor(rules: LinkRules) {
    this.rules = rules;
    this.socket.on('message', (datagram) => this.received(datagram));
  }

  /** Binds the switch's UDP socket. Rejects if that fails. */
  open(): Promise<void> {
    return new Promise((resolve, reject) => {
      this.socket.once('error', reject);
      this.socket.bind(VXLAN_PORT, SWITCH_ADDRESS, () => {
        this.socket.off('error', reject);
        // Ignore send errors: a frame that cannot be sent is simply lost, as on any network.
        this.socket.on('error', () => undefined);
        this.socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
        resolve();
      });
    });
  }

  connect(address: number, station: Station): void {
    this.stations.set(address, station);
  }

  disconnect(address: number): void {
    this.stations.delete(address);
  }

  /** Marks the existing connections between the machines in `from` and `to`, to be reset on their next segment. */
  reset(from: readonly string[], to: readonly string[]): void {
    for (const left of from)
      for (const right of to) if (left !== right) this.pendingResets.set(pairOf(left, right), new Set());
  }

  close(): void {
    for (const { timer } of this.queues.values()) if (timer !== null) clearTimeout(timer);
    this.socket.close();
  }

  private received(datagram: Buffer): void {
    const ends = frameEnds(datagram);
    const from = ends === null ? undefined : this.stations.get(ends.from);
    const to = ends === null ? undefined : this.stations.get(ends.to);
    if (from === undefined || to === undefined) return;
    const link = this.rules.between(from.machine, to.machine);
    const isObserver = from.isObserver === true || to.isObserver === true;
    if (link === null || (!isObserver && isDropped(link))) {
      this.dropped++;
      return;
    }
    if (!isObserver && this.resetIfMarked(datagram, from, to)) return;
    readdress(datagram, to.vni);
    const key = `${from.machine}\u0000${to.machine}`;
    const queue = this.queues.get(key);
    if (isObserver || (link.delayMs === 0 && link.bytesPerSecond === null && queue === undefined))
      this.forward(datagram);
    else this.enqueue(key, queue ?? { frames: [], timer: null, until: 0 }, datagram, link);
  }

  /** Resets the frame's connection if it is marked for a reset, and returns whether it was. */
  private resetIfMarked(datagram: Buffer, from: Station, to: Station): boolean {
    const since = this.pendingResets.get(pairOf(from.machine, to.machine));
    const segment = since === undefined ? null : segmentOf(datagram);
    if (since === undefined || segment === null) return false;
    if (segment.opens) since.add(segment.connection);
    if (since.has(segment.connection)) return false;
    for (const { frame, isBack } of resetsFor(datagram)) {
      readdress(frame, isBack ? from.vni : to.vni);
      this.forward(frame);
    }
    return true;
  }

  private enqueue(key: string, queue: Queue, datagram: Buffer, { delayMs, bytesPerSecond }: LinkState): void {
    this.queues.set(key, queue);
    const takesMs = bytesPerSecond === null ? 0 : (datagram.length * MS_PER_SECOND) / bytesPerSecond;
    queue.until = Math.max(queue.until, performance.now() + delayMs) + takesMs;
    queue.frames.push({ due: queue.until, datagram });
    if (queue.timer === null) this.arm(key, queue);
  }

  private arm(key: string, queue: Queue): void {
    const [first] = queue.frames;
    if (first === undefined) {
      this.queues.delete(key);
      return;
    }
    queue.timer = setTimeout(
      () => {
        queue.timer = null;
        const now = performance.now();
        while (queue.frames[0] !== undefined && queue.frames[0].due <= now) {
          this.forward((queue.frames.shift() as { readonly datagram: Buffer }).datagram);
        }
        this.arm(key, queue);
      },
      Math.max(0, Math.ceil(first.due - performance.now())),
    );
  }

  private forward(datagram: Buffer): void {
    this.passed++;
    this.socket.send(datagram, VXLAN_PORT, TUNNEL_ADDRESS);
  }
}

/** Returns a key for a pair of machines that is the same in both directions. */
const pairOf = (left: string, right: string): string =>
  left < right ? `${left}\u0000${right}` : `${right}\u0000${left}`;

const isDropped = ({ isCut, lossPercent }: LinkState): boolean =>
  isCut || (lossPercent > 0 && Math.random() * PER_CENT < lossPercent);
