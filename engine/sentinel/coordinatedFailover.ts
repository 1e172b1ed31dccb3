/**
 * Valkey 9's SENTINEL FAILOVER … COORDINATED, in which the primary hands over its own role. It pauses writes, waits for
 * the chosen replica to catch up, and becomes its replica. The sentinel sees the new role in INFO, then disconnects
 * both nodes' clients so that they look up the primary again.
 * Source: sentinel.c of Valkey 9 (sentinelFailoverSendFailover), for behaviour; its requests were recorded.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { type Instance, type WatchedPrimary, type WatchedReplica, primaryOf } from './instance.ts';
import { killClients } from './reconfigure.ts';
import { send } from './sendCommand.ts';
import type { Sentinel } from './sentinel.ts';

/** The minimum remaining failover time for which the sentinel still requests a handover. */
const HANDOVER_MS_MIN = 1000;

/** Returns the time that the primary has for the handover, or null if too little of `failover-timeout` remains. */
export const handoverMs = (sentinel: Sentinel, primary: WatchedPrimary): number | null => {
  const left = primary.options.failoverTimeoutMs - (sentinel.nowMs - primary.failoverStateChangedMs);
  return left < HANDOVER_MS_MIN ? null : left;
};

/** Sends CLIENT PAUSE and FAILOVER TO to the primary. Returns false if there is no connection. */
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
    [
      name('FAILOVER'),
      bytes('TO'),
      sentinel.announcedHost(address),
      bytes(String(address.port)),
      bytes('TIMEOUT'),
      within,
    ],
    [name('EXEC')],
  ];
  return commands.every((argv) => send(primary, argv, () => {}));
};

/** Completes a handover: both nodes rewrite their configuration, disconnect their clients and end the pause. */
export const endHandover = (sentinel: Sentinel, primary: WatchedPrimary, promoted: WatchedReplica): void => {
  const name = (word: string): Bytes => sentinel.command(primary, word);
  for (const instance of [primary, promoted]) {
    for (const argv of [[name('MULTI')], ...killClients(name), [name('CLIENT'), bytes('UNPAUSE')], [name('EXEC')]])
      send(instance, argv, () => {});
  }
};

/** Whether the instance is in a handover. No hellos are sent through it then, as they would name the old primary. */
export const isHandingOver = (instance: Instance): boolean => {
  if (instance.reportsFailover === true) return true;
  const primary = primaryOf(instance);
  return instance === primary && primary.isCoordinated && primary.awaitsPromotion;
};
