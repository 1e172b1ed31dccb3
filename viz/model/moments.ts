/**
 * Extracts the events that get a marker on a timeline lane: votes, epochs, promotions, SDOWN and ODOWN, elections, slot
 * changes, process exits and the first violation of each invariant.
 *
 * Invariant: moments are sorted by time.
 */
import { MARKS } from '../../engine/core/marks.ts';
import type { ClusterNote, Note } from '../../engine/core/notes.ts';
import type { DomainEvent } from '../../sim/world/events/domainEvent.ts';
import { noteDetail } from '../../sim/verify/causes/noteDetails.ts';
import { type Phrase, type Wording, phrase, phraseOf, renderMessage } from '../../sim/base/text/phrase.ts';
import type { RunReport } from '../../sim/model/report.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import { domainEventsOf } from './mechanism/domainEvents.ts';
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
  /** The marker's label, in Redis's own wording where there is one, such as `+odown mymain #quorum 2/2`. */
  readonly label: string;
  /** The label in localisable form. Absent if the label only quotes Redis. */
  readonly phrase?: Phrase;
  /** The node that this timeline event is about, such as the node marked SDOWN. */
  readonly subject?: string;
}

/**
 * The events whose marker is labelled with the server's own text. Each has its marker kind and, for a cluster event,
 * the code of a translatable label.
 */
const QUOTED: Partial<
  Record<DomainEvent['kind'], readonly [kind: MomentKind, clusterCode?: Exclude<ClusterNote['event'], 'told'>]>
> = {
  suspected: ['sdown', 'pfail'],
  cleared: ['answers', 'recovered'],
  failed: ['fail', 'fail'],
  clusterUp: ['slots', 'ok'],
  clusterDown: ['unserved', 'down'],
  candidate: ['election', 'election'],
  agreementEnded: ['notDown'],
  switched: ['switch'],
  tilt: ['tilt'],
  tiltEnded: ['noTilt'],
};

export const buildMoments = (recording: Recording, report: RunReport): readonly Moment[] => {
  const moments: Moment[] = [];
  for (const event of domainEventsOf(recording)) {
    const found = event.kind === 'role' && isAtStart(recording, event.event - 1) ? null : ofEvent(event);
    const subject = event.kind === 'voted' ? event.candidate : 'address' in event ? (event.address ?? '') : '';
    if (found !== null)
      moments.push({ ...momentAt(recording, event.event - 1, found), subject: recording.withNames(subject) });
  }
  for (const [row, detail] of recording.detailed()) {
    const note = detail['note'] as Note | undefined;
    if (note?.kind === 'mark')
      moments.push(momentAt(recording, row, { kind: 'mark', said: MARKS[note.name]?.means ?? note.name }));
    else if (note?.kind === 'epoch') {
      const said = phrase('moment.epoch', { current: note.current, config: note.config });
      moments.push(momentAt(recording, row, { kind: 'epoch', said }));
    } else if (recording.rows.kind[row] === KIND.exit) {
      const said = phrase('moment.exit', { status: String(detail['status']) });
      moments.push(momentAt(recording, row, { kind: 'exit', said }));
    }
  }
  for (const { name, verdict, detail, phrase: found = detail, event = 0, violation } of report.verdicts) {
    if (verdict !== 'violated' || event === 0) continue;
    const said = phrase('moment.violation', { check: name, detail: found });
    const moment = momentAt(recording, event - 1, { kind: 'violation', said });
    // Use the violation's own time, since a busy process may handle a message long after it arrives.
    moments.push(violation === undefined ? moment : { ...moment, at: Math.round(violation.atMs * 1000) });
  }
  return moments.sort((left, right) => left.at - right.at || left.row - right.row);
};

/** Returns whether a record comes from a process start. An initial role is not a promotion or demotion. */
const isAtStart = ({ rows }: Recording, row: number): boolean =>
  rows.kind[(rows.parent[row] as number) - 1] === KIND.start;

/** The kind and label of a trace record's marker on the timeline. */
interface Meaning {
  readonly kind: MomentKind;
  readonly said: Wording;
}

const momentAt = (recording: Recording, row: number, { kind, said }: Meaning): Moment => ({
  row,
  at: recording.rows.at[row] as number,
  node: recording.nodeName(row),
  kind,
  label: renderMessage(said).trim(),
  ...phraseOf(said),
});

const SHORT_ID = 8;

const ofEvent = (event: DomainEvent): Meaning | null => {
  switch (event.kind) {
    case 'voted':
      return {
        kind: 'vote',
        said: phrase('moment.vote', { epoch: event.epoch, candidate: event.candidate.slice(0, SHORT_ID) }),
      };
    case 'elected':
      return {
        kind: 'leader',
        said: phrase('moment.leader', { epoch: event.epoch, votes: event.votes, known: event.known }),
      };
    case 'agreed':
      return {
        kind: 'odown',
        said: phrase('moment.odown', { name: event.monitored ?? '', agreeing: event.agreeing, quorum: event.of }),
      };
    case 'role':
      if (event.wasPrimary !== !event.isPrimary) return null;
      return event.isPrimary
        ? { kind: 'promotion', said: phrase('moment.promoted') }
        : { kind: 'demotion', said: phrase('moment.demoted', { primary: event.address ?? phrase('found.nobody') }) };
    case 'synced': {
      const values = { id: event.replicationId.slice(0, SHORT_ID), offset: event.offset };
      return { kind: 'sync', said: phrase(event.isFull ? 'moment.full-sync' : 'moment.partial-sync', values) };
    }
    default:
      return quoted(event);
  }
};

const quoted = (event: DomainEvent): Meaning | null => {
  const [kind, clusterCode] = QUOTED[event.kind] ?? [];
  const { text = '', monitored } = event;
  if (kind === undefined) return null;
  if (monitored !== undefined || clusterCode === undefined) return kind === 'election' ? null : { kind, said: text };
  const node = 'address' in event ? (event.address ?? '').slice(0, SHORT_ID) : '';
  return { kind, said: phrase(`moment.${clusterCode}`, { node, detail: noteDetail(text) }) };
};
