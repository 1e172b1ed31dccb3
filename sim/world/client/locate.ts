/**
 * Creates the kind of client that a scenario's `Locator` specifies: direct, Sentinel or cluster. Other client code does
 * not distinguish them.
 */
import type { Host } from '../../../engine/index.ts';
import type { Locator } from '../../model/topology/serviceLocator.ts';
import { ClusterClient } from './cluster/clusterClient.ts';
import { authGreetings } from './greetings.ts';
import { parseServerName } from './redisClient.ts';
import { SentinelClient } from './sentinelClient.ts';
import { SentinelOnceClient } from './sentinelOnceClient.ts';
import { NamedClient, type ServerClient, type ServerClientEvents } from './serverClient.ts';

/** Creates an unconnected client. `connectTimeoutMs` covers the connection and handshake, but not sentinel queries. */
export const locatedClient = (
  host: Host,
  locator: Locator,
  connectTimeoutMs: number,
  events: ServerClientEvents,
): ServerClient => {
  const { password } = locator;
  if (locator.sentinel !== undefined)
    return new SentinelClient(host, locator.sentinel, password, connectTimeoutMs, events);
  if (locator.sentinelOnce !== undefined) {
    return new SentinelOnceClient(host, locator.sentinelOnce, password, connectTimeoutMs, events);
  }
  if (locator.cluster !== undefined)
    return new ClusterClient(host, locator.cluster.nodes, password, connectTimeoutMs, events);
  return new NamedClient(host, parseServerName(locator.server), connectTimeoutMs, events, authGreetings(password));
};

/**
 * Returns a copy of a client's connection settings that never reuses a cached primary address. A one-time Sentinel
 * lookup (`sentinelOnce`) becomes a lookup on every connection. The copy does not subscribe to `+switch-master`.
 */
export const freshLocator = (locator: Locator): Locator => {
  const { password } = locator;
  if (locator.server !== undefined) return withPassword({ server: locator.server }, password);
  if (locator.cluster !== undefined) return withPassword({ cluster: locator.cluster }, password);
  return withPassword({ sentinel: { ...(locator.sentinel ?? locator.sentinelOnce), listens: false } }, password);
};

const withPassword = (choice: Locator, password: string | undefined): Locator =>
  password === undefined ? choice : { ...choice, password };
