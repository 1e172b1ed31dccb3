/**
 * Describes trace records and their direct causes, in the language of a given phrase table. For records that are steps
 * of the run's explanation, `chains.ts` gives a fuller answer to "Why?".
 */
import { MARKS } from '../../../engine/core/marks.ts';
import type { Note } from '../../../engine/core/notes.ts';
import { type CauseRecords, recordsOfTrace } from '../../../sim/verify/causes/causeRecord.ts';
import { becauseOf } from '../../../sim/verify/causes/explain.ts';
import { noteDetail } from '../../../sim/verify/causes/noteDetails.ts';
import { operationText } from '../../../sim/world/client/operationText.ts';
import { CHAIN_MAX } from '../../../sim/analysis/story/why.ts';
import { type Phrase, type PhraseTable, type Wording, renderMessage } from '../../../sim/base/text/phrase.ts';
import { causePhrase } from '../../../sim/base/text/causeWords.ts';
import type { TraceDetail, TraceRecord } from '../../../sim/base/time/traceEvent.ts';
import { SENTENCES, type SentenceKey } from '../../texts/sentences.ts';
import { NONE, type Recording } from '../recording.ts';
import { arrowAt } from '../window/slice.ts';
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

const STRUCK = causePhrase('struck', {}).code;

/** Replaces the kinds of plan steps in a cause with their names. */
const withStepNames = (line: Wording, sentences: PhraseTable): Wording =>
  JSON.parse(JSON.stringify(line), (_, part: Partial<Phrase> | null) =>
    part?.code === STRUCK
      ? { ...part, values: { ...part.values, what: stepName(part.values?.['what'], sentences) } }
      : part,
  ) as Wording;

/** Explains a trace record. The first line describes it, and each further line is a link in its chain of causes. */
export const why = (
  recording: Recording,
  decisions: CauseRecords,
  row: number,
  sentences: PhraseTable = ENGLISH,
): readonly string[] => {
  const chain = becauseOf(decisions, row + 1).becausePhrases.map((line) =>
    renderMessage(withStepNames(line, sentences), sentences),
  );
  if (chain.length > 0) return chain.slice(0, CHAIN_MAX);
  const parent = (recording.rows.parent[row] as number) - 1;
  const what = describe(recording, row, sentences);
  // The parent of a message explains why it was sent, not why it was missed.
  const miss = arrowAt(recording, row)?.miss;
  return [
    parent < 0
      ? sentence(sentences, 'first', { what })
      : sentence(sentences, miss === undefined ? 'because' : 'sentAfter', {
          what,
          cause: describe(recording, parent, sentences),
          seconds: seconds(recording.rows.at[parent] as number),
        }),
  ];
};

/** The value of `b` in the trace record of a plan step that has ended: see `sim/fault/planRunner.ts`. */
const ENDED = 2;

/** Returns a short description of a trace record: which node did what. */
export const describe = (recording: Recording, row: number, sentences: PhraseTable = ENGLISH): string => {
  const node = recording.nodeName(row).replace(MACHINE, '');
  const kind = recording.kindName(row);
  const detail = recording.detail(row);
  const said: Say = (key, values = {}) =>
    sentence(sentences, key, {
      node,
      ...Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value ?? '?')])),
    }).trimEnd();
  const wordOf = (group: string, field: string): unknown =>
    sentences[`record.${group}.${String(detail?.[field])}`] ?? detail?.[field];
  switch (kind) {
    case 'segment':
      return describeSegment(recording, row, said);
    case 'note':
      return describeNote(recording, row, said, sentences);
    case 'complete':
      return said('complete', {
        operation: operationText(String(detail?.['operation'])),
        outcome: wordOf('outcome', 'outcome'),
      });
    case 'fault':
    case 'action':
      return describeInjection(recording.rows.b[row] === ENDED, detail, said, sentences);
    case 'drop': {
      const [bytes = 0, to, reason] = [detail?.['bytes'], detail?.['to'], wordOf('drop', 'reason')];
      return said(bytes === 0 ? 'dropEmpty' : 'drop', { bytes, to, reason });
    }
    case 'log':
      return said('log', { message: detail?.['message'] });
    case 'exit':
      return said('exit', { status: detail?.['status'] });
    default:
      return said(`kind.${kind}`);
  }
};

/** The prefix that distinguishes a machine from a process of the same name in a trace. */
const MACHINE = /^machine\//;

type Say = (key: SentenceKey, values?: Readonly<Record<string, unknown>>) => string;

const stepName = (kind: unknown, sentences: PhraseTable): string => sentences[`step.${String(kind)}`] ?? String(kind);

const describeInjection = (
  hasEnded: boolean,
  detail: TraceDetail | null,
  said: Say,
  sentences: PhraseTable,
): string => {
  // What a process does at the request of a test or a plan is also an action, but is no step of the plan.
  if (detail?.['do'] === undefined) return said('acted');
  const [what, whom = null] = [stepName(detail['do'], sentences), detail['resolved']];
  return said(hasEnded ? 'ended' : whom === null ? 'struckNobody' : whom === '' ? 'struckAll' : 'struck', {
    what,
    whom,
  });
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
  const miss = recording.miss(message);
  if (miss !== undefined) return said(miss === 'dropped' ? 'undelivered' : miss, { word: word || 'ACK', from });
  return said(word === '' ? 'emptyMessage' : REPLIES.includes(word) ? 'reply' : 'message', { word, from, took });
};

const describeNote = (recording: Recording, row: number, said: Say, sentences: PhraseTable): string => {
  const note = recording.detail(row)?.['note'] as Note | undefined;
  const named = (event: string): string => sentences[`event.${event}`] ?? event;
  const detailed = (words: string): string => (words === '' ? '' : `(${renderMessage(noteDetail(words), sentences)})`);
  switch (note?.kind) {
    case 'role':
      return note.role === 'primary'
        ? said('primary')
        : note.primary === null
          ? said('followsNobody')
          : said('follows', { primary: note.primary });
    case 'sync':
      return said('sync', { state: sentences[`record.sync.${note.state}`], detail: detailed(note.detail) });
    case 'belief':
      return note.primary === null ? said('believesNobody') : said('believes', { primary: note.primary });
    case 'sentinel':
      return said('sentinel', { event: note.event + (sentences[`event.${note.event}`] ?? ''), detail: note.detail });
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
      return said('mark', { means: sentences[`mark.${note.name}`] ?? MARKS[note.name]?.means ?? note.name });
    default: {
      const key = `note.${recording.word(row)}`;
      return said(`record.${key}` in sentences ? (key as SentenceKey) : 'note.other');
    }
  }
};

const seconds = (micros: number): string => microsAsSeconds(micros, 6);
