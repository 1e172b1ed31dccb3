/**
 * Applies the stream that a replica kept while it loaded a snapshot. With ballast that takes long, so each grain gets a
 * turn of its own, and clients are served in between.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { upToOneGrain } from '../core/ballast.ts';
import { ms } from '../core/units.ts';
import type { Client } from '../commands/client.ts';
import type { ReplicationServices } from './services.ts';

/** `client` represents our primary. */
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
