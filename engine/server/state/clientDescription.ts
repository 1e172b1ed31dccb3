/**
 * A client as CLIENT LIST and ACL LOG show it. Source: networking.c of Redis 7.0 (catClientInfoString), for behaviour.
 */
import { type Bytes, EMPTY, bytes } from '../../core/bytes.ts';
import type { Client, SubscriptionKind } from '../../commands/client.ts';
import { clientMemory } from './clientMemory.ts';

export const localAddress = ({ connection }: Client): Bytes =>
  bytes(`${connection.localAddress}:${connection.localPort}`);

/** Returns whether the client is on a Unix socket, which has its path as the address and no port. */
const isUnix = ({ connection }: Client): boolean => connection.remotePort === 0 && connection.remoteAddress !== EMPTY;

const flagLetters = (client: Client): string => {
  let letters = '';
  if (client.isMonitor) letters += 'O';
  else if (client.kind === 'replica') letters += 'S';
  if (client.kind === 'primary') letters += 'M';
  if (client.isSubscriber) letters += 'P';
  if (client.transaction !== null) letters += 'x';
  if (client.blocked !== null) letters += 'b';
  if (client.tracking !== null) letters += 't';
  if (client.tracking?.isBroken === true) letters += 'R';
  if (client.tracking?.isBroadcast === true) letters += 'B';
  if (client.dirty) letters += 'd';
  if (client.isOverLimit) letters += 'A';
  else if (client.closing) letters += 'c';
  if (isUnix(client)) letters += 'U';
  if (client.isReadOnly) letters += 'r';
  if (client.noEvict) letters += 'e';
  if (client.noTouch) letters += 'T';
  return letters === '' ? 'N' : letters;
};

const libraryOf = ({ library }: Client): string =>
  library === null ? '' : ` lib-name=${library.name} lib-ver=${library.version}`;

/** Formats one line of CLIENT LIST. Memory sizes are estimates of what redis-server would use. */
export const describeClient = (client: Client, nowMs: number): Bytes => {
  const seconds = (from: number): number => Math.max(0, Math.floor((nowMs - from) / 1000));
  const listens = (kind: SubscriptionKind): number => client.subscriptions?.[kind].size ?? 0;
  const { outputMemory } = client;
  const memory = clientMemory(client, nowMs);
  const multi = client.transaction === null ? -1 : client.transaction.queue.length;
  return bytes(
    `id=${client.id} addr=${client.address} laddr=${localAddress(client)} fd=0 name=${client.name} ` +
      `age=${seconds(client.createdMs)} idle=${seconds(client.lastInteractionMs)} flags=${flagLetters(client)} ` +
      `db=${client.databaseId} sub=${listens('channel')} psub=${listens('pattern')} ssub=${listens('shard')} multi=${multi} ` +
      `qbuf=${memory.input} qbuf-free=${memory.inputFree} argv-mem=${memory.words} multi-mem=${memory.queued} ` +
      `rbs=${outputMemory.bufferBytes} rbp=${outputMemory.peak} obl=${outputMemory.buffered} ` +
      `oll=${outputMemory.nodes} omem=${outputMemory.bytes} tot-mem=${memory.total} events=r ` +
      `cmd=${client.lastCommand} user=${client.user?.name ?? '(superuser)'} redir=${client.tracking?.redirect ?? -1} resp=${client.protocol}${libraryOf(client)}`,
  );
};
