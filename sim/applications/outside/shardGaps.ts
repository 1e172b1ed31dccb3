/**
 * Tracks the periods (gaps) in which an external client had lost one shard of a cluster. The real operating system
 * refuses its attempts to reconnect, so the simulation never sees them, and replies from the other shards would hide
 * the outage.
 *
 * A gap lasts from the loss of a primary to the client's next successful command on that primary's slots. This includes
 * primaries that the client has not used yet, because it may be trying to connect to them.
 *
 * An independent group of servers counts as a shard too, once the client has used it.
 */
import type { GroupView } from '../../verify/views/groupViews.ts';

/** The current assignment of hash slots to nodes. */
export interface Shards {
  /** Returns one slot that the node serves, or null if it serves none. */
  slotOf(server: string): number | null;
  ownerOf(slot: number): string | null;
  /** Returns the names of the cluster's nodes, or none if the deployment is not a cluster. */
  nodes(): readonly string[];
}

/** Adds the groups that are no cluster to a cluster's shards. Each has one negative slot, which its primary owns. */
export const withGroups = (cluster: Shards, groups: readonly GroupView[]): Shards => {
  if (groups.length === 1) return cluster;
  const plain = groups.filter(({ topology }) => topology.cluster === undefined);
  const owners = plain.map(({ name }) => name);
  return {
    slotOf: (server) => {
      const index = plain.findIndex(({ views }) => views.some(({ name }) => name === server));
      return index < 0 ? cluster.slotOf(server) : ~index;
    },
    ownerOf: (slot) => {
      if (slot >= 0) return cluster.ownerOf(slot);
      // A primary that is down stays the owner until another takes over.
      const primaries = plain[~slot]?.views.filter(({ isAlive, role }) => isAlive && role === 'primary') ?? [];
      const [latest] = primaries.toSorted((left, right) => right.promotedAt - left.promotedAt);
      if (latest !== undefined) owners[~slot] = latest.name;
      return owners[~slot] ?? null;
    },
    nodes: () => groups.flatMap(({ views }) => views.map(({ name }) => name)),
  };
};

export interface ShardGap {
  readonly server: string;
  readonly fromMicros: number;
}

export class ShardGaps {
  readonly ended: (ShardGap & { readonly toMicros: number })[] = [];
  private readonly shards: Shards;
  /** For each primary that has served the client, one slot that identifies its shard. */
  private readonly slots: Map<string, number> = new Map();
  private readonly usedSlots: Set<number> = new Set();
  private readonly gaps: Map<number, ShardGap> = new Map();

  constructor(shards: Shards) {
    this.shards = shards;
  }

  /** The oldest shard outage that has not ended. */
  get open(): ShardGap | undefined {
    return this.gaps.values().next().value;
  }

  /** The nodes that the client uses or may be trying to reach. */
  get servers(): readonly string[] {
    return this.slots.size > 0 ? this.shards.nodes() : [];
  }

  lost(server: string, fromMicros: number): void {
    const used = this.slots.get(server);
    const slot = used ?? this.shards.slotOf(server);
    const isRelevant = slot !== null && (slot >= 0 || this.usedSlots.has(slot));
    const isOwner = isRelevant && (used !== undefined || this.shards.ownerOf(slot) === server);
    if (isOwner && !this.gaps.has(slot)) this.gaps.set(slot, { server, fromMicros });
    this.slots.delete(server);
  }

  /** Records a successful reply from a server, and returns the shard outages that it ends. */
  served(server: string, toMicros: number): readonly ShardGap[] {
    const slot = this.slots.has(server) ? null : this.shards.slotOf(server);
    if (slot !== null && (slot >= 0 || this.shards.ownerOf(slot) === server)) {
      this.slots.set(server, slot);
      this.usedSlots.add(slot);
    }
    const ended = [...this.gaps].filter(([lost]) => this.shards.ownerOf(lost) === server);
    for (const [lost, gap] of ended) {
      this.gaps.delete(lost);
      this.ended.push({ ...gap, toMicros });
    }
    return ended.map(([, gap]) => gap);
  }
}
