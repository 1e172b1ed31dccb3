/** What each sentinel thinks of its primary over time: whether it is down, and how an election is going. */
import type { Note, SentinelNote } from '../../../engine/core/notes.ts';
import { INSTANCE_WORD, SENTINEL_EVENT } from '../../../engine/protocol/sentinelNames.ts';
import type { ExpandedScenario } from '../../../sim/scenario.ts';
import type { Recording } from '../recording.ts';
import type { Change } from './gauges.ts';

export interface Suspicion {
  /** The `address:port` of the primary that it has marked SDOWN; null: none. */
  readonly suspect: string | null;
  readonly isOdown: boolean;
  readonly quorum: number;
  /** The votes that it needs to lead a failover: the quorum, or a majority of the sentinels that it knows if larger. */
  readonly needed: number;
  /** `forced`: by SENTINEL FAILOVER, which needs no votes. `lost` lasts until it tries again or the primary is up. */
  readonly election: 'none' | 'running' | 'won' | 'forced' | 'lost';
  /** The votes cast for it in the epoch of that election. */
  readonly votes: number;
}

export interface Suspicions {
  readonly node: string;
  readonly changes: readonly Change<Suspicion>[];
}

const CALM = { suspect: null, isOdown: false, election: 'none', votes: 0 } as const;

/** A sentinel's state for one monitored primary. */
interface Watch {
  state: Suspicion;
  readonly peers: Set<string>;
  /** Its current epoch, and the one in which it last asked for votes. */
  epoch: number;
  askedIn: number;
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
  const notes = [...recording.detailed()].flatMap(([row, { note }]) =>
    note !== undefined && sentinels.has(recording.nodeName(row)) ? [{ row, note: note as Note }] : [],
  );
  for (const { row, note } of notes) if (note.kind === 'vote') nodeOfId.set(note.voter, recording.nodeName(row));
  for (const { row, note } of notes) {
    if (note.kind !== 'sentinel' && note.kind !== 'vote' && note.kind !== 'leader') continue;
    const sentinel = sentinels.get(
      note.kind === 'vote' ? (nodeOfId.get(note.candidate) ?? '') : recording.nodeName(row),
    );
    if (sentinel === undefined || note.name === null) continue;
    const watch = sentinel.watches.get(note.name) ?? newWatch(sentinel.directives, note.name);
    sentinel.watches.set(note.name, watch);
    const changed = { ...watch.state, ...changeOf(watch, note) };
    watch.state = { ...changed, needed: Math.max(changed.quorum, Math.floor((watch.peers.size + 1) / 2) + 1) };
    // Of several monitored primaries, one that is in trouble is shown.
    const states = [...sentinel.watches.values()].map(({ state }) => state);
    const value = states.find(({ suspect, election }) => suspect !== null || election !== 'none') ?? watch.state;
    if (JSON.stringify(value) !== JSON.stringify(sentinel.changes.at(-1)?.value))
      sentinel.changes.push({ at: recording.rows.at[row] as number, value });
  }
  return [...sentinels].map(([node, { changes }]) => ({ node, changes }));
};

const newWatch = (directives: readonly (readonly string[])[], name: string): Watch => ({
  state: { ...CALM, quorum: 0, needed: 1 },
  peers: new Set(
    directives
      .filter(([, what, primary]) => what === 'known-sentinel' && primary === name)
      .map((words) => words[5] ?? ''),
  ),
  epoch: 0,
  askedIn: -1,
});

const changeOf = (watch: Watch, note: Extract<Note, { kind: 'sentinel' | 'vote' | 'leader' }>): Partial<Suspicion> => {
  if (note.kind === 'vote') return note.epoch === watch.askedIn ? { votes: watch.state.votes + 1 } : {};
  if (note.kind === 'leader') return { election: note.isForced ? 'forced' : 'won' };
  countPeers(watch.peers, note);
  const words = note.detail.split(' ');
  const isOfPrimary = words[0] === INSTANCE_WORD.primary;
  const quorum = words.at(-2)?.toLowerCase() === 'quorum' ? { quorum: Number(words.at(-1)) } : {};
  switch (note.event) {
    case SENTINEL_EVENT.monitor:
      return { ...CALM, ...quorum };
    case SENTINEL_EVENT.set:
      return quorum;
    case SENTINEL_EVENT.sdown:
      return isOfPrimary ? { suspect: note.instance } : {};
    case SENTINEL_EVENT.noSdown:
      return isOfPrimary ? { suspect: null, ...(watch.state.election === 'lost' ? CALM : {}) } : {};
    case SENTINEL_EVENT.odown:
    case SENTINEL_EVENT.noOdown:
      return { isOdown: note.event === SENTINEL_EVENT.odown };
    case SENTINEL_EVENT.newEpoch:
      watch.epoch = Number(words[0]);
      return {};
    case SENTINEL_EVENT.tryFailover:
      watch.askedIn = watch.epoch;
      return { election: 'running', votes: 0 };
    case SENTINEL_EVENT.abortNotElected:
      return { election: watch.state.suspect === null ? 'none' : 'lost' };
    case SENTINEL_EVENT.switchPrimary:
    case SENTINEL_EVENT.resetPrimary:
      return CALM;
    default:
      return note.event.startsWith('-failover-abort') ? { election: 'none' } : {};
  }
};

const countPeers = (peers: Set<string>, { event, detail }: SentinelNote): void => {
  const id = detail.split(' ')[1] ?? '';
  // Discovering a known peer again means that the sentinel has restarted without its configuration.
  if (event === SENTINEL_EVENT.resetPrimary || (event === SENTINEL_EVENT.sentinel && peers.has(id))) peers.clear();
  if (event === SENTINEL_EVENT.sentinel) peers.add(id);
  else if (event === SENTINEL_EVENT.sentinelInvalidAddress) peers.delete(id);
};
