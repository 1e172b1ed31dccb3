/**
 * SENTINEL FAILOVER … COORDINATED, of Valkey 9: the primary itself hands its role over. It pauses its writers, waits
 * until the chosen replica has all of their writes, and follows it; the sentinel sees the new role in INFO, then cuts
 * the clients off at both, so that they ask again who the primary is.
 * Source: sentinel.c of Valkey 9 (sentinelFailoverSendFailover), for behaviour; its requests were recorded.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { type Instance, type WatchedPrimary, type WatchedReplica, primaryOf } from './instance.ts';
import { killClients } from './reconfigure.ts';
import { send } from './sendCommand.ts';
import type { Sentinel } from './sentinel.ts';

/** With less time left, the primary is not asked any more. */
const HANDOVER_MS_MIN = 1000;

/** How long the primary may take; null: too little of the failover's time is left. */
export const handoverMs = (sentinel: Sentinel, primary: WatchedPrimary): number | null => {
  const left = primary.options.failoverTimeoutMs - (sentinel.nowMs - primary.failoverStateChangedMs);
  return left < HANDOVER_MS_MIN ? null : left;
};

/** Returns false if there is no connection. */
export const askForHandover = (
  sentinel: Sentinel,
  primary: WatchedPrimary,
  { address }: WatchedReplica,
  withinMs: number,
): boolean => {
  const name = (word: string): Bytes => sentinel.command(primary, word);
  const within = bytes(String(withinMs));
  const commands: readonly (readonly Bytes[])[] = [
    [name('MULTI')],
    [name('CLIENT'), bytes('PAUSE'), within, bytes('WRITE')],
    [name('FAILOVER'), bytes('TO'), sentinel.shown(address), bytes(String(address.port)), bytes('TIMEOUT'), within],
    [name('EXEC')],
  ];
  return commands.every((argv) => send(primary, argv, () => {}));
};

/** The roles have changed: both nodes save that, and their clients look for the primary again. */
export const endHandover = (sentinel: Sentinel, primary: WatchedPrimary, promoted: WatchedReplica): void => {
  const name = (word: string): Bytes => sentinel.command(primary, word);
  for (const instance of [primary, promoted]) {
    for (const argv of [[name('MULTI')], ...killClients(name), [name('CLIENT'), bytes('UNPAUSE')], [name('EXEC')]])
      send(instance, argv, () => {});
  }
};

/** Meanwhile nobody hears a hello from us through these nodes, since it would name a primary that is on its way out. */
export const isHandingOver = (instance: Instance): boolean => {
  if (instance.reportsFailover === true) return true;
  const primary = primaryOf(instance);
  return instance === primary && primary.isCoordinated && primary.awaitsPromotion;
};
