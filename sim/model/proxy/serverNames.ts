/**
 * Gives the servers of a backend their addresses. Without `resolvers`, a name is resolved once, at startup. A server
 * that gets another address later then stays DOWN.
 *
 * Source: HAProxy 2.6 configuration manual, "init-addr" and "Server IP address resolution using DNS".
 */
import { type Bytes, type Host, bytes, ms } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { BackendServer } from './backendServer.ts';
import type { Resolvers } from './proxyConfig.ts';

/** Resolves the names in turn. `done` gets the first server whose name keeps the proxy from starting, or null. */
export const resolveAtStart = (
  resolve: Host['resolve'],
  [server, ...others]: readonly BackendServer[],
  done: (unresolved: BackendServer | null) => void,
): void => {
  if (server === undefined) {
    done(null);
    return;
  }
  resolve(bytes(server.config.host), (addresses) => {
    server.address = addresses[0] ?? null;
    if (server.address === null && !server.config.mayLackAddress) done(server);
    else resolveAtStart(resolve, others, done);
  });
};

/** Keeps resolving the name that these servers share. No two of them get the same address. */
export const keepResolving = (
  host: Host,
  name: string,
  servers: readonly BackendServer[],
  { everyMs, holdMs }: Resolvers,
): void => {
  let answeredAt = host.monotonicMicros();
  const resolve = (): void =>
    host.resolve(bytes(name), (addresses) => {
      const now = host.monotonicMicros();
      if (addresses.length > 0) answeredAt = now;
      if (addresses.length > 0 || now - answeredAt >= holdMs * MICROS_PER_MS) distribute(addresses, servers);
      host.setTimer(ms(everyMs), resolve);
    });
  resolve();
};

const distribute = (addresses: readonly Bytes[], servers: readonly BackendServer[]): void => {
  const free = new Set(addresses);
  const moving = servers.filter(({ address }) => address === null || !free.delete(address));
  const left = [...free];
  for (const [index, server] of moving.entries()) server.setAddress(left[index] ?? null);
};
