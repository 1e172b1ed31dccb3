/** The events of an interactive run that users watch and tests wait for. Collecting them does not affect the run. */
import type { Bytes } from '../../../engine/index.ts';
import { said } from '../../../engine/core/said.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { NodeView } from '../../verify/views/nodeView.ts';
import { type DomainEvent, type EventOf, eventName, isAbort } from '../../world/events/domainEvent.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { World } from '../world.ts';
import { type Phrase, renderMessage } from '../../base/text/phrase.ts';
import { statusOf } from '../../base/text/planPhrases.ts';
import { type ServerState, serverStates } from './liveState.ts';

/** The kinds of events, with their meaning. */
export const LIVE_EVENTS = {
  fault: 'a fault or an action was injected',
  down: 'a server exited or lost power',
  up: 'a server started',
  sdown: 'a sentinel marked a primary SDOWN',
  odown: 'a sentinel marked a primary ODOWN',
  fail: 'a cluster node marked another one FAIL',
  elected: 'a sentinel or a cluster replica won an election',
  aborted: 'a sentinel gave up a failover',
  promoted: 'a replica became a primary',
  failover:
    'every running sentinel or cluster node that can reach the promoted replica reports it as the primary, or a managed endpoint leads to it',
  demoted: 'a primary became a replica',
  synced: 'a replica connected to its primary and finished syncing',
  untracked: 'the recording reached its limit',
} as const;

export type LiveEventType = keyof typeof LIVE_EVENTS;

export interface LiveEvent {
  /** The event's sequence number, starting at 1. */
  readonly id: number;
  readonly atMs: number;
  readonly type: LiveEventType;
  /** The server that the event concerns, or null. */
  readonly node: string | null;
  readonly text: string;
  /** `text` in localisable form. */
  readonly phrase: Phrase;
}

/** The maximum number of events kept. Older events are dropped. */
const EVENTS_MAX = 1000;

export class LiveEvents {
  /** The latest events, oldest first. */
  readonly all: LiveEvent[] = [];
  lastId = 0;
  /** Called for each new event. It runs during `advance`, so it must not call `advance`. */
  onEvent: ((event: LiveEvent) => void) | null = null;
  /** Unsubscribes from the run's domain events. */
  readonly close: () => void;
  private readonly world: World;
  /** For each server, its number of starts and whether it was up at the last poll. */
  private readonly runs: Map<string, { readonly starts: number; readonly isUp: boolean }> = new Map();
  /** Promoted replicas that not all sentinels or cluster nodes know about yet, each with its former primary. */
  private readonly promoted: Map<NodeView, NodeView | null> = new Map();
  private readonly reportedSteps: Set<number> = new Set();
  private isUntracked = false;

  constructor(world: World) {
    this.world = world;
    this.close = world.observers.events.subscribe((event) => this.onDomainEvent(event));
  }

  /** Polls for events that no server emits, such as injected faults, exits and completed failovers. */
  look(): void {
    const { world } = this;
    this.pollPlan();
    for (const server of serverStates(world)) this.pollServer(server);
    for (const [view, former] of this.promoted) {
      const isOver = view.role === 'primary' && this.isKnown(view, former);
      if (isOver) this.add('failover', view.name, said`failover complete: ${view.name} is the primary`);
      if (isOver || view.role !== 'primary') this.promoted.delete(view);
    }
    if (world.applications.untrackedFromMs === null || this.isUntracked) return;
    this.isUntracked = true;
    this.add('untracked', null, said`the recording has reached its limit; further commands are served but not tracked`);
  }

  private pollPlan(): void {
    const { plan } = this.world;
    if (this.reportedSteps.size === plan.length) return;
    for (let index = 0; index < plan.length; index++) {
      if (this.reportedSteps.has(index)) continue;
      const step = plan.report(index);
      const { entry, atMs, resolved, phrase, outcome } = step;
      if (atMs === null) continue;
      this.reportedSteps.add(index);
      // A command step has no reply yet at this point, so report it as sent.
      const result = statusOf(step) === 'unanswered' ? said`sent` : (phrase ?? outcome);
      const text = said`${entry.do} ${resolved ?? entry.target ?? ''}: ${result}`;
      this.add('fault', resolved, text, atMs);
    }
  }

  private pollServer({ name, state }: ServerState): void {
    const starts = this.world.process(name)?.starts ?? 0;
    const isUp = state === 'running' || state === 'paused';
    const before = this.runs.get(name) ?? { starts, isUp };
    this.runs.set(name, { starts, isUp });
    if (before.isUp && (!isUp || starts > before.starts)) this.add('down', name, said`${name} is down`);
    if (isUp && starts > before.starts) this.add('up', name, said`${name} started`);
  }

  private isKnown(view: NodeView, former: NodeView | null): boolean {
    const { sentinels, observers, managed } = this.world;
    if (managed !== null) return managed.primary === view;
    const { places, clusterWatch } = observers;
    const isAsked = ({ state, machine }: SimProcess): boolean =>
      state === 'running' && !machine.stack.isCutFrom(view.process.machine.stack);
    const id = clusterWatch.nameOf(view.process);
    if (id !== null)
      return clusterWatch.views.every(
        ({ node, slotOwners }) => !isAsked(node.process) || slotOwners.size === 0 || slotOwners.has(id),
      );
    return sentinels.every(({ process, watched }) => {
      const nodes = [...watched.values()].map(({ primary }) => (primary === null ? null : places.node(primary)));
      return !isAsked(process) || (nodes.includes(view) && (former === null || !nodes.includes(former)));
    });
  }

  private onDomainEvent(event: DomainEvent): void {
    const { node } = event;
    if (event.kind === 'role') this.onRoleChange(event);
    else if (event.kind === 'linked') this.add('synced', node, said`${node} is in sync`);
    else if (event.kind === 'elected') this.add('elected', node, said`${node} was elected in epoch ${event.epoch}`);
    else if (event.kind === 'failed') this.add('fail', event.other, said`${node} marked ${event.other} FAIL`);
    else if (event.kind === 'agreed') this.add('odown', event.other, said`${node} marked ${event.other} ODOWN`);
    else if (event.kind === 'suspected' && event.isPrimary && event.monitored !== undefined)
      this.add('sdown', event.other, said`${node} marked ${event.other} SDOWN`);
    else if (isAbort(event)) this.add('aborted', event.other, said`${node} gave up the failover: ${eventName(event)}`);
  }

  private onRoleChange({ node, change, primary, former }: EventOf<'role'>): void {
    const view = this.world.views.find(({ name }) => name === node);
    if (change === 'demoted') this.add('demoted', node, said`${node} became a replica of ${primary ?? ''}`);
    if (change !== 'promoted' || view === undefined) return;
    this.promoted.set(view, former === null ? null : this.world.observers.places.node(former as Bytes));
    this.add('promoted', node, said`${node} was promoted to primary`);
  }

  private add(type: LiveEventType, node: string | null, { code, values }: Phrase, atMs?: number): void {
    // Report newly injected faults first, so that a fault is listed before the events that it caused.
    if (type !== 'fault') this.pollPlan();
    const phrase = { code, values };
    const event: LiveEvent = {
      id: ++this.lastId,
      atMs: atMs ?? this.world.kernel.now / MICROS_PER_MS,
      type,
      node,
      text: renderMessage(phrase),
      phrase,
    };
    if (this.all.push(event) > EVENTS_MAX) this.all.shift();
    this.onEvent?.(event);
  }
}
