/** The messages that the user has hidden, on the timeline and in the list below it. */

export type MessageFamily = 'client' | 'reply' | 'replication' | 'sentinel' | 'bus' | 'connection';

export const MESSAGE_FAMILIES: readonly MessageFamily[] = [
  'client',
  'reply',
  'replication',
  'sentinel',
  'bus',
  'connection',
];

/** Returns a message's family, from its name and the kinds of its sender and receiver. */
export const familyOf = (word: string, fromKind: string, toKind: string): MessageFamily => {
  if (word === '') return 'connection';
  if (word === 'bus') return 'bus';
  if (fromKind === 'sentinel' || toKind === 'sentinel') return 'sentinel';
  if (fromKind === 'data' && toKind === 'data') return 'replication';
  return fromKind === 'data' || (fromKind === 'proxy' && toKind !== 'data') ? 'reply' : 'client';
};

export interface Filter {
  readonly hiddenFamilies: ReadonlySet<MessageFamily>;
  readonly hiddenWords: ReadonlySet<string>;
  /** The nodes whose messages are hidden, whether they are sender or receiver. */
  readonly hiddenNodes: ReadonlySet<string>;
}

export const NO_FILTER: Filter = { hiddenFamilies: new Set(), hiddenWords: new Set(), hiddenNodes: new Set() };
