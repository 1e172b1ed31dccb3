/**
 * The sorted set commands for single members, scores and ranks, and the command table rows of all sorted set commands.
 * Source: t_zset.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes, lower } from '../../core/bytes.ts';
import type { Scored } from '../../keyspace/scoreTree.ts';
import { SortedSetValue } from '../../keyspace/sortedSetValue.ts';
import { storedScoreText } from '../../keyspace/storedScore.ts';
import { doubleText, shortDoubleText } from '../../protocol/decimalText.ts';
import { ErrorReply, NULL_ARRAY, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isKeyword, readCollection, readSignedCount } from '../arguments.ts';
import { type Call, type CommandRow, type Handler, ONE_KEY } from '../command.ts';
import { PAIRS_COUNT_END, REPEATED_MEMBERS_MAX, randomIndexes } from '../randomIndexes.ts';
import { readCursor, readScanOptions, scanMatches } from '../keys/scan.ts';
import { scoreReply } from './scoreReply.ts';
import { sortedSetAddCommands } from './sortedSetAdd.ts';
import { sortedSetAlgebraCommands } from './sortedSetAlgebra.ts';
import { sortedSetPopCommands } from './sortedSetPop.ts';
import { removeMembers } from '../removeMembers.ts';
import { scoredReply, sortedSetRangeCommands } from './sortedSetRange.ts';

const OUT_OF_RANGE = error('ERR value is out of range');

/** Creates a handler that replies with `show` applied to the sorted set at argv[1], or `none` if the key is missing. */
const sortedSetReadHandler =
  (none: Reply, show: (set: Readonly<SortedSetValue>, argv: readonly Bytes[], call: Call) => Reply): Handler =>
  (call, argv) => {
    const set = readCollection(call, argv[1] as Bytes, SortedSetValue);
    if (set === undefined) return none;
    return set instanceof ErrorReply ? set : show(set, argv, call);
  };

const scoreOf = (call: Call, set: Readonly<SortedSetValue> | undefined, member: Bytes): Reply => {
  const score = set?.score(member);
  return score === undefined ? null : scoreReply(call, score);
};

/** Creates the handler of ZRANK or ZREVRANK. Their WITHSCORE option exists since Redis 7.2. */
const rank =
  (from: (set: Readonly<SortedSetValue>, place: number) => number): Handler =>
  (call, argv) => {
    const [name, key, member, option] = argv as readonly [Bytes, Bytes, Bytes, Bytes?];
    if (argv.length > 4) return error(`ERR wrong number of arguments for '${lower(name)}' command`);
    if (option !== undefined && !isKeyword(option, 'withscore')) return SYNTAX_ERROR;
    const none = option === undefined ? null : NULL_ARRAY;
    const set = readCollection(call, key, SortedSetValue);
    if (set === undefined || set instanceof ErrorReply) return set ?? none;
    const place = set.rank(member);
    if (place === undefined) return none;
    return option === undefined ? from(set, place) : [from(set, place), scoreOf(call, set, member)];
  };

const zmscore: Handler = (call, argv) => {
  const set = readCollection(call, argv[1] as Bytes, SortedSetValue);
  if (set instanceof ErrorReply) return set;
  return argv.slice(2).map((member) => scoreOf(call, set, member));
};

const zrandmember: Handler = (call, argv) => {
  if (argv.length === 2) {
    const set = readCollection(call, argv[1] as Bytes, SortedSetValue);
    if (set === undefined) return null;
    return set instanceof ErrorReply ? set : set.at(call.random.below(set.size)).member;
  }
  const count = readSignedCount(argv[2] as Bytes);
  if (count instanceof ErrorReply) return count;
  const withScores = argv.length === 4 && isKeyword(argv[3], 'withscores');
  if (argv.length > 4 || (argv.length === 4 && !withScores)) return SYNTAX_ERROR;
  if (withScores && Math.abs(count) >= PAIRS_COUNT_END) return OUT_OF_RANGE;
  const set = readCollection(call, argv[1] as Bytes, SortedSetValue);
  if (set === undefined) return [];
  if (set instanceof ErrorReply) return set;
  call.cost(Math.min(Math.abs(count), REPEATED_MEMBERS_MAX));
  return scoredReply(
    call,
    randomIndexes(set.size, count, call.random).map((rank) => set.at(rank)),
    withScores,
  );
};

const zscan: Handler = (call, argv) => {
  const cursor = readCursor(argv[2] as Bytes);
  if (cursor instanceof ErrorReply) return cursor;
  const set = readCollection(call, argv[1] as Bytes, SortedSetValue);
  if (set === undefined) return [bytes('0'), []];
  if (set instanceof ErrorReply) return set;
  const options = readScanOptions(call, argv, 'zscan');
  if (options instanceof ErrorReply) return options;
  const show = call.keyspace.version.behaviour.showsShortScores
    ? shortDoubleText
    : set.encoding === 'listpack'
      ? storedScoreText
      : doubleText;
  const out: Bytes[] = [];
  const next = set.scan(cursor, options.count, ({ member, score }: Scored) => {
    if (scanMatches(options, member)) out.push(member, ...(options.isBare ? [] : [bytes(show(score))]));
  });
  call.cost(out.length);
  return [bytes(String(next)), out];
};

const READ = ['readonly'] as const;
const READ_FAST = ['readonly', 'fast'] as const;

export const sortedSetCommands: readonly CommandRow[] = [
  ...sortedSetAddCommands,
  {
    name: 'zrem',
    arity: -3,
    flags: ['write', 'fast'],
    keys: ONE_KEY,
    since: '1.2.0',
    handler: removeMembers(SortedSetValue, 'z', 'zrem'),
  },
  {
    name: 'zcard',
    arity: 2,
    flags: READ_FAST,
    keys: ONE_KEY,
    since: '1.2.0',
    handler: sortedSetReadHandler(0, (set) => set.size),
  },
  {
    name: 'zscore',
    arity: 3,
    flags: READ_FAST,
    keys: ONE_KEY,
    since: '1.2.0',
    handler: sortedSetReadHandler(null, (set, argv, call) => scoreOf(call, set, argv[2] as Bytes)),
  },
  { name: 'zmscore', arity: -3, flags: READ_FAST, keys: ONE_KEY, since: '6.2.0', handler: zmscore },
  { name: 'zrank', arity: 3, flags: READ_FAST, keys: ONE_KEY, since: '2.0.0', handler: rank((_set, place) => place) },
  {
    name: 'zrevrank',
    arity: 3,
    flags: READ_FAST,
    keys: ONE_KEY,
    since: '2.0.0',
    handler: rank((set, place) => set.size - 1 - place),
  },
  { name: 'zrandmember', arity: -2, flags: READ, keys: ONE_KEY, since: '6.2.0', handler: zrandmember },
  { name: 'zscan', arity: -3, flags: READ, keys: ONE_KEY, since: '2.8.0', handler: zscan },
  ...sortedSetRangeCommands,
  ...sortedSetPopCommands,
  ...sortedSetAlgebraCommands,
];
