/**
 * The controller of a managed Redis service. Failure detection is not modelled: the controller sees the servers' true
 * state, and waits for the configured delay.
 *
 *     serving --the endpoint's node is down, paused, partitioned, in FAILOVER or a replica--> interrupted
 *     interrupted --that node is a working primary again--> serving
 *     interrupted --the delay is over, and the most advanced reachable node is promoted--> serving
 *
 * If no node is reachable after the delay, the controller restarts the endpoint's node. In the state `serving`, it
 * restarts nodes that have been down for as long as the delay, and makes all other nodes replicas of the endpoint's
 * node.
 *
 * Invariant: the endpoint moves no sooner than the delay after an interruption began.
 */
import { type Host, assert, bytes, ms } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { Operator } from '../client/operator.ts';
import { withPrimary } from '../machine/entrypoint.ts';
import type { SimProcess } from '../machine/simProcess.ts';
import type { DnsServer } from '../net/dnsServer.ts';
import type { EndpointInterruption, ManagedReport } from '../../model/report.ts';
import { MANAGED_NAME, type ManagedServiceSpec } from '../../model/topology/managed.ts';
import { type ProcessSpec, type Topology, directiveOf, passwordOf } from '../../model/topology/topology.ts';

const POLL_INTERVAL_MS = 100;
/** The controller notices a plan step's effect within this time, even if a command must first reach its server. */
const NOTICED_MS = 110;

/** What the controller reads of a data node. */
export interface ManagedNode {
  readonly name: string;
  readonly process: SimProcess;
  readonly port: number;
  readonly role: 'primary' | 'replica' | null;
  readonly offset: number;
}

/** The parts of the simulation that the managed service depends on. */
export interface ManagedWorld<View extends ManagedNode> {
  readonly topology: Topology & { readonly managed: ManagedServiceSpec };
  readonly names: DnsServer;
  readonly views: readonly View[];
  /** The node that a replica replicates from. */
  primaryOf(view: View): View | null;
  /** When a step of the plan last began or ended, in simulated microseconds. */
  changedAt(): number;
  /** Creates the service's process with this program. */
  addProcess(program: (host: Host) => void): SimProcess;
}

export class ManagedService<View extends ManagedNode> {
  private readonly world: ManagedWorld<View>;
  private readonly process: SimProcess;
  private readonly operator: Operator = new Operator();
  private readonly interruptions: EndpointInterruption[] = [];
  /** The nodes that have not yet replied to REPLICAOF. */
  private readonly ordered: Set<View> = new Set();
  /** When each node was first seen down while the endpoint was available, in simulated milliseconds. */
  private readonly downSinceMs: Map<View, number> = new Map();
  private served: View;

  constructor(world: ManagedWorld<View>) {
    const first = world.topology.processes.find((spec) => directiveOf(spec, 'replicaof') === null);
    const served = world.views.find(({ name }) => name === first?.name);
    assert(served !== undefined, 'a managed service has a primary');
    this.world = world;
    this.served = served;
    this.pointEndpointAt(served);
    this.process = world.addProcess((host) => {
      this.operator.program(host);
      this.ordered.clear();
      this.wait(host, POLL_INTERVAL_MS);
    });
  }

  /** Returns the specification for a node's restart, with the role that the service has assigned to it. */
  configured(spec: ProcessSpec): ProcessSpec {
    const { name, process, port } = this.served;
    const primary = spec.name === name ? null : `${process.machine.address}:${port}`;
    return { ...spec, directives: withPrimary(spec.directives, primary) };
  }

  /** The node that the service's endpoint points to. */
  get primary(): View {
    return this.served;
  }

  report(): ManagedReport {
    return { ...this.world.topology.managed, interruptions: [...this.interruptions] };
  }

  private get nowMs(): number {
    return this.process.kernel.now / MICROS_PER_MS;
  }

  private get interruption(): EndpointInterruption | undefined {
    const last = this.interruptions.at(-1);
    return last?.toMs === null ? last : undefined;
  }

  private wait(host: Host, forMs: number): void {
    host.setTimer(ms(forMs), () => {
      this.poll();
      const leftMs = (this.interruption?.fromMs ?? Infinity) + this.world.topology.managed.delayMs - this.nowMs;
      this.wait(host, leftMs > 0 ? Math.min(Math.ceil(leftMs), POLL_INTERVAL_MS) : POLL_INTERVAL_MS);
    });
  }

  private poll(): void {
    const { served, nowMs, world } = this;
    // Wait for a pending promotion to finish, since the promoted node may be the endpoint's current node.
    if (this.interruption !== undefined && this.ordered.size > 0) return;
    const isHandingOver = served.process.server?.isHandingOver?.() === true;
    if (this.isReachable(served) && served.role === 'primary' && !isHandingOver) {
      this.serve(served, this.changedMs());
      for (const view of world.views) if (view !== served) this.attach(view);
      return;
    }
    if (this.interruption === undefined)
      this.interruptions.push({ fromMs: this.changedMs(), toMs: null, former: served.name, primary: null });
    this.downSinceMs.clear();
    const dueMs = (this.interruption?.fromMs ?? Infinity) + world.topology.managed.delayMs;
    if (nowMs >= dueMs && !(isHandingOver && this.isReachable(served))) this.replace();
  }

  /**
   * Returns when the endpoint went down or came back, for a change that this poll has detected. If a plan step has just
   * run, it is assumed to be the cause, and its time is returned. Otherwise the result is the current time.
   */
  private changedMs(): number {
    const stepMs = this.world.changedAt() / MICROS_PER_MS;
    const last = this.interruptions.at(-1);
    const isCause = stepMs > (last?.toMs ?? last?.fromMs ?? 0) && this.nowMs - stepMs <= NOTICED_MS;
    return isCause ? stepMs : this.nowMs;
  }

  private isReachable({ process, role }: View): boolean {
    return process.state === 'running' && role !== null && !process.machine.stack.isCutFrom(this.process.machine.stack);
  }

  private replace(): void {
    const rank = (view: View): number => 2 * view.offset + Number(view.role === 'primary');
    const [best] = this.world.views
      .filter((view) => this.isReachable(view))
      .sort((left, right) => rank(right) - rank(left) || (left.name < right.name ? -1 : 1));
    if (best === undefined) restart(this.served);
    else this.sendReplicaOf(best, ['NO', 'ONE'], () => this.serve(best, this.nowMs));
  }

  private serve(view: View, atMs: number): void {
    const { interruption } = this;
    if (view !== this.served) this.pointEndpointAt(view);
    this.served = view;
    if (interruption !== undefined)
      this.interruptions.splice(-1, 1, { ...interruption, toMs: atMs, primary: view.name });
  }

  private pointEndpointAt({ process }: View): void {
    const { names, topology } = this.world;
    names.set(bytes(topology.managed.endpoint), [process.machine.address], names.ttlMicros ?? 0);
  }

  private attach(view: View): void {
    const { served, nowMs, world } = this;
    if (view.process.state === 'dead') {
      const sinceMs = this.downSinceMs.get(view) ?? nowMs;
      this.downSinceMs.set(view, sinceMs);
      if (nowMs >= sinceMs + world.topology.managed.delayMs) restart(view);
      return;
    }
    this.downSinceMs.delete(view);
    if (this.isReachable(view) && !this.ordered.has(view) && world.primaryOf(view) !== served)
      this.sendReplicaOf(view, [served.process.machine.address, String(served.port)]);
  }

  /** Sends REPLICAOF. */
  private sendReplicaOf(view: View, args: readonly string[], onSuccess?: () => void): void {
    const { name, process, port } = view;
    const spec = this.world.topology.processes.find((candidate) => candidate.name === name);
    const server = { address: process.machine.address, port, password: spec === undefined ? null : passwordOf(spec) };
    const what =
      onSuccess === undefined
        ? said`${MANAGED_NAME} made ${name} a replica of ${this.served.name}`
        : said`${MANAGED_NAME} promoted ${name}`;
    process.orders.push({ at: this.process.kernel.now, what });
    this.ordered.add(view);
    this.operator.run(
      server,
      ['REPLICAOF', ...args].map((word) => bytes(word)),
      (_reply, isRefused) => {
        this.ordered.delete(view);
        if (!isRefused) onSuccess?.();
      },
    );
  }
}

/** Restarts a node that is down, unless an ongoing fault keeps it down. */
const restart = ({ process }: ManagedNode): void => {
  if (process.state === 'dead' && process.machine.isUp && !process.isStoppedByHand) process.start();
};
