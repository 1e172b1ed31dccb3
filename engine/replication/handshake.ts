/**
 * The replica's side of the replication handshake. Each step sends some commands and reads one reply per command.
 *
 *   ping -> introduce (AUTH, listening-port, ip-address, capa) -> psync -> transfer | stream
 *
 * Source: replication.c of Redis 7.0 (syncWithMaster, slaveTryPartialResynchronization), for behaviour.
 */
import { type Bytes, EMPTY, bytes } from '../core/bytes.ts';
import { type Settings, replicationPort } from '../commands/settings.ts';
import { ErrorReply, type Reply, Status } from '../protocol/reply.ts';
import { NO_PRIMARY_LINK } from '../protocol/wireNames.ts';

/** The PSYNC command that requests a full sync. */
export const PSYNC_FULL: readonly Bytes[] = [bytes('PSYNC'), bytes('?'), bytes('-1')];

/** The REPLCONF capability of a replica that can receive its snapshot on a separate connection. */
export const SNAPSHOT_CHANNEL: Bytes = bytes('rdb-channel-repl');

/** Valkey's capability for receiving the snapshot on a separate connection. Its protocol differs from Redis's. */
export const DUAL_CHANNEL: Bytes = bytes('dual-channel');

export type HandshakeStep = 'ping' | 'introduce' | 'psync';

/** A handshake command, and how to handle an error reply. */
export interface HandshakeCommand {
  readonly argv: readonly Bytes[];
  /**
   * How to treat an error reply. `fatal` ends the attempt, `auth` ends it for wrong credentials, `ping` tolerates
   * authentication errors, and `ignored` is for commands that an old primary may not know.
   */
  readonly onError: 'fatal' | 'ignored' | 'ping' | 'auth';
}

export const pingCommands = (): readonly HandshakeCommand[] => [{ argv: [bytes('PING')], onError: 'ping' }];

export const authCommands = (settings: Settings): readonly HandshakeCommand[] => {
  const user = settings.text('masteruser');
  const password = settings.text('masterauth');
  if (password === EMPTY) return [];
  return [{ argv: user === EMPTY ? [bytes('AUTH'), password] : [bytes('AUTH'), user, password], onError: 'auth' }];
};

const ownPort = (settings: Settings): Bytes => {
  const announced = settings.number('replica-announce-port');
  return bytes(String(announced === 0 ? replicationPort(settings) : announced));
};

/** Whether this server allows snapshots on a separate connection. Both sides must enable it. */
export const opensSnapshotChannel = (settings: Settings): boolean =>
  settings.version.behaviour.opensSnapshotChannel && settings.flag('repl-rdb-channel');

export const opensDualChannel = (settings: Settings): boolean =>
  settings.version.behaviour.hasDualChannel && settings.flag('dual-channel-replication-enabled');

const replconf = (onError: HandshakeCommand['onError'], ...words: readonly string[]): HandshakeCommand => ({
  argv: ['REPLCONF', ...words].map((word) => bytes(word)),
  onError,
});

/** Returns the command with which a Valkey replica's main connection names its RDB connection before PSYNC. */
export const rejoinCommands = (id: Bytes): readonly HandshakeCommand[] => [replconf('fatal', 'set-rdb-client-id', id)];

/** Returns the handshake of the snapshot connection. `id` is the main connection's client ID, or null in Valkey. */
export const channelCommands = (settings: Settings, id: Bytes | null): readonly HandshakeCommand[] => [
  ...authCommands(settings),
  replconf(
    'fatal',
    ...['capa', 'eof', 'rdb-only', '1', 'rdb-channel', '1'],
    ...(id === null ? [] : ['main-ch-client-id', id]),
    ...['listening-port', ownPort(settings)],
    ...(id === null && settings.text('replica-announce-ip') !== EMPTY
      ? ['ip-address', settings.text('replica-announce-ip')]
      : []),
    ...(settings.version.behaviour.saysItsVersion ? ['version', settings.version.number] : []),
  ),
];

export const introductionCommands = (settings: Settings, nodeId: Bytes | null = null): readonly HandshakeCommand[] => {
  const { behaviour, number } = settings.version;
  const commands: HandshakeCommand[] = [...authCommands(settings)];
  commands.push({ argv: [bytes('REPLCONF'), bytes('listening-port'), ownPort(settings)], onError: 'ignored' });
  const announcedAddress = settings.text('replica-announce-ip');
  if (announcedAddress !== EMPTY) {
    commands.push({ argv: [bytes('REPLCONF'), bytes('ip-address'), announcedAddress], onError: 'ignored' });
  }
  commands.push({
    argv: [
      bytes('REPLCONF'),
      bytes('capa'),
      bytes('eof'),
      bytes('capa'),
      bytes('psync2'),
      ...(opensSnapshotChannel(settings) ? [bytes('capa'), SNAPSHOT_CHANNEL] : []),
      ...(opensDualChannel(settings) ? [bytes('capa'), DUAL_CHANNEL] : []),
    ],
    onError: 'ignored',
  });
  if (behaviour.saysItsVersion)
    commands.push({ argv: [bytes('REPLCONF'), bytes('version'), bytes(number)], onError: 'ignored' });
  if (behaviour.failsOverAtShutdown && nodeId !== null)
    commands.push({ argv: [bytes('REPLCONF'), bytes('SET-CLUSTER-NODE-ID'), nodeId], onError: 'ignored' });
  return commands;
};

/** Returns why this reply ends the handshake, or null if the handshake continues. */
export const handshakeProblem = (command: HandshakeCommand, reply: Reply): string | null => {
  if (!(reply instanceof ErrorReply)) return null;
  const text = reply.text;
  if (command.onError === 'ignored') return null;
  if (command.onError === 'auth') return `Unable to AUTH to MASTER: -${text}`;
  if (command.onError === 'ping') {
    const known =
      text.startsWith('NOAUTH') || text.startsWith('NOPERM') || text.startsWith('ERR operation not permitted');
    return known ? null : `Error reply to PING from master: '-${text}'`;
  }
  return text;
};

export type PsyncReply =
  /** A full sync. In Valkey, `channelId` identifies the snapshot connection, which the main connection must name. */
  | { readonly kind: 'full'; readonly id: Bytes; readonly offset: number; readonly channelId?: Bytes }
  /** A partial resync. `id` is null if the primary sent no replication ID (no psync2). */
  | { readonly kind: 'continue'; readonly id: Bytes | null }
  /** The snapshot must be requested on a second connection, which passes this connection's `id` (null in Valkey). */
  | { readonly kind: 'channel'; readonly id: Bytes | null }
  /** The primary cannot sync now, so the replica retries at the next cron. */
  | { readonly kind: 'later'; readonly reason: string }
  | { readonly kind: 'refused'; readonly reason: string };

export const parsePsyncReply = (reply: Reply): PsyncReply => {
  if (reply instanceof ErrorReply) {
    const later = reply.text.startsWith(NO_PRIMARY_LINK) || reply.text.startsWith('LOADING');
    return { kind: later ? 'later' : 'refused', reason: `-${reply.text}` };
  }
  if (!(reply instanceof Status)) return { kind: 'refused', reason: 'no status' };
  const words = reply.text.split(' ');
  if (words[0] === 'CONTINUE') {
    const id = words[1];
    return { kind: 'continue', id: id !== undefined && id.length === 40 ? bytes(id) : null };
  }
  if (words[0] === 'RDBCHANNELSYNC' && words[1] !== undefined) return { kind: 'channel', id: bytes(words[1]) };
  if (words[0] === 'DUALCHANNELSYNC') return { kind: 'channel', id: null };
  const [, end, history, channelId] = /^ENDOFF:([0-9]{1,15}) (\S{40}) -?[0-9]+ ([0-9]+)$/.exec(reply.text) ?? [];
  if (history !== undefined && channelId !== undefined)
    return { kind: 'full', id: bytes(history), offset: Number(end), channelId: bytes(channelId) };
  const [word, id, offset] = words;
  if (
    word === 'FULLRESYNC' &&
    id !== undefined &&
    id.length === 40 &&
    offset !== undefined &&
    /^[0-9]{1,15}$/.test(offset)
  ) {
    return { kind: 'full', id: bytes(id), offset: Number(offset) };
  }
  return { kind: 'refused', reason: `+${reply.text}` };
};
