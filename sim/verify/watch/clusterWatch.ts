/**
 * Processes the instrumentation events of cluster nodes: maintains their views and creates the cluster invariants.
 * Deployments without a cluster have none of these invariants.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import type { DisruptionLog } from '../causes/disruptionLog.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { Check } from '../check.ts';
import { ClusterFailoverLog } from './clusterFailoverLog.ts';
import { type DefectTracker } from '../excuses/defects.ts';
import { ClusterView, clusterNodeById } from '../views/clusterView.ts';
import { ConfigEpochsUnique } from '../invariants/configEpochsUnique.ts';
import { ElectedByMajority } from '../invariants/electedByMajority.ts';
import { MinorityStopsWrites } from '../invariants/minorityStopsWrites.ts';
import { NewestClaimStays } from '../invariants/newestClaimStays.ts';
import type { NodeView } from '../views/nodeView.ts';
import { OneClusterVotePerEpoch } from '../invariants/oneClusterVotePerEpoch.ts';
import { OneElectedPerEpoch } from '../invariants/oneElectedPerEpoch.ts';
import { OneOwnerPerSlotEpoch } from '../invariants/oneOwnerPerSlotEpoch.ts';
import { SlotClaims } from '../views/slotClaims.ts';
import { SlotEpochsNeverGoBack } from '../invariants/slotEpochsNeverGoBack.ts';
import { RedirectsBounded } from '../invariants/redirectsBounded.ts';
import { SlotMapsAgree } from '../invariants/slotMapsAgree.ts';

export interface ClusteredWorld {
  /** The cluster nodes in name order, each with its `cluster-node-timeout`. */
  readonly nodes: ReadonlyMap<NodeView, number>;
  readonly disruptions: DisruptionLog;
  readonly defects: DefectTracker;
  /** The slots that the plan assigns without a migration. */
  readonly forced: ReadonlySet<number>;
  /** The simulated time, in microseconds. */
  now(): number;
}

/** A server whose fsync takes at least this long counts as blocked. Its timers then run late, as if it were paused. */
const BLOCKING_SYNC_MICROS = 100_000;

export class ClusterWatch {
  /** The cluster nodes, sorted by name. */
  readonly views: readonly ClusterView[];
  readonly checks: readonly Check[];
  readonly failovers: ClusterFailoverLog = new ClusterFailoverLog((node) =>
    this.views.find(({ name }) => name === node),
  );
  readonly majority: ElectedByMajority;
  readonly redirects: RedirectsBounded = new RedirectsBounded();
  private readonly claims: SlotClaims = new SlotClaims();
  private readonly viewOf: Map<NodeView, ClusterView>;

  constructor({ nodes, disruptions, defects, forced, now }: ClusteredWorld) {
    this.viewOf = new Map([...nodes.keys()].map((node) => [node, new ClusterView(node)]));
    this.views = [...this.viewOf.values()];
    const { views } = this;
    this.majority = new ElectedByMajority(defects);
    this.checks =
      views.length === 0
        ? []
        : [
            new OneOwnerPerSlotEpoch(views),
            new NewestClaimStays(views, forced),
            new SlotEpochsNeverGoBack(forced),
            new OneClusterVotePerEpoch(),
            new OneElectedPerEpoch(),
            this.majority,
            new MinorityStopsWrites({
              views,
              disruptions,
              now,
              canTalk,
              isOneWay,
              nodeTimeoutMs: (node) => nodes.get(node) ?? 0,
              // Nodes exchange times by gossip, so one wrong clock can keep others from noticing a dead node.
              isJudged: ({ process }) =>
                !process.wasHindered &&
                process.machine.disk.slowestSyncMicros() < BLOCKING_SYNC_MICROS &&
                views.every(({ node }) => !node.process.machine.clockWasWrong),
            }),
            new ConfigEpochsUnique(views),
            new SlotMapsAgree(views),
            this.redirects,
          ];
  }

  note(node: NodeView, note: Note): void {
    const view = this.viewOf.get(node);
    if (view === undefined) return;
    view.note(note);
    if (note.kind === 'slots' && note.owner === null && view.isOutside) node.resets.add(node.process.kernel.now);
    this.claims.note(view, note);
  }

  ended(node: NodeView): void {
    this.viewOf.get(node)?.ended();
  }

  get nodes(): readonly ClusterView[] {
    return this.views;
  }

  /**
   * Returns the node, running or not, that claimed the slot with the highest config epoch. Returns `null` if the slot
   * was never claimed.
   */
  owner(slot: number): ClusterView | null {
    return this.claims.owner(slot);
  }

  /** Lookups between slots and the names of the nodes that serve them. */
  get shards(): {
    slotOf(server: string): number | null;
    ownerOf(slot: number): string | null;
    nodes(): readonly string[];
  } {
    return {
      slotOf: (server) => {
        const view = this.views.find(({ name }) => name === server);
        if (view?.ownsSlots === true) return view.owners.firstWith(view.id);
        // A primary that is down has no slot map, so use its last claim, which is valid until another node takes over.
        return view === undefined || view.node.isAlive ? null : this.claims.slotOf(view);
      },
      ownerOf: (slot) => this.owner(slot)?.name ?? null,
      nodes: () => this.views.map(({ name }) => name),
    };
  }

  /** Returns all nodes that own slots according to `owner`, sorted by name. */
  owners(): readonly ClusterView[] {
    return this.claims.owners();
  }

  /** Returns the process of the node with this ID, or `null` if there is none. */
  processCalled(id: Bytes): SimProcess | null {
    return clusterNodeById(this.views, id)?.node.process ?? null;
  }

  /** Returns the node ID of this process, or `null` if it has none or has not reported it yet. */
  nameOf(process: SimProcess): Bytes | null {
    return this.views.find((view) => view.node.process === process)?.id ?? null;
  }
}

/** Whether packets from `from` reach `to`, but not the reverse. */
const isOneWay = (from: NodeView, to: NodeView): boolean => {
  const here = from.process.machine.stack;
  const there = to.process.machine.stack;
  return here !== there && here.linkTo(there).cuts === 0 && there.linkTo(here).cuts > 0;
};

const canTalk = (left: NodeView, right: NodeView): boolean => {
  const here = left.process.machine.stack;
  const there = right.process.machine.stack;
  return (
    left.process.state === 'running' &&
    right.process.state === 'running' &&
    here.linkTo(there).cuts === 0 &&
    there.linkTo(here).cuts === 0
  );
};
