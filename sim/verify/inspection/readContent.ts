/**
 * Reads the content of each Redis type, in a form that does not depend on the value's encoding or on the node.
 *
 * Consumer and delivery times, consumers without pending entries, and a vector set's graph are ignored, because servers
 * do not replicate them. DUMP is not used, since equal values can have different dumps.
 */
import { type Bytes, ErrorReply, type Reply } from '../../../engine/index.ts';
import { textOf } from '../../world/client/cluster/clusterAdmin.ts';

/**
 * The properties of a value that are compared, in order. A difference in one often causes differences in later ones.
 */
export const CONTENT_ASPECTS = [
  'value',
  'insertIndex',
  'attributes',
  'lastId',
  'groups',
  'lastDelivered',
  'pending',
  'deletedPending',
  'deliveries',
  'entriesAdded',
  'maxDeletedId',
  'idempotency',
  'entriesRead',
] as const;

export type ContentAspect = (typeof CONTENT_ASPECTS)[number];

export interface HashField {
  readonly value: string;
  /** The field's expiry time in Unix ms, or -1 if it does not expire. */
  readonly expiresMs: number;
}

/** A key's content, by compared property. A property is undefined if the server does not expose it. */
export interface Content extends Readonly<Partial<Record<ContentAspect, string | undefined>>> {
  readonly fields?: ReadonlyMap<string, HashField>;
}

export type InspectionCommand = readonly (string | number)[];

export interface ContentReader {
  read(key: Bytes): InspectionCommand;
  /** Returns follow-up commands, which may depend on the reply to the `read` command. */
  details?(key: Bytes, reply: Reply): readonly InspectionCommand[];
  content(reply: Reply, details: readonly Reply[]): Content;
}

const ARRAY_INDEX_MAX = '18446744073709551614';

export const listOf = (reply: Reply | undefined): readonly Reply[] =>
  Array.isArray(reply) ? (reply as readonly Reply[]) : [];

/** Converts a flat reply of alternating names and values to a map. */
export const fieldsOf = (reply: Reply | undefined): ReadonlyMap<string, Reply> => {
  const list = listOf(reply);
  return new Map(list.flatMap((name, index) => (index % 2 === 0 ? [[textOf(name), list[index + 1] ?? null]] : [])));
};

const jsonOf = (value: unknown): string | undefined =>
  value instanceof ErrorReply
    ? undefined
    : JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? String(part) : part));

const asValue = (value: unknown): Content => ({ value: jsonOf(value) });

/** Normalises a sorted set score, which versions print with different numbers of digits. */
const scoreOf = (score: Reply): Reply => (Number.isFinite(Number(score)) ? Number(score) : score);

const streamContent = (reply: Reply): Content => {
  const stream = fieldsOf(reply);
  const groups = listOf(stream.get('groups')).map(fieldsOf);
  const ids = new Set<Reply | undefined>(listOf(stream.get('entries')).map((entry) => listOf(entry)[0]));
  const ofGroups = (name: string): string | undefined => jsonOf(groups.map((group) => group.get(name)));
  const ofPending = (exists: boolean, part: (entry: readonly Reply[]) => unknown): string | undefined =>
    jsonOf(
      groups.map((group) =>
        listOf(group.get('pending'))
          .map(listOf)
          .filter(([id]) => ids.has(id) === exists)
          .map(part),
      ),
    );
  return {
    value: jsonOf(stream.get('entries')),
    lastId: jsonOf(stream.get('last-generated-id')),
    groups: ofGroups('name'),
    lastDelivered: ofGroups('last-delivered-id'),
    pending: ofPending(true, ([id, consumer]) => [id, consumer]),
    deletedPending: ofPending(false, ([id, consumer]) => [id, consumer]),
    deliveries: ofPending(true, (entry) => entry[3]),
    entriesAdded: jsonOf(stream.get('entries-added')),
    maxDeletedId: jsonOf(stream.get('max-deleted-entry-id')),
    idempotency: stream.has('idmp-duration')
      ? jsonOf([stream.get('idmp-duration'), stream.get('idmp-maxsize')])
      : undefined,
    entriesRead: stream.has('entries-added') ? ofGroups('entries-read') : undefined,
  };
};

const READERS: Readonly<Record<string, ContentReader>> = {
  set: { read: (key) => ['SMEMBERS', key], content: (reply) => asValue(listOf(reply).map(textOf).sort()) },
  string: { read: (key) => ['GET', key], content: asValue },
  list: { read: (key) => ['LRANGE', key, 0, -1], content: asValue },
  zset: {
    read: (key) => ['ZRANGE', key, 0, -1, 'WITHSCORES'],
    content: (reply) => asValue([...fieldsOf(reply)].map(([member, score]) => [member, scoreOf(score)])),
  },
  array: {
    read: (key) => ['ARSCAN', key, 0, ARRAY_INDEX_MAX],
    details: (key) => [['ARNEXT', key]],
    content: (reply, [next]) => ({ value: jsonOf(reply), insertIndex: jsonOf(next) }),
  },
  vectorset: {
    read: (key) => ['VRANGE', key, '-', '+'],
    details: (key, reply) =>
      ['VEMB', 'VGETATTR'].flatMap((name) => listOf(reply).map((element) => [name, key, textOf(element)])),
    content: (reply, details) => ({
      value: jsonOf([reply, details.slice(0, details.length / 2)]),
      attributes: jsonOf(details.slice(details.length / 2)),
    }),
  },
  hash: {
    read: (key) => ['HGETALL', key],
    details: (key, reply) => [['HPEXPIRETIME', key, 'FIELDS', fieldsOf(reply).size, ...fieldsOf(reply).keys()]],
    content: (reply, [times]) => ({
      fields: new Map(
        [...fieldsOf(reply)].map(([name, value], index) => [
          name,
          { value: textOf(value), expiresMs: Number(listOf(times)[index] ?? -1) },
        ]),
      ),
    }),
  },
  stream: { read: (key) => ['XINFO', 'STREAM', key, 'FULL', 'COUNT', 0], content: streamContent },
};

/** The reader for unknown types. It needs `enable-debug-command yes`, and a module that computes a digest. */
const BY_DIGEST: ContentReader = { read: (key) => ['DEBUG', 'DIGEST-VALUE', key], content: asValue };

/** The types that have a reader, the simplest first. */
export const KNOWN_TYPES: readonly string[] = Object.keys(READERS);

export const readerOf = (type: string): ContentReader => READERS[type] ?? BY_DIGEST;
