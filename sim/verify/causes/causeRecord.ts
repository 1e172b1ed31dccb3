/**
 * Defines the records from which "X happened because Y" explanations are built. Each holds a node's decision, such as a
 * vote, and the IDs of its causes. Records are derived from instrumentation events, during the run or from a saved
 * trace. Most events are not decisions and produce no record.
 */
import { type Bytes, type ClusterNote, type Note, SENTINEL_EVENT } from '../../../engine/index.ts';
import { type Phrase, type Wording, renderMessage } from '../../base/text/phrase.ts';
import type { TraceRecord } from '../../base/time/traceEvent.ts';
import { CAUSE_WORDS, type CauseWord, type CauseWords, causePhrase, causeTable } from '../../base/text/causeWords.ts';
import { noteDetail } from './noteDetails.ts';

export interface CauseRecord {
  readonly id: number;
  /** The simulated time, in microseconds. */
  readonly at: number;
  /** The ID of the simulation event that was being handled when this record was created. */
  readonly parent: number;
  readonly node: string;
  /**
   * The stage of a failover that this record represents, as a number that rises from detection to the switch of primary
   * (see `RANK`). The causes of a decision always have a lower rank than the decision. Injected faults and operator
   * actions have rank 0.
   */
  readonly rank: number;
  /** What happened, in English. `said` is the localisable form. */
  readonly what: string;
  readonly said: Wording;
  /** IDs of the records that led to this one, or of the events during which they were created. */
  readonly because: readonly number[];
}

/** The records from which causal chains are built. */
export interface CauseRecords {
  find(id: number): CauseRecord | undefined;
  /** Returns the decisions that a node made during an event, in order. */
  inside(event: number, node: string): readonly CauseRecord[];
}

const RANK = { struck: 0, silent: 1, agreed: 2, begun: 3, voted: 4, elected: 5, chosen: 6, switched: 7 } as const;

type Decision = Pick<CauseRecord, 'rank' | 'what' | 'said'>;

/** Maps a cluster node ID to its process name. Any other name is returned unchanged. */
export type NodeNameResolver = (id: Bytes) => string;

/** Abbreviates a 40-digit node ID to 8 digits, as Redis does in short log messages. */
export const shortName: NodeNameResolver = (id) => (/^[0-9a-f]{40}$/.test(id) ? id.slice(0, 8) : id);

const worded = (said: Wording, words: CauseWords): Pick<CauseRecord, 'what' | 'said'> => ({
  said,
  what: renderMessage(said, words === CAUSE_WORDS ? undefined : causeTable(words)),
});

/** Returns the decision that an instrumentation event reports, phrased with `words`, or null if it reports none. */
export const decisionOf = (
  node: string,
  note: Note,
  nameOf: NodeNameResolver = shortName,
  words: CauseWords = CAUSE_WORDS,
): Decision | null => {
  const decided = (rank: number, word: CauseWord, values: Phrase['values']): Decision => ({
    rank,
    ...worded(causePhrase(word, { node, ...values }), words),
  });
  switch (note.kind) {
    case 'odown':
      return decided(RANK.agreed, 'odown', { name: note.name, agreeing: note.agreeing, quorum: note.quorum });
    case 'vote':
      return decided(RANK.voted, 'vote', {
        candidate: nameOf(note.candidate),
        epoch: note.epoch,
        name: nameOf(note.name),
      });
    case 'leader':
      return decided(RANK.elected, note.isForced ? 'forced' : 'elected', {
        epoch: note.epoch,
        name: nameOf(note.name),
        votes: note.votes,
        known: note.known,
      });
    case 'selected':
      return decided(RANK.chosen, 'selected', { replica: note.replica, name: note.name });
    case 'sentinel':
      if (note.event === SENTINEL_EVENT.sdown) return decided(RANK.silent, 'sdown', { other: note.instance ?? '' });
      if (note.event === SENTINEL_EVENT.tryFailover) return decided(RANK.begun, 'began', { name: note.name ?? '' });
      return note.event === SENTINEL_EVENT.switchPrimary
        ? decided(RANK.switched, 'switched', { detail: note.detail })
        : null;
    case 'sync':
      return note.state === 'connect' && note.because.length > 0
        ? decided(RANK.silent, 'gaveUp', { detail: noteDetail(note.detail) })
        : null;
    case 'replica':
      return note.event === 'dropped' ? decided(RANK.silent, 'lostReplica', { replica: note.replica }) : null;
    case 'cluster':
      return clusterDecision(note, nameOf, decided);
    case 'slots':
      return note.owner === null || note.byCommand || nameOf(note.owner) !== node
        ? null
        : decided(RANK.switched, 'serves', { count: note.slots.length, epoch: note.configEpoch });
    default:
      return null;
  }
};

const clusterDecision = (
  { event, node: id, detail, epoch, reporters = [], isReplaced }: ClusterNote,
  nameOf: NodeNameResolver,
  decided: (rank: number, word: CauseWord, values: Phrase['values']) => Decision,
): Decision | null => {
  const other = nameOf(id);
  switch (event) {
    case 'pfail':
      return decided(RANK.silent, 'pfail', { other });
    case 'fail':
      if (isReplaced === true) return decided(RANK.agreed, 'failReplaced', { other });
      return decided(RANK.agreed, 'fail', { other, detail: noteDetail(detail) });
    case 'told':
      return decided(RANK.agreed, 'told', { other, reporters: reporters.map(nameOf).join(', ') });
    case 'election':
      return decided(RANK.begun, 'election', { other, epoch, detail: noteDetail(detail) });
    case 'down':
      return decided(RANK.begun, 'stopped', { detail: noteDetail(detail) });
    default:
      return null;
  }
};

/** Builds the cause records of a complete trace, using the wording in `words`. */
export const recordsOfTrace = (trace: readonly TraceRecord[], words: CauseWords = CAUSE_WORDS): CauseRecords => {
  const index = new CauseIndex();
  const names = new Map(
    trace.flatMap(({ node, detail }) => {
      const note = detail?.['note'] as Note | undefined;
      return note?.kind === 'epoch' ? [[note.name, node] as const] : [];
    }),
  );
  const nameOf: NodeNameResolver = (id) => (shortName(id) === id ? id : (names.get(id) ?? shortName(id)));
  for (const record of trace) {
    const made = ofTraceRecord(record, nameOf, words);
    if (made !== null) index.add(made);
  }
  return index;
};

const ofTraceRecord = (
  { id, at, parent, kind, node, detail }: TraceRecord,
  nameOf: NodeNameResolver,
  words: CauseWords,
): CauseRecord | null => {
  if (detail === null) return null;
  if (kind === 'note') {
    const note = detail['note'] as Note;
    const decision = decisionOf(node, note, nameOf, words);
    const because = (detail['because'] ?? ('because' in note ? note.because : [])) as readonly number[];
    return decision === null ? null : { id, at, parent, node, because, ...decision };
  }
  if ((kind === 'fault' || kind === 'action') && typeof detail['resolved'] === 'string') {
    return faultRecord(
      id,
      at,
      parent,
      causePhrase('struck', { what: String(detail['do']), whom: detail['resolved'] }),
      words,
    );
  }
  return kind === 'exit'
    ? faultRecord(id, at, parent, causePhrase('exit', { node, status: Number(detail['status']) }), words)
    : null;
};

export const faultRecord = (
  id: number,
  at: number,
  parent: number,
  said: Wording,
  words: CauseWords = CAUSE_WORDS,
): CauseRecord => ({ id, at, parent, node: 'world', rank: RANK.struck, ...worded(said, words), because: [] });

/** An index of cause records, for lookup by record ID, or by the node and simulation event that produced them. */
export class CauseIndex implements CauseRecords {
  private readonly byId: Map<number, CauseRecord> = new Map();
  private readonly byEventAndNode: Map<string, CauseRecord[]> = new Map();

  add(record: CauseRecord): void {
    this.byId.set(record.id, record);
    const key = `${record.parent} ${record.node}`;
    const known = this.byEventAndNode.get(key);
    if (known === undefined) this.byEventAndNode.set(key, [record]);
    else known.push(record);
  }

  find(id: number): CauseRecord | undefined {
    return this.byId.get(id);
  }

  inside(event: number, node: string): readonly CauseRecord[] {
    return this.byEventAndNode.get(`${event} ${node}`) ?? [];
  }
}
