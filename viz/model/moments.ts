/**
 * What happened at an instant and is worth a mark on its lane: votes, epochs, promotions, down and objectively down,
 * elections, slots that change hands, processes that end by themselves, the first violation of a check.
 *
 * Always holds: moments stand in the order of their rows.
 */
import type { ClusterNote, Note } from '../../engine/core/notes.ts';
import { SENTINEL_EVENT } from '../../engine/protocol/sentinelNames.ts';
import { noteDetail } from '../../sim/check/causes/noteDetails.ts';
import { type Phrase, type Wording, inWords, phrase, phraseOf } from '../../sim/text/phrase.ts';
import type { RunReport } from '../../sim/report.ts';
import { KIND } from '../../sim/time/kinds.ts';
import type { Recording } from './recording.ts';

export type MomentKind =
  | 'vote'
  | 'epoch'
  | 'leader'
  | 'sdown'
  | 'answers'
  | 'odown'
  | 'notDown'
  | 'switch'
  | 'promotion'
  | 'demotion'
  | 'election'
  | 'fail'
  | 'slots'
  | 'unserved'
  | 'sync'
  | 'tilt'
  | 'noTilt'
  | 'exit'
  | 'mark'
  | 'violation';

export interface Moment {
  readonly row: number;
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly node: string;
  readonly kind: MomentKind;
  /** In Redis's words where it has some: `+odown mymain #quorum 2/2`. */
  readonly label: string;
  /** The same as a code with values; nothing where Redis's words are all there is. */
  readonly phrase?: Phrase;
}

/** Events of a sentinel that stand as marks; the others are in the list of events. */
const SENTINEL_MOMENTS: Readonly<Record<string, MomentKind>> = {
  [SENTINEL_EVENT.sdown]: 'sdown',
  [SENTINEL_EVENT.noSdown]: 'answers',
  [SENTINEL_EVENT.noOdown]: 'notDown',
  [SENTINEL_EVENT.switchPrimary]: 'switch',
  [SENTINEL_EVENT.tilt]: 'tilt',
  [SENTINEL_EVENT.noTilt]: 'noTilt',
};

const CLUSTER_MOMENTS: Readonly<Record<Exclude<ClusterNote['event'], 'told'>, MomentKind>> = {
  pfail: 'sdown',
  recovered: 'answers',
  fail: 'fail',
  election: 'election',
  ok: 'slots',
  down: 'unserved',
};

export const buildMoments = (recording: Recording, report: RunReport): readonly Moment[] => {
  const moments: Moment[] = [];
  const roles = new Map<string, string>();
  for (const [row, detail] of recording.detailed()) {
    const found =
      recording.rows.kind[row] === KIND.note
        ? ofNote(detail['note'] as Note, recording.nodeName(row), roles)
        : recording.rows.kind[row] === KIND.exit
          ? { kind: 'exit' as const, said: phrase('moment.exit', { status: String(detail['status']) }) }
          : null;
    if (found !== null) {
      moments.push(momentAt(recording, row, found));
    }
  }
  for (const { name, verdict, detail, phrase: found = detail, event } of report.verdicts) {
    if (verdict !== 'violated' || event === undefined || event === 0) continue;
    moments.push(
      momentAt(recording, event - 1, {
        kind: 'violation',
        said: phrase('moment.violation', { check: name, detail: found }),
      }),
    );
  }
  return moments.sort((left, right) => left.row - right.row);
};

/** What makes a moment of a record. */
interface Meaning {
  readonly kind: MomentKind;
  readonly said: Wording;
}

const momentAt = (recording: Recording, row: number, { kind, said }: Meaning): Moment => ({
  row,
  at: recording.rows.at[row] as number,
  node: recording.nodeName(row),
  kind,
  label: inWords(said).trim(),
  ...phraseOf(said),
});

const ofNote = (note: Note, node: string, roles: Map<string, string>): Meaning | null => {
  switch (note.kind) {
    case 'vote':
      return {
        kind: 'vote',
        said: phrase('moment.vote', { epoch: note.epoch, candidate: note.candidate.slice(0, 8) }),
      };
    case 'leader':
      return {
        kind: 'leader',
        said: phrase('moment.leader', { epoch: note.epoch, votes: note.votes, known: note.known }),
      };
    case 'odown':
      return {
        kind: 'odown',
        said: phrase('moment.odown', { name: note.name, agreeing: note.agreeing, quorum: note.quorum }),
      };
    case 'epoch':
      return { kind: 'epoch', said: phrase('moment.epoch', { current: note.current, config: note.config }) };
    case 'sentinel': {
      const kind = SENTINEL_MOMENTS[note.event];
      return kind === undefined ? null : { kind, said: `${note.event} ${note.detail}` };
    }
    case 'cluster': {
      if (note.event === 'told') return null;
      return {
        kind: CLUSTER_MOMENTS[note.event],
        said: phrase(`moment.${note.event}`, { node: note.node.slice(0, 8), detail: noteDetail(note.detail) }),
      };
    }
    case 'role': {
      const before = roles.get(node);
      roles.set(node, note.role);
      if (before === undefined || before === note.role) return null;
      return note.role === 'primary'
        ? { kind: 'promotion', said: phrase('moment.promoted') }
        : { kind: 'demotion', said: phrase('moment.demoted', { primary: note.primary ?? phrase('found.nobody') }) };
    }
    case 'history':
      return note.reason === 'full-sync' || note.reason === 'partial-sync'
        ? { kind: 'sync', said: phrase(`moment.${note.reason}`, { id: note.id.slice(0, 8), offset: note.offset }) }
        : null;
    case 'mark':
      return { kind: 'mark', said: note.name };
    default:
      return null;
  }
};
