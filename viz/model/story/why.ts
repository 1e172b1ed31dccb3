/**
 * Describes trace records and their direct causes, in the language of a given phrase table. For records that are steps
 * of the run's explanation, `chains.ts` gives a fuller answer to "Why?".
 */
import type { Note } from '../../../engine/core/notes.ts';
import { type CauseRecords, recordsOfTrace } from '../../../sim/verify/causes/causeRecord.ts';
import { becauseOf } from '../../../sim/verify/causes/explain.ts';
import { noteDetail } from '../../../sim/verify/causes/noteDetails.ts';
import { operationText } from '../../../sim/world/client/operationText.ts';
import { CHAIN_MAX } from '../../../sim/analysis/story/why.ts';
import { type Phrase, type PhraseTable, renderMessage } from '../../../sim/base/text/phrase.ts';
import type { TraceDetail, TraceRecord } from '../../../sim/base/time/traceEvent.ts';
import { SENTENCES, type SentenceKey } from '../../texts/sentences.ts';
import { NONE, type Recording } from '../recording.ts';
import { microsAsSeconds } from '../../../engine/core/units.ts';

/** The default phrase table, used by file exports and by callers that pass none. */
const ENGLISH = SENTENCES.en;

const sentence = (table: PhraseTable, key: SentenceKey, values: Phrase['values']): string =>
  renderMessage({ code: `record.${key}`, values }, table);

/** Collects the decision records of a recording, as input for `why`. */
export const decisionsOf = (recording: Recording): CauseRecords => {
  const records: TraceRecord[] = [];
  for (const [row, detail] of recording.detailed()) {
    const { rows } = recording;
    records.push({
      id: row + 1,
      at: rows.at[row] as number,
      parent: rows.parent[row] as number,
      kind: recording.kindName(row),
      node: recording.nodeName(row),
      a: rows.a[row] as number,
      b: rows.b[row] as number,
      detail,
    });
  }
  return recordsOfTrace(records);
};

/** Explains a trace record. The first line describes it, and each further line is a link in its chain of causes. */
export const why = (
  recording: Recording,
  decisions: CauseRecords,
  row: number,
  sentences: PhraseTable = ENGLISH,
): readonly string[] => {
  const chain = becauseOf(decisions, row + 1).becausePhrases.map((line) => renderMessage(line, sentences));
  if (chain.length > 0) return chain.slice(0, CHAIN_MAX);
  const parent = (recording.rows.parent[row] as number) - 1;
  const what = describe(recording, row, sentences);
  return [
    parent < 0
      ? sentence(sentences, 'first', { what })
      : sentence(sentences, 'because', {
          what,
          cause: describe(recording, parent, sentences),
          seconds: seconds(recording.rows.at[parent] as number),
        }),
  ];
};

/** The value of `b` in the trace record of a plan step that has ended: see `sim/fault/planRunner.ts`. */
const ENDED = 2;
/** The record kinds whose description needs only the node's name. */
const PLAIN: Readonly<Record<string, SentenceKey>> = {
  timer: 'timer',
  plan: 'plan',
  fileSync: 'fileSync',
  kill: 'kill',
  power: 'power',
  invoke: 'invoke',
};

/** Returns a short description of a trace record: which node did what. */
export const describe = (recording: Recording, row: number, sentences: PhraseTable = ENGLISH): string => {
  const node = recording.nodeName(row);
  const kind = recording.kindName(row);
  const detail = recording.detail(row);
  const said = (key: SentenceKey, values: Readonly<Record<string, unknown>> = {}): string =>
    sentence(sentences, key, {
      node,
      ...Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)])),
    });
  switch (kind) {
    case 'segment':
      return describeSegment(recording, row, said);
    case 'note':
      return describeNote(
        recording.word(row),
        detail?.['note'] as Note | undefined,
        said,
        (event) => `${event}${sentences[`event.${event}`] ?? ''}`,
        (words) => renderMessage(noteDetail(words), sentences),
      );
    case 'complete':
      return said('complete', {
        operation: operationText(String(detail?.['operation'])),
        outcome: detail?.['outcome'],
      });
    case 'fault':
    case 'action':
      return describeInjection(recording.rows.b[row] === ENDED, detail, said);
    case 'drop':
      return said('drop', { bytes: detail?.['bytes'], to: detail?.['to'], reason: detail?.['reason'] });
    case 'log':
      return said('log', { message: detail?.['message'] });
    case 'exit':
      return said('exit', { status: detail?.['status'] });
    default: {
      const plain = PLAIN[kind];
      return plain === undefined ? said('other', { kind }) : said(plain);
    }
  }
};

type Say = (key: SentenceKey, values?: Readonly<Record<string, unknown>>) => string;

const describeInjection = (hasEnded: boolean, detail: TraceDetail | null, said: Say): string => {
  const [what, whom] = [detail?.['do'], detail?.['resolved']];
  if (hasEnded) return said('ended', { what });
  return whom === undefined || whom === null ? said('struckNobody', { what }) : said('struck', { what, whom });
};

/** The trace's generic names for replies, by RESP type. */
const REPLIES: readonly string[] = ['integer', 'bulk', 'array', 'map', 'null'];

const describeSegment = (recording: Recording, row: number, said: Say): string => {
  const message = recording.rows.message[row] as number;
  if (message === NONE) return said('segment');
  const { messages } = recording;
  const from = recording.nodes[messages.from[message] as number];
  const word = recording.withNames(recording.text(message));
  const took = ((recording.rows.at[row] as number) - (messages.sentAt[message] as number)) / 1000;
  if (messages.isDropped[message] === 1) return said('undelivered', { word, from });
  return said(word === '' ? 'emptyMessage' : REPLIES.includes(word) ? 'reply' : 'message', { word, from, took });
};

const describeNote = (
  kind: string,
  note: Note | undefined,
  said: Say,
  named: (event: string) => string,
  detailed: (words: string) => string,
): string => {
  switch (note?.kind) {
    case undefined:
      return said('noted', { kind });
    case 'role':
      return note.role === 'primary'
        ? said('primary')
        : note.primary === null
          ? said('followsNobody')
          : said('follows', { primary: note.primary });
    case 'sync':
      return said('sync', { state: note.state, detail: detailed(note.detail) });
    case 'belief':
      return note.primary === null ? said('believesNobody') : said('believes', { primary: note.primary });
    case 'sentinel':
      return said('sentinel', { event: named(note.event), detail: note.detail });
    case 'vote':
      return said('vote', { epoch: note.epoch });
    case 'cluster':
      return said('cluster', { event: named(note.event), other: note.node.slice(0, 8), detail: detailed(note.detail) });
    case 'slots':
      return note.owner === null
        ? said('slotsNobody', { count: note.slots.length })
        : said('slots', { owner: note.owner.slice(0, 8), count: note.slots.length });
    case 'replica':
      return said('replica', { event: named(note.event), replica: note.replica, detail: detailed(note.detail) });
    case 'mark':
      return said('mark', { name: note.name });
    default:
      return said('noted', { kind });
  }
};

const seconds = (micros: number): string => microsAsSeconds(micros, 6);
