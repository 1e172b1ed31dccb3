/**
 * The keys of each client, and their kinds. The only place that names them. Clients of the same kind that share keys
 * get the same names.
 */
import { type Bytes, bytes, keySlot } from '../../../engine/index.ts';
import type { ClientSpec, WorkloadKind } from '../../scenario.ts';
import type { DataModel } from '../call.ts';

/** Registers of one client, which it writes in turn. */
const REGISTERS = 4;
/** Keys in one group of `multiKey`. */
const GROUP_KEYS = 3;

/** A client that writes. */
export type WriterSpec = ClientSpec & { readonly kind: Exclude<WorkloadKind, 'reader'> };

export const isWriter = (spec: ClientSpec): spec is WriterSpec => spec.kind !== 'reader';

/** The keys that a client uses in turn. For `multiKey`: the names of its groups. */
export const workloadKeys = (spec: ClientSpec): readonly Bytes[] => {
  const { name, keys } = spec;
  const tag = spec.hashTag === undefined ? '' : `{${spec.hashTag}}`;
  switch (spec.kind) {
    case 'setAdd':
      return keys === undefined ? [bytes(`set:${tag}${name}`)] : numbered(`set:${tag}${name}`, keys);
    case 'register':
      return numbered(`register:${tag}${name}`, keys ?? REGISTERS);
    case 'sharedRegister':
      return numbered(`shared:${tag}`, keys ?? 1);
    case 'queue':
      return numbered(`queue:${tag}`, keys ?? 1);
    case 'counter':
      return numbered(`counter:${tag}`, keys ?? 1);
    case 'lock':
      return numbered(`lock:${tag}`, keys ?? 1);
    case 'multiKey':
      return numbered(`multi:${tag}`, keys ?? 1);
    case 'commands':
    case 'reader':
      return [];
  }
};

const numbered = (name: string, count: number): readonly Bytes[] =>
  Array.from({ length: count }, (_, index) => bytes(`${name}${name.endsWith(':') ? '' : ':'}${index}`));

/** A key in the same slot as `key`, whatever hash tag it has itself. */
const inSameSlot = (key: Bytes, name: string): Bytes =>
  bytes(key.includes('{') ? `${key}:${name}` : `{${key}}:${name}`);

/** The keys of one group. */
export const groupKeys = (group: Bytes): readonly Bytes[] =>
  Array.from({ length: GROUP_KEYS }, (_, index) => inSameSlot(group, String(index)));

/** Where a consumer puts the elements that it took by LMOVE until it is done with them. */
export const takenKey = (queue: Bytes, client: string): Bytes => inSameSlot(queue, client);

/**
 * Registers that readers read: those with one writer, and shared ones. Of a key that expires nobody knows what a reader
 * should see.
 */
export const readableKeys = (clients: readonly ClientSpec[]): readonly Bytes[] =>
  distinct(
    clients
      .filter(({ kind, ttlMs }) => ttlMs === undefined && (kind === 'register' || kind === 'sharedRegister'))
      .flatMap(workloadKeys),
  );

/** A key for the final read. */
export interface KeptKey {
  readonly key: Bytes;
  readonly isSet: boolean;
  readonly isList: boolean;
}

/** A key that a client leaves at the end, and its kind. */
export interface LeftKeys {
  readonly key: Bytes;
  readonly model: DataModel;
  /** One key, or all keys of a group. */
  readonly parts: readonly KeptKey[];
  /** Elements of the queue `key` in a consumer's own list. */
  readonly isTaken: boolean;
}

/** Where keys expire, a lock's among them, there is nothing to read. */
export const leftKeysOf = (spec: ClientSpec): readonly LeftKeys[] => {
  if (spec.ttlMs !== undefined) return [];
  const keys = workloadKeys(spec);
  switch (spec.kind) {
    case 'setAdd':
      return keys.map((key) => ({ key, model: 'set', parts: [kept(key, 'set')], isTaken: false }));
    case 'queue':
      return keys.flatMap((key): readonly LeftKeys[] => [
        { key, model: 'queue', parts: [kept(key, 'list')], isTaken: false },
        ...(spec.queue?.takesBy === 'LMOVE'
          ? [{ key, model: 'queue', parts: [kept(takenKey(key, spec.name), 'list')], isTaken: true } as const]
          : []),
      ]);
    case 'counter':
      return keys.map((key) => ({ key, model: 'counter', parts: [kept(key, 'string')], isTaken: false }));
    case 'multiKey':
      return keys.map((key) => ({
        key,
        model: 'register',
        parts: groupKeys(key).map((each) => kept(each, 'string')),
        isTaken: false,
      }));
    case 'register':
    case 'sharedRegister':
      return keys.map((key) => ({ key, model: 'register', parts: [kept(key, 'string')], isTaken: false }));
    case 'lock':
    case 'commands':
    case 'reader':
      return [];
  }
};

const kept = (key: Bytes, type: 'string' | 'set' | 'list'): KeptKey => ({
  key,
  isSet: type === 'set',
  isList: type === 'list',
});

/** Every key for the final read, once. */
export const keptKeys = (clients: readonly ClientSpec[]): readonly KeptKey[] => [
  ...new Map(
    clients
      .flatMap(leftKeysOf)
      .flatMap(({ parts }) => parts)
      .map((part) => [part.key, part]),
  ).values(),
];

/** The cluster slots of those keys. */
export const keptSlots = (clients: readonly ClientSpec[]): readonly number[] =>
  keptKeys(clients).map(({ key }) => keySlot(key));

const distinct = (keys: readonly Bytes[]): readonly Bytes[] => [...new Set(keys)];
