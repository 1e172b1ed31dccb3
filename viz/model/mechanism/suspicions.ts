/** Tracks each sentinel's view of its primary over time: whether it is down, and the progress of an election. */
import type { SentinelNote } from '../../../engine/core/notes.ts';
import type { DomainEvent } from '../../../sim/world/events/domainEvent.ts';
import type { ExpandedScenario } from '../../../sim/model/scenario.ts';
import { domainEventsOf } from './domainEvents.ts';
import type { Recording } from '../recording.ts';
import type { Message } from '../story/flights.ts';
import type { Change } from './gauges.ts';

export interface Suspicion {
  /** The `address:port` of the primary that the sentinel has marked SDOWN, or null. */
  readonly suspect: string | null;
  readonly isOdown: boolean;
  readonly quorum: number;
  /** The votes needed to lead a failover: the quorum or a majority of the known sentinels, whichever is larger. */
  readonly needed: number;
  /**
   * The state of the sentinel's election. `forced` means SENTINEL FAILOVER, which needs no votes. `lost` lasts until a
   * retry or until the primary is back.
   */
  readonly election: 'none' | 'running' | 'won' | 'forced' | 'lost';
  /** The election's epoch, which is larger for a later election. */
  readonly epoch: number;
  /** The nodes whose votes the candidate has received in this election. */
  readonly voters: readonly string[];
  /** The `address:port` of each peer that the sentinel knows. */
  readonly peers?: readonly string[];
}

export interface Suspicions {
  readonly node: string;
  readonly changes: readonly Change<Suspicion>[];
}

const NO_SUSPICION = { suspect: null, isOdown: false, election: 'none', epoch: -1, voters: [] } as const;

/** A sentinel's state for one monitored primary. */
interface Watch {
  state: Suspicion;
  /** The addresses of the other known sentinels, by ID. */
  readonly peers: Map<string, string>;
}

export const buildSuspicions = (recording: Recording, { topology }: ExpandedScenario): readonly Suspicions[] => {
  const sentinels = new Map(
    topology.processes
      .filter(({ kind }) => kind === 'sentinel')
      .map(({ name, directives }) => [
        name,
        { directives, watches: new Map<string, Watch>(), changes: [] as Change<Suspicion>[] },
      ]),
  );
  const nodeOfId = new Map<string, string>();
  const events = domainEventsOf(recording).filter(({ node }) => sentinels.has(node));
  for (const event of events) if (event.kind === 'voted') nodeOfId.set(event.voter, event.node);
  for (const event of withVotesOnArrival(recording, events, nodeOfId)) {
    const { monitored } = event;
    const sentinel = sentinels.get(event.kind === 'voted' ? (nodeOfId.get(event.candidate) ?? '') : event.node);
    if (sentinel === undefined || monitored === undefined) continue;
    const watch = sentinel.watches.get(monitored) ?? newWatch(sentinel.directives, monitored);
    countPeers(watch.peers, event, recording);
    const change = changeOf(watch, event);
    if (change === null) continue;
    sentinel.watches.set(monitored, watch);
    const changed = { ...watch.state, ...change, peers: [...watch.peers.values()] };
    watch.state = { ...changed, needed: Math.max(changed.quorum, Math.floor((watch.peers.size + 1) / 2) + 1) };
    // If the sentinel monitors several primaries, show one that is suspected or has an election.
    const states = [...sentinel.watches.values()].map(({ state }) => state);
    const value = states.find(({ suspect, election }) => suspect !== null || election !== 'none') ?? watch.state;
    if (JSON.stringify(value) !== JSON.stringify(sentinel.changes.at(-1)?.value))
      sentinel.changes.push({ at: recording.rows.at[event.event - 1] as number, value });
  }
  return [...sentinels].map(([node, { changes }]) => ({ node, changes }));
};

/** The text that identifies a vote in a sentinel's decoded reply. */
export const VOTE_TEXT = 'vote=';

/** Moves each vote to the trace record in which it reaches its candidate, and drops votes that never arrive. */
const withVotesOnArrival = (
  recording: Recording,
  events: readonly DomainEvent[],
  nodeOfId: ReadonlyMap<string, string>,
): readonly DomainEvent[] => {
  if (nodeOfId.size === 0) return events;
  const { messages, messageCount, rows } = recording;
  const replies: (Message & { readonly event: number })[] = [];
  for (let index = 0; index < messageCount; index++)
    if (recording.miss(index) === undefined && recording.text(index).includes(VOTE_TEXT))
      replies.push({ ...recording.message(index), event: (messages.row[index] as number) + 1 });
  // An imported trace file has only the names of messages, so its votes cannot be matched.
  if (replies.length === 0 && recording.contents.all().length === 0) return events;
  return events
    .flatMap((event) => {
      if (event.kind !== 'voted' || event.voter === event.candidate) return [event];
      const reply = replies.find(
        ({ from, to, sentAt }) =>
          from === event.node && to === nodeOfId.get(event.candidate) && sentAt >= (rows.at[event.event - 1] as number),
      );
      return reply === undefined ? [] : [{ ...event, event: reply.event }];
    })
    .sort((one, other) => one.event - other.event);
};

const newWatch = (directives: readonly (readonly string[])[], name: string): Watch => ({
  state: { ...NO_SUSPICION, quorum: 0, needed: 1 },
  peers: new Map(
    directives
      .filter(([, what, primary]) => what === 'known-sentinel' && primary === name)
      .map(([, , , host, port, id = '']) => [id, `${host}:${port}`]),
  ),
});

/** Returns how an event changes a sentinel's state, or null if the event is irrelevant. */
const changeOf = (watch: Watch, event: DomainEvent): Partial<Suspicion> | null => {
  switch (event.kind) {
    case 'voted':
      return event.epoch === watch.state.epoch ? { voters: [...watch.state.voters, event.node] } : {};
    case 'elected':
      return { election: event.isForced ? 'forced' : 'won' };
    case 'monitoring':
      return { ...NO_SUSPICION, quorum: event.quorum };
    case 'quorumSet':
      return { quorum: event.quorum };
    case 'suspected':
      return event.isPrimary ? { suspect: event.address } : {};
    case 'cleared':
      return event.isPrimary ? { suspect: null, ...(watch.state.election === 'lost' ? NO_SUSPICION : {}) } : {};
    case 'agreed':
    case 'agreementEnded':
      return { isOdown: event.kind === 'agreed' };
    case 'candidate':
      return { election: 'running', epoch: event.epoch, voters: [] };
    case 'notElected':
      return { election: watch.state.suspect === null ? 'none' : 'lost' };
    case 'noGoodReplica':
    case 'timedOut':
      return { election: 'none' };
    case 'switched':
    case 'reset':
      return NO_SUSPICION;
    case 'sentinelFound':
    case 'sentinelDropped':
      return {};
    default:
      return null;
  }
};

const countPeers = (peers: Map<string, string>, event: DomainEvent, recording: Recording): void => {
  const note = recording.detail(event.event - 1)?.['note'] as SentinelNote | undefined;
  // Discovering a known peer again means that the sentinel has restarted without its configuration.
  if (event.kind === 'reset' || (event.kind === 'sentinelFound' && peers.has(event.id))) peers.clear();
  if (event.kind === 'sentinelFound') peers.set(event.id, note?.instance ?? '');
  else if (event.kind === 'sentinelDropped') peers.delete(event.id);
};
