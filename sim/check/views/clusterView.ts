/** What the simulator knows of a cluster's node from its notes: node ID, epochs, and slot map. */
import { type Bytes, type Note, SLOTS } from '../../../engine/index.ts';
import { ElectionWins } from './electionWins.ts';
import type { NodeView } from './nodeView.ts';

export class ClusterView {
  readonly node: NodeView;
  /** Its node ID, 40 digits; null before its first note. Kept when it dies, as nodes.conf keeps it. */
  id: Bytes | null = null;
  currentEpoch = 0;
  /** The epoch of its own configuration. */
  configEpoch = 0;
  /** The primary that it followed last, as `host:port`; kept when it dies. */
  lastPrimary: Bytes | null = null;
  /** By its own state the cluster is ok. */
  isOk = false;
  /** The owner of each slot on this node's map; null: nobody, or the node is dead. */
  readonly owners: (Bytes | null)[] = new Array<Bytes | null>(SLOTS).fill(null);
  /** Slots whose owner on this node's map was set by a command. */
  readonly commanded: Set<number> = new Set();
  /** The epoch of its last win, if that reused the votes of an earlier one; otherwise null. */
  reusedEpoch: number | null = null;
  private readonly wins: ElectionWins = new ElectionWins();
  /** How many slots each owner has. Counted at each change, since checks ask at each write. */
  private readonly owned: Map<Bytes, number> = new Map();

  constructor(node: NodeView) {
    this.node = node;
  }

  get name(): string {
    return this.node.name;
  }

  get isAlive(): boolean {
    return this.node.isAlive;
  }

  /** It has slots on its own map. */
  get ownsSlots(): boolean {
    return this.id !== null && this.owned.has(this.id);
  }

  /** The nodes with slots on this node's map: those that vote and count for a majority. */
  get slotOwners(): ReadonlyMap<Bytes, number> {
    return this.owned;
  }

  /** The slots that it imports now. The server is asked: no note reports them. */
  get importing(): readonly number[] {
    return this.node.process.server?.importingSlots() ?? [];
  }

  /** Applies a note. */
  note(note: Note): void {
    switch (note.kind) {
      case 'epoch':
        this.id = note.name;
        this.currentEpoch = note.current;
        this.configEpoch = note.config;
        break;
      case 'leader':
        this.reusedEpoch = this.wins.add(note) ? note.epoch : null;
        break;
      case 'role':
        this.lastPrimary = note.primary;
        break;
      case 'slots':
        this.moved(note.slots, note.owner);
        for (const slot of note.slots) {
          if (note.byCommand) this.commanded.add(slot);
          else this.commanded.delete(slot);
        }
        break;
      case 'cluster':
        if (note.event === 'ok' || note.event === 'down') this.isOk = note.event === 'ok';
        break;
      default:
    }
  }

  /** The process ended: it will tell again what it finds in nodes.conf. */
  ended(): void {
    this.owners.fill(null);
    this.owned.clear();
    this.commanded.clear();
    this.isOk = false;
  }

  private moved(slots: readonly number[], to: Bytes | null): void {
    const { owners } = this;
    // Slots change in ranges, so neighbours with the same previous owner are counted together.
    let owner: Bytes | null = null;
    let count = 0;
    for (const slot of slots) {
      const from = owners[slot] ?? null;
      if (from === to) continue;
      owners[slot] = to;
      if (from !== owner) {
        this.counted(owner, to, count);
        owner = from;
        count = 0;
      }
      count++;
    }
    this.counted(owner, to, count);
  }

  private counted(from: Bytes | null, to: Bytes | null, count: number): void {
    if (count === 0) return;
    const { owned } = this;
    if (to !== null) owned.set(to, (owned.get(to) ?? 0) + count);
    if (from === null) return;
    const left = (owned.get(from) ?? 0) - count;
    if (left > 0) owned.set(from, left);
    else owned.delete(from);
  }
}

/** The node with this ID. */
export const clusterNodeCalled = (views: readonly ClusterView[], id: Bytes | null): ClusterView | null =>
  id === null ? null : (views.find((view) => view.id === id) ?? null);
