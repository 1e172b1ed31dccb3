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
export type Wait = (KeyWait | ReplicaWait) & { readonly timeoutMs: number };

const streamWait = (words: readonly Bytes[]): Wait | null => {
  let group: Bytes | undefined;
  let timeoutMs: number | null = null;
  for (let index = 0; index < words.length; index++) {
    const option = words[index]?.toLowerCase();
    if (option === 'block') timeoutMs = Number(words[++index]);
    else if (option === 'group') {
      group = words[index + 1];
      index += 2;
    } else if (option === 'streams' && timeoutMs !== null) {
      const keys = words.slice(index + 1);
      const ids = keys.splice(keys.length / 2);
      return { type: 'stream', keys, ids, group, timeoutMs };
    }
  }
  return null;
};

/** Parses what a command blocks on. Returns null if it is not a blocking command of Redis or Valkey. */
export const waitOf = ([command, ...words]: readonly Bytes[]): Wait | null => {
  const name = command?.toLowerCase() ?? '';
  const type = name.startsWith('bz') ? 'zset' : 'list';
  const [first, last] = [Number(words[0]), Number(words.at(-1))];
  switch (name) {
    case 'blpop':
    case 'brpop':
    case 'bzpopmin':
    case 'bzpopmax':
      return { type, keys: words.slice(0, -1), timeoutMs: last * MS_PER_SECOND };
    case 'blmove':
    case 'brpoplpush':
      return { type, keys: words.slice(0, 1), timeoutMs: last * MS_PER_SECOND };
    case 'blmpop':
    case 'bzmpop':
      return { type, keys: words.slice(2, 2 + Number(words[1])), timeoutMs: first * MS_PER_SECOND };
    case 'xread':
    case 'xreadgroup':
      return streamWait(words);
    case 'wait':
      return { type: 'replicas', replicas: first, needsOwnAof: false, timeoutMs: last };
    case 'waitaof':
      return { type: 'aofs', replicas: Number(words[1]), needsOwnAof: first > 0, timeoutMs: last };
    default:
      return null;
  }
};
