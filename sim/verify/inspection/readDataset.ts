/**
 * Reads all data of one server with ordinary commands, in a form that is equal on a primary and its replica: members
 * are sorted, and what each node keeps for itself, such as the idle times of consumers, is left out.
 */
import { type Bytes, ErrorReply, type Reply } from '../../../engine/index.ts';
import { type Script, askAll, textOf } from '../../client/cluster/clusterAdmin.ts';

/** What is compared of a key. A part is absent if the server did not give it, as for a slot that it does not serve. */
export interface StoredKey {
  readonly key: Bytes;
  /** The type and the content. Only the type for the types of modules. */
  readonly value?: string;
  /** In Unix ms; -1 if it does not expire. Before Redis 7.0 it is computed from the time to live. */
  readonly expiresMs?: number;
  /** By field of a hash, in Unix ms. */
  readonly fieldsExpireMs?: readonly number[];
  /** A stream's groups with their last delivered IDs and pending entries, and their counters of read entries. */
  readonly groups?: string;
  readonly entriesRead?: string;
}

export interface Dataset {
  /** By `database key`. */
  readonly keys: ReadonlyMap<string, StoredKey>;
  /** The server's clock after the read, in Unix ms. */
  readonly clockMs: number;
}

type Words = readonly (string | number)[];

const READS: Readonly<Record<string, (key: Bytes) => Words>> = {
  string: (key) => ['GET', key],
  list: (key) => ['LRANGE', key, 0, -1],
  set: (key) => ['SMEMBERS', key],
  zset: (key) => ['ZRANGE', key, 0, -1, 'WITHSCORES'],
  hash: (key) => ['HGETALL', key],
  stream: (key) => ['XINFO', 'STREAM', key, 'FULL', 'COUNT', 0],
};

export const listOf = (reply: Reply | undefined): readonly Reply[] =>
  Array.isArray(reply) ? (reply as readonly Reply[]) : [];

/** A flat list of names and values. */
export const fieldsOf = (reply: Reply | undefined): ReadonlyMap<string, Reply> => {
  const list = listOf(reply);
  return new Map(list.flatMap((name, index) => (index % 2 === 0 ? [[textOf(name), list[index + 1] ?? null]] : [])));
};

const jsonOf = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? String(part) : part));

const clockOf = (reply: Reply | undefined): number => {
  const [seconds, micros] = listOf(reply).map(Number);
  return (seconds ?? NaN) * 1000 + Math.floor((micros ?? NaN) / 1000);
};

const contentOf = (type: string, reply: Reply): Pick<StoredKey, 'value' | 'groups' | 'entriesRead'> => {
  const value = (content: unknown): string => `${type} ${jsonOf(content)}`;
  if (type === 'set') return { value: value(listOf(reply).map(textOf).sort()) };
  if (type === 'hash') return { value: value([...fieldsOf(reply)].map(jsonOf).sort()) };
  // Versions print the same score with different numbers of digits.
  if (type === 'zset') return { value: value([...fieldsOf(reply)].map(([member, score]) => [member, Number(score)])) };
  if (type !== 'stream') return { value: value(type in READS ? reply : null) };
  const stream = fieldsOf(reply);
  const groups = listOf(stream.get('groups')).map(fieldsOf);
  const pendingIn = (group: ReadonlyMap<string, Reply>): unknown =>
    listOf(group.get('pending')).map((entry) => listOf(entry).slice(0, 2));
  return {
    value: value([stream.get('last-generated-id'), stream.get('entries')]),
    groups: jsonOf(groups.map((group) => [group.get('name'), group.get('last-delivered-id'), pendingIn(group)])),
    ...(stream.has('entries-added') ? { entriesRead: jsonOf(groups.map((group) => group.get('entries-read'))) } : {}),
  };
};

/** The keys of the selected database. */
function* readKeys(node: Bytes, keys: readonly Bytes[]): Script<readonly StoredKey[]> {
  const types = yield* askAll(
    node,
    keys.map((key) => ['TYPE', key]),
  );
  const typeAt = (index: number): string => textOf(types?.[index] ?? null);
  const reads = keys.map((key, index) => [
    READS[typeAt(index)]?.(key) ?? ['TYPE', key],
    ['PEXPIRETIME', key],
    ['PTTL', key],
    ['TIME'],
  ]);
  const replies = (yield* askAll(node, reads.flat())) ?? [];
  const stored: StoredKey[] = [];
  for (const [index, key] of keys.entries()) {
    const [content, absolute, left, time] = replies.slice(4 * index, 4 * index + 4);
    const type = typeAt(index);
    if (type === 'none' || left === -2) continue;
    if (content === undefined || content instanceof ErrorReply || typeof left !== 'number') {
      stored.push({ key });
      continue;
    }
    const fields = type === 'hash' ? [...fieldsOf(content).keys()].sort() : [];
    const [times] =
      fields.length === 0
        ? []
        : ((yield* askAll(node, [['HPEXPIRETIME', key, 'FIELDS', fields.length, ...fields]])) ?? []);
    stored.push({
      key,
      ...contentOf(type, content),
      expiresMs: absolute instanceof ErrorReply ? (left < 0 ? left : clockOf(time) + left) : Number(absolute),
      ...(Array.isArray(times) ? { fieldsExpireMs: listOf(times).map(Number) } : {}),
    });
  }
  return stored;
}

/** Null: the server did not answer, or refused to list its keys. */
export function* readDataset(node: Bytes): Script<Dataset | null> {
  // Outside a cluster READONLY is an error, and is not needed.
  const [, info] = (yield* askAll(node, [['READONLY'], ['INFO', 'keyspace']])) ?? [];
  if (typeof info !== 'string') return null;
  const keys = new Map<string, StoredKey>();
  for (const [, database = ''] of info.matchAll(/^db(\d+):/gm)) {
    const [selected, names] =
      (yield* askAll(node, [
        ['SELECT', database],
        ['KEYS', '*'],
      ])) ?? [];
    if (selected instanceof ErrorReply || !Array.isArray(names)) return null;
    for (const stored of yield* readKeys(node, (names as readonly Bytes[]).toSorted()))
      keys.set(`${database} ${stored.key}`, stored);
  }
  const [time] = (yield* askAll(node, [['TIME']])) ?? [];
  return Array.isArray(time) ? { keys, clockMs: clockOf(time) } : null;
}
