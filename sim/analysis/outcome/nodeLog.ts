/**
 * Records the state of each data node over time. The record shows when all replicas were in sync.
 *
 * Invariant: recording schedules no event and uses no random number, so it does not affect the trace.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Topology, directiveOf } from '../../model/topology/topology.ts';
import {
  type Measurement,
  type NodeHistory,
  type NodeState,
  type Redundancy,
  measured,
  notMeasured,
} from '../../model/results/outcome.ts';

/** The interval at which the nodes' states are sampled. */
export const SAMPLE_MS = 100;
/** A replica is in sync if it has reached the offset that its primary had this many samples ago. */
const LAG_SAMPLES_MAX = 10;

interface NodeSamples {
  readonly view: NodeView;
  readonly states: { readonly fromMs: number; readonly state: NodeState }[];
  /** The node's replication offsets at the latest samples, oldest first. Empty unless it is a primary. */
  readonly offsets: number[];
}

/** Returns whether a node is a primary that has never been an in-sync replica, like a cluster primary without slots. */
const isLastingPrimary = (states: NodeSamples['states']): boolean =>
  states.at(-1)?.state === 'primary' && states.every(({ state }) => state !== 'replica');

export class NodeLog {
  /** The times at which servers exited while they were primaries, by replication ID. */
  readonly crashed: Map<string, number> = new Map();
  private readonly nodes: readonly NodeSamples[];
  private readonly isCut: (left: NodeView, right: NodeView) => boolean;
  /**
   * The expected number of replicas. It starts at the configured number, and rises if more are ever in sync at once.
   */
  private replicas: number;
  /** Whether rolling updates add temporary pods. If so, extra replicas do not raise the expected number of replicas. */
  private readonly hasSurge: boolean;
  private readonly isCluster: boolean;
  /** The nodes that have exited since the last sample. The next one counts them as down, even if they run again. */
  private readonly exited: Set<NodeView> = new Set();
  private inSync = 0;
  /** Since when all replicas have been in sync, or null if they are not. */
  private allInSyncSinceMs: number | null = null;
  /** When a replica first fell out of sync, or null if none has. */
  private degradedAtMs: number | null = null;

  /** `isCut` returns whether a partition currently separates two nodes. */
  constructor(topology: Topology, views: readonly NodeView[], isCut: (left: NodeView, right: NodeView) => boolean) {
    this.nodes = views.map((view) => ({ view, states: [], offsets: [] }));
    this.isCut = isCut;
    this.isCluster = topology.cluster !== undefined;
    this.replicas = configuredReplicas(topology);
    this.hasSurge = topology.machines.some(
      ({ pod }) => pod?.isSpare === true && (pod.inDeployment === true || (pod.update?.surgeMax ?? 0) > 0),
    );
  }

  /** Records a node's exit. Call it before the view forgets the node's role. */
  ended(view: NodeView, nowMs: number): void {
    this.exited.add(view);
    if (view.role === 'primary' && view.id !== null) this.crashed.set(view.id, nowMs);
  }

  sample(nowMs: number): void {
    const primaries = new Map<Bytes | null, NodeSamples>();
    for (const node of this.nodes) {
      const { view, offsets } = node;
      if (view.role !== 'primary') offsets.length = 0;
      else if (offsets.push(view.offset) > LAG_SAMPLES_MAX) offsets.shift();
      if (view.role === 'primary' && view.process.state === 'running' && !this.exited.has(view))
        primaries.set(view.id, node);
    }
    this.inSync = 0;
    for (const { view, states } of this.nodes) {
      const state = this.stateOf(view, primaries.get(view.id));
      if (state === 'replica') this.inSync++;
      if (states.at(-1)?.state !== state) states.push({ fromMs: nowMs, state });
    }
    this.exited.clear();
    if (!this.hasSurge) this.replicas = Math.max(this.replicas, this.inSync);
    if (this.inSync >= this.replicas) this.allInSyncSinceMs ??= nowMs;
    else if (this.allInSyncSinceMs !== null) {
      this.degradedAtMs ??= nowMs;
      this.allInSyncSinceMs = null;
    }
  }

  /** Whether the node was a replica in sync at the last sample. */
  isInSync(view: NodeView): boolean {
    return this.nodes.find((node) => node.view === view)?.states.at(-1)?.state === 'replica';
  }

  histories(): readonly NodeHistory[] {
    return this.nodes.map(({ view, states }) => ({ name: view.name, states }));
  }

  /**
   * Returns whether and when all replicas were back in sync. `firstFaultMs` is Infinity if there was no fault.
   * `repairMs` is the start of the recovery phase, and `serving` lists the primaries that clients use at the end.
   */
  redundancy(firstFaultMs: number, repairMs: number, serving: readonly NodeView[]): Measurement<Redundancy> {
    const { replicas, inSync, allInSyncSinceMs, degradedAtMs } = this;
    if (replicas === 0) return measured({ state: 'none' });
    if (this.nodes.every(({ states }) => states.length === 0)) return notMeasured(phrase('unmeasured.tooShort'));
    if (allInSyncSinceMs === null) {
      // A replica of a second primary, which no client uses, does not protect the clients' data.
      const strays = this.nodes.filter(
        ({ view, states }) =>
          !this.isCluster && serving.length === 1 && states.at(-1)?.state === 'replica' && view.id !== serving[0]?.id,
      );
      const missing = this.nodes
        .filter(
          ({ view, states }) =>
            !serving.includes(view) &&
            (view.isAlive || view.process.successions.length === 0) &&
            (states.at(-1)?.state !== 'replica' || strays.some((stray) => stray.view === view)) &&
            states.some(({ state }) => state !== 'down') &&
            !(this.isCluster && isLastingPrimary(states)),
        )
        .map(({ view }) => view.name);
      return measured({ state: 'degraded', replicas, inSync: inSync - strays.length, missing });
    }
    // Replicas of a server that clients cannot use do not count as redundancy.
    if (this.isCluster && serving.length === 0) return notMeasured(phrase('unmeasured.noPrimary'));
    if (degradedAtMs === null && allInSyncSinceMs <= firstFaultMs) return measured({ state: 'kept' });
    const afterMs = Math.ceil(allInSyncSinceMs - Math.min(firstFaultMs, degradedAtMs ?? Infinity));
    return measured({ state: 'restored', atMs: allInSyncSinceMs, afterMs, isAfterRepair: allInSyncSinceMs > repairMs });
  }

  /** Returns a node's current state. `primary` is the running primary with the same replication ID, if any. */
  private stateOf(view: NodeView, primary: NodeSamples | undefined): NodeState {
    const {
      process: { state },
      role,
      sync,
      offset,
    } = view;
    if (state === 'dead' || role === null || this.exited.has(view)) return 'down';
    if (state === 'paused') return 'paused';
    if (role === 'primary') return 'primary';
    return sync === 'connected' &&
      primary !== undefined &&
      offset >= (primary.offsets[0] ?? 0) &&
      !this.isCut(view, primary.view)
      ? 'replica'
      : 'stale';
  }
}

const configuredReplicas = ({ cluster, processes, machines }: Topology): number => {
  if (cluster !== undefined) {
    const { parts, create, replicas } = cluster;
    return (
      parts?.filter(({ kind }) => kind === 'replica').length ??
      create.length - Math.floor(create.length / (replicas + 1))
    );
  }
  const spares = new Set(machines.filter(({ pod }) => pod?.isSpare === true).map(({ name }) => name));
  return processes.filter(
    (process) => process.kind === 'redis' && !spares.has(process.machine) && directiveOf(process, 'replicaof') !== null,
  ).length;
};
