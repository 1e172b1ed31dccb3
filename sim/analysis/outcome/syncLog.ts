/**
 * Tracks full syncs and the loading of data files, which take long when the user declares a large dataset. It records
 * what interrupted them, and which servers are caught in a retry loop.
 *
 * Invariant: tracking does not affect the run. An interruption by an injected fault is not recorded.
 */
import type { Bytes, Note } from '../../../engine/index.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import type { ProcessEnd } from '../../world/machine/simProcess.ts';
import type { Interruption, SizeCause, SyncLoop, SyncsAtSize } from '../../model/results/outcome.ts';

/** After this many consecutive interruptions, a server is assumed to be in an endless sync or load loop. */
const LOOP_FAILURES = 2;
const INTERRUPTIONS_MAX = 50;

interface SyncState {
  readonly view: NodeView;
  /** When the server's latest full sync began, or null if it has been in sync since. */
  syncSinceMs: number | null;
  /** When the server began to load its files, or null if it is not loading them. */
  loadSinceMs: number | null;
  /** The causes of the server's interrupted syncs and loads, since it last served or was in sync. */
  failures: SizeCause[];
  /**
   * Whether the replication link has failed since the last handshake. The primary and the replica may both report the
   * same failure, and this flag makes it count only once.
   */
  isCut: boolean;
  /** The server's replication offset at the previous sample. */
  offset: number;
  /** Whether the server was saving for a shutdown at the previous sample. */
  isSaving: boolean;
  /** Whether the server was in a full sync, or waiting for one, at the previous sample. */
  isUnsynced: boolean;
  /** Why the server is about to drop a replica, or null if it is not. */
  dropsFor: SizeCause | null;
}

const causeOf = ({ reason }: ProcessEnd, isSaving: boolean): SizeCause | null =>
  reason === 'memory' || reason === 'probe' || (reason === 'grace' && isSaving) ? reason : null;

const isLoading = ({ process }: NodeView): boolean => process.server?.phase() === 'loading';

export class SyncLog {
  private readonly nodes: ReadonlyMap<NodeView, SyncState>;
  private readonly find: (address: Bytes) => NodeView | null;
  private readonly interruptions: Interruption[] = [];
  private fullSyncs = 0;
  private stopsDuringSync = 0;
  private longestSyncMs: number | null = null;
  private longestLoadMs: number | null = null;

  constructor(views: readonly NodeView[], find: (address: Bytes) => NodeView | null) {
    this.find = find;
    this.nodes = new Map(
      views.map((view) => [
        view,
        {
          view,
          syncSinceMs: null,
          loadSinceMs: null,
          failures: [],
          isCut: false,
          offset: 0,
          isSaving: false,
          isUnsynced: false,
          dropsFor: null,
        },
      ]),
    );
  }

  note(view: NodeView, note: Note, nowMs: number): void {
    const node = this.nodes.get(view) as SyncState;
    if (note.kind === 'mark') {
      if (note.name === 'replicaDroppedForOutput') node.dropsFor = 'outputBuffer';
      else if (note.name === 'replicaTimedOut') node.dropsFor = 'timeout';
    } else if (note.kind === 'replica' && note.event === 'dropped') {
      if (node.dropsFor !== null) this.linkFailed(this.find(note.replica), node.dropsFor, nowMs);
      node.dropsFor = null;
    } else if (note.kind === 'sync' && note.state === 'handshake') {
      node.isCut = false;
    } else if (note.kind === 'sync' && note.state === 'transfer') {
      node.syncSinceMs = nowMs;
      this.fullSyncs++;
    } else if (note.kind === 'sync' && /^timeout in transfer|timed out$/.test(note.detail)) {
      this.linkFailed(view, 'timeout', nowMs);
    } else if (note.kind === 'sync' && note.detail === 'timeout in handshake' && this.waitsForChild(view)) {
      // The primary's fork delays the reply that starts the transfer, so this counts as a failed full sync.
      node.syncSinceMs ??= nowMs;
      this.linkFailed(view, 'timeout', nowMs);
    }
  }

  /** Records a server's exit. Call it before the view forgets the server's role. */
  ended(view: NodeView, end: ProcessEnd, nowMs: number): void {
    const node = this.nodes.get(view) as SyncState;
    const cause = causeOf(end, node.isSaving);
    const syncing = [...this.nodes.values()].filter((other) => other !== node && other.syncSinceMs !== null);
    const isAwaited = [...this.nodes.keys()].some(
      (other) => other.sync === 'handshake' && this.primaryOf(other) === view,
    );
    if ((syncing.length > 0 || isAwaited) && (cause === null || cause === 'grace')) this.stopsDuringSync++;
    if (cause !== null) this.interrupt(node, cause, nowMs);
    if (cause === 'memory')
      for (const other of syncing) if (this.primaryOf(other.view) === view) other.failures.push(cause);
    node.syncSinceMs = null;
    node.loadSinceMs = null;
    node.isUnsynced = false;
  }

  /** Samples the state of every server. Returns whether any of them is still loading or syncing, and may yet finish. */
  sample(nowMs: number): boolean {
    for (const node of this.nodes.values()) this.sampleNode(node, nowMs);
    for (const node of this.nodes.values()) node.offset = node.view.offset;
    return this.working().length > 0;
  }

  /** Returns the servers whose sync or load keeps being interrupted. */
  loops(): readonly SyncLoop[] {
    return [...this.nodes.values()].flatMap(({ view, failures }) =>
      failures.length < LOOP_FAILURES
        ? []
        : [{ node: view.name, cause: failures.at(-1) as SizeCause, attempts: failures.length }],
    );
  }

  report(): SyncsAtSize {
    const { fullSyncs, stopsDuringSync, longestSyncMs, longestLoadMs, interruptions } = this;
    const unfinished = this.working().map(({ view }) => view.name);
    return { fullSyncs, stopsDuringSync, longestSyncMs, longestLoadMs, interruptions, loops: this.loops(), unfinished };
  }

  private sampleNode(node: SyncState, nowMs: number): void {
    const { view } = node;
    node.isSaving = view.process.server?.isSavingAtExit?.() === true;
    // A replica promoted during its full sync, as by a preStop hook's failover, also counts as a sync that was cut
    // short.
    if (node.isUnsynced && view.role === 'primary') this.stopsDuringSync++;
    node.isUnsynced = (view.sync === 'handshake' || view.sync === 'transfer') && this.reachedPrimary(view) !== null;
    if (isLoading(view)) {
      if (node.syncSinceMs === null) node.loadSinceMs ??= nowMs;
      return;
    }
    if (node.loadSinceMs !== null) this.longestLoadMs = Math.max(this.longestLoadMs ?? 0, nowMs - node.loadSinceMs);
    node.loadSinceMs = null;
    const primary = this.primaryOf(view);
    const isInSync =
      view.sync === 'connected' &&
      primary?.id === view.id &&
      view.offset >= (this.nodes.get(primary)?.offset ?? Infinity);
    if (!isInSync && view.role !== 'primary') return;
    if (isInSync && node.syncSinceMs !== null)
      this.longestSyncMs = Math.max(this.longestSyncMs ?? 0, Math.ceil(nowMs - node.syncSinceMs));
    node.syncSinceMs = null;
    node.failures = [];
  }

  private working(): readonly SyncState[] {
    return [...this.nodes.values()].filter(({ view, syncSinceMs, failures }) => {
      if (view.process.state !== 'running' || failures.length >= LOOP_FAILURES) return false;
      if (isLoading(view)) return true;
      const primary = this.reachedPrimary(view);
      if (view.sync === 'transfer') return primary !== null;
      if (view.sync === 'handshake') return this.waitsForChild(view);
      return view.sync === 'connected' && syncSinceMs !== null && primary !== null;
    });
  }

  /** Returns whether a replica's primary has a child process, which can keep the replica waiting in its handshake. */
  private waitsForChild(view: NodeView): boolean {
    return (this.reachedPrimary(view)?.process.childTarget ?? null) !== null;
  }

  private linkFailed(view: NodeView | null, cause: SizeCause, nowMs: number): void {
    const node = view === null ? undefined : this.nodes.get(view);
    if (node === undefined || node.syncSinceMs === null || node.view.process.state !== 'running') return;
    if (node.isCut || this.reachedPrimary(node.view) === null) return;
    node.isCut = true;
    this.interrupt(node, cause, nowMs);
  }

  private interrupt(node: SyncState, cause: SizeCause, nowMs: number): void {
    const during = node.syncSinceMs !== null ? 'sync' : node.loadSinceMs !== null ? 'load' : 'service';
    if (during !== 'service' && cause !== 'grace') node.failures.push(cause);
    if (this.interruptions.length < INTERRUPTIONS_MAX)
      this.interruptions.push({ node: node.view.name, atMs: Math.floor(nowMs), cause, during });
  }

  private primaryOf({ primary }: NodeView): NodeView | null {
    return primary === null ? null : this.find(primary);
  }

  /** Returns a replica's primary if the primary is running and not partitioned from the replica, or else null. */
  private reachedPrimary(view: NodeView): NodeView | null {
    const primary = this.primaryOf(view);
    return primary?.process.state === 'running' && !view.process.machine.stack.isCutFrom(primary.process.machine.stack)
      ? primary
      : null;
  }
}
