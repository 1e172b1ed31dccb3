/**
 * Processes the instrumentation events of sentinels: maintains their views, the monitored nodes and the failover log,
 * and creates the Sentinel invariants. Deployments without sentinels have none of these invariants.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import type { DisruptionLog } from '../causes/disruptionLog.ts';
import type { Check } from '../check.ts';
import { EpochsNeverGoBack } from '../invariants/epochsNeverGoBack.ts';
import { FailoverLog } from './failoverLog.ts';
import { FailoverNeedsQuorum } from '../invariants/failoverNeedsQuorum.ts';
import { type FindNode, MonitoredNodes } from '../views/monitoredNodes.ts';
import type { NodeView } from '../views/nodeView.ts';
import { OneLeaderPerEpoch } from '../invariants/oneLeaderPerEpoch.ts';
import { OneVotePerEpoch } from '../invariants/oneVotePerEpoch.ts';
import { OneWritablePrimary } from '../invariants/oneWritablePrimary.ts';
import { OnlyListedPromoted } from '../invariants/onlyListedPromoted.ts';
import { PriorityZero } from '../invariants/priorityZero.ts';
import { type SentinelView, primaryReportedBy, watchedNames } from '../views/sentinelView.ts';
import { SentinelsAgree } from '../invariants/sentinelsAgree.ts';

export interface WatchedWorld {
  /** The data nodes, sorted by name. */
  readonly nodes: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  readonly find: FindNode;
  readonly disruptions: DisruptionLog;
  /** The simulated time, in microseconds. */
  now(): number;
}

export class SentinelWatch {
  readonly nodes: MonitoredNodes;
  readonly failovers: FailoverLog = new FailoverLog();
  readonly checks: readonly Check[];
  /** The sentinel that was most recently elected or ordered to fail over, or null if there is none yet. */
  leader: SentinelView | null = null;
  private readonly world: WatchedWorld;

  constructor(world: WatchedWorld) {
    const { nodes, sentinels, find, disruptions } = world;
    const now = (): number => world.now();
    this.world = world;
    this.nodes = new MonitoredNodes(find);
    this.checks =
      sentinels.length === 0
        ? []
        : [
            new OneVotePerEpoch(),
            new OneLeaderPerEpoch(sentinels),
            new EpochsNeverGoBack(),
            new FailoverNeedsQuorum(),
            new PriorityZero(),
            new OnlyListedPromoted(this.nodes, find),
            new SentinelsAgree(now, (view) => disruptions.lastAt(view.process, now())),
            new OneWritablePrimary({ nodes: this.nodes, find, views: nodes, sentinels, now }),
          ];
  }

  /** Handles a sentinel's instrumentation event, emitted during the trace event `cause`. */
  note(view: SentinelView, note: Note, cause: CauseId): void {
    view.note(note);
    this.nodes.sentinelNote(note);
    if (note.kind === 'leader') this.leader = view;
    for (const check of this.checks) check.sentinelNote?.(view, note, cause);
  }

  /** Returns the primary that running sentinels report for `name` (default: the first monitored name), or null. */
  primary(name: string | undefined): Bytes | null {
    const { sentinels } = this.world;
    const names = watchedNames(sentinels.filter((view) => view.isAlive));
    const wanted = name === undefined ? names[0] : names.find((candidate) => candidate === name);
    return wanted === undefined ? null : primaryReportedBy(sentinels, wanted);
  }
}
