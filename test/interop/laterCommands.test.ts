/** Compares commands added after Redis 7.0 with real servers: their replies, and how COMMAND describes them. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { encodeReply } from '../../engine/protocol/encode.ts';
import { type Reply, Status } from '../../engine/protocol/reply.ts';
import { laterMetadataLines } from '../../engine/server/catalogue/laterCommands.ts';
import { versionOf } from '../../engine/versions.ts';
import { RawClient } from '../support/rawClient.ts';
import { type ServerProcess, eventually, startServerProcess } from '../support/redisServer.ts';
import { REDIS_8, availableVersions, requireVersions } from '../support/versionPrograms.ts';
import { fewerInCi } from '../support/tiers.ts';

type Line = readonly string[];

const ALTERED: readonly string[] = [
  'multi',
  'watch',
  'zrank',
  'zrevrank',
  'blpop',
  'bzpopmin',
  'brpoplpush',
  'cluster|slots',
  'cluster|shards',
  'cluster|nodes',
  'cluster|info',
  'cluster|myid',
  'wait',
];
/**
 * Values in COMMAND INFO that are not compared. Valkey allows more commands during a busy script, and describes hash
 * field commands differently. WAIT and WAITAOF are `@blocking` since 7.4, but in the engine only WAITAOF is.
 */
const UNCOMPARED: readonly unknown[] = [
  '@blocking',
  'allow_busy',
  'nondeterministic_output',
  'insert',
  'update',
  'notes',
  'RW and UPDATE because it changes the TTL',
];

/** Sorts a reply recursively, because flags come in any order, and removes the values in `UNCOMPARED`. */
const sorted = (reply: Reply): unknown => {
  if (reply instanceof Status) return reply.text;
  return Array.isArray(reply)
    ? // The engine's key specifications have no `notes` field.
      (reply as readonly Reply[])
        .slice(reply[0] === 'notes' ? 2 : 0)
        .map(sorted)
        .filter((word) => !UNCOMPARED.includes(word))
        .toSorted()
    : reply;
};

/** Cases that are skipped for Valkey, which words these errors differently and computes group lag differently. */
const REDIS_ONLY: readonly string[] = [
  'the lag of groups',
  'fields that expire, said wrongly',
  'HSETEX, HGETEX and HGETDEL, said wrongly',
  'conditions about values',
  'MSETEX, said wrongly',
];

/** Cases that run only against the newest Redis. On other versions their replies contain elapsed times. */
const NEWEST_ONLY: readonly string[] = ['what COMMAND says of them', 'XNACK'];

const CONVERSATIONS: Readonly<Record<string, readonly Line[]>> = {
  'scans without values': [
    'HSET bare a 1 b 2',
    'ZADD barez 1 a',
    'SADD bares a',
    ...['HSCAN bare', 'ZSCAN barez', 'SSCAN bares'].flatMap((scan) =>
      ['NOVALUES', 'noscores MATCH a', 'COUNT 5 NOVALUES MATCH'].map((options) => `${scan} 0 ${options}`),
    ),
  ].map((line) => line.split(' ')),
  'CLIENT KILL MAXAGE': ['100000', '0', 'x'].map((age) => ['CLIENT', 'KILL', 'MAXAGE', age]),
  BITOP: [
    'MSET b1 abcd b2 5xY b3 ~0q!z',
    ...['DIFF', 'DIFF1', 'ANDOR', 'ONE', 'AND', 'XOR'].flatMap((name) =>
      ['b1', 'b1 b2', 'b2 b1 b3', 'none b1 b2 b3'].flatMap((keys) => [`BITOP ${name} b0 ${keys}`, 'GET b0']),
    ),
  ].map((line) => line.split(' ')),
  'more entries read than added': [
    'XADD capped 1 f 1',
    'XGROUP CREATE capped g $ ENTRIESREAD 7',
    'XINFO GROUPS capped',
    'XGROUP SETID capped g $ ENTRIESREAD 9',
    'XINFO GROUPS capped',
  ].map((line) => line.split(' ')),
  'CLIENT SETINFO': [
    ['CLIENT', 'SETINFO', 'lib-name', 'mine'],
    ['CLIENT', 'SETINFO', 'LIB-VER', '1.2.3'],
    ['CLIENT', 'SETINFO', 'lib-ver', ''],
    ['CLIENT', 'SETINFO', 'LIB-name', 'a b'],
    ['CLIENT', 'SETINFO', 'other', 'x y'],
    ['CLIENT', 'SETINFO', 'lib-name'],
    ['CLIENT', 'SETINFO', 'lib-name', 'a', 'b'],
  ],
  'ZRANK WITHSCORE': [
    ['ZADD', 'z', '1', 'a', '2.5', 'b'],
    ['ZRANK', 'z', 'b', 'WITHSCORE'],
    ['ZREVRANK', 'z', 'b', 'withscore'],
    ['ZRANK', 'z', 'q', 'WITHSCORE'],
    ['ZRANK', 'none', 'b', 'WITHSCORE'],
    ['ZRANK', 'none', 'b'],
    ['ZRANK', 'none', 'b', 'WITHOUT'],
    ['ZREVRANK', 'z', 'b', 'WITHSCORE', 'x'],
    ['SET', 's', '1'],
    ['ZRANK', 's', 'b', 'WITHSCORE'],
  ],
  'BLPOP in scripts': [
    ['RPUSH', 'l', 'a'],
    ['EVAL', 'return redis.call("BLPOP", KEYS[1], 0)', '1', 'l'],
    ['EVAL', 'return redis.call("BLPOP", KEYS[1], 0)', '1', 'l'],
    ['EVAL', 'return redis.call("BLMOVE", KEYS[1], KEYS[2], "LEFT", "LEFT", 0)', '2', 'l', 'm'],
    ['EVAL', 'return redis.call("BZPOPMIN", KEYS[1], 0)', '1', 'zz'],
  ],
  'WAIT and WAITAOF in scripts': [
    ['EVAL', 'return redis.call("WAIT", 1, 0)', '0'],
    ['EVAL', 'return redis.call("WAITAOF", 0, 1, 0)', '0'],
  ],
  'fields that expire when memory is full': [
    ['HSET', 'full', 'a', '1'],
    ['CONFIG', 'SET', 'maxmemory', '1'],
    ['HEXPIRE', 'full', '100', 'FIELDS', '1', 'a'],
    ['CONFIG', 'SET', 'maxmemory', '0'],
    ['HTTL', 'full', 'FIELDS', '1', 'a'],
  ],
  'transactions when memory is full': [
    ['SET', 'full', '1'],
    ['CONFIG', 'SET', 'maxmemory', '1'],
    ['MULTI'],
    ['GET', 'full'],
    ['EXEC'],
    ['MULTI'],
    ['DEL', 'full'],
    ['SET', 'full', '2'],
    ['EXEC'],
    ['MULTI'],
    ['DEL', 'full'],
    ['EXEC'],
    ['CONFIG', 'SET', 'maxmemory', '0'],
  ],
  'MULTI and WATCH in transactions': [
    ['MULTI'],
    ['MULTI'],
    ['SET', 'k', '1'],
    ['EXEC'],
    ['MULTI'],
    ['WATCH', 'k'],
    ['GET', 'k'],
    ['EXEC'],
  ],
  'READONLY without a cluster': [['READONLY'], ['READWRITE'], ['ASKING']],
  'what scripts find of the server': [
    ...[
      'redis.REDIS_VERSION',
      'redis.REDIS_VERSION_NUM',
      'redis.VALKEY_VERSION',
      'redis.VALKEY_VERSION_NUM',
      'redis.SERVER_NAME',
    ].map((name) => ['EVAL', `return ${name}`, '0']),
    ['EVAL', 'return server.call("PING")', '0'],
    ['EVALSHA', '0'.repeat(40), '0'],
    ['FUNCTION', 'LOAD', '#!lua name=own\nredis.register_function("own", function() return redis.REDIS_VERSION end)'],
    ['FCALL', 'own', '0'],
  ],
  'the lag of groups': [
    ['XGROUP', 'CREATE', 'lag', 'g', '0', 'MKSTREAM'],
    ...[1, 2, 3].map((ms) => ['XADD', 'lag', `${ms}-0`, 'f', 'v']),
    ['XTRIM', 'lag', 'MAXLEN', '0'],
    ['XINFO', 'GROUPS', 'lag'],
    ...[4, 5, 6].map((ms) => ['XADD', 'lag', `${ms}-0`, 'f', 'v']),
    ['XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '1', 'STREAMS', 'lag', '>'],
    ['XDEL', 'lag', '5-0'],
    ['XINFO', 'GROUPS', 'lag'],
    ['XDEL', 'lag', '4-0'],
    ['XINFO', 'GROUPS', 'lag'],
    ['XDEL', 'lag', '6-0'],
    ['XINFO', 'GROUPS', 'lag'],
  ],
  'fields that expire': [
    ['HSET', 'h', 'a', '1', 'b', '2', 'c', '3'],
    ['HEXPIRE', 'h', '100', 'FIELDS', '2', 'a', 'none'],
    ['HTTL', 'h', 'FIELDS', '3', 'a', 'b', 'none'],
    ['HEXPIRE', 'h', '50', 'GT', 'FIELDS', '2', 'a', 'b'],
    ['HEXPIRE', 'h', '50', 'LT', 'FIELDS', '2', 'a', 'b'],
    ['HEXPIRE', 'h', '60', 'NX', 'FIELDS', '2', 'a', 'c'],
    ['HEXPIRE', 'h', '200', 'XX', 'FIELDS', '1', 'c'],
    ['HTTL', 'h', 'FIELDS', '3', 'a', 'b', 'c'],
    ['HPEXPIREAT', 'h', '4102444800000', 'FIELDS', '1', 'a'],
    ['HEXPIRETIME', 'h', 'FIELDS', '1', 'a'],
    ['HPEXPIRETIME', 'h', 'FIELDS', '1', 'a'],
    ['HPERSIST', 'h', 'FIELDS', '3', 'a', 'none', 'a'],
    ['HTTL', 'h', 'FIELDS', '1', 'a'],
    ['HSET', 'h', 'b', '3'],
    ['HTTL', 'h', 'FIELDS', '1', 'b'],
    ['HINCRBY', 'h', 'c', '3'],
    ['HTTL', 'h', 'FIELDS', '1', 'c'],
    ['HINCRBYFLOAT', 'h', 'c', '1.5'],
    ['HTTL', 'h', 'FIELDS', '1', 'c'],
    ['HEXPIREAT', 'h', '1', 'FIELDS', '2', 'c', 'x'],
    ['HGETALL', 'h'],
    ['HPEXPIRE', 'h', '0', 'FIELDS', '2', 'a', 'b'],
    ['EXISTS', 'h'],
    ['HEXPIRE', 'h', '9', 'FIELDS', '2', 'a', 'b'],
    ['HTTL', 'h', 'FIELDS', '1', 'a'],
    ['HPERSIST', 'h', 'FIELDS', '1', 'a'],
  ],
  'fields that expire, said wrongly': [
    ['HSET', 'w', 'a', '1'],
    ['HEXPIRE', 'w', '-1', 'FIELDS', '1', 'a'],
    ['HEXPIRE', 'w', 'x', 'FIELDS', '1', 'a'],
    ['HEXPIRE', 'w', '99999999999999', 'FIELDS', '1', 'a'],
    ['HEXPIRE', 'w', '10', 'FIELDS', '2', 'a'],
    ['HEXPIRE', 'w', '10', 'FIELDS', '0', 'a'],
    ['HEXPIRE', 'w', '10', 'FIELDS', 'x', 'a'],
    ['HEXPIRE', 'w', '10', 'a', '1', 'a'],
    ['HTTL', 'w', 'FIELDS', '0', 'a'],
    ['HTTL', 'w', 'FIELDS', '2', 'a'],
    ['HTTL', 'w', 'a', '1', 'a'],
    ['HPERSIST', 'w', 'FIELDS', '0', 'a'],
    ['HPERSIST', 'w', 'x', '1', 'a'],
    ['SET', 's', '1'],
    ['HEXPIRE', 's', '10', 'FIELDS', '1', 'a'],
    ['HTTL', 's', 'FIELDS', '1', 'a'],
    ['HEXPIRE', 'w', '10'],
    ['HEXPIRE', 'w', '10', 'NX', 'XX', 'FIELDS', '1', 'a'],
  ],
  'HSETEX, HGETEX and HGETDEL': [
    ['HSETEX', 'x', 'FIELDS', '1', 'a', '1'],
    ['HSETEX', 'x', 'EX', '100', 'FIELDS', '2', 'a', '1', 'b', '2'],
    ['HTTL', 'x', 'FIELDS', '2', 'a', 'b'],
    ['HSETEX', 'x', 'FNX', 'FIELDS', '2', 'c', '1', 'a', '9'],
    ['HSETEX', 'x', 'FXX', 'KEEPTTL', 'FIELDS', '2', 'b', '1', 'a', '9'],
    ['HTTL', 'x', 'FIELDS', '2', 'a', 'b'],
    ['HSETEX', 'x', 'FIELDS', '1', 'a', '5'],
    ['HTTL', 'x', 'FIELDS', '2', 'a', 'b'],
    ['HSETEX', 'x', 'EX', '0', 'FIELDS', '2', 'a', '5', 'q', '1'],
    ['HGETALL', 'x'],
    ['HSETEX', 'none', 'FXX', 'FIELDS', '1', 'a', '1'],
    ['EXISTS', 'none'],
    ['HGETEX', 'x', 'EX', '50', 'FIELDS', '2', 'b', 'zz'],
    ['HTTL', 'x', 'FIELDS', '1', 'b'],
    ['HGETEX', 'x', 'PERSIST', 'FIELDS', '1', 'b'],
    ['HTTL', 'x', 'FIELDS', '1', 'b'],
    ['HGETEX', 'x', 'FIELDS', '1', 'b'],
    ['HGETEX', 'none', 'EX', '1', 'FIELDS', '1', 'b'],
    ['HSET', 'x', 'c', '3'],
    ['HGETEX', 'x', 'PXAT', '1', 'FIELDS', '1', 'c'],
    ['HGETDEL', 'x', 'FIELDS', '2', 'c', 'b'],
    ['EXISTS', 'x'],
    ['HGETDEL', 'x', 'FIELDS', '1', 'b'],
  ],
  'HSETEX, HGETEX and HGETDEL, said wrongly': [
    ['HSETEX', 'x', 'EX', '-1', 'FIELDS', '1', 'a', '5'],
    ['HSETEX', 'x', 'EX', '5', 'PX', '5', 'FIELDS', '1', 'a', '1'],
    ['HSETEX', 'x', 'FNX', 'FXX', 'FIELDS', '1', 'a', '1'],
    ['HSETEX', 'x', 'FIELDS', '2', 'a', '1'],
    ['HSETEX', 'x', 'FIELDS', '0', 'a', '1'],
    ['HSETEX', 'x', 'FOO', 'FIELDS', '1', 'a', '1'],
    ['HSETEX', 'x', 'FIELDS', '1'],
    ['HGETEX', 'x', 'FOO', 'FIELDS', '1', 'a'],
    ['HGETEX', 'x', 'FIELDS', '2', 'a'],
    ['HGETEX', 'x', 'FIELDS', '0', 'a'],
    ['HGETEX', 'x', 'EX', '1', 'PERSIST', 'FIELDS', '1', 'b'],
    ['HGETDEL', 'x', 'FIELDS', '1', 'a', 'b'],
    ['HGETDEL', 'x', 'FIELDS', '0', 'a'],
    ['HGETDEL', 'x', 'X', '1', 'a'],
  ],
  'conditions about values': [
    ['SET', 'v', 'a'],
    ['SET', 'v', 'b', 'IFEQ', 'x'],
    ['SET', 'v', 'b', 'IFEQ', 'a'],
    ['SET', 'v', 'b', 'ifne', 'b'],
    ['SET', 'v', 'c', 'IFNE', 'x', 'GET'],
    ['SET', 'none', 'c', 'IFEQ', 'x'],
    ['SET', 'none', 'c', 'IFNE', 'x'],
    ['SET', 'v', 'c', 'IFDEQ', '1'],
    ['SET', 'v', '1'],
    ['DIGEST', 'v'],
    ['DIGEST', 'missing'],
    ['SET', 'v', '2', 'IFDEQ', '65cd25028f98f158'],
    ['SET', 'v', '3', 'IFDNE', '65CD25028F98F158', 'EX', '100'],
    ['TTL', 'v'],
    ['SET', 'v', '4', 'IFEQ', '3', 'NX'],
    ['SET', 'v', '4', 'NX', 'IFEQ', '3'],
    ['SET', 'v', '4', 'IFEQ', '3', 'IFNE', '3'],
    ['SET', 'v', '4', 'IFEQ'],
    ['DELEX', 'v', 'IFEQ', '4'],
    ['DELEX', 'v', 'IFNE', '4'],
    ['DELEX', 'v'],
    ['RPUSH', 'vl', 'a'],
    ['SET', 'vl', 'a', 'IFEQ', 'a'],
    ['DELEX', 'vl', 'IFEQ', 'a'],
    ['DELEX', 'vl', 'X', 'a'],
    ['DELEX', 'vl', 'X'],
    ['DIGEST', 'vl'],
    ['COMMAND', 'GETKEYSANDFLAGS', 'DELEX', 'v'],
    ['COMMAND', 'GETKEYSANDFLAGS', 'DELEX', 'v', 'IFEQ', 'b'],
    ['DELEX', 'vl'],
  ],
  'what COMMAND says of them': [
    ['COMMAND', 'GETKEYSANDFLAGS', 'SET', 'v', 'a', 'IFEQ', 'b'],
    ['COMMAND', 'GETKEYSANDFLAGS', 'SET', 'v', 'a', 'IFEQ', 'b', 'GET'],
  ],
  'conditions about equal values': [
    ['SET', 'eq', 'a'],
    ['SET', 'eq', 'b', 'IFEQ', 'x'],
    ['SET', 'eq', 'b', 'IFEQ', 'a', 'GET'],
    ['SET', 'missing', 'b', 'IFEQ', 'a'],
    ['SET', 'eq', 'b', 'XX', 'IFEQ', 'b'],
    ['SET', 'eq', 'c', 'IFEQ', 'b', 'EX', '100'],
    ['TTL', 'eq'],
    ['RPUSH', 'eql', 'a'],
    ['SET', 'eql', 'a', 'IFEQ', 'a'],
    ['SET', 'eq', 'b', 'IFEQ'],
    ['DELIFEQ', 'eq', 'b'],
    ['DELIFEQ', 'eq', 'c'],
    ['DELIFEQ', 'eq', 'c'],
    ['DELIFEQ', 'eql', 'c'],
    ['DELIFEQ', 'eq'],
  ],
  MSETEX: [
    ['MSETEX', '2', 'ma', '1', 'mb', '2'],
    ['MSETEX', '2', 'ma', '3', 'mc', '4', 'NX'],
    ['MSETEX', '2', 'ma', '3', 'mc', '4', 'XX'],
    ['MSETEX', '2', 'ma', '3', 'mb', '4', 'XX', 'EX', '100'],
    ['TTL', 'ma'],
    ['MSETEX', '2', 'ma', '5', 'mb', '6', 'KEEPTTL'],
    ['TTL', 'mb'],
    ['MSETEX', '2', 'ma', '5', 'mb', '6'],
    ['TTL', 'mb'],
    ['MSETEX', '1', 'ma', '5', 'NX', 'XX'],
    ['MSETEX', '1', 'ma', '5', 'KEEPTTL', 'EX', '1'],
    ['MSETEX', '1', 'ma', '5', 'EX', '0'],
    ['MSETEX', '1', 'ma', '5', 'EX', 'x'],
    ['MSETEX', '1', 'ma', '5', 'EX'],
    ['MGET', 'ma', 'mb', 'mc'],
    ['COMMAND', 'GETKEYS', 'MSETEX', '2', 'ma', '5', 'mb', '6', 'KEEPTTL'],
  ],
  'MSETEX, said wrongly': [
    ['MSETEX', '0', 'a', '1'],
    ['MSETEX', 'x', 'a', '1'],
    ['MSETEX', '2', 'a', '1'],
    ['MSETEX', '2', 'a', '1', 'b'],
    ['MSETEX', '1', 'a', '1', 'b', '2'],
  ],
  INCREX: [
    ['INCREX', 'i'],
    ['INCREX', 'i', 'BYINT', '5', 'EX', '100'],
    ['TTL', 'i'],
    ['INCREX', 'i', 'EX', '200', 'ENX'],
    ['TTL', 'i'],
    ['INCREX', 'i', 'PERSIST'],
    ['TTL', 'i'],
    ['INCREX', 'i', 'UBOUND', '5'],
    ['INCREX', 'i', 'UBOUND', '5', 'SATURATE'],
    ['INCREX', 'i', 'BYINT', '-9', 'LBOUND', '0'],
    ['INCREX', 'i', 'BYINT', '-9', 'LBOUND', '0', 'SATURATE'],
    ['INCREX', 'i', 'BYFLOAT', '1.5'],
    ['INCREX', 'i', 'BYFLOAT', '1.5', 'UBOUND', '2'],
    ['INCREX', 'i', 'BYFLOAT', '1.5', 'UBOUND', '2', 'SATURATE'],
    ['INCREX', 'i', 'BYFLOAT', '0.1'],
    ['INCREX', 'i'],
    ['INCREX', 'i', 'BYINT', 'x'],
    ['INCREX', 'i', 'BYFLOAT', 'inf'],
    ['INCREX', 'i', 'BYFLOAT', 'x'],
    ['INCREX', 'i', 'LBOUND', '2', 'UBOUND', '1'],
    ['INCREX', 'i', 'LBOUND', 'x'],
    ['INCREX', 'i', 'UBOUND', '1.5'],
    ['INCREX', 'i', 'ENX'],
    ['INCREX', 'i', 'PERSIST', 'EX', '10'],
    ['INCREX', 'i', 'BYINT', '1', 'BYINT', '1'],
    ['INCREX', 'i', 'EX', '0'],
    ['INCREX', 'i', 'EX', 'x'],
    ['INCREX', 'i', 'EXAT', '1'],
    ['SET', 'i', '9223372036854775807'],
    ['INCREX', 'i'],
    ['INCREX', 'i', 'SATURATE'],
    ['SET', 'i', '-9223372036854775808'],
    ['INCREX', 'i', 'LBOUND', '5', 'SATURATE'],
    ['RPUSH', 'il', 'a'],
    ['INCREX', 'il'],
  ],
  'SET with a time that has passed': [
    ['SET', 'past', 'a'],
    ['SET', 'past', 'b', 'EXAT', '1'],
    ['EXISTS', 'past'],
    ['SET', 'past', 'b', 'PXAT', '1', 'GET'],
    ['SET', 'past', 'a'],
    ['SET', 'past', 'b', 'EXAT', '1', 'NX'],
    ['SET', 'past', 'b', 'EXAT', '1', 'GET'],
    ['EXISTS', 'past'],
  ],
  'XDELEX and XACKDEL': [
    ['XADD', 'd', '1-1', 'f', 'v'],
    ['XADD', 'd', '2-1', 'f', 'v'],
    ['XADD', 'd', '3-1', 'f', 'v'],
    ['XADD', 'd', '4-1', 'f', 'v'],
    ['XGROUP', 'CREATE', 'd', 'g', '0'],
    ['XGROUP', 'CREATE', 'd', 'h', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '3', 'STREAMS', 'd', '>'],
    ['XREADGROUP', 'GROUP', 'h', 'c', 'COUNT', '2', 'STREAMS', 'd', '>'],
    ['XDELEX', 'd', 'IDS', '2', '1-1', '9-9'],
    ['XDELEX', 'd', 'ACKED', 'IDS', '2', '2-1', '4-1'],
    ['XDELEX', 'd', 'DELREF', 'IDS', '1', '1-1'],
    ['XACK', 'd', 'h', '2-1'],
    ['XACKDEL', 'd', 'g', 'ACKED', 'IDS', '2', '2-1', '3-1'],
    ['XACKDEL', 'd', 'g', 'IDS', '2', '1-1', '1-1'],
    ['XPENDING', 'd', 'g'],
    ['XPENDING', 'd', 'h'],
    ['XDELEX', 'd', 'DELREF', 'IDS', '1', '3-1'],
    ['XACKDEL', 'none', 'g', 'IDS', '2', '1-1', '2-1'],
    ['XACKDEL', 'd', 'none', 'IDS', '1', '1-1'],
    ['XDELEX', 'd', 'IDS', '2', '1-1'],
    ['XDELEX', 'd', 'IDS', '0', '1-1'],
    ['XDELEX', 'd', 'IDS', '1', 'x'],
    ['XDELEX', 'd', 'IDS', '1', '1-1', '2-1'],
    ['XDELEX', 'd', 'ACKED', 'KEEPREF', 'IDS', '1', '1-1'],
    ['XDELEX', 'd', 'IDS', '1', '4-1', 'KEEPREF'],
    ['XINFO', 'STREAM', 'd'],
  ],
  'trimming with references': [
    ['XADD', 'tr', '1-1', 'f', 'v'],
    ['XADD', 'tr', '2-1', 'f', 'v'],
    ['XADD', 'tr', '3-1', 'f', 'v'],
    ['XADD', 'tr', '4-1', 'f', 'v'],
    ['XADD', 'tr', '5-1', 'f', 'v'],
    ['XGROUP', 'CREATE', 'tr', 'g', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '4', 'STREAMS', 'tr', '>'],
    ['XACK', 'tr', 'g', '2-1'],
    ['XTRIM', 'tr', 'MAXLEN', '1', 'ACKED'],
    ['XTRIM', 'tr', 'ACKED', 'MINID', '9'],
    ['XRANGE', 'tr', '-', '+'],
    ['XTRIM', 'tr', 'KEEPREF', 'MAXLEN', '3'],
    ['XPENDING', 'tr', 'g'],
    ['XTRIM', 'tr', 'DELREF', 'MAXLEN', '2'],
    ['XPENDING', 'tr', 'g'],
    ['XADD', 'tr', 'ACKED', 'MAXLEN', '~', '1', '6-1', 'f', 'v'],
    ['XADD', 'tr', 'DELREF', 'MAXLEN', '~', '1', '7-1', 'f', 'v'],
    ['XADD', 'tr', 'MAXLEN', '1', 'ACKED', 'DELREF', '8-1', 'f', 'v'],
    ['XTRIM', 'tr', 'MAXLEN', '1', 'ACKED', 'ACKED'],
    ['XTRIM', 'tr', 'MAXLEN', '~', '1', 'LIMIT', '1', 'DELREF'],
    ['XLEN', 'tr'],
    ['XINFO', 'STREAM', 'tr'],
  ],
  XNACK: [
    ['XADD', 'n', '1-1', 'f', 'v'],
    ['XADD', 'n', '2-1', 'f', 'v'],
    ['XADD', 'n', '3-1', 'f', 'v'],
    ['XGROUP', 'CREATE', 'n', 'g', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '2', 'STREAMS', 'n', '>'],
    ['XNACK', 'n', 'g', 'SILENT', 'IDS', '1', '1-1'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '2', '2-1', '9-9'],
    ['XPENDING', 'n', 'g'],
    ['XPENDING', 'n', 'g', '-', '+', '9'],
    ['XINFO', 'GROUPS', 'n'],
    ['XNACK', 'n', 'g', 'FATAL', 'IDS', '1', '1-1'],
    ['XPENDING', 'n', 'g', '-', '+', '9'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '1', '3-1'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '1', '3-1', 'FORCE', 'RETRYCOUNT', '7'],
    ['XPENDING', 'n', 'g', '-', '+', '9'],
    ['XCLAIM', 'n', 'g', 'd', '100000', '3-1'],
    ['XAUTOCLAIM', 'n', 'g', 'd', '100000', '0', 'COUNT', '1'],
    ['XACK', 'n', 'g', '2-1'],
    ['XPENDING', 'n', 'g'],
    ['XNACK', 'n', 'g', 'SOMEHOW', 'IDS', '1', '1-1'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '0', '1-1'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '2', '1-1'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '1', 'x'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '1', '1-1', 'AGAIN'],
    ['XNACK', 'n', 'g', 'FAIL', 'IDS', '1', '1-1', 'RETRYCOUNT', '-1'],
    ['XNACK', 'n', 'none', 'FAIL', 'IDS', '1', '1-1'],
  ],
  'XREADGROUP with CLAIM': [
    ['XADD', 'cl', '1-1', 'f', 'v'],
    ['XADD', 'cl', '2-1', 'f', 'v'],
    ['XADD', 'cl', '3-1', 'f', 'v'],
    ['XGROUP', 'CREATE', 'cl', 'g', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '2', 'STREAMS', 'cl', '>'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '100000', 'STREAMS', 'cl', '>'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '100000', 'STREAMS', 'cl', '>'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '100000', 'STREAMS', 'cl', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', 'x', 'STREAMS', 'cl', '>'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '-1', 'STREAMS', 'cl', '>'],
    ['XREAD', 'CLAIM', '1', 'STREAMS', 'cl', '0'],
    ['XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '100000', 'BLOCK', '10', 'STREAMS', 'cl', '>'],
    ['COMMAND', 'GETKEYS', 'XREADGROUP', 'GROUP', 'g', 'd', 'CLAIM', '100000', 'STREAMS', 'cl', '>'],
  ],
  'XADD with IDMP': [
    ['XADD', 'p', '5000000000000-0', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', 'a', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', 'a', '*', 'f', 'w'],
    ['XADD', 'p', 'IDMP', 'two', 'a', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMPAUTO', 'one', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMPAUTO', 'one', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMPAUTO', 'one', '*', 'f', 'vv'],
    ['XINFO', 'STREAM', 'p'],
    ['XADD', 'p', 'IDMP', 'one', 'b', '6000000000000-0', 'f', 'v'],
    ['XADD', 'p', 'IDMP', '', 'b', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', '', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMPAUTO', '', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', 'b', 'IDMPAUTO', 'one', '*', 'f', 'v'],
    ['XADD', 'none', 'NOMKSTREAM', 'IDMP', 'one', 'b', '*', 'f', 'v'],
    ['XADD', 'p', 'MAXLEN', '3', 'IDMP', 'one', 'b', '*', 'f', 'v'],
    ['XCFGSET', 'p'],
    ['XCFGSET', 'p', 'IDMP-MAXSIZE', '1'],
    ['XADD', 'p', 'IDMP', 'one', 'a', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', 'b', '*', 'f', 'v'],
    ['XADD', 'p', 'IDMP', 'one', 'a', '*', 'f', 'v'],
    ['XIDMPRECORD', 'p', 'one', 'c', '5000000000000-9'],
    ['XADD', 'p', 'IDMP', 'one', 'c', '*', 'f', 'v'],
    ['XIDMPRECORD', 'p', 'one', 'c', '1-1'],
    ['XIDMPRECORD', 'p', 'one', '', '1-1'],
    ['XCFGSET', 'p', 'IDMP-DURATION', '0'],
    ['XCFGSET', 'p', 'IDMP-MAXSIZE', 'x'],
    ['XCFGSET', 'p', 'WHAT', '1'],
    ['XCFGSET', 'none', 'IDMP-MAXSIZE', '1'],
    ['XLEN', 'p'],
  ],
  'AGGREGATE COUNT': [
    ['ZADD', 'u1', '1.5', 'a', '2', 'b'],
    ['ZADD', 'u2', '5', 'a', '7', 'c'],
    ['SADD', 'u3', 'a', 'd'],
    ['ZUNION', '3', 'u1', 'u2', 'u3', 'AGGREGATE', 'COUNT', 'WITHSCORES'],
    ['ZINTER', '2', 'u1', 'u2', 'WEIGHTS', '2', '3', 'AGGREGATE', 'COUNT', 'WITHSCORES'],
    ['ZUNIONSTORE', 'u', '2', 'u1', 'u3', 'AGGREGATE', 'count', 'WEIGHTS', '0.5', 'inf'],
    ['ZRANGE', 'u', '0', '-1', 'WITHSCORES'],
    ['ZINTERSTORE', 'u', '2', 'u1', 'u3', 'AGGREGATE', 'COUNT'],
    ['ZDIFF', '2', 'u1', 'u2', 'AGGREGATE', 'COUNT'],
  ],
  'directives that take more': [
    ['CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lrm'],
    ['CONFIG', 'GET', 'maxmemory-policy'],
    ['CONFIG', 'SET', 'maxmemory-policy', 'x'],
    ['CONFIG', 'SET', 'maxmemory-policy', 'noeviction'],
    ['CONFIG', 'SET', 'repl-diskless-load', 'flushdb'],
    ['CONFIG', 'SET', 'repl-diskless-load', 'x'],
    ['CONFIG', 'SET', 'repl-diskless-load', 'disabled'],
  ],
  'CLIENT NO-TOUCH': [
    ['CLIENT', 'NO-TOUCH', 'ON'],
    ['CLIENT', 'NO-TOUCH', 'off'],
    ['CLIENT', 'NO-TOUCH', 'maybe'],
    ['CLIENT', 'NO-TOUCH'],
  ],
  'WAITAOF without a file': [
    ['WAITAOF', '0', '0', '0'],
    ['WAITAOF', '1', '0', '0'],
    ['WAITAOF', '2', '0', '0'],
    ['WAITAOF', 'x', '0', '0'],
    ['WAITAOF', '0', '-1', '0'],
    ['WAITAOF', '0', 'x', '0'],
    ['WAITAOF', '0', '0', '-1'],
    ['WAITAOF', '0', '0', 'x'],
    ['WAITAOF', '0', '1', '50'],
    ['WAITAOF', '0', '0'],
  ],
  'WAITAOF with a file': [
    ['CONFIG', 'SET', 'appendonly', 'yes'],
    ['SET', 'k', '1'],
    ['WAITAOF', '1', '0', '0'],
    ['WAITAOF', '0', '1', '50'],
    ['MULTI'],
    ['SET', 'k', '2'],
    ['WAITAOF', '0', '9', '0'],
    ['DISCARD'],
    ['CONFIG', 'SET', 'appendfsync', 'always'],
    ['SET', 'k', '3'],
    ['WAITAOF', '1', '0', '0'],
    ['CONFIG', 'SET', 'appendonly', 'no'],
    ['WAITAOF', '1', '0', '0'],
  ],
};

requireVersions(() =>
  describe.each(
    fewerInCi(
      availableVersions(['redis-8.8', 'valkey-9', 'redis-7.2', 'redis-7.4', 'redis-8.2', 'valkey-8', 'valkey-8.1']),
      3,
    ),
  )('commands added after Redis 7.0, compared with %s', (version) => {
    let servers: readonly ServerProcess[] = [];
    beforeAll(async () => {
      servers = await Promise.all([startServerProcess(`real ${version}`), startServerProcess(`our ${version}`)]);
    });
    afterAll(async () => {
      await Promise.all(servers.map((server) => server.stop()));
    });

    const said = (lines: readonly Line[]): Promise<readonly (readonly string[])[]> =>
      Promise.all(
        servers.map(async ({ port }) => {
          const client = await RawClient.open(port);
          const answers: string[] = [];
          // Valkey 9 adds the command's name to the "not allowed inside" error, so remove the name.
          for (const line of lines)
            answers.push(
              `${line.join(' ')}: ${encodeReply(await client.run(...line), 2).replace(/Command '\w+' not allowed inside/, 'Command not allowed inside')}`,
            );
          client.close();
          return answers;
        }),
      );

    const isCompared = (name: string): boolean =>
      (version === 'redis-8.8' || !NEWEST_ONLY.includes(name)) &&
      (!version.startsWith('valkey') || !REDIS_ONLY.includes(name));
    test.each(Object.entries(CONVERSATIONS).filter(([name]) => isCompared(name)))(
      'the engine replies like the real server of the same version: %s',
      async (_name, lines) => {
        const [theirs, ours] = await said(lines);
        expect(ours).toEqual(theirs);
      },
    );

    test('CLIENT INFO shows the library name and the NO-TOUCH flag', async () => {
      const [theirs, ours] = await said([
        ['CLIENT', 'SETINFO', 'lib-name', 'mine'],
        ['CLIENT', 'NO-TOUCH', 'on'],
        ['CLIENT', 'INFO'],
      ]);
      const shown = (answers: readonly string[] | undefined): readonly string[] =>
        answers?.at(-1)?.match(/ (flags|lib-name|lib-ver)=\S*/g) ?? [];
      expect(shown(ours)).toEqual([' flags=T', ' lib-name=mine', ' lib-ver=']);
      expect(shown(ours)).toEqual(shown(theirs));
    });

    test('COMMAND INFO matches the real server for commands added or changed after Redis 7.0', async () => {
      const later = laterMetadataLines(versionOf(version).behaviour)
        .map((fact) => fact.split(';')[0] as string)
        .filter((name) => !name.startsWith('sentinel|'));
      const rows = await Promise.all(
        servers.map(async ({ port }) => {
          const client = await RawClient.open(port);
          const reply = await client.run('COMMAND', 'INFO', ...later, ...ALTERED);
          client.close();
          return (reply as readonly (readonly Reply[])[]).map((row) => row.map(sorted));
        }),
      );
      expect(rows[1]).toEqual(rows[0]);
    });
  }),
);

requireVersions(() =>
  describe('WAITAOF between the engine and real servers', () => {
    test.each([
      [`real ${REDIS_8}`, `our ${REDIS_8}`],
      [`our ${REDIS_8}`, `real ${REDIS_8}`],
      ['our valkey-9', 'real valkey-9'],
      ['real valkey-9', 'our valkey-9'],
    ] as const)('WAITAOF on %s counts the fsync of a replica that runs %s', async (first, second) => {
      const primary = await startServerProcess(first, ['--repl-diskless-sync-delay', '0', '--appendonly', 'yes']);
      const replica = await startServerProcess(second, [
        '--appendonly',
        'yes',
        '--replicaof',
        '127.0.0.1',
        String(primary.port),
      ]);
      try {
        await eventually(
          () => replica.cli('INFO', 'replication'),
          (text) => text.includes('master_link_status:up'),
        );
        const client = await RawClient.open(primary.port);
        await client.run('SET', 'k', 'v');
        const answer: Reply = await client.run('WAITAOF', '1', '1', '0');
        expect(answer).toEqual([1, 1]);
        client.close();
      } finally {
        await Promise.all([primary.stop(), replica.stop()]);
      }
    });
  }),
);
