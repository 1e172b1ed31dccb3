/**
 * Finds the points of a run that a lesson refers to, in one pass: executed plan steps, and records that match a
 * pattern.
 */
import type { LessonAnchor } from '../../scenarios/catalog/lessons/lesson.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { EventPattern } from '../../sim/model/scenario.ts';
import type { TraceDetail } from '../../sim/base/time/traceEvent.ts';
import { KIND } from '../../sim/base/time/kinds.ts';
import type { Flight } from './story/flights.ts';
import type { Recording } from './recording.ts';

export interface FoundAnchor {
  readonly row: number;
  /** The simulated time, in microseconds. */
  readonly at: number;
  readonly node: string;
  /** If the event is a message: that message, and the identical ones that its sender sent at about the same time. */
  readonly messages?: readonly Flight[];
}

/** The value of `b` in the trace record of a plan step that took effect: see `sim/fault/planRunner.ts`. */
const INJECTED = 1;

/** Messages that arrive within this time of each other are treated as sent together. */
const TOGETHER_MICROS = 1000;

/**
 * Finds the event of the run that each lesson step refers to (its anchor). An entry is null if that event does not
 * occur.
 */
export const findAnchors = (
  recording: Recording,
  anchors: readonly LessonAnchor[],
): readonly (FoundAnchor | null)[] => {
  const found: (FoundAnchor | null)[] = anchors.map(() => null);
  const awaited = anchors.map((anchor) => ('strike' in anchor ? 1 : (anchor.nth ?? 1)));
  for (let row = 0; row < recording.count; row++) {
    anchors.forEach((anchor, index) => {
      if (awaited[index] === 0 || !isAt(recording, row, anchor)) return;
      awaited[index] = (awaited[index] as number) - 1;
      if (awaited[index] === 0)
        found[index] = { row, at: recording.rows.at[row] as number, node: recording.nodeName(row) };
    });
  }
  return found.map((anchor, index) => {
    const { afterMs, isInFlight = false } = anchors[index] as LessonAnchor;
    if (anchor !== null && recording.kindName(anchor.row) === 'segment') {
      const { sentAt, at } = recording.message(recording.rows.message[anchor.row] as number);
      return {
        ...anchor,
        at: isInFlight ? Math.floor((sentAt + at) / 2) : at,
        messages: withCopies(recording, anchor),
      };
    }
    if (anchor === null || afterMs === undefined) return anchor;
    const row = Math.min(recording.count - 1, recording.firstAt(anchor.at + afterMs * MICROS_PER_MS));
    return { ...anchor, at: recording.rows.at[row] as number };
  });
};

/** Returns a message's text without its epochs, which no lesson explains. */
const textOf = (recording: Recording, message: number): string =>
  recording.withNames(recording.text(message)).replaceAll(/ (?:config-)?epoch=\d+/g, '');

const withCopies = (recording: Recording, { row, at: time }: FoundAnchor): readonly Flight[] => {
  const { from: sender } = recording.messages;
  const own = recording.rows.message[row] as number;
  const isCopy = (other: number): boolean =>
    sender[other] === sender[own] && textOf(recording, other) === textOf(recording, own);
  return [
    ...recording.rows.message.subarray(
      recording.firstAt(time - TOGETHER_MICROS),
      recording.firstAt(time + TOGETHER_MICROS),
    ),
  ]
    .filter((other) => other >= 0 && isCopy(other))
    .map((message) => {
      const { sentAt, at, from, to } = recording.message(message);
      return { sentAt, at, from, to, kind: 'protocol', text: textOf(recording, message) };
    });
};

const isAt = (recording: Recording, row: number, anchor: LessonAnchor): boolean => {
  if (!('strike' in anchor)) return matches(recording, row, anchor.event);
  const kind = recording.rows.kind[row];
  return (
    (kind === KIND.fault || kind === KIND.action) &&
    recording.rows.a[row] === anchor.strike &&
    recording.rows.b[row] === INJECTED
  );
};

/**
 * Returns whether a trace record matches a pattern. Kinds such as `note.role` match instrumentation events. Fields are
 * compared as text, as in a plan.
 */
const matches = (recording: Recording, row: number, { kind, node, fields = {} }: EventPattern): boolean => {
  const isNote = recording.rows.kind[row] === KIND.note;
  if (isNote ? kind !== `note.${recording.word(row)}` : kind !== recording.kindName(row)) return false;
  if (node !== undefined && node !== recording.nodeName(row)) return false;
  if (kind === 'segment') {
    const message = recording.rows.message[row] as number;
    const { from } = recording.message(message);
    return from === (fields['from'] ?? from) && textOf(recording, message).includes(String(fields['text'] ?? ''));
  }
  const detail = recording.detail(row);
  const said = isNote ? (detail?.['note'] as TraceDetail | undefined) : detail;
  return Object.entries(fields).every(
    ([name, value]) => said !== undefined && said !== null && String(said[name]) === value,
  );
};
