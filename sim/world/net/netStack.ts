/**
 * The network stack of one machine: its addresses, listening ports, open sockets and links. The machine notifies it of
 * power-off and power-on.
 */
import { Bandwidth } from '../../base/time/bandwidth.ts';
import { type Bytes, bytes } from '../../../engine/core/bytes.ts';
import type { Connection, ConnectionHandlers, ConnectOptions, NetError } from '../../../engine/host.ts';
import type { Micros } from '../../../engine/core/units.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import { EPHEMERAL_PORT_FIRST, EPHEMERAL_PORT_LAST } from './limits.ts';
import type { Link } from './link.ts';
import type { Network } from './network.ts';
import { TcpHandshake } from './tcpHandshake.ts';
import type { Owner } from './owner.ts';
import { SimListener } from './simListener.ts';
import { SimSocket } from './simSocket.ts';

export const LOOPBACK: Bytes = bytes('127.0.0.1');

/** Addresses that mean "every address of this machine", for IPv4 and for IPv6, which has a socket of its own. */
const ANY_IPV4: readonly string[] = ['', '*', '-*', '0.0.0.0'];
const ANY_IPV6: readonly string[] = ['::', '::*', '-::*'];
const ANY_ADDRESSES: readonly string[] = [...ANY_IPV4, ...ANY_IPV6];
/** The normalised wildcard addresses, as stored in listeners. */
const ALL_IPV4: Bytes = bytes('');
const ALL_IPV6: Bytes = bytes('::');

export class NetStack {
  readonly kernel: Kernel;
  readonly network: Network;
  readonly name: string;
  readonly zone: string;
  /** The machine's ID in the simulation kernel, which numbers both machines and processes. */
  readonly node: number;
  /** The machine's index among all machines. */
  readonly place: number;
  /** The network card's bandwidth, shared by all connections. `null` if the scenario declares no data size. */
  readonly card: Bandwidth | null;
  address: Bytes;
  isUp = true;
  /** Number of power losses. The machine replies with a RST on connections opened before the last power loss. */
  boot = 0;
  /** Open sockets, in creation order. */
  readonly sockets: Set<SimSocket> = new Set();
  private readonly listeners: SimListener[] = [];
  private readonly links: (Link | undefined)[] = [];
  private nextPort = EPHEMERAL_PORT_FIRST;

  constructor(network: Network, index: number, node: number, name: string, zone: string, address: Bytes) {
    this.kernel = network.kernel;
    this.network = network;
    this.card = network.size === undefined ? null : new Bandwidth(network.size.speeds.network, network.size.warmMicros);
    this.place = index;
    this.node = node;
    this.name = name;
    this.zone = zone;
    this.address = address;
  }

  /** Returns whether this machine has `address`. */
  has(address: Bytes): boolean {
    return address === this.address || isLoopback(address);
  }

  linkTo(target: NetStack): Link {
    const known = this.links[target.place];
    if (known !== undefined) return known;
    const link = this.network.makeLink(this, target);
    this.links[target.place] = link;
    return link;
  }

  /** Returns whether a partition currently cuts either direction. */
  isCutFrom(other: NetStack): boolean {
    return (this.links[other.place]?.cuts ?? 0) + (other.links[this.place]?.cuts ?? 0) > 0;
  }

  listenerAt(address: Bytes, port: number): SimListener | null {
    for (const listener of this.listeners) {
      if (listener.port === port && (listener.address === address || listener.address === wildcardFor(address)))
        return listener;
    }
    return null;
  }

  /** Binds a port. Port 0 selects any free port. */
  listen(
    owner: Owner,
    address: Bytes,
    port: number,
    accept: (connection: Connection) => ConnectionHandlers,
  ): SimListener | NetError {
    const bound = ANY_IPV4.includes(address)
      ? ALL_IPV4
      : ANY_IPV6.includes(address)
        ? ALL_IPV6
        : address === 'localhost'
          ? LOOPBACK
          : address;
    if (bound !== ALL_IPV4 && bound !== ALL_IPV6 && !this.has(bound)) return 'badAddress';
    const isTaken = this.listeners.some(
      (other) =>
        other.port === port &&
        (other.address === bound || other.address === wildcardFor(bound) || bound === wildcardFor(other.address)),
    );
    if (isTaken) return 'inUse';
    const listener = new SimListener(this, owner, bound, port === 0 ? this.ephemeralPort() : port, accept);
    this.listeners.push(listener);
    return listener;
  }

  removeListener(listener: SimListener): void {
    const index = this.listeners.indexOf(listener);
    if (index >= 0) this.listeners.splice(index, 1);
  }

  /**
   * Starts connecting. The SYN is sent when the event loop iteration ends. Returns an error only if it can be detected
   * locally.
   */
  connect(
    owner: Owner,
    address: Bytes,
    port: number,
    options: ConnectOptions,
    handlers: ConnectionHandlers,
    opened: (result: Connection | NetError) => void,
  ): SimSocket | NetError {
    const remote = address === 'localhost' ? LOOPBACK : address;
    if (!isAddress(remote) || port < 1 || port > 65535) return 'badAddress';
    // As on Linux, every connection within 127.0.0.0/8 comes from 127.0.0.1.
    const local = remote.startsWith('127.') ? LOOPBACK : isLoopback(remote) ? remote : this.address;
    if (options.bind !== null && !ANY_ADDRESSES.includes(options.bind) && !this.has(options.bind)) return 'badAddress';
    const id = this.network.nextConnectionId();
    const socket = new SimSocket(id, this, owner, options.bind ?? local, this.ephemeralPort(), remote, port);
    socket.opening = new TcpHandshake(socket, options.keepAliveMs * 1000, handlers, opened);
    owner.touch(socket);
    return socket;
  }

  /** Returns the open connections of a process, excluding those that it has not accepted yet. */
  openConnections(owner: Owner): readonly SimSocket[] {
    return [...this.sockets].filter((socket) => socket.owner === owner && socket.isOpen);
  }

  /**
   * Called when a process exits. Frees its ports and closes its connections gracefully, except those held by a child
   * process.
   */
  abandon(owner: Owner, now: Micros): void {
    for (const listener of this.listeners.slice()) if (listener.owner === owner) listener.abandon();
    for (const socket of [...this.sockets]) {
      if (socket.owner !== owner) continue;
      if (owner.isHeldByChild(socket)) {
        socket.out?.unsend(now);
        socket.close();
      } else socket.abandon(now);
    }
  }

  /** Called when the machine loses power. It neither sends nor responds until it boots. */
  powerOff(now: Micros): void {
    this.isUp = false;
    this.boot++;
    for (const listener of this.listeners.slice()) listener.abandon();
    for (const socket of [...this.sockets]) socket.vanish(now);
  }

  powerOn(): void {
    this.isUp = true;
  }

  /** Records that a handshake packet was lost here. */
  observeDrop(socket: SimSocket, reason: string): void {
    const { kernel } = this;
    kernel.observe(
      KIND.drop,
      socket.node,
      socket.id,
      0,
      kernel.tracing
        ? { connection: socket.id, to: `${socket.remoteAddress}:${socket.remotePort}`, bytes: 0, reason }
        : null,
    );
  }

  private ephemeralPort(): number {
    const port = this.nextPort;
    this.nextPort = port === EPHEMERAL_PORT_LAST ? EPHEMERAL_PORT_FIRST : port + 1;
    return port;
  }
}

/** Returns the wildcard address of the same family (IPv4 or IPv6) as `address`. */
const wildcardFor = (address: Bytes): Bytes => (address.includes(':') ? ALL_IPV6 : ALL_IPV4);

export const isLoopback = (address: Bytes): boolean => address === '::1' || address.startsWith('127.');

/** Whether a text has the form of an IPv4 or IPv6 address. */
export const isAddress = (text: Bytes): boolean =>
  /^\d{1,3}(\.\d{1,3}){3}$/.test(text) || (text.includes(':') && /^[0-9a-fA-F:.]+$/.test(text));
