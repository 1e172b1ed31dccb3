/**
 * Invariant: a primary that cannot reach a majority of the primaries stops accepting writes within one and a half node
 * timeouts plus two ticks of its timer. This is the worst case: the primary sends a ping half a timeout after the last
 * pong, and waits a whole timeout for the reply. A one-way partition adds one more timeout. Gossip that still arrives
 * counts as a pong, and keeps arriving until the other nodes have closed their links.
 *
 * Reachability is computed from the state of processes, machines and links. Not checked: primaries that were paused or
 * slowed (including by their disk), or whose clock was changed.
 *
 * The time limit is counted anew when the primary, or a node that it can reach, restarts. A starting node treats
 * loading nodes.conf as a pong from every other node, and spreads those pong times by gossip.
 * Source: clusterCron, clusterLoadConfig and clusterUpdateState in cluster.c of Redis 7.0.
 */
import { type Bytes, type CauseId, type Note, lower } from '../../../engine/index.ts';
import type { DisruptionLog } from '../causes/disruptionLog.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import { type ClusterView, clusterNodeById } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { observeExecution } from '../evidence/observations.ts';

const TICKS_MS = 200;
/** The allowance for packets in flight when the links were cut, and for processing time. */
const GRACE_MS = 100;
/** The write commands without keys. They belong to no slot, so a node accepts them in any cluster state. */
const WITHOUT_SLOT: readonly string[] = ['function', 'flushall', 'flushdb'];

export interface MinorityDependencies {
  readonly views: readonly ClusterView[];
  readonly disruptions: Pick<DisruptionLog, 'changes'>;
  nodeTimeoutMs(view: NodeView): number;
  /** Whether the node can be checked: it was neither paused nor slowed, and its clock was not changed. */
  isJudged(view: NodeView): boolean;
  /** Whether both nodes are running and can reach each other. */
  canTalk(left: NodeView, right: NodeView): boolean;
  /** Whether packets from `from` reach `to`, but not the reverse. */
  isOneWay?(from: NodeView, to: NodeView): boolean;
  /** The simulated time, in microseconds. */
  now(): number;
}

export class MinorityStopsWrites implements Check {
  readonly name = 'minority-stops-writes';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['write', 'history'];
  private readonly deps: MinorityDependencies;
  /** When each primary lost contact with the majority. */
  private readonly cutOffSince: Map<NodeView, number> = new Map();
  /** The primaries in a minority that could still receive packets from a node that they could not reach. */
  private readonly stillReceiving: Set<NodeView> = new Set();
  /** How many times faults had started or ended when reachability was last computed. Used to skip recomputing it. */
  private seen = 0;
  private judged = 0;
  /** The longest time from the loss of a majority to an accepted write, and the limit that applied. */
  private readonly worst = { afterMs: 0, limitMs: 0 };
  private readonly violations: Violations = new Violations();

  constructor(deps: MinorityDependencies) {
    this.deps = deps;
  }

  note(view: NodeView, note: Note, cause: CauseId): void {
    // A node that has started and loaded its data can restore a majority without any fault ending.
    if (note.kind === 'history') this.updateReachability(true);
    if (note.kind !== 'write' || WITHOUT_SLOT.includes(lower(note.argv[0] as Bytes))) return;
    this.updateReachability();
    const since = this.cutOffSince.get(view);
    if (!this.deps.isJudged(view)) return;
    // Recheck the majority: another node may have restarted, or this node may have started in a minority.
    const own = this.deps.views.find((candidate) => candidate.node === view);
    if (own === undefined || this.hasMajority(own)) {
      this.cutOffSince.delete(view);
      this.stillReceiving.delete(view);
      return;
    }
    if (since === undefined) {
      this.cutOffSince.set(view, this.deps.now());
      return;
    }
    this.judged++;
    const limitMs = this.deps.nodeTimeoutMs(view) * (this.stillReceiving.has(view) ? 2.5 : 1.5) + TICKS_MS + GRACE_MS;
    const starts = this.deps.views
      .filter(({ node }) => node === view || this.deps.canTalk(view, node))
      .map(({ node }) => node.process.startedAt);
    const afterMs = (this.deps.now() - Math.max(since, ...starts)) / MICROS_PER_MS;
    if (afterMs > this.worst.afterMs) Object.assign(this.worst, { afterMs, limitMs });
    if (afterMs > limitMs)
      this.violations.add(phrase('slots.minorityWrote', { node: view.name, afterMs: Math.floor(afterMs) }), cause, [
        { at: since, node: view.name, what: phrase('seen.minority', { node: view.name }) },
        observeExecution(view, note, cause),
      ]);
  }

  ended(): void {
    this.updateReachability(true);
  }

  finish(): CheckResult {
    this.updateReachability();
    const { afterMs, limitMs } = this.worst;
    return this.violations.result(
      this.judged,
      this.judged === 0
        ? phrase('compared.minority')
        : phrase('compared.minorityUntil', { count: this.judged, afterMs: Math.floor(afterMs), limitMs }),
    );
  }

  /** Updates which nodes are in a minority. This changes only with faults and when processes start or exit. */
  private updateReachability(isForced: boolean = false): void {
    const {
      disruptions: { changes },
      views,
      now,
    } = this.deps;
    if (!isForced && changes.count === this.seen) return;
    const at = isForced ? now() : changes.lastAt;
    this.seen = changes.count;
    for (const view of views) {
      // Track only running nodes that cannot reach a majority of the primaries.
      if (!view.isAlive || this.hasMajority(view)) {
        this.cutOffSince.delete(view.node);
        this.stillReceiving.delete(view.node);
        continue;
      }
      if (!this.cutOffSince.has(view.node)) this.cutOffSince.set(view.node, at);
      if (views.some(({ node }) => this.deps.isOneWay?.(node, view.node))) this.stillReceiving.add(view.node);
    }
  }

  private hasMajority(view: ClusterView): boolean {
    const { views, canTalk } = this.deps;
    let reached = 0;
    for (const id of view.slotOwners.keys()) {
      const owner = clusterNodeById(views, id);
      if (owner !== null && (owner === view || canTalk(view.node, owner.node))) reached++;
    }
    return reached >= Math.floor(view.slotOwners.size / 2) + 1;
  }
}
