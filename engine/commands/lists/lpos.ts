/** LPOS: finds the positions of an element in a list. Source: lposCommand in t_list.c of Redis 7.0, for behaviour. */
import type { Bytes } from '../../core/bytes.ts';
import { ListValue } from '../../keyspace/listValue.ts';
import { ErrorReply, type Reply, SYNTAX_ERROR, error } from '../../protocol/reply.ts';
import { isKeyword, readCollection, readPositive, readSignedCount } from '../arguments.ts';
import type { Call } from '../command.ts';

const RANK_IS_ZERO = error(
  "ERR RANK can't be zero: use 1 to start from the first match, 2 from the second ... or use " +
    'negative to start from the end of the list',
);

interface LposOptions {
  /** The RANK option: the first match to return. A negative rank counts from the tail. */
  rank: number;
  /** The number of matches to return, or 0 for all. Null returns one match, as a number instead of an array. */
  count: number | null;
  /** The MAXLEN option: the maximum number of elements to compare, or 0 for all. */
  comparedMax: number;
}

const readOptions = (argv: readonly Bytes[]): LposOptions | ErrorReply => {
  const options: LposOptions = { rank: 1, count: null, comparedMax: 0 };
  for (let index = 3; index < argv.length; index += 2) {
    const value = argv[index + 1];
    if (value === undefined) return SYNTAX_ERROR;
    if (isKeyword(argv[index], 'rank')) {
      const rank = readSignedCount(value);
      if (rank instanceof ErrorReply) return rank;
      if (rank === 0) return RANK_IS_ZERO;
      options.rank = rank;
    } else if (isKeyword(argv[index], 'count')) {
      const count = readPositive(value, "ERR COUNT can't be negative");
      if (count instanceof ErrorReply) return count;
      options.count = count;
    } else if (isKeyword(argv[index], 'maxlen')) {
      const comparedMax = readPositive(value, "ERR MAXLEN can't be negative");
      if (comparedMax instanceof ErrorReply) return comparedMax;
      options.comparedMax = comparedMax;
    } else {
      return SYNTAX_ERROR;
    }
  }
  return options;
};

export const lpos = (call: Call, argv: readonly Bytes[]): Reply => {
  const options = readOptions(argv);
  if (options instanceof ErrorReply) return options;
  const list = readCollection(call, argv[1] as Bytes, ListValue);
  if (list instanceof ErrorReply) return list;
  const positions = list === undefined ? [] : findPositions(call, list, argv[2] as Bytes, options);
  return options.count === null ? (positions[0] ?? null) : positions;
};

const findPositions = (call: Call, list: Readonly<ListValue>, element: Bytes, options: LposOptions): number[] => {
  const fromRight = options.rank < 0;
  const wanted = options.count === 0 ? Infinity : (options.count ?? 1);
  const compared = Math.min(list.size, options.comparedMax === 0 ? Infinity : options.comparedMax);
  const elements = fromRight ? list.slice(list.size - compared, list.size) : list.slice(0, compared);
  call.cost(compared);
  const positions: number[] = [];
  let skip = Math.abs(options.rank) - 1;
  for (let step = 0; step < compared && positions.length < wanted; step++) {
    const position = fromRight ? compared - 1 - step : step;
    if (elements[position] !== element) continue;
    if (skip > 0) skip--;
    else positions.push(fromRight ? list.size - compared + position : position);
  }
  return positions;
};
