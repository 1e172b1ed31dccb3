/**
 * The write ledger: where each write of the workload was executed, which nodes had it when it was acknowledged, and
 * what became of it.
 *
 *     acknowledged = survived + superseded + lost + unknown        lost = permitted + bugs
 *
 * A write is superseded if the serving primary got it and a later write overwrote it. It also counts as superseded, not
 * lost, if its key had expired before the event that would have lost it, such as a failover.
 */
import type { Bytes, CauseId, Micros, Note, WriteNote } from '../../../engine/index.ts';
import { lower } from '../../../engine/index.ts';
import { type History, type Operation, describeOperation, isWaited } from '../../world/client/history.ts';
import type { LedgerReport, LostWrite } from '../../model/report.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { DisprovedAssumption, FinalState } from '../check.ts';
import { unlessDisproved } from './disprovedAssumptions.ts';
import { type Eviction, Evictions } from './evictions.ts';
import { Expiries } from './expiries.ts';
import { type DefectTracker } from '../excuses/defects.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import { KeyMoves, type WriteRoute } from './keyMoves.ts';
import { Loss } from './loss.ts';
import { type LossExplanation, explainLoss, reportLoss } from './lossExplanation.ts';
import type { GroupViews } from '../views/groupViews.ts';
import type { NodeView } from '../views/nodeView.ts';
import type { Serving } from '../views/serving.ts';
import { type PlanCommand, PlanCommands, type Removal, removedBy } from './planCommands.ts';
import { PositionLog } from './positionLog.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

/** Where a write was executed, and which nodes had it when it was acknowledged. */
export interface WriteRecord {
  readonly operation: Operation;
  readonly id: Bytes;
  readonly offset: number;
  readonly executedBy: NodeView;
  readonly executedIn: CauseId;
  readonly executedAt: Micros;
  /** The nodes that had the write when it was acknowledged or when WAIT returned. Always includes its executor. */
  holders: readonly NodeView[];
}

const RESTORES: readonly string[] = ['restore-asking', 'restore'];

/**
 * A write that the serving primary has, with its sort keys: how often its key was migrated since (`moves`), and the
 * depth of its replication ID in the tree of replication histories.
 */
interface Survivor {
  readonly write: WriteRecord;
  readonly moves: number;
  readonly depth: number;
}

/** Caches the depth of each replication ID along a path of the history tree, so that each path is computed once. */
class DepthsOfPaths {
  private readonly tree: HistoryTree;
  private readonly depths: Map<Bytes, ReadonlyMap<Bytes, number>> = new Map();

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  of(way: WriteRoute, id: Bytes): number {
    let depths = this.depths.get(way.id);
    if (depths === undefined) {
      depths = new Map(this.tree.path(way.id).map((one, index) => [one, index]));
      this.depths.set(way.id, depths);
    }
    return depths.get(id) ?? 0;
  }
}

export class Ledger {
  readonly positions: PositionLog;
  /** Keys that were moved between shards. */
  readonly moves: KeyMoves;
  readonly evictions: Evictions;
  readonly commands: PlanCommands;
  /** Whether any node has `replica-read-only no`. Such a replica acknowledges writes that are never replicated. */
  readonly hasWritableReplicas: boolean;
  /** The writes that `report` would have counted as lost, had their keys not expired first. */
  readonly expired: Set<Operation> = new Set();
  /** The acknowledged writes whose fate `report` could not determine, because no primary serves them. */
  readonly unknown: Set<Operation> = new Set();
  readonly expiries: Expiries;
  private readonly defects: DefectTracker;
  private readonly history: History;
  private readonly tree: HistoryTree;
  private readonly views: readonly NodeView[];
  /** The executed writes, by operation index. */
  private readonly writes: (WriteRecord | undefined)[] = [];
  /** The additional executions of writes that were executed more than once. */
  private readonly repeated: WriteRecord[] = [];
  private readonly holderSets: (readonly NodeView[])[] = [];
  private readonly groups: GroupViews | null;

  constructor(
    history: History,
    tree: HistoryTree,
    views: readonly NodeView[],
    defects: DefectTracker,
    hasWritableReplicas = false,
    groups: GroupViews | null = null,
  ) {
    this.groups = groups;
    this.defects = defects;
    this.hasWritableReplicas = hasWritableReplicas;
    this.history = history;
    this.tree = tree;
    this.views = views;
    this.positions = new PositionLog();
    this.evictions = new Evictions(tree);
    this.expiries = new Expiries(tree);
    this.moves = new KeyMoves(tree, this.evictions);
    this.commands = new PlanCommands(this.moves);
    history.onCompleted((operation) => {
      if (operation.outcome === 'ok') this.acknowledged(operation);
    });
    history.onWaited((operation) => this.acknowledged(operation));
  }

  note(view: NodeView, note: Note, cause: CauseId, now: Micros): void {
    if (note.kind === 'history') {
      this.commands.historyBegan(view, note);
      this.moves.historyBegan(view, note);
    }
    if (note.kind === 'write') this.executed(view, note, cause, now);
    else if (note.kind === 'evicted') this.evictions.note(view, note, cause, now);
    else if (note.kind === 'moved') this.moves.note(view, note, cause, now, this.views);
    else this.positions.note(view, note, cause, now);
  }

  /** Calls `listener` with the replication position of each write when its client gets the acknowledgement. */
  onAcknowledged(listener: (id: Bytes, offset: number) => void): void {
    this.history.onCompleted((operation) => {
      const write = this.write(operation);
      if (operation.outcome === 'ok' && write !== undefined) listener(write.id, write.offset);
    });
  }

  /** Returns the record of an operation's execution, or undefined if no node executed it. */
  write(operation: Operation): WriteRecord | undefined {
    return this.writes[operation.index];
  }

  /** Returns the primary that should have an operation's write at the end, or null if none is serving. */
  servingOf(serving: Serving, operation: Operation): NodeView | null {
    return serving.of(operation.key, this.write(operation)?.executedBy);
  }

  /** Returns the surviving writes in replication order. Empty if no primary is serving. */
  surviving(state: FinalState): readonly WriteRecord[] {
    return this.inHistories(state).surviving;
  }

  /** The writes in the histories of the serving primaries: those that survive, and those that the plan removed. */
  private inHistories({ serving }: FinalState): {
    readonly surviving: readonly WriteRecord[];
    readonly removed: ReadonlyMap<Operation, Removal>;
  } {
    const surviving: WriteRecord[] = [];
    const removed = new Map<Operation, Removal>();
    for (const primary of serving.primaries) {
      if (primary.id === null) continue;
      const depths = new DepthsOfPaths(this.tree);
      const inside: Survivor[] = [];
      for (const write of [...this.writes, ...this.repeated]) {
        if (write === undefined || serving.of(write.operation.key, write.executedBy) !== primary) continue;
        if (primary.leftOut(write) !== null) continue;
        const way = this.moves.way(primary.id, primary.offset, write);
        if (way !== null) inside.push({ write, moves: way.moves, depth: depths.of(way, write.id) });
      }
      // Sort oldest first. A write that has been through more migrations is older.
      inside.sort(
        (left, right) =>
          right.moves - left.moves ||
          left.depth - right.depth ||
          left.write.offset - right.write.offset ||
          left.write.operation.index - right.write.operation.index,
      );
      const writes = inside.map(({ write }) => write);
      const removals = this.commands.removals(primary, writes);
      for (const write of writes) {
        const removal = removals.get(write);
        if (removal === undefined) surviving.push(write);
        else removed.set(write.operation, removal);
      }
    }
    return { surviving, removed };
  }

  /** Classifies every write. A loss counts as a bug if its explanation relies on a disproved assumption in `doubts`. */
  report(state: FinalState, doubts: readonly DisprovedAssumption[]): LedgerReport {
    const { surviving, removed } = this.inHistories(state);
    const survivors = new Set(surviving.map((write) => write.operation));
    const current = new Set(lastOfEachRegister(surviving).values());
    const replaced = this.replacedBeforeEviction(state);
    const counts = {
      acknowledged: 0,
      survived: 0,
      superseded: 0,
      lost: 0,
      permitted: 0,
      bugs: 0,
      unknown: 0,
      unacknowledged: 0,
      unacknowledgedEffective: 0,
    };
    const waited = { acknowledged: 0, lost: 0 };
    const lostWrites: LostWrite[] = [];
    this.expired.clear();
    this.unknown.clear();
    for (const operation of this.history.operations) {
      const survives = survivors.has(operation);
      if (operation.outcome !== 'ok') {
        counts.unacknowledged++;
        if (survives) counts.unacknowledgedEffective++;
        continue;
      }
      counts.acknowledged++;
      if (isWaited(operation)) waited.acknowledged++;
      const removal = removed.get(operation);
      if (this.servingOf(state.serving, operation) === null && !this.isNowhere(operation, state))
        this.unknown.add(operation);
      else if (survives && (operation.kind !== 'register' || current.has(operation))) counts.survived++;
      else if (
        survives ||
        removal === 'replaced' ||
        replaced.has(operation) ||
        this.wasDeletedBeforeMove(operation, state)
      )
        counts.superseded++;
      else {
        const lost = this.lostWrite(operation, removal, state, doubts);
        if (lost.permitted && this.hadExpired(operation, lost)) {
          this.expired.add(operation);
          counts.superseded++;
          continue;
        }
        counts.lost++;
        if (isWaited(operation)) waited.lost++;
        if (lost.permitted) counts.permitted++;
        else counts.bugs++;
        lostWrites.push(lost);
      }
    }
    return { ...counts, unknown: this.unknown.size, waited, lostWrites };
  }

  /**
   * Whether a lost write's keys had already expired when the last primary that had the write lost it, or was replaced
   * by a primary that lacked it.
   */
  private hadExpired(operation: Operation, { chain }: LostWrite): boolean {
    const [expiresAt, write] = [this.expiries.of(operation), this.write(operation)];
    if (expiresAt === Infinity || write === undefined) return false;
    const hasServed = (view: NodeView, untilMs: number): boolean =>
      view === write.executedBy ||
      this.moves.edgesOf(operation.key).some(({ kind, node }) => kind === 'arrived' && node === view) ||
      this.positions
        .changes(view)
        .some(
          ({ what, at }) =>
            what.kind === 'history' &&
            what.reason === 'promotion' &&
            at > write.executedAt &&
            at / MICROS_PER_MS < untilMs,
        );
    const path = this.tree.path(write.id);
    // Check whether any replica was promoted without the write before the write's key expired. All nodes are searched,
    // because the loss's explanation (`chain`) lists only one promotion.
    const hadRival = this.views
      .flatMap((view) => this.positions.changes(view))
      .some(
        ({ what, at, fromId, toId, toOffset }) =>
          what.kind === 'history' &&
          what.reason === 'promotion' &&
          at <= expiresAt &&
          fromId !== null &&
          toId !== null &&
          path.includes(fromId) &&
          !path.includes(toId) &&
          !this.moves.passes(toId, toOffset, write),
      );
    if (hadRival && chain.some(({ fate }) => fate !== 'died')) return false;
    const later = chain.filter(({ atMs }) => atMs > expiresAt / MICROS_PER_MS);
    return (
      chain.every(
        (step) => step.ruleId !== 'rule.moveForgotten' && (step.fate !== 'promoted' || later.includes(step)),
      ) &&
      later.some(
        ({ node, atMs, fate }) =>
          fate !== 'promoted' && this.views.some((view) => view.name === node && hasServed(view, atMs)),
      )
    );
  }

  /**
   * Whether every server is up and has loaded its data, and none has the write. The write then counts as lost, not as
   * unknown, even if no node is serving its key.
   */
  private isNowhere(operation: Operation, state: FinalState): boolean {
    const write = this.write(operation);
    return (
      write !== undefined &&
      operation.kind !== 'command' &&
      this.stateAround(write, state).views.every(
        (view) => view.process.starts === 0 || (view.id !== null && !this.holds(view, write)),
      )
    );
  }

  /**
   * Whether an application's write is missing only because its key was deleted or expired before the slot migrated.
   * This is inferred if the old shard's history still has the write, so the migration found no key to move.
   */
  private wasDeletedBeforeMove(operation: Operation, state: FinalState): boolean {
    const write = this.write(operation);
    if (operation.kind !== 'command' || write === undefined) return false;
    const { serving, clusterNodes } = this.stateAround(write, state);
    return clusterNodes.some(
      ({ node, ownsSlots }) =>
        ownsSlots && node !== this.servingOf(serving, operation) && node.role === 'primary' && this.holds(node, write),
    );
  }

  /** Returns the writes to registers (keys written with SET) that were overwritten before their key was evicted. */
  private replacedBeforeEviction({ serving }: FinalState): ReadonlySet<Operation> {
    const replaced = new Set<Operation>();
    if (this.evictions.isEmpty) return replaced;
    const last = new Map<Eviction, WriteRecord>();
    for (const write of this.writes) {
      if (write?.operation.kind !== 'register') continue;
      const {
        operation: { key },
      } = write;
      const primary = serving.of(key, write.executedBy);
      const eviction =
        primary === null || primary.id === null
          ? null
          : this.evictions.first(key, write, { id: primary.id, offset: primary.offset });
      if (eviction === null) continue;
      const known = last.get(eviction);
      const isLater = known === undefined || this.tree.contains(write.id, write.offset, known.id, known.offset);
      if (isLater) last.set(eviction, write);
      const earlier = isLater ? known : write;
      if (earlier !== undefined) replaced.add(earlier.operation);
    }
    return replaced;
  }

  private lostWrite(
    operation: Operation,
    removal: PlanCommand | undefined,
    state: FinalState,
    doubts: readonly DisprovedAssumption[],
  ): LostWrite {
    const write = this.write(operation);
    const explanation: LossExplanation =
      write === undefined
        ? { permitted: this.hasWritableReplicas, cause: phrase('cause.neverExecuted'), chain: [] }
        : unlessDisproved(this.explain(write, removal, this.stateAround(write, state)), write, doubts);
    return {
      client: operation.client,
      operation: describeOperation(operation),
      acknowledgedBy: operation.acknowledgedBy,
      invokedMs: operation.invokedAt / MICROS_PER_MS,
      acknowledgedMs: (operation.completedAt ?? 0) / MICROS_PER_MS,
      acknowledgedEvent: operation.completedBy,
      ...(write !== undefined && {
        node: write.executedBy.name,
        execution: {
          atMs: write.executedAt / MICROS_PER_MS,
          event: write.executedIn,
          copies: this.views
            .filter((view) => view !== write.executedBy && this.hasHad(view, write))
            .map(({ name }) => name),
        },
      }),
      position: write === undefined ? null : `${write.id}:${write.offset}`,
      ...reportLoss(explanation),
    };
  }

  /** Returns the final state without the servers that are independent of the one that executed the write. */
  private stateAround({ executedBy }: WriteRecord, state: FinalState): FinalState {
    if (this.groups === null || this.groups.all.length === 1) return state;
    const { views, sentinels } = this.groups.of(executedBy.name);
    return { ...state, views, sentinels, clusterNodes: state.clusterNodes.filter(({ node }) => views.includes(node)) };
  }

  private explain(write: WriteRecord, removal: PlanCommand | undefined, state: FinalState): LossExplanation {
    const command = removal ?? this.commands.deleterOn(state.views, write);
    return command !== undefined
      ? removedBy(command)
      : explainLoss(
          new Loss(
            write,
            {
              positions: this.positions,
              tree: this.tree,
              moves: this.moves,
              evictions: this.evictions,
              defects: this.defects,
            },
            state,
          ),
        );
  }

  /** Records an executed write. Callers that know the event's kind use this instead of `note`. */
  executed(view: NodeView, note: WriteNote, cause: CauseId, now: Micros): void {
    const { id, offset } = note;
    const operation = this.applicationOperationOf(note, cause) ?? this.byToken(view, note, cause, now);
    // A built-in client's write can set a TTL only if it has more arguments than `SET key value`.
    const mayExpire =
      operation === null ? note.address === this.commands.sender : operation.kind === 'command' || note.argv.length > 3;
    if (mayExpire) this.expiries.note(view, note, operation, now);
    if (operation === null) {
      this.commands.note(view, note, cause, now);
      return;
    }
    const known = this.writes[operation.index];
    // All writes of one request, such as a script or an EXEC, count as one.
    if (known !== undefined && known.id === id && known.offset === offset) return;
    const write: WriteRecord = {
      operation,
      id,
      offset,
      executedBy: view,
      executedIn: cause,
      executedAt: now,
      holders: this.internHolders([view]),
    };
    if (known === undefined) {
      this.writes[operation.index] = write;
      return;
    }
    // Some clients retry a write until they get a reply. A paused node executes the first attempt when it resumes, even
    // if another node has replied by then. Any execution may survive, and for a key written with SET the last one
    // counts.
    const isAnswering = known.id !== id && operation.outcome === 'pending';
    this.repeated.push(isAnswering ? known : write);
    if (isAnswering) this.writes[operation.index] = write;
  }

  private applicationOperationOf(
    { address, port, request, argv, database }: WriteNote,
    cause: CauseId,
  ): Operation | null {
    const { requests } = this.history;
    return requests.size === 0 ? null : (requests.get(address)?.executed(port, request, argv, database, cause) ?? null);
  }

  private byToken(view: NodeView, note: WriteNote, cause: CauseId, now: Micros): Operation | null {
    const { argv } = note;
    const word = lower(argv[0] as Bytes);
    const token = argv[2];
    if ((word === 'sadd' || word === 'set') && token !== undefined) return this.history.find(token) ?? null;
    // A RESTORE of the plan replaces a value, as SET does. Only that of MIGRATE moves a key.
    if (RESTORES.includes(word) && note.address !== this.commands.sender) this.moves.restored(view, note, cause, now);
    return null;
  }

  private acknowledged(operation: Operation): void {
    const write = this.writes[operation.index];
    if (write === undefined) return;
    const { holders } = write;
    write.holders = this.internHolders(this.views.filter((view) => holders.includes(view) || this.holds(view, write)));
  }

  /** Interns a list of nodes, because there are many writes but few distinct sets of holders. */
  private internHolders(members: readonly NodeView[]): readonly NodeView[] {
    for (const group of this.holderSets) {
      if (group.length === members.length && group.every((view, index) => view === members[index])) return group;
    }
    this.holderSets.push(members);
    return members;
  }

  /** Whether the node has ever had the write, including through a migration of its key. */
  private hasHad(view: NodeView, write: WriteRecord): boolean {
    const passes = (id: Bytes | null, offset: number): boolean =>
      id !== null && (this.tree.contains(id, offset, write.id, write.offset) || this.moves.passes(id, offset, write));
    return (
      passes(view.id, view.offset) ||
      this.positions.changes(view).some(({ fromId, fromOffset }) => passes(fromId, fromOffset))
    );
  }

  /** Whether the node has the write in memory now. */
  holds(view: NodeView, write: WriteRecord): boolean {
    return view.id !== null && view.leftOut(write) === null && this.moves.holds(view.id, view.offset, write);
  }
}

/** Returns the last surviving write to each register (a key written with SET), which gives its final value. */
const lastOfEachRegister = (surviving: readonly WriteRecord[]): ReadonlyMap<Bytes, Operation> => {
  const last = new Map<Bytes, Operation>();
  for (const { operation } of surviving) if (operation.kind === 'register') last.set(operation.key, operation);
  return last;
};
