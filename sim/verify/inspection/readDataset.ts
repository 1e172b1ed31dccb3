/** Reads all data of one server with ordinary commands: the keys of every database, and the function libraries. */
import { type Bytes, ErrorReply, type Reply } from '../../../engine/index.ts';
import { type AdminScript, askAll, textOf } from '../../world/client/cluster/clusterAdmin.ts';
import { type Content, type InspectionCommand, fieldsOf, listOf, readerOf } from './readContent.ts';

/** The compared properties of a key. Only its name is known if the server lists it but does not serve its slot. */
export interface StoredKey extends Content {
  readonly key: Bytes;
  readonly database: number;
  readonly type?: string;
  /** The expiry time in Unix ms, or -1 if the key does not expire. Before Redis 7.0 it is computed from the TTL. */
  readonly expiresMs?: number;
}

export interface Dataset {
  /** The keys, indexed by the string `<database> <key>`. */
  readonly keys: ReadonlyMap<string, StoredKey>;
  /** The code of all libraries. Undefined before Redis 7.0. */
  readonly libraries: string | undefined;
  /** The server's clock after the read, in Unix ms. */
  readonly clockMs: number;
}

/** The fields of INFO. Empty if the server did not reply. */
export function* readInfo(node: Bytes): AdminScript<ReadonlyMap<string, string>> {
  const [info = null] = (yield* askAll(node, [['INFO']])) ?? [];
  return new Map([...textOf(info).matchAll(/^(\w+):(.*)$/gm)].map(([, name = '', value = '']) => [name, value]));
}

/** Whether INFO shows an AOF that is switched on, and to which everything has been written. */
export const hasCompleteAof = (info: ReadonlyMap<string, string>): boolean =>
  info.get('aof_enabled') === '1' &&
  info.get('aof_last_write_status') === 'ok' &&
  ['loading', 'aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'aof_buffer_length'].every(
    (name) => info.get(name) === '0',
  );

const clockOf = (reply: Reply | undefined): number => {
  const [seconds, micros] = listOf(reply).map(Number);
  return (seconds ?? NaN) * 1000 + Math.floor((micros ?? NaN) / 1000);
};

/** Sends all commands together, and returns their replies in the same groups. */
function* askGroups(
  node: Bytes,
  groups: readonly (readonly InspectionCommand[])[],
): AdminScript<readonly (readonly Reply[])[] | null> {
  const replies = yield* askAll(node, groups.flat());
  let end = 0;
  return replies === null ? null : groups.map(({ length }) => replies.slice(end, (end += length)));
}

/** Reads the given keys of the selected database. Returns null if the server did not reply. */
function* readKeys(node: Bytes, database: number, keys: readonly Bytes[]): AdminScript<readonly StoredKey[] | null> {
  const types = yield* askAll(
    node,
    keys.map((key) => ['TYPE', key]),
  );
  if (types === null) return null;
  const typed = keys.map((key, index) => ({ key, type: textOf(types[index] ?? null) }));
  const served = typed.filter(({ type }) => type !== '' && type !== 'none');
  const replies = yield* askGroups(
    node,
    served.map(({ key, type }) => [readerOf(type).read(key), ['PEXPIRETIME', key], ['PTTL', key], ['TIME']]),
  );
  if (replies === null) return null;
  const details = yield* askGroups(
    node,
    served.map(({ key, type }, index) => readerOf(type).details?.(key, replies[index]?.[0] ?? null) ?? []),
  );
  if (details === null) return null;
  const stored = served.flatMap(({ key, type }, index): readonly StoredKey[] => {
    const [reply = null, absolute, left, time] = replies[index] ?? [];
    if (left === -2) return [];
    if (left instanceof ErrorReply) return [{ key, database }];
    const computedMs = left === -1 ? left : clockOf(time) + Number(left);
    const expiresMs = absolute instanceof ErrorReply ? computedMs : Number(absolute);
    const content = reply instanceof ErrorReply ? {} : readerOf(type).content(reply, details[index] ?? []);
    return [{ key, database, type, expiresMs, ...content }];
  });
  return [...stored, ...typed.flatMap(({ key, type }) => (type === '' ? [{ key, database }] : []))];
}

/** Reads all of a server's data. Returns null if the server did not reply or refused to list its keys. */
export function* readDataset(node: Bytes): AdminScript<Dataset | null> {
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
    const stored = yield* readKeys(node, Number(database), (names as readonly Bytes[]).toSorted());
    if (stored === null) return null;
    for (const key of stored) keys.set(`${database} ${key.key}`, key);
  }
  const [listed, time] = (yield* askAll(node, [['FUNCTION', 'LIST', 'WITHCODE'], ['TIME']])) ?? [];
  const codes = listOf(listed).map((library) => textOf(fieldsOf(library).get('library_code') ?? null));
  const libraries = Array.isArray(listed) ? JSON.stringify(codes.sort()) : undefined;
  return Array.isArray(time) ? { keys, libraries, clockMs: clockOf(time) } : null;
}
