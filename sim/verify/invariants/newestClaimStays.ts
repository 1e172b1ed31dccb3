/**
 * Invariant: a slot stays with the node that claimed it with the highest config epoch. At the end, no running node maps
 * it to an owner with a lower epoch. Exceptions:
 * - a node ignores all claims for a slot that it is importing;
 * - a dead node's claim may never have reached the others;
 * - an operator may take a slot from its claimant, or assign it without a migration;
 * - a node removed from the cluster neither sends nor receives claims;
 * - a replica that reused its votes to replace a dead primary keeps an outdated epoch (`electionWins.ts`).
 *
 * Source: clusterUpdateSlotsConfigWith in cluster.c of Redis 7.0.
 */
import { type CauseId, type Note, SLOTS, SlotTable, findSlot, rangesIn } from '../../../engine/index.ts';
import { phrase } from '../../base/text/phrase.ts';
import { type Check, type CheckResult, Violations } from '../check.ts';
import { type ClusterView, clusterNodeById } from '../views/clusterView.ts';
import type { NodeView } from '../views/nodeView.ts';
import { observe } from '../evidence/observations.ts';

interface Claim {
  readonly view: ClusterView;
  readonly epoch: number;
  readonly event: CauseId;
  readonly at: number;
  /** The nodes that have accepted the claim. */
  readonly accepted: Set<NodeView>;
}

export class NewestClaimStays implements Check {
  readonly name = 'newest-claim-stays';
  readonly isSafety = true;
  readonly hears: readonly Note['kind'][] = ['slots'];
  private readonly views: readonly ClusterView[];
  /** The claim with the highest epoch for each slot. */
  private readonly claims: SlotTable<Claim | null> = new SlotTable<Claim | null>(null);

  private readonly forced: ReadonlySet<number>;

  constructor(views: readonly ClusterView[], forced: ReadonlySet<number> = new Set()) {
    this.forced = forced;
    this.views = views;
  }

  note(node: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'slots' || note.owner === null) return;
    const view = this.views.find((candidate) => candidate.node === node);
    if (view === undefined) return;
    const ranges = rangesIn(note.slots);
    if (view.id !== note.owner)
      return this.claims.update(ranges, ({ value: known }) => {
        if (known?.view.id === note.owner) known.accepted.add(node);
        return note.byCommand && known?.view === view ? null : known;
      });
    const claim: Claim = {
      view,
      epoch: note.configEpoch,
      event: cause,
      at: node.process.kernel.now,
      accepted: new Set(),
    };
    this.claims.update(ranges, ({ value: known }) => (claim.epoch > (known?.epoch ?? 0) ? claim : known));
  }

  /**
   * Called when a node exits. Forgets the node's slot claims that no other node has accepted, since the node may not
   * have saved them in nodes.conf. If it did save them, it claims the slots again when it restarts.
   */
  ended(node: NodeView): void {
    this.claims.update([[0, SLOTS - 1]], ({ value: claim }) =>
      claim?.view.node === node && claim.accepted.size === 0 ? null : claim,
    );
  }

  finish(): CheckResult {
    const violations = new Violations();
    let compared = 0;
    for (const view of this.views.filter((candidate) => candidate.isAlive && !candidate.isOutside)) {
      compared++;
      const { importing } = view;
      const pieces = view.owners
        .runs()
        .flatMap(({ first, last, value: id }) => this.claims.runs(first, last).map((run) => ({ ...run, id })));
      for (const piece of pieces) {
        const [claim, owner] = [piece.value, clusterNodeById(this.views, piece.id)];
        if (claim === null || owner === null || owner.configEpoch >= claim.epoch) continue;
        const slot = findSlot(piece, (one) => !importing.includes(one) && !this.forced.has(one));
        if (slot === null) continue;
        if ((!claim.view.isAlive || claim.view.isOutside) && !claim.accepted.has(view.node)) continue;
        if (owner === view && view.reusedEpoch === view.configEpoch && !claim.view.isAlive) continue;
        violations.add(
          phrase('slots.newerClaim', {
            node: view.name,
            owner: owner.name,
            slot,
            epoch: owner.configEpoch,
            claimant: claim.view.name,
            claimed: claim.epoch,
          }),
          claim.event,
          [
            {
              at: claim.at,
              node: claim.view.name,
              what: phrase('seen.claims', { node: claim.view.name, slot, epoch: claim.epoch }),
            },
            observe(
              view.node,
              phrase('seen.assigns', { node: view.name, owner: owner.name, slot, epoch: owner.configEpoch }),
            ),
          ],
        );
        break;
      }
    }
    return violations.result(compared, phrase('compared.maps'));
  }
}
