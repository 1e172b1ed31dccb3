/**
 * Invariant: in each config epoch, at most one node claims a slot for itself. These cases are not violations:
 * - What a node's slot map says about other nodes. A node that was paused reads gossip from several epochs, and may
 *   briefly associate old slots with a new epoch.
 * - Claims in epoch 0, which was neither won in an election nor set.
 * - Claims to migrated slots. Both ends of a migration may take the same epoch, since there is no vote.
 * - Claims in an epoch in which a node takes migrated slots. That node's own replica may be elected in the same epoch.
 * - Claims in an epoch that one node reached by raising its own epoch without an election. The other node may have
 *   raised its epoch to the same value, or been elected in that epoch.
 */
import {
  type Bytes,
  type CauseId,
  type Note,
  type SlotRange,
  SlotTable,
  type SlotsNote,
  findSlot,
  rangesIn,
} from '../../../engine/index.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, type Observation, Violations } from '../check.ts';
import type { ClusterView } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import { shortId } from '../evidence/observations.ts';

interface Claim {
  readonly id: Bytes;
  readonly node: string;
  readonly at: number;
}

export class OneOwnerPerSlotEpoch implements Check {
  readonly name = 'one-owner-per-slot-and-epoch';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['slots', 'epoch', 'leader'];
  private readonly views: readonly ClusterView[];
  /** The first node that claimed each slot in each config epoch, keyed by epoch and then by slot. */
  private readonly owners: Map<number, SlotTable<Claim | null>> = new Map();
  /** For each node ID, the epoch in which it has claimed all its slots without a conflict. */
  private readonly settled: Map<Bytes, number> = new Map();
  /** The ID of the node that last claimed each slot. */
  private readonly holders: SlotTable<Bytes | null> = new SlotTable<Bytes | null>(null);
  private readonly moved: Set<number> = new Set();
  /**
   * The `nodeId epoch` pairs in which a node took another node's slots by migration. `voted` holds the pairs in which a
   * node took them in another way, such as a failover.
   */
  private readonly unvoted: Set<string> = new Set();
  private readonly voted: Set<string> = new Set();
  /**
   * The `nodeId epoch` pairs in which a node raised its own epoch without an election. `elected` holds the pairs in
   * which a node won an election.
   */
  private readonly created: Set<string> = new Set();
  private readonly elected: Set<string> = new Set();
  /** The current epoch of each node, by node ID. */
  private readonly currentEpochs: Map<Bytes, number> = new Map();
  /**
   * Cases in which two nodes claimed a slot in the same epoch. They are evaluated only at the end of the run. A slot
   * migration can make such a conflict legitimate, and a node reports the migration only after it reports its new
   * epoch.
   */
  private readonly disputes: {
    readonly claims: readonly string[];
    readonly detail: Phrase;
    readonly cause: CauseId;
    readonly observations: readonly Observation[];
  }[] = [];
  private compared = 0;

  constructor(views: readonly ClusterView[]) {
    this.views = views;
  }

  note(node: NodeView, note: Note, cause: CauseId): void {
    const view = this.views.find((candidate) => candidate.node === node);
    if (view === undefined || view.id === null) return;
    const { settled } = this;
    if (note.kind === 'leader' && !note.isForced) this.elected.add(`${view.id} ${note.epoch}`);
    if (note.kind === 'epoch') {
      if (note.config > (this.currentEpochs.get(view.id) ?? Infinity)) this.created.add(`${view.id} ${note.config}`);
      this.currentEpochs.set(view.id, note.current);
    }
    if (note.kind === 'slots' && note.owner === view.id) {
      const ranges = rangesIn(note.slots);
      this.taken(view.id, ranges, note);
      const isUndisputed = this.claimed(view, ranges, note.configEpoch, cause);
      if (!isUndisputed || settled.get(view.id) !== note.configEpoch) settled.delete(view.id);
      // With a new config epoch, the node claims all its slots again.
    } else if (note.kind === 'epoch' && note.config !== 0 && view.ownsSlots) {
      if (settled.get(view.id) === note.config) this.compared++;
      else if (this.claimed(view, rangesOf(view), note.config, cause)) settled.set(view.id, note.config);
    }
  }

  private taken(id: Bytes, ranges: readonly SlotRange[], { byCommand, configEpoch }: SlotsNote): void {
    this.holders.update(ranges, ({ first, last, value: holder }) => {
      if (holder === null || holder === id) return id;
      if (byCommand) for (let slot = first; slot <= last; slot++) this.moved.add(slot);
      (byCommand ? this.unvoted : this.voted).add(`${id} ${configEpoch}`);
      return id;
    });
  }

  /** Records a claim to slots. Returns false for epoch 0, or if another node claimed any of them in this epoch. */
  private claimed(
    { name, id, node }: ClusterView,
    ranges: readonly SlotRange[],
    epoch: number,
    cause: CauseId,
  ): boolean {
    if (id === null || epoch === 0) return false;
    const owners = this.owners.get(epoch) ?? new SlotTable<Claim | null>(null);
    this.owners.set(epoch, owners);
    const claim: Claim = { id, node: name, at: node.process.kernel.now };
    let other = null as number | null;
    owners.update(ranges, (run) => {
      if (run.value !== null && run.value.id !== id) other ??= findSlot(run, (slot) => !this.moved.has(slot));
      return run.value ?? claim;
    });
    if (other !== null) {
      const [slot, first] = [other, owners.at(other) as Claim];
      this.disputes.push({
        claims: [id, first.id].map((claimant) => `${claimant} ${epoch}`),
        detail: phrase('slots.twoOwners', { node: name, owner: shortId(id), slot, epoch, other: shortId(first.id) }),
        cause,
        observations: [first, claim].map((one) => ({
          ...one,
          what: phrase('seen.claims', { node: one.node, slot, epoch }),
        })),
      });
    }
    this.compared++;
    return other === null;
  }

  private mayCollide(claims: readonly string[]): boolean {
    const { created, elected, unvoted, voted } = this;
    return (
      claims.some((claim) => unvoted.has(claim) && !voted.has(claim)) ||
      (claims.some((claim) => created.has(claim)) && claims.every((claim) => created.has(claim) || elected.has(claim)))
    );
  }

  finish(): CheckResult {
    const violations = new Violations();
    for (const { claims, detail, cause, observations } of this.disputes)
      if (!this.mayCollide(claims)) violations.add(detail, cause, observations);
    return violations.result(this.compared, phrase('compared.mapChanges'));
  }
}

const rangesOf = ({ id, owners }: ClusterView): readonly SlotRange[] =>
  owners.runs().flatMap(({ first, last, value }) => (value === id ? [[first, last] as const] : []));
