/** The state of a cluster node according to its instrumentation events: node ID, epochs and slot map. */
import { type Bytes, type Note, SLOTS, SlotTable, type SlotsNote, rangesIn, slotsIn } from '../../../engine/index.ts';
import { ElectionWins } from './electionWins.ts';
import type { NodeView } from './nodeView.ts';

export class ClusterView {
  readonly node: NodeView;
  /**
   * The 40-digit node ID, or `null` before the node's first instrumentation event. Kept when the process exits, as in
   * nodes.conf.
   */
  id: Bytes | null = null;
  currentEpoch = 0;
  /** The node's config epoch. */
  configEpoch = 0;
  /** The primary that the node last replicated from, as `host:port`. Kept when the process exits. */
  lastPrimary: Bytes | null = null;
  /** Whether this node reports the cluster state as ok. */
  isOk = false;
  /** The owner of each slot in this node's slot map. `null` if the slot is unassigned or the node is down. */
  readonly owners: SlotTable<Bytes | null> = new SlotTable<Bytes | null>(null);
  /**
   * The epoch of the node's last election win, if that win reused the votes of an earlier election. Otherwise `null`.
   */
  reusedEpoch: number | null = null;
  /**
   * For the slots whose owner was set by a command such as CLUSTER SETSLOT, a sequence number that starts at 1 and gives
   * the order of those changes. 0 for all other slots.
   */
  private readonly commandRanks: SlotTable<number> = new SlotTable<number>(0);
  private commands = 0;
  private readonly wins: ElectionWins = new ElectionWins();
  /** Number of slots per owner. Updated on each change, because invariants read it on every write. */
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

  /** Whether the node owns slots according to its own slot map. */
  get ownsSlots(): boolean {
    return this.id !== null && this.owned.has(this.id);
  }

  /** Whether the node's slot map has gaps and no other owner, as after its removal from the cluster. */
  get isOutside(): boolean {
    const own = this.id === null ? 0 : (this.owned.get(this.id) ?? 0);
    return own < SLOTS && this.owned.size === Math.min(own, 1);
  }

  /**
   * The number of slots of each owner in this node's slot map, by node ID. These owners vote in elections and count
   * towards a majority.
   */
  get slotOwners(): ReadonlyMap<Bytes, number> {
    return this.owned;
  }

  /**
   * The slots that the node is currently importing. Read from the server, because no instrumentation event reports
   * them.
   */
  get importing(): readonly number[] {
    return this.node.process.server?.importingSlots() ?? [];
  }

  /** The slots that the node is currently moving to another. */
  get migrating(): readonly number[] {
    return this.node.process.server?.migratingSlots?.() ?? [];
  }

  /** Slots whose owner in this node's slot map was set by a command, oldest first. */
  get commanded(): readonly number[] {
    return this.commandRanks
      .runs()
      .filter(({ value }) => value > 0)
      .sort((left, right) => left.value - right.value || left.first - right.first)
      .flatMap(({ first, last }) => slotsIn([[first, last]]));
  }

  /** Applies an instrumentation event. */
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
        this.moved(note);
        break;
      case 'cluster':
        if (note.event === 'election') this.node.electionAt = this.node.process.kernel.now;
        if (note.event === 'ok' || note.event === 'down') this.isOk = note.event === 'ok';
        break;
      default:
    }
  }

  /** Called when the process exits. After a restart, the node reports the contents of nodes.conf again. */
  ended(): void {
    this.owners.set(0, SLOTS - 1, null);
    this.owned.clear();
    this.commandRanks.set(0, SLOTS - 1, 0);
    this.commands = 0;
    this.isOk = false;
  }

  private moved({ slots, owner, byCommand }: SlotsNote): void {
    const ranges = rangesIn(slots);
    this.owners.update(ranges, ({ first, last, value }) => {
      if (value !== owner) this.counted(value, owner, last - first + 1);
      return owner;
    });
    this.commandRanks.update(ranges, ({ value }) => (byCommand ? value || ++this.commands : 0));
  }

  private counted(from: Bytes | null, to: Bytes | null, count: number): void {
    const { owned } = this;
    if (to !== null) owned.set(to, (owned.get(to) ?? 0) + count);
    if (from === null) return;
    const left = (owned.get(from) ?? 0) - count;
    if (left > 0) owned.set(from, left);
    else owned.delete(from);
  }
}

/** The node with this ID. */
export const clusterNodeById = (views: readonly ClusterView[], id: Bytes | null): ClusterView | null =>
  id === null ? null : (views.find((view) => view.id === id) ?? null);
