/**
 * The names of all kinds of trace record. A kind's number is its index in this list.
 *
 * The list is append-only, because kind numbers are mixed into every trace hash. The first group contains events, which
 * fire at a scheduled time. The second contains observations, which are recorded during an event.
 */
export const KIND_NAMES = [
  // Kinds of events, which fire at a scheduled time.
  'start',
  'timer',
  'segment',
  'retransmit',
  'window',
  'syn',
  'synAnswer',
  'synRetry',
  'rst',
  'keepAlive',
  'listening',
  'connectFailed',
  'resolved',
  'resume',
  'fileSync',
  'writeBack',
  'childSlice',
  'childDone',
  'plan',
  'world',
  'probe',
  'boot',
  // Kinds of observations, which are recorded while an event is processed.
  'drop',
  'giveUp',
  'log',
  'note',
  'kill',
  'power',
  'up',
  'pause',
  'unpause',
  'slow',
  'exit',
  'cut',
  'heal',
  'link',
  'clock',
  'disk',
  'name',
  'fault',
  'action',
  'invoke',
  'complete',
  'verdict',
  'mark',
  'script',
] as const;

export type TraceKindName = (typeof KIND_NAMES)[number];

/** The numeric ID of each kind of trace record, by name. */
export const KIND: Readonly<Record<TraceKindName, number>> = Object.freeze(
  Object.fromEntries(KIND_NAMES.map((name, index) => [name, index])) as Record<TraceKindName, number>,
);

export const KIND_COUNT: number = KIND_NAMES.length;
