/** What a blocking command waits for, read from its arguments. */
import type { Bytes } from '../../../engine/index.ts';
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

export interface KeyWait {
  readonly type: 'list' | 'zset' | 'stream';
  readonly keys: readonly Bytes[];
  /** For a stream read, the start ID for each key. */
  readonly ids?: readonly Bytes[];
  readonly group?: Bytes | undefined;
}

export interface ReplicaWait {
  readonly type: 'replicas' | 'aofs';
  readonly replicas: number;
  readonly needsOwnAof: boolean;
}

/** What a blocked command waits for, and its timeout. A timeout of 0 means no limit. */
export type BlockingWait = (KeyWait | ReplicaWait) & { readonly timeoutMs: number };

const streamWait = (args: readonly Bytes[]): BlockingWait | null => {
  let group: Bytes | undefined;
  let timeoutMs: number | null = null;
  for (let index = 0; index < args.length; index++) {
    const option = args[index]?.toLowerCase();
    if (option === 'block') timeoutMs = Number(args[++index]);
    else if (option === 'group') {
      group = args[index + 1];
      index += 2;
    } else if (option === 'streams' && timeoutMs !== null) {
      const keys = args.slice(index + 1);
      const ids = keys.splice(keys.length / 2);
      return { type: 'stream', keys, ids, group, timeoutMs };
    }
  }
  return null;
};

/** Parses what a command blocks on. Returns null if it is not a blocking command of Redis or Valkey. */
export const waitOf = ([command, ...args]: readonly Bytes[]): BlockingWait | null => {
  const name = command?.toLowerCase() ?? '';
  const type = name.startsWith('bz') ? 'zset' : 'list';
  const [first, last] = [Number(args[0]), Number(args.at(-1))];
  switch (name) {
    case 'blpop':
    case 'brpop':
    case 'bzpopmin':
    case 'bzpopmax':
      return { type, keys: args.slice(0, -1), timeoutMs: last * MS_PER_SECOND };
    case 'blmove':
    case 'brpoplpush':
      return { type, keys: args.slice(0, 1), timeoutMs: last * MS_PER_SECOND };
    case 'blmpop':
    case 'bzmpop':
      return { type, keys: args.slice(2, 2 + Number(args[1])), timeoutMs: first * MS_PER_SECOND };
    case 'xread':
    case 'xreadgroup':
      return streamWait(args);
    case 'wait':
      return { type: 'replicas', replicas: first, needsOwnAof: false, timeoutMs: last };
    case 'waitaof':
      return { type: 'aofs', replicas: Number(args[1]), needsOwnAof: first > 0, timeoutMs: last };
    default:
      return null;
  }
};
