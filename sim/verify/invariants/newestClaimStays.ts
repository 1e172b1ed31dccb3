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
import { type Bytes, type CauseId, type Note, SLOTS } from '../../../engine/index.ts';
import { phrase } from '../../text/phrase.ts';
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
  private readonly claims: (Claim | undefined)[] = new Array<Claim | undefined>(SLOTS).fill(undefined);

  private readonly forced: ReadonlySet<number>;

  constructor(views: readonly ClusterView[], forced: ReadonlySet<number> = new Set()) {
    this.forced = forced;
    this.views = views;
  }

  note(node: NodeView, note: Note, cause: CauseId): void {
    if (note.kind !== 'slots' || note.owner === null) return;
    const view = this.views.find((candidate) => candidate.node === node);
    if (view === undefined) return;
    if (view.id !== note.owner) {
      if (note.byCommand)
        for (const slot of note.slots) if (this.claims[slot]?.view === view) this.claims[slot] = undefined;
      for (const claim of new Set(note.slots.map((slot) => this.claims[slot])))
        if (claim?.view.id === note.owner) claim.accepted.add(node);
      return;
    }
    const claim: Claim = {
      view,
      epoch: note.configEpoch,
      event: cause,
      at: node.process.kernel.now,
      accepted: new Set(),
    };
    for (const slot of note.slots) if (note.configEpoch > (this.claims[slot]?.epoch ?? 0)) this.claims[slot] = claim;
  }

  /**
   * Called when a node exits. Forgets the node's slot claims that no other node has accepted, since the node may not
   * have saved them in nodes.conf. If it did save them, it claims the slots again when it restarts.
   */
  ended(node: NodeView): void {
    for (const [slot, claim] of this.claims.entries())
      if (claim?.view.node === node && claim.accepted.size === 0) this.claims[slot] = undefined;
  }

  finish(): CheckResult {
    const violations = new Violations();
    let compared = 0;
    for (const view of this.views.filter((candidate) => candidate.isAlive && !candidate.isOutside)) {
      compared++;
      const { importing } = view;
      // Adjacent slots usually have the same owner, so cache the last lookup.
      let id: Bytes | null = null;
      let owner: ClusterView | null = null;
      for (let slot = 0; slot < SLOTS; slot++) {
        const claim = this.claims[slot];
        if ((view.owners[slot] ?? null) !== id) {
          id = view.owners[slot] ?? null;
          owner = clusterNodeById(this.views, id);
        }
        if (claim === undefined || owner === null || owner.configEpoch >= claim.epoch || importing.includes(slot))
          continue;
        if (this.forced.has(slot)) continue;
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
