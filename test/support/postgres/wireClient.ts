/** A client of PostgreSQL that sends given messages, and describes every message that it gets. */
import { once } from 'node:events';
import { type Socket, connect } from 'node:net';
import { parse, serialize } from 'pg-protocol';

type Message = Partial<Record<'code' | 'text' | 'status' | 'dataTypeIDs' | 'channel' | 'payload', unknown>> & {
  readonly name: string;
  /** The columns of a description, or the values of a row. */
  readonly fields?: readonly ({ readonly name?: string; readonly dataTypeID?: number } | null)[];
};

/** The texts of errors, the reported settings and the process IDs depend on the version. */
const describe = (message: Message): string[] => {
  const { name, code, text, status, fields, dataTypeIDs } = message;
  if (name === 'parameterStatus') return [];
  const columns = fields?.map((field) => (field?.name === undefined ? field : `${field.name}:${field.dataTypeID}`));
  return [[name, code ?? text ?? status ?? JSON.stringify(columns ?? dataTypeIDs)].join(' ').trim()];
};

export class WireClient {
  /** The transaction status of the latest round trip. */
  status = 'I';
  readonly notifications: string[] = [];
  private readonly socket: Socket;
  private received: string[] = [];
  private waiting: { readonly until: RegExp; readonly resolve: (lines: string[]) => void } | null = null;

  private constructor(socket: Socket) {
    this.socket = socket.on('error', () => {});
    void parse(socket, (message: Message) => {
      if (message.name === 'notification') return void this.notifications.push(`${message.channel} ${message.payload}`);
      if (message.name === 'readyForQuery') this.status = String(message.status);
      this.received.push(...describe(message));
      if (this.waiting?.until.test(message.name) !== true) return;
      this.waiting.resolve(this.received);
      [this.waiting, this.received] = [null, []];
    });
  }

  static async open(url: string, parameters: Record<string, string> = {}): Promise<WireClient> {
    const { hostname, port, pathname, username } = new URL(url);
    const client = new WireClient(connect({ host: hostname, port: Number(port), noDelay: true }));
    await once(client.socket, 'connect');
    await client.send([serialize.startup({ user: username, database: pathname.slice(1), ...parameters })]);
    return client;
  }

  /** Resolves to the messages up to one whose name matches `until`. */
  send(messages: readonly Buffer[], until: RegExp = /readyForQuery/): Promise<string[]> {
    this.socket.write(Buffer.concat(messages));
    // A server may refuse a COPY as soon as it has asked for the data.
    if (this.received.some((line) => until.test(line))) return Promise.resolve(this.received.splice(0));
    return new Promise((resolve) => (this.waiting = { until, resolve }));
  }

  query(sql: string): Promise<string[]> {
    return this.send([serialize.query(sql)]);
  }

  end(how: 'terminate' | 'close' | 'reset' = 'terminate'): void {
    if (how === 'reset') this.socket.resetAndDestroy();
    else this.socket.end(how === 'terminate' ? serialize.end() : '');
  }
}
