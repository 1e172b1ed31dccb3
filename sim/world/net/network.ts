/**
 * The simulated network: the machines' network stacks, the links between them, DNS and link faults.
 *
 * Each lasting fault returns an object with a method that ends it, such as `heal` or `undo`. Overlapping faults can
 * therefore be ended one by one, in any order.
 */
import type { Bytes } from '../../../engine/core/bytes.ts';
import { ScenarioError, assert } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import type { Kernel } from '../../base/time/kernel.ts';
import { KIND } from '../../base/time/kinds.ts';
import type { TraceDetail } from '../../base/time/traceEvent.ts';
import {
  LAN_LATENCY_MICROS,
  LOOPBACK_LATENCY_MICROS,
  type QuantileTable,
  ZONES_LATENCY_MICROS,
} from '../../base/random/quantiles.ts';
import type { SizeModel } from '../../model/topology/size.ts';
import type { Distance } from '../../model/topology/topology.ts';
import type { Dns } from '../../model/topology/dns.ts';
import { Link, type LinkChange } from './link.ts';
import { DnsServer } from './dnsServer.ts';
import { NetStack, isLoopback } from './netStack.ts';
import { NetworkPartition } from './partition.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** The data size declared for a run. Before `warmMicros`, transferring that data takes no time. */
export interface RunSize extends SizeModel {
  readonly warmMicros: number;
}

/** Network latencies by distance. All have defaults. */
export interface NetworkOptions {
  /** Latency within one machine. */
  readonly loopback?: QuantileTable;
  /** Latency between machines in the same zone. */
  readonly sameZone?: QuantileTable;
  readonly otherZone?: QuantileTable;
  /** Latencies for pairs of zones that are further apart. */
  readonly distances?: readonly Distance[];
  readonly tlsExpiresMs?: number;
  readonly dns?: Dns;
}

const ZONES_MEDIAN_MICROS = ZONES_LATENCY_MICROS.at(0x8000);

export class Network {
  readonly kernel: Kernel;
  readonly names: DnsServer;
  /**
   * When the TLS certificates expire, measured from the start of the run. `Infinity` if they do not expire during the
   * run.
   */
  readonly certificatesEndMicros: number;
  /** The data size declared for the run, if any. */
  readonly size: RunSize | undefined;
  /** Addresses that no machine serves, and to which the network refuses connections instead of dropping them. */
  readonly refusing: Set<Bytes> = new Set();
  private readonly options: NetworkOptions;
  private readonly stacks: NetStack[] = [];
  private readonly addresses: Map<Bytes, NetStack> = new Map();
  private connections = 0;

  constructor(kernel: Kernel, options: NetworkOptions = {}, size?: RunSize) {
    this.size = size;
    this.kernel = kernel;
    this.options = options;
    this.certificatesEndMicros = (options.tlsExpiresMs ?? Infinity) * MICROS_PER_MS;
    this.names = new DnsServer(kernel, options.dns);
  }

  /** Adds a machine. `node` is its index in the kernel. */
  addStack(node: number, name: string, zone: string, address: Bytes): NetStack {
    if (this.addresses.has(address)) throw new ScenarioError(said`two machines have the same address, ${address}`);
    const stack = new NetStack(this, this.stacks.length, node, name, zone, address);
    this.stacks.push(stack);
    this.addresses.set(address, stack);
    return stack;
  }

  /** Gives a machine a new address. The old address becomes unassigned. */
  move(stack: NetStack, address: Bytes): void {
    if (address === stack.address) return;
    if (this.addresses.has(address)) throw new ScenarioError(said`two machines have the same address, ${address}`);
    assert(this.addresses.get(stack.address) === stack, 'an address belongs to another machine');
    this.addresses.delete(stack.address);
    this.addresses.set(address, stack);
    stack.address = address;
  }

  /**
   * Returns the machine that has `address`, as seen from the machine `from`. Loopback addresses refer to `from` itself.
   */
  stackAt(from: NetStack, address: Bytes): NetStack | null {
    return isLoopback(address) ? from : (this.addresses.get(address) ?? null);
  }

  nextConnectionId(): number {
    return ++this.connections;
  }

  makeLink(from: NetStack, to: NetStack): Link {
    const { loopback, sameZone, otherZone, distances = [] } = this.options;
    if (from === to) return new Link(from, to, loopback ?? LOOPBACK_LATENCY_MICROS);
    if (from.zone === to.zone) return new Link(from, to, sameZone ?? LAN_LATENCY_MICROS);
    const link = new Link(from, to, otherZone ?? ZONES_LATENCY_MICROS);
    const far = distances.find(({ zones }) => zones.includes(from.zone) && zones.includes(to.zone));
    if (far !== undefined)
      link.addChange({
        clogMicros: Math.floor(far.ms * MICROS_PER_MS) - ZONES_MEDIAN_MICROS,
        jitterMicros: Math.floor((far.jitterMs ?? 0) * MICROS_PER_MS),
      });
    return link;
  }

  /** Cuts all links between different groups, in both directions. Machines that are in no group keep their links. */
  cut(groups: readonly (readonly NetStack[])[]): NetworkPartition {
    const links: Link[] = [];
    for (const [index, group] of groups.entries()) {
      for (const [other, others] of groups.entries()) {
        if (index !== other) links.push(...this.linksBetween(group, others));
      }
    }
    return new NetworkPartition(this.kernel, links);
  }

  /** Cuts one direction: nothing from `from` reaches `to`, but `to` still reaches `from`. */
  cutOneWay(from: readonly NetStack[], to: readonly NetStack[]): NetworkPartition {
    return new NetworkPartition(this.kernel, this.linksBetween(from, to));
  }

  /** Changes the links from `from` to `to`, in that direction only, until `undo` is called. */
  changeLinks(from: readonly NetStack[], to: readonly NetStack[], change: LinkChange): { undo(): void } {
    const { kernel } = this;
    const links = this.linksBetween(from, to);
    // Copy the change, so that it can be applied twice and each use undone separately.
    const own = { ...change };
    for (const link of links) link.addChange(own);
    kernel.observe(
      KIND.link,
      0,
      links.length,
      1,
      kernel.tracing ? { links: links.map((link) => [link.from.name, link.to.name]), ...describe(change) } : null,
    );
    return {
      undo: (): void => {
        for (const link of links) {
          const before = link.bandwidthBytesPerMs;
          link.removeChange(own);
          if (link.bandwidthBytesPerMs > before) rescheduleQueuedSegments(link);
        }
        kernel.observe(KIND.link, 0, links.length, 0, null);
      },
    };
  }

  /** Resets every connection between the two groups, at both ends. Returns the number of connections reset. */
  resetConnections(left: readonly NetStack[], right: readonly NetStack[]): number {
    let count = 0;
    for (const stack of left) {
      for (const socket of [...stack.sockets]) {
        const other = socket.out?.receiver;
        if (other === undefined || !right.includes(other.stack) || socket.isClosed()) continue;
        count++;
        socket.sever();
      }
    }
    this.kernel.observe(KIND.link, 0, count, 2, this.kernel.tracing ? { resets: count } : null);
    return count;
  }

  private linksBetween(from: readonly NetStack[], to: readonly NetStack[]): Link[] {
    const links: Link[] = [];
    for (const source of from) {
      for (const target of to) if (source !== target) links.push(source.linkTo(target));
    }
    return links;
  }
}

/** Reschedules the segments queued on a link after its bandwidth has increased. */
const rescheduleQueuedSegments = (link: Link): void => {
  for (const { out } of link.from.sockets) if (out?.link === link) out.hasten();
};

/** Returns the trace fields of a link change. Omits the latency table, which is not useful in a trace. */
const describe = (change: LinkChange): TraceDetail => ({
  clogMicros: 0,
  lossPerMillion: 0,
  bandwidthBytesPerMs: null,
  ...change,
  latency: undefined,
});
