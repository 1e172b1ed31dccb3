/** Helpers for the SENTINEL subcommands. Source: sentinel.c of Redis 7.0. */
import type { Bytes } from '../core/bytes.ts';
import { ErrorReply, OK, type Reply, error } from '../protocol/reply.ts';
import { SENTINEL_TEXT } from '../protocol/sentinelNames.ts';
import type { WatchedPrimary } from './instance.ts';
import type { Sentinel } from './sentinel.ts';

/** Saves the configuration. If that fails, the change stays in force anyway. */
export const saveAndReply = (sentinel: Sentinel): Reply =>
  sentinel.services.saveConfig() ? OK : error('ERR Failed to save config file. Check server logs.');

/** Calls `use` with the primary of that name, or returns an error reply if it is not monitored. */
export const withPrimary = (sentinel: Sentinel, name: Bytes, use: (primary: WatchedPrimary) => Reply): Reply => {
  const primary = sentinel.primaries.get(name);
  return primary === undefined ? new ErrorReply(SENTINEL_TEXT.unknownName) : use(primary);
};
