/**
 * The observers of a running simulation: node views, failover logs, the write ledger, the causes of decisions and the
 * invariants. Each instrumentation event is dispatched to the observers that need it.
 */
import { commandText } from '../base/schema/commandWords.ts';
import { type Bytes, type CauseId, type Note, type Obstacle, micros, SENTINEL_EVENT } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import { type ProbeRecord } from '../world/client/probe.ts';
import { causePhrase } from '../base/text/causeWords.ts';
import { DecisionLog } from '../verify/causes/decisionLog.ts';
import type { Check } from '../verify/check.ts';
import { consistencyChecks } from '../verify/consistency/consistencyChecks.ts';
import { FreshReads } from '../verify/consistency/staleReads.ts';
import { DefectTracker } from '../verify/excuses/defects.ts';
import { AlwaysNoLoss } from '../verify/invariants/alwaysNoLoss.ts';
import { Convergence } from '../verify/invariants/convergence.ts';
import { EqualOffsetEqualData } from '../verify/invariants/equalOffsetEqualData.ts';
import { EverysecWindow } from '../verify/invariants/everysecWindow.ts';
import { HistoryPrefix } from '../verify/invariants/historyPrefix.ts';
import { LoadsOwnPrefix } from '../verify/invariants/loadsOwnPrefix.ts';
import { directiveOf } from '../model/topology/topology.ts';
import { forcedSlots } from '../verify/excuses/forcedSlots.ts';
import { leavesTransactionOpen } from '../verify/watch/openTransaction.ts';
import { ServerExits } from '../verify/watch/serverExits.ts';
import { Ledger } from '../verify/ledger/ledger.ts';
import type { Statements } from '../verify/assertionRecorder.ts';
import type { GroupViews } from '../verify/views/groupViews.ts';
import { HistoryTree } from '../verify/views/historyTree.ts';
import type { NodeView } from '../verify/views/nodeView.ts';
import { EndpointLookup } from '../verify/views/endpointLookup.ts';
import type { SentinelView } from '../verify/views/sentinelView.ts';
import { ClusterWatch } from '../verify/watch/clusterWatch.ts';
import { type ConfiguredWorld, configuredChecks } from '../verify/watch/configuredChecks.ts';
import { SentinelWatch } from '../verify/watch/sentinelWatch.ts';
import { SyncCounts } from '../verify/watch/syncCounts.ts';
import type { History } from '../world/client/history.ts';
import type { Origin } from '../world/events/domainEvent.ts';
import { NoteDecoder } from '../world/events/noteDecoder.ts';
import { Copies } from '../analysis/story/copies.ts';
import { MilestoneLog } from '../analysis/story/milestones.ts';
import type { DisruptionLog } from '../verify/causes/disruptionLog.ts';
import type { DnsServer } from '../world/net/dnsServer.ts';
import { type ProcessEnd, type SimProcess, endedByPlatform } from '../world/machine/simProcess.ts';
import type { OwnParts } from './customCode.ts';
import type { ExpandedScenario } from '../model/scenario.ts';
import type { Kernel } from '../base/time/kernel.ts';
import { nodeTimeouts } from '../model/topology/clusterSetup.ts';
import { withSynchronousMethods } from '../world/client/synchronous.ts';
import { EVENTS } from '../fault/eventPatterns.ts';

/**
 * An invariant with its `note` method cached. Invariants have many different classes, so looking the method up costs
 * more than most calls to it.
 */
interface NoteSubscriber {
  readonly check: Check;
  readonly hear: NonNullable<Check['note']>;
}

/** The parts of the simulation that the observers read. */
export interface ObservedWorld {
  readonly scenario: ExpandedScenario;
  readonly kernel: Kernel;
  readonly history: History;
  /** The data nodes, sorted by name, as are `sentinels`. */
  readonly views: readonly NodeView[];
  readonly sentinels: readonly SentinelView[];
  readonly groups: GroupViews;
  readonly names: DnsServer;
  readonly disruptions: DisruptionLog;
  readonly probes: readonly ProbeRecord[];
  /** The `always` and `sometimes` assertions for custom invariants. */
  readonly assertions: Statements;
}

/** The kinds of data node events that are recorded as possible causes of later decisions, such as a failover. */
const DECISIONS: readonly Note['kind'][] = ['replica', 'sync', 'cluster', 'vote', 'leader', 'slots'];

const RECONNECTIONS: readonly string[] = [SENTINEL_EVENT.commandLink, SENTINEL_EVENT.pubsubLink];

/** Matches the reason for denying a vote to a candidate that claims slots with an older epoch than their owner's. */
const OUTDATED = /^slot \d+ epoch/;
const SYNC_FILE_REMOVED = 'Removing the RDB file ';
const READ_ONLY = 'replica-read-only';

const hasWritableReplicas = ({ topology, plan }: ExpandedScenario): boolean =>
  topology.processes.some((spec) => directiveOf(spec, READ_ONLY)?.[0]?.toLowerCase() === 'no') ||
  plan.some((entry) => commandText(entry.with?.['argv']).toLowerCase().includes(`${READ_ONLY} no`));

export class Observers {
  readonly tree: HistoryTree = new HistoryTree();
  readonly watch: SentinelWatch;
  readonly clusterWatch: ClusterWatch;
  readonly places: EndpointLookup;
  readonly chronicle: DecisionLog;
  readonly milestones: MilestoneLog = new MilestoneLog();
  readonly events: NoteDecoder = new NoteDecoder(
    (name) => (name.includes(':') ? this.places.process(name) : this.clusterWatch.processCalled(name))?.name ?? null,
  );
  readonly ledger: Ledger;
  readonly copies: Copies;
  readonly readiedMs: (node: string) => readonly number[];
  readonly loads: LoadsOwnPrefix;
  readonly checks: readonly Check[];
  readonly defects: DefectTracker;
  readonly exits: ServerExits = new ServerExits();
  readonly syncs: SyncCounts = new SyncCounts();
  /** The `host:port` of the primary that each client uses or each sentinel reports, by process name. */
  readonly beliefs: Map<string, string> = new Map();
  /**
   * When a server last changed its role or links, made a decision or exited. `endedAt` is the time of the last exit.
   */
  changedAt = 0;
  endedAt = 0;
  private readonly kernel: Kernel;
  private readonly views: readonly NodeView[];
  private readonly disruptions: DisruptionLog;
  /** The invariants subscribed to each kind of instrumentation event. Most subscribe to only a few kinds. */
  private readonly subscribers: Map<Note['kind'], NoteSubscriber[]> = new Map();
  private readonly streamSubscribers: readonly NoteSubscriber[];
  private readonly loggedSubscribers: readonly NoteSubscriber[];
  /** The hit count of each coverage point, in the order first reached. */
  private readonly reached: Map<string, number> = new Map();

  constructor(
    {
      scenario,
      kernel,
      history,
      views,
      sentinels,
      groups,
      names,
      disruptions,
      probes,
      assertions: { always, sometimes },
    }: ObservedWorld,
    own: OwnParts,
  ) {
    const now = (): number => kernel.now;
    this.kernel = kernel;
    this.views = views;
    this.disruptions = disruptions;
    const defects = (this.defects = new DefectTracker(scenario.excuses !== false));
    const places = (this.places = new EndpointLookup(names, views, sentinels));
    this.watch = new SentinelWatch({
      nodes: views,
      sentinels,
      find: (endpoint) => places.node(endpoint),
      disruptions,
      now,
    });
    const timeouts = nodeTimeouts(scenario.topology);
    const members = views.flatMap((view) => {
      const timeoutMs = timeouts.get(view.name);
      return timeoutMs === undefined ? [] : [[view, timeoutMs] as const];
    });
    this.clusterWatch = new ClusterWatch({
      nodes: new Map(members),
      disruptions,
      defects,
      forced: forcedSlots(scenario.plan),
      now,
    });
    this.events.subscribe((event) => {
      this.milestones.add(event);
      this.watch.failovers.add(event);
      this.clusterWatch.failovers.add(event);
    });
    const viewOf = new Map(views.map((view) => [view.process, view]));
    this.chronicle = new DecisionLog({
      find: (endpoint) => places.process(endpoint),
      followed: (process) => viewOf.get(process)?.primary ?? null,
      disruptions,
      clusterProcess: (id) => this.clusterWatch.processCalled(id),
      clusterName: (process) => this.clusterWatch.nameOf(process),
    });
    this.ledger = new Ledger(history, this.tree, views, defects, hasWritableReplicas(scenario), groups);
    if (this.ledger.hasWritableReplicas) for (const view of views) view.mayDiffer = true;
    this.copies = new Copies(views, this.ledger.positions, this.tree);
    this.readiedMs = (node) =>
      views.find(({ name }) => name === node)?.process.readiedAt.map((at) => at / MICROS_PER_MS) ?? [];
    const equalData = new EqualOffsetEqualData();
    this.loads = new LoadsOwnPrefix(this.tree, equalData, this.defects);
    const configured: ConfiguredWorld = { scenario, views, history, ledger: this.ledger, tree: this.tree, now };
    this.checks = [
      new HistoryPrefix(this.tree, scenario.topology.size !== undefined),
      equalData,
      new Convergence(),
      new FreshReads(history, this.ledger.evictions),
      this.loads,
      new AlwaysNoLoss(history, this.ledger, this.tree),
      new EverysecWindow(history, this.ledger, this.tree, now),
      ...this.watch.checks,
      ...this.clusterWatch.checks,
      ...configuredChecks(configured, probes),
      ...consistencyChecks(history, Object.keys(scenario.expects.verdicts)),
      ...(own.checks ?? []).map((make) => withSynchronousMethods('check', make({ ...configured, always, sometimes }))),
    ];
    for (const check of this.checks) {
      const { note: hear } = check;
      if (hear === undefined) continue;
      for (const kind of check.hears ?? (Object.keys(EVENTS) as Note['kind'][]))
        this.subscribers.set(kind, [...(this.subscribers.get(kind) ?? []), { check, hear }]);
    }
    this.streamSubscribers = this.subscribers.get('stream') ?? [];
    this.loggedSubscribers = this.subscribers.get('logged') ?? [];
  }

  /** Returns the hit count of each coverage point, sorted by name. */
  marks(): Readonly<Record<string, number>> {
    return Object.fromEntries([...this.reached].sort(([left], [right]) => (left < right ? -1 : 1)));
  }

  dataNote(view: NodeView, note: Note, event: CauseId): void {
    const cause = this.kernel.cause();
    const { kind } = note;
    let subscribers: readonly NoteSubscriber[] | undefined;
    if (kind === 'stream') {
      view.streamed(note);
      subscribers = this.streamSubscribers;
    } else if (kind === 'logged') {
      this.ledger.positions.logged(view, note);
      subscribers = this.loggedSubscribers;
    } else {
      if (kind === 'write') this.ledger.executed(view, note, cause, this.kernel.now);
      else this.rareNote(view, note, event, cause);
      subscribers = this.subscribers.get(kind);
    }
    if (subscribers !== undefined) for (const { check, hear } of subscribers) hear.call(check, view, note, cause);
  }

  /** Handles all instrumentation events except the frequent ones that accompany every write. */
  private rareNote(view: NodeView, note: Note, event: CauseId, cause: CauseId): void {
    const { kind } = note;
    if (kind === 'mark') {
      this.events.dataNote(this.origin(view.name, event), note);
      this.mark(note.name);
      view.marked(note.name);
      return;
    }
    view.note(note);
    if (kind !== 'saved') this.changedAt = this.kernel.now;
    if (kind === 'history') this.tree.add(note);
    if (kind === 'moved' && note.stage === 'dropped')
      for (const one of this.views) if (one.id === note.id) one.mayDiffer = true;
    if (kind === 'leftOut')
      view.leaveOut({ id: note.id, offset: note.offset, event: cause, at: this.kernel.now, key: null });
    if (kind === 'evicted' && note.role === 'replica')
      view.leaveOut({ id: note.id, offset: note.offset, event: cause, at: this.kernel.now, key: note.key });
    if (kind === 'history' && note.reason === 'full-sync')
      view.copied(view.primary === null ? null : this.places.node(view.primary), note);
    this.ledger.note(view, note, cause, this.kernel.now);
    if (kind === 'replica') this.syncs.note(note, this.kernel.now / MICROS_PER_MS);
    if (kind === 'sync') this.watch.nodes.note(view, note);
    this.clusterWatch.note(view, note);
    this.events.dataNote(this.origin(view.name, event), note);
    if (DECISIONS.includes(kind)) this.chronicle.note(view.process, note, event, this.kernel.now, cause);
  }

  sentinelNote(view: SentinelView, note: Note, event: CauseId): void {
    this.events.sentinelNote(this.origin(view.name, event), note);
    if (note.kind === 'mark') {
      this.mark(note.name);
      return;
    }
    const cause = this.kernel.cause();
    // Reconnection attempts do not count as a change, because they continue as long as a server is down.
    if (note.kind !== 'sentinel' || !RECONNECTIONS.includes(note.event)) this.changedAt = this.kernel.now;
    this.chronicle.note(view.process, note, event, this.kernel.now, cause);
    this.watch.note(view, note, cause);
    if (note.kind === 'belief') {
      const [first] = view.watched.values();
      this.beliefs.set(view.name, first?.primary ?? '');
    }
  }

  clientNote({ name }: SimProcess, note: Note): void {
    if (note.kind === 'belief') this.beliefs.set(name, note.primary ?? '');
    else if (note.kind === 'mark') this.mark(note.name);
    else if (note.kind === 'step') this.events.toolNote(this.origin(name, this.kernel.lastId), note);
    else if (note.kind === 'redirect')
      this.clusterWatch.redirects.clientNote(note, name, this.kernel.cause(), this.kernel.now);
  }

  proxyNote(process: SimProcess, note: Note, event: CauseId): void {
    this.clientNote(process, note);
    if (note.kind === 'belief') this.events.routed(this.origin(process.name, event), note.primary);
  }

  obstacle({ name }: SimProcess, obstacle: Obstacle): void {
    this.events.obstacle(this.origin(name, 0), obstacle);
    const candidate =
      obstacle.kind === 'voteDenied' && OUTDATED.test(obstacle.reason) ? this.places.node(obstacle.instance) : null;
    if (candidate !== null) candidate.outdatedAt = this.kernel.now;
  }

  /** Called when a process of the deployment exits or is killed. */
  ended(process: SimProcess, end: ProcessEnd, view: NodeView | SentinelView | undefined): void {
    const { kernel } = this;
    // Record the end of the process as a possible cause of later events, if the process exited or its platform (such as
    // the kubelet) killed it. A kill by a plan step has already been recorded.
    const what =
      endedByPlatform(process.name, end) ??
      (end.kind === 'exit' ? causePhrase('exit', { node: process.name, status: end.status }) : null);
    const { starts } = process;
    if (what !== null)
      this.disruptions.add(
        kernel.lastId,
        kernel.now,
        what,
        { processes: [process], stands: () => process.starts === starts },
        false,
      );
    this.chronicle.ended(process);
    if (view === undefined) return;
    this.exits.ended(process, end);
    this.events.ended(this.origin(process.name, kernel.lastId), end);
    this.changedAt = kernel.now;
    this.endedAt = kernel.now;
    if ('watched' in view) {
      view.ended();
      this.beliefs.delete(view.name);
      return;
    }
    this.ledger.positions.ended(view, end.kind, kernel.lastId, micros(kernel.now), end.why);
    view.ended();
    this.clusterWatch.ended(view);
    for (const check of this.checks) check.ended?.(view, end);
  }

  logged(process: SimProcess, message: string): void {
    this.exits.logged(process, message);
    if (message.startsWith(SYNC_FILE_REMOVED)) process.syncFileRemovals.push(process.kernel.now);
    if (leavesTransactionOpen(process, message) && this.defects.wouldExcuse('openTransaction', process))
      process.transactionOpenSince ??= process.kernel.now;
  }

  /** Returns the faults since `invokedAt` that could have blocked the client's request or the reply to it. */
  silenced(client: SimProcess, invokedAt: number): readonly CauseId[] {
    const server = this.places.node((this.beliefs.get(client.name) ?? '') as Bytes);
    return server === null
      ? []
      : this.disruptions
          .whySilent(client, server.process, this.disruptions.lastBefore(invokedAt))
          .map(({ event }) => event);
  }

  private origin(node: string, event: number): Origin {
    return { node, atMs: this.kernel.now / MICROS_PER_MS, event };
  }

  private mark(name: string): void {
    this.reached.set(name, (this.reached.get(name) ?? 0) + 1);
  }
}
