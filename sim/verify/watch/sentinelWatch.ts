/**
 * Everything that is computed from notes of sentinels: their views, the nodes of each name, the failovers, and the
 * checks of what Sentinel promises. Worlds without sentinels have none of these checks.
 */
import type { Bytes, CauseId, Note } from '../../../engine/index.ts';
import type { Hindrances } from '../../fault/hindrances.ts';
import type { Check } from '../check.ts';
import { EpochsNeverGoBack } from '../invariants/epochsNeverGoBack.ts';
import { FailoverLog } from './failoverLog.ts';
import { FailoverNeedsQuorum } from '../invariants/failoverNeedsQuorum.ts';
import { type FindNode, NamedNodes } from '../views/namedNodes.ts';
import type { NodeView } from '../views/nodeView.ts';
import { OneLeaderPerEpoch } from '../invariants/oneLeaderPerEpoch.ts';
import { OneVotePerEpoch } from '../invariants/oneVotePerEpoch.ts';
import { OneWritablePrimary } from '../invariants/oneWritablePrimary.ts';
import { OnlyListedPromoted } from '../invariants/onlyListedPromoted.ts';
import { PriorityZero } from '../invariants/priorityZero.ts';
import { type SentinelView, believedPrimary, watchedNames } from '../views/sentinelView.ts';
import { SentinelsAgree } from '../invariants/sentinelsAgree.ts';

export interface WatchedWorld {
  /** Sorted by name. */
  readonly nodes: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  readonly find: FindNode;
  readonly hindrances: Hindrances;
  /** The simulated time, in microseconds. */
  now(): number;
}

export class SentinelWatch {
  readonly nodes: NamedNodes;
  readonly failovers: FailoverLog = new FailoverLog();
  readonly checks: readonly Check[];
  /** The sentinel that was elected last, or ordered to fail over; null: none yet. */
  leader: SentinelView | null = null;
  private readonly world: WatchedWorld;

  constructor(world: WatchedWorld) {
    const { nodes, sentinels, find, hindrances } = world;
    const now = (): number => world.now();
    this.world = world;
    this.nodes = new NamedNodes(find);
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
            new SentinelsAgree(now, (view) => hindrances.lastAt(view.process, now())),
            new OneWritablePrimary({ nodes: this.nodes, find, views: nodes, sentinels, now }),
          ];
  }

  /** `cause` is the event during which the note was made. */
  note(view: SentinelView, note: Note, cause: CauseId): void {
    view.note(note);
    this.nodes.sentinelNote(note);
    if (note.kind === 'leader') this.leader = view;
    for (const check of this.checks) check.sentinelNote?.(view, note, cause);
  }

  /** The primary of `name`, or of the first monitored name, that living sentinels believe in; null: there is none. */
  primary(name: string | undefined): Bytes | null {
    const { sentinels } = this.world;
    const names = watchedNames(sentinels.filter((view) => view.isAlive));
    const wanted = name === undefined ? names[0] : names.find((one) => one === name);
    return wanted === undefined ? null : believedPrimary(sentinels, wanted);
  }
}
