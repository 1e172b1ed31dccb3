/** Constants of the RDB file format, version 10. Source: rdb.h of Redis 7.0. */
import type { Bytes } from '../core/bytes.ts';

/** Bytes of the signature, `REDIS0010`. */
export const SIGNATURE_BYTES = 9;

export const OPCODE_FUNCTION2 = 245;
export const OPCODE_FUNCTION_PRE_GA = 246;
export const OPCODE_MODULE_AUX = 247;
export const OPCODE_IDLE = 248;
export const OPCODE_FREQ = 249;
export const OPCODE_AUX = 250;
export const OPCODE_RESIZE_DB = 251;
export const OPCODE_EXPIRE_MS = 252;
export const OPCODE_EXPIRE_SECONDS = 253;
export const OPCODE_SELECT_DB = 254;
export const OPCODE_EOF = 255;

export const TYPE_STRING = 0;
export const TYPE_LIST = 1;
export const TYPE_SET = 2;
export const TYPE_ZSET = 3;
export const TYPE_HASH = 4;
export const TYPE_ZSET_2 = 5;
export const TYPE_HASH_ZIPMAP = 9;
export const TYPE_LIST_ZIPLIST = 10;
export const TYPE_SET_INTSET = 11;
export const TYPE_ZSET_ZIPLIST = 12;
export const TYPE_HASH_ZIPLIST = 13;
export const TYPE_LIST_QUICKLIST = 14;
export const TYPE_STREAM_LISTPACKS = 15;
export const TYPE_HASH_LISTPACK = 16;
export const TYPE_ZSET_LISTPACK = 17;
export const TYPE_LIST_QUICKLIST_2 = 18;
export const TYPE_STREAM_LISTPACKS_2 = 19;
/** Value types added in RDB version 11. */
export const TYPE_SET_LISTPACK = 20;
export const TYPE_STREAM_LISTPACKS_3 = 21;
/** Stream types that also store producer IDs (RDB version 13) and pending entries without a consumer (version 14). */
export const TYPE_STREAM_LISTPACKS_4 = 26;
export const TYPE_STREAM_LISTPACKS_5 = 27;
/** Types for hashes with expiring fields: Valkey 9's, then the plain and listpack forms of Redis 7.4 and later. */
export const TYPE_HASH_EXPIRING_VALKEY = 22;
export const TYPE_HASH_EXPIRING = 24;
export const TYPE_HASH_EXPIRING_LISTPACK = 25;

/** Types that are recognised but not supported, with what they contain. */
export const UNSUPPORTED_TYPES: ReadonlyMap<number, string> = new Map([
  [6, 'module data'],
  [7, 'module data'],
  [28, 'an array'],
]);

/** How a node of a quicklist is stored. */
export const NODE_PLAIN = 1;
export const NODE_PACKED = 2;

/** Flags of an entry in a stream's listpack. */
export const STREAM_ENTRY_DELETED = 1;
export const STREAM_ENTRY_SAME_FIELDS = 2;

export const LENGTH_6_BIT = 0;
export const LENGTH_14_BIT = 1;
export const LENGTH_32_BIT = 0x80;
export const LENGTH_64_BIT = 0x81;
export const LENGTH_ENCODED = 3;

export const ENCODED_INT8 = 0;
export const ENCODED_INT16 = 1;
export const ENCODED_INT32 = 2;
export const ENCODED_LZF = 3;

/** Our own auxiliary fields. Redis ignores fields that it does not know. */
export const AUX_NOTE_ID = 'faultline-id';
export const AUX_NOTE_POSITION = 'faultline-position';
/** Valkey's auxiliary field for the slots that are being moved. */
export const AUX_OPEN_SLOTS = 'cluster-slot-states';

/** The point of the replication history at which a snapshot was taken. */
export interface ReplicationInfo {
  readonly id: Bytes;
  readonly offset: number;
  /** The database selected in the replication stream, or -1 if unknown. */
  readonly streamDatabase: number;
  /** The migrating and importing slots (`AUX_OPEN_SLOTS`). Absent or empty if there are none. */
  readonly openSlots?: Bytes;
}

/** Which parts of the data a snapshot contains. */
export interface SnapshotParts {
  readonly hasKeys: boolean;
  readonly hasFunctions: boolean;
}

export const WHOLE_SNAPSHOT: SnapshotParts = { hasKeys: true, hasFunctions: true };

export const areSameParts = (left: SnapshotParts, right: SnapshotParts): boolean =>
  left.hasKeys === right.hasKeys && left.hasFunctions === right.hasFunctions;
