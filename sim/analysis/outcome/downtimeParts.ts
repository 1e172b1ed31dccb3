/**
 * The two parts of downtime: writes fail (`down`), or are acknowledged but lost (`lost`). Together they make up all
 * outages.
 */
import type { ClientGroup, Span } from '../../model/results/outcome.ts';
import { lengthWithin, without } from './spans.ts';

export const DOWNTIME_PARTS = ['down', 'lost'] as const;

/** A part of downtime: writes are rejected or wait for a reply (`down`), or are acknowledged and discarded (`lost`). */
export type DowntimePart = (typeof DOWNTIME_PARTS)[number];

export const partSpans = ({ outages, discarded }: ClientGroup): Record<DowntimePart, readonly Span[]> => {
  const down = without(outages, discarded);
  return { down, lost: without(outages, down) };
};

/** Returns the length of each part of a group's downtime between two times, in milliseconds. */
export const downtimeParts = (group: ClientGroup, fromMs: number, toMs: number): Record<DowntimePart, number> => {
  const { down, lost } = partSpans(group);
  return { down: lengthWithin(down, fromMs, toMs), lost: lengthWithin(lost, fromMs, toMs) };
};
