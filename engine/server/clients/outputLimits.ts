/**
 * Enforces `client-output-buffer-limit` for each client class. A client is disconnected immediately at the hard limit,
 * or after it has stayed above the soft limit for the configured time.
 * Source: networking.c of Redis 7.0 (checkClientOutputBufferLimits, closeClientOnOutputBufferLimitReached).
 */
import type { Client } from '../../commands/client.ts';
import type { OutputLimits } from '../config/outputLimitValues.ts';

/** Whether the client must be disconnected. For replicas the hard limit is at least the size of the backlog. */
export const overOutputLimit = (client: Client, limits: OutputLimits, backlogBytes: number, nowMs: number): boolean => {
  const {
    type,
    outputMemory: { bytes },
  } = client;
  const { hardBytes, softBytes, softSeconds } = limits[type === 'primary' ? 'normal' : type];
  if (hardBytes > 0 && bytes >= (type === 'replica' ? Math.max(hardBytes, backlogBytes) : hardBytes)) return true;
  if (softBytes === 0 || bytes < softBytes) {
    client.overSoftLimitSinceSeconds = null;
    return false;
  }
  const nowSeconds = Math.floor(nowMs / 1000);
  client.overSoftLimitSinceSeconds ??= nowSeconds;
  return nowSeconds - client.overSoftLimitSinceSeconds > softSeconds;
};
