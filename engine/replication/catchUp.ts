/**
 * Applies the stream that a replica buffered while loading a snapshot. With a declared data size this is slow, so each
 * batch of writes gets its own event loop turn, and clients are served in between.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { upToOneGrain } from '../core/ballast.ts';
import { ms } from '../core/units.ts';
import type { Client } from '../commands/client.ts';
import type { ReplicationServices } from './services.ts';

/** Applies the buffered stream `kept` as input from `client`, the connection to the primary. */
export const catchUp = (services: ReplicationServices, client: Client, kept: Bytes): void => {
  if (services.host.ballast === undefined) return services.receive(client, kept);
  const apply = (rest: Bytes): void => {
    if (client.closed) return;
    const head = upToOneGrain(rest);
    services.receive(client, head);
    if (head.length === rest.length) client.connection.resume();
    else services.host.setTimer(ms(0), () => apply(bytes(rest.slice(head.length))));
  };
  client.connection.pause();
  apply(kept);
};
