/**
 * MONITOR: sends every executed command, except administrative commands, to the monitoring clients.
 *
 * A monitor gets its own commands after their replies, so lines are collected until the reply of the present command is
 * complete. Source: replicationFeedMonitors in replication.c of Redis 7.0, for behaviour.
 */
import { type Bytes, bytes, lower, quote } from '../../core/bytes.ts';
import type { Client } from '../../commands/client.ts';
import { type CommandRow, NO_KEYS } from '../../commands/command.ts';
import { NO_REPLY, OK, error } from '../../protocol/reply.ts';

export class Monitors {
  private readonly clients: Set<Client> = new Set();
  private lines: Bytes[] = [];

  get isEmpty(): boolean {
    return this.clients.size === 0;
  }

  add(client: Client): void {
    client.isMonitor = true;
    this.clients.add(client);
  }

  /** Stops monitoring for a client that has disconnected or sent RESET. */
  forget(client: Client): void {
    if (!this.clients.delete(client)) return;
    client.isMonitor = false;
  }

  /** Queues the MONITOR line for an executed command. `source` is the client's address, or `lua`. */
  recordCommand(databaseId: number, source: Bytes, argv: readonly Bytes[], unixMicros: number): void {
    const micros = String(unixMicros % 1_000_000).padStart(6, '0');
    const words = argv.map((argument) => quote(argument)).join(' ');
    this.lines.push(bytes(`+${Math.floor(unixMicros / 1_000_000)}.${micros} [${databaseId} ${source}] ${words}\r\n`));
  }

  /** Sends the queued lines to all monitors. Called when the current command's reply is complete. */
  flush(): void {
    if (this.lines.length === 0) return;
    const { lines } = this;
    this.lines = [];
    for (const client of this.clients) if (!client.closing) for (const line of lines) client.push(line);
  }
}

const REDACTED = bytes('(redacted)');
/** Directives with secret values. */
const SECRET_DIRECTIVES: readonly string[] = [
  'requirepass',
  'masterauth',
  'masteruser',
  'tls-key-file-pass',
  'tls-client-key-file-pass',
];

/** Returns a command's arguments with passwords redacted, for logs and monitors. */
export const redacted = (name: string, argv: readonly Bytes[]): readonly Bytes[] => {
  switch (name) {
    case 'auth':
      return argv.map((word, index) => (index === 0 ? word : REDACTED));
    case 'acl|setuser':
      return argv.map((word, index) => (index < 2 ? word : REDACTED));
    case 'hello': {
      const at = argv.findIndex((word) => lower(word) === 'auth');
      return at < 0 ? argv : argv.map((word, index) => (index === at + 1 || index === at + 2 ? REDACTED : word));
    }
    case 'config|set':
      return argv.map((word, index) =>
        index > 2 && index % 2 === 1 && SECRET_DIRECTIVES.includes(lower(argv[index - 1] as Bytes)) ? REDACTED : word,
      );
    case 'migrate':
      return argv.map((word, index) => (index > 5 && isPasswordOfMigrate(argv, index) ? REDACTED : word));
    default:
      return argv;
  }
};

const isPasswordOfMigrate = (argv: readonly Bytes[], index: number): boolean => {
  const before = (back: number): string => (index - back > 5 ? lower(argv[index - back] as Bytes) : '');
  return before(1) === 'auth' || before(1) === 'auth2' || before(2) === 'auth2';
};

export const monitorCommands = (monitors: Monitors): readonly CommandRow[] => [
  {
    name: 'monitor',
    arity: 1,
    flags: ['admin', 'noscript', 'loading', 'stale'],
    keys: NO_KEYS,
    since: '1.0.0',
    handler: ({ client, denyBlocking }) => {
      if (denyBlocking) return error("ERR MONITOR isn't allowed for DENY BLOCKING client");
      if (client.isMonitor || client.kind !== 'normal') return NO_REPLY;
      monitors.add(client);
      return OK;
    },
  },
];
