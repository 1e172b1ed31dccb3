/**
 * A run that can be paused at any instant to inspect its servers and sentinels. It reads their private fields and logs,
 * and is independent of the instrumentation events that reports are built from.
 */
import type { ClusterState } from '../../engine/cluster/clusterState.ts';
import type { Keyspace } from '../../engine/keyspace/keyspace.ts';
import type { ReplicaSide } from '../../engine/replication/replicaSide.ts';
import type { WatchedPrimary } from '../../engine/sentinel/instance.ts';
import { Sentinel } from '../../engine/sentinel/sentinel.ts';
import type { Config } from '../../engine/server/config/config.ts';
import type { ServerState } from '../../engine/server/state/serverState.ts';
import type { Machine } from '../../sim/world/machine/machine.ts';
import type { SimProcess } from '../../sim/world/machine/simProcess.ts';
import { SteppedRun } from '../../sim/run/steppedRun.ts';
import type { World } from '../../sim/run/world.ts';
import type { ResolvedScenario } from '../../sim/model/scenario.ts';

/** The private fields of a data server. */
export interface ServerInternals {
  readonly config: Config;
  readonly keyspace: Keyspace;
  readonly state: ServerState;
  readonly replicaSide: ReplicaSide;
  readonly clusterMode: { readonly cluster: { readonly state: ClusterState } } | null;
}

interface WorldInternals {
  readonly processes: ReadonlyMap<string, SimProcess>;
  readonly machines: ReadonlyMap<string, Machine>;
}

interface LogLine {
  readonly node: string;
  readonly at: number;
  readonly text: string;
}

export class LiveNodes {
  readonly world: World;
  readonly log: LogLine[] = [];
  private readonly visit: SteppedRun;
  private readonly inside: WorldInternals;
  private readonly sentinels: Map<SimProcess, { readonly sentinel: Sentinel; readonly start: number }> = new Map();
  /** The sentinel that is logging an event. */
  private readonly announcing: Sentinel[] = [];
  /** Every address that each node has had when the run was paused, by node name. */
  private readonly addresses: Map<string, Set<string>> = new Map();

  constructor(scenario: ResolvedScenario, seed: number) {
    this.visit = new SteppedRun(scenario, seed);
    this.world = this.visit.world;
    this.inside = this.world as unknown as WorldInternals;
    for (const process of [
      ...[...this.world.views, ...this.world.sentinels].map((view) => view.process),
      ...this.world.proxies.processes,
    ])
      process.onLog = (text) => {
        this.log.push({ node: process.name, at: this.now, text });
        for (const sentinel of this.announcing) this.sentinels.set(process, { sentinel, start: process.starts });
      };
  }

  get now(): number {
    return this.world.kernel.now;
  }

  advance(atMicros: number): void {
    for (const { name, process } of this.world.views)
      this.addresses.set(name, (this.addresses.get(name) ?? new Set<string>()).add(process.machine.address));
    // `Sentinel` objects are not exposed, so capture them when they log an event. Each logs what it monitors.
    const { prototype } = Sentinel;
    const original = Object.getOwnPropertyDescriptor(prototype, 'event') as { value: Sentinel['event'] };
    const { announcing } = this;
    prototype.event = function event(this: Sentinel, ...given): void {
      announcing.push(this);
      original.value.apply(this, given);
      announcing.pop();
    };
    try {
      this.visit.advance(atMicros);
    } finally {
      prototype.event = original.value;
    }
  }

  process(name: string): SimProcess {
    const found = this.inside.processes.get(name);
    if (found === undefined) throw new Error(`no process is called ${name}`);
    return found;
  }

  machine(name: string): Machine {
    return this.inside.processes.get(name)?.machine ?? this.inside.machines.get(name) ?? this.process(name).machine;
  }

  server(name: string): ServerInternals | null {
    return this.process(name).server as unknown as ServerInternals | null;
  }

  cluster(name: string): ClusterState | null {
    return this.server(name)?.clusterMode?.cluster.state ?? null;
  }

  sentinel(name: string): Sentinel | null {
    const process = this.process(name);
    const known = this.sentinels.get(process);
    return process.state !== 'dead' && known?.start === process.starts ? known.sentinel : null;
  }

  /**
   * Returns whether `host:port` is or was the address of the node `name`. An unknown name is compared as an address.
   */
  isAt(name: string, host: string, port: number): boolean {
    const view = this.world.views.find((one) => one.name === name);
    if (view === undefined) return name === `${host}:${port}`;
    const resolved = this.world.network.names.find(host as never)?.addresses ?? [];
    const isOwnName = resolved.length === 0 && host.split('.')[0] === name;
    return view.port === port && (isOwnName || [host, ...resolved].some((one) => this.addresses.get(name)?.has(one)));
  }

  /**
   * Returns a sentinel's state for the primary at the address of `other`, or for its first primary if that is omitted.
   */
  watched(name: string, other?: string): WatchedPrimary | undefined {
    return [...(this.sentinel(name)?.primaries.values() ?? [])].find(
      ({ address: { ip, hostname, port } }) =>
        other === undefined || this.isAt(other, ip, port) || this.isAt(other, hostname, port),
    );
  }

  /** Returns whether a node has logged a line that matches `pattern` at the current instant. */
  hasLogged(name: string, pattern: RegExp): boolean {
    return this.log.some(({ node, at, text }) => node === name && at === this.now && pattern.test(text));
  }
}
