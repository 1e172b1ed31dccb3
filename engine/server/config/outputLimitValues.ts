/**
 * Parses and formats `client-output-buffer-limit`. Source: config.c of Redis 7.0 (setConfigOutputBufferLimitOption).
 */
import type { Bytes } from '../../core/bytes.ts';
import { CLIENT_TYPE_REPLICA, CLIENT_TYPE_REPLICA_OLD } from '../../protocol/wireNames.ts';

export interface OutputLimit {
  readonly hardBytes: number;
  readonly softBytes: number;
  readonly softSeconds: number;
}

export type OutputLimits = Readonly<Record<'normal' | 'replica' | 'pubsub', OutputLimit>>;

/** Parses groups of client class, hard limit, soft limit and seconds. Returns null if the text is invalid. */
export const parseOutputLimits = (text: Bytes, parseBytes: (word: Bytes) => number | null): OutputLimits | null => {
  const words = text.split(' ').filter((word) => word !== '');
  const limits: Record<string, OutputLimit> = {};
  if (words.length % 4 !== 0) return null;
  for (let index = 0; index < words.length; index += 4) {
    const [kind, hard, soft, seconds] = words.slice(index, index + 4) as [string, Bytes, Bytes, string];
    const hardBytes = parseBytes(hard);
    const softBytes = parseBytes(soft);
    const name = kind === CLIENT_TYPE_REPLICA_OLD ? CLIENT_TYPE_REPLICA : kind;
    if (
      hardBytes === null ||
      softBytes === null ||
      !/^[0-9]{1,9}$/.test(seconds) ||
      (name !== 'normal' && name !== 'replica' && name !== 'pubsub')
    )
      return null;
    limits[name] = { hardBytes, softBytes, softSeconds: Number(seconds) };
  }
  const none: OutputLimit = { hardBytes: 0, softBytes: 0, softSeconds: 0 };
  return { normal: limits['normal'] ?? none, replica: limits['replica'] ?? none, pubsub: limits['pubsub'] ?? none };
};

/** Formats output buffer limits as CONFIG GET shows them. */
export const formatOutputLimits = (limits: OutputLimits): Bytes => {
  const words = (name: string, limit: OutputLimit): string =>
    `${name} ${limit.hardBytes} ${limit.softBytes} ${limit.softSeconds}`;
  return [
    words('normal', limits.normal),
    words(CLIENT_TYPE_REPLICA_OLD, limits.replica),
    words('pubsub', limits.pubsub),
  ].join(' ') as Bytes;
};
