/**
 * One transaction that makes an instance a replica of another, or a primary. Source: sentinelSendSlaveOf of Redis 7.0.
 */
import { type Bytes, bytes } from '../core/bytes.ts';
import { COMMAND_SLAVEOF } from '../protocol/wireNames.ts';
import { errorKind } from '../core/obstacles.ts';
import { ErrorReply, type Reply } from '../protocol/reply.ts';
import type { InstanceAddress } from './address.ts';
import type { WatchedReplica } from './instance.ts';
import { send } from './sendCommand.ts';
import type { Sentinel } from './sentinel.ts';

/**
 * Sends the transaction that points a replica at `to`, or promotes it if `to` is null. It also disconnects the node's
 * clients, so that they look up the primary again. Returns false if there is no connection.
 */
export const sendReplicaof = (sentinel: Sentinel, replica: WatchedReplica, to: InstanceAddress | null): boolean => {
  const { primary } = replica;
  const name = (word: string): Bytes => sentinel.command(primary, word);
  const target = to === null ? [bytes('NO'), bytes('ONE')] : [sentinel.announcedHost(to), bytes(String(to.port))];
  const endsFailover =
    replica.reportsFailover === true && sentinel.services.settings.version.behaviour.coordinatesFailovers;
  const commandsOf = (called: typeof name): readonly (readonly Bytes[])[] => [
    [called('MULTI')],
    ...(endsFailover ? [[called('FAILOVER'), bytes('ABORT')]] : []),
    [called(COMMAND_SLAVEOF), ...target],
    ...killClients(called),
    [called('EXEC')],
  ];
  const standard = commandsOf(bytes).map(([command]) => String(command).toUpperCase());
  const errors: { readonly command: string; readonly error: string }[] = [];
  const replied = (command: string, reply: Reply): void => {
    if (!(reply instanceof ErrorReply)) return;
    errors.push({ command, error: errorKind(reply.text) });
    const [first] = errors;
    // If MULTI was rejected, each command still runs individually.
    const hasFailed =
      first?.command !== 'MULTI' || errors.some((error) => error.command === COMMAND_SLAVEOF.toUpperCase());
    if (command === 'EXEC' && first !== undefined && hasFailed)
      sentinel.host.obstacle?.({ kind: 'orderRefused', instance: sentinel.formatEndpoint(replica.address), ...first });
  };
  return commandsOf(name).every((argv, index) => send(replica, argv, (reply) => replied(standard[index] ?? '', reply)));
};

/** Returns the commands that save a node's configuration and disconnect its clients. `name` maps renamed commands. */
export const killClients = (name: (word: string) => Bytes): readonly (readonly Bytes[])[] => [
  [name('CONFIG'), bytes('REWRITE')],
  [name('CLIENT'), bytes('KILL'), bytes('TYPE'), bytes('normal')],
  [name('CLIENT'), bytes('KILL'), bytes('TYPE'), bytes('pubsub')],
];
