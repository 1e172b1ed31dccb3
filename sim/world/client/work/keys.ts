/**
 * Defines the key names and types of every workload client. Clients of the same kind that share keys get the same
 * names.
 */
import { type Bytes, bytes, keySlot } from '../../../../engine/index.ts';
import type { ClientSpec, WorkloadKind } from '../../../model/scenario.ts';
import type { DataModel } from '../call.ts';

/** The default number of keys that a `register` client writes in turn. */
const REGISTERS = 4;
/** The number of keys in one group of the `multiKey` workload. */
const GROUP_KEYS = 3;

/** A client that writes. */
export type WriterSpec = ClientSpec & { readonly kind: Exclude<WorkloadKind, 'reader'> };

export const isWriter = (spec: ClientSpec): spec is WriterSpec => spec.kind !== 'reader';

/** Returns the keys that a client uses in turn, or the names of its key groups for `multiKey`. */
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

/** Derives a key name that hashes to the same slot as `key`, whether or not `key` has a hash tag. */
const inSameSlot = (key: Bytes, name: string): Bytes =>
  bytes(key.includes('{') ? `${key}:${name}` : `{${key}}:${name}`);

/** Returns the keys of one `multiKey` group, which all hash to the same slot. */
export const groupKeys = (group: Bytes): readonly Bytes[] =>
  Array.from({ length: GROUP_KEYS }, (_, index) => inSameSlot(group, String(index)));

/** Returns the key of a consumer's processing list, which holds the elements that it took with LMOVE. */
export const processingListKey = (queue: Bytes, client: string): Bytes => inSameSlot(queue, client);

/**
 * Returns the keys that readers read: those of `register` and `sharedRegister` clients. Keys with a TTL are excluded,
 * because their expected value is unknown.
 */
export const readableKeys = (clients: readonly ClientSpec[]): readonly Bytes[] =>
  distinct(
    clients
      .filter(({ kind, ttlMs }) => ttlMs === undefined && (kind === 'register' || kind === 'sharedRegister'))
      .flatMap(workloadKeys),
  );

/** A key that is read back at the end of the run, and its type. */
export interface FinalReadKey {
  readonly key: Bytes;
  readonly isSet: boolean;
  readonly isList: boolean;
}

/** One item of a workload's data to read back at the end of the run, such as a set or a queue, with its Redis keys. */
export interface FinalKeyGroup {
  readonly key: Bytes;
  readonly model: DataModel;
  /** The Redis keys to read back: a single key, or all keys of a `multiKey` group. */
  readonly parts: readonly FinalReadKey[];
  /** Whether `parts` is a consumer's processing list, holding elements taken from the queue `key`. */
  readonly isTaken: boolean;
}

/** Returns a client's keys to read back at the end of the run. Expiring keys, including locks, are not read. */
export const finalKeyGroupsOf = (spec: ClientSpec): readonly FinalKeyGroup[] => {
  if (spec.ttlMs !== undefined) return [];
  const keys = workloadKeys(spec);
  switch (spec.kind) {
    case 'setAdd':
      return keys.map((key) => ({ key, model: 'set', parts: [kept(key, 'set')], isTaken: false }));
    case 'queue':
      return keys.flatMap((key): readonly FinalKeyGroup[] => [
        { key, model: 'queue', parts: [kept(key, 'list')], isTaken: false },
        ...(spec.queue?.takesBy === 'LMOVE'
          ? [{ key, model: 'queue', parts: [kept(processingListKey(key, spec.name), 'list')], isTaken: true } as const]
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

const kept = (key: Bytes, type: 'string' | 'set' | 'list'): FinalReadKey => ({
  key,
  isSet: type === 'set',
  isList: type === 'list',
});

/** Returns all keys to read back at the end of the run, without duplicates. */
export const finalReadKeys = (clients: readonly ClientSpec[]): readonly FinalReadKey[] => [
  ...new Map(
    clients
      .flatMap(finalKeyGroupsOf)
      .flatMap(({ parts }) => parts)
      .map((part) => [part.key, part]),
  ).values(),
];

/** Returns the hash slots of the keys that are read back at the end of the run. */
export const finalReadSlots = (clients: readonly ClientSpec[]): readonly number[] =>
  finalReadKeys(clients).map(({ key }) => keySlot(key));

const distinct = (keys: readonly Bytes[]): readonly Bytes[] => [...new Set(keys)];
