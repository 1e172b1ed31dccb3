/** The two parts of downtime: "writes fail" and "OK, but lost". Together they cover a group's outages exactly. */
import type { ClientGroup, Span } from './outcome.ts';
import { lengthWithin, without } from './spans.ts';

export const DOWNTIME_PARTS = ['down', 'lost'] as const;

/** `down`: writes are refused or wait for a reply. `lost`: they are acknowledged and later discarded. */
export type DowntimePart = (typeof DOWNTIME_PARTS)[number];

export const partSpans = ({ outages, discarded }: ClientGroup): Record<DowntimePart, readonly Span[]> => {
  const down = without(outages, discarded);
  return { down, lost: without(outages, down) };
};

/** Their lengths between two times, in ms. */
export const downtimeParts = (group: ClientGroup, fromMs: number, toMs: number): Record<DowntimePart, number> => {
  const { down, lost } = partSpans(group);
  return { down: lengthWithin(down, fromMs, toMs), lost: lengthWithin(lost, fromMs, toMs) };
};
