/** The server's end of one connection: it answers the handshake, and queues the client's other messages. */
import { serialize } from 'pg-protocol';
import { ChunkList } from '../../../engine/core/chunkList.ts';
import type { Bytes } from '../../../engine/index.ts';
import { statementsIn, withoutValues } from './sqlText.ts';
import { HEADER_BYTES, REQUEST, copyInvitation, fatalError, fieldsOf } from './wire.ts';

/** The limits of PostgreSQL. */
const STARTUP_BYTES_MAX = 10_000;
const MESSAGE_BYTES_MAX = 2 ** 30;
const LENGTH_BYTES = 4;
const PROTOCOL_MAJOR = 3;
const ENCRYPTION_REQUESTS: ReadonlySet<number> = new Set([80_877_103, 80_877_104]);
const CANCEL_REQUEST = 80_877_102;
const PROTOCOL_VIOLATION = '08P01';
const REQUEST_TYPES: ReadonlySet<string> = new Set(Object.values(REQUEST));
const COPY_IN = /^copy\b.*\bfrom stdin\b(.*)/i;
/** The type of a request that the server answers with the request's own bytes. */
export const ECHO = 'echo';

/** The other end of a connection. */
export interface Peer {
  /** The client's machine, or null for a query of the test itself. */
  readonly name: string | null;
  write(data: Buffer): void;
  close(): void;
  /** Turns on or off the probes that end the connection if its client is gone. */
  probe(isOn: boolean): void;
}

/** The SQL that a client has sent at once, and what has become of it. */
export interface SentSql {
  readonly client: string | null;
  /** Null stands for the end of a connection that has an open transaction. */
  readonly text: string | null;
  readonly atMicros: number;
  /** Whether the client has asked to execute it, and not only to prepare it. */
  isDue: boolean;
  /** The result is the last tag or the error's code, and null if the text was skipped after an earlier error. */
  end: { readonly atMicros: number; readonly result: string | null } | null;
  /** The client whose transaction it has waited for. */
  waitedFor?: string | null;
}

export interface ClientMessage {
  readonly type: string;
  readonly bytes: Buffer;
  readonly sql: SentSql | null;
}

/** The fields of a startup message. The settings have the form `name=value`. */
export interface Startup {
  readonly user: string;
  readonly database: string;
  readonly settings: readonly string[];
}

export interface ConnectionOwner {
  /** Returns the greeting, or null if it has refused the client. */
  greet(connection: ClientConnection, startup: Startup): Buffer | null;
  note(client: string | null, text: string): SentSql;
}

const startupIn = (bytes: Buffer): Startup => {
  const [fields, pairs] = [fieldsOf(bytes, 2 * LENGTH_BYTES), new Map<string, string>()];
  for (let name = fields.cstring(); name !== ''; name = fields.cstring()) pairs.set(name, fields.cstring());
  const { user = '', database = user, options = '', ...others } = Object.fromEntries(pairs);
  const words = (options.match(/(?:\\.|\S)+/g) ?? []).map((word) => word.replace(/\\(.)/g, '$1'));
  const given = words
    .filter((word) => word !== '-c')
    .map((word) => word.replace(/^-[-c]([^=]*)/, (_, name: string) => name.replaceAll('-', '_')));
  return { user, database, settings: [...given, ...Object.entries(others).map((pair) => pair.join('='))] };
};

export class ClientConnection {
  readonly peer: Peer;
  private readonly owner: ConnectionOwner;
  private readonly input = new ChunkList();
  private state: 'new' | 'open' | 'ended' = 'new';
  private requests: ClientMessage[] = [];
  private position = 0;
  /** The texts of the prepared statements, by their names. */
  private readonly texts: Map<string, string> = new Map();
  /** The statement of the extended protocol that has not been executed yet. */
  private open: { readonly name: string; readonly sql: SentSql } | null = null;
  /** A `COPY` and its data so far. PGlite cannot wait for input, so it gets them together. */
  private copy: { readonly sql: SentSql; readonly parts: Buffer[] } | null = null;

  constructor(peer: Peer, owner: ConnectionOwner) {
    this.peer = peer;
    this.owner = owner;
  }

  get next(): ClientMessage | undefined {
    return this.requests[this.position];
  }

  /** Returns the requests up to the first that ends a round trip. They stay in the queue until `drop`. */
  get batch(): readonly ClientMessage[] {
    const batch: ClientMessage[] = [];
    for (let request = this.next; request && request.type !== REQUEST.terminate;) {
      batch.push(request);
      if (request.type === REQUEST.query || request.type === REQUEST.sync) break;
      request = this.requests[this.position + batch.length];
    }
    return batch;
  }

  drop(count: number): void {
    this.position += count;
    if (this.next === undefined) [this.requests, this.position] = [[], 0];
  }

  receive(chunk: Bytes): void {
    if (this.state !== 'ended') this.input.append(chunk);
    for (let message = this.takeMessage(); message !== null; message = this.takeMessage())
      if (this.state === 'new') this.begin(message);
      else this.add(String.fromCharCode(message[0] as number), message);
  }

  /** Notes that nothing more will arrive. What has arrived is still executed, unless the server itself has died. */
  end(isServerDead: boolean = false): void {
    const dropped = isServerDead && this.next !== undefined;
    if (dropped) this.drop(this.requests.length);
    if (this.state !== 'ended' || dropped)
      this.requests.push({ type: REQUEST.terminate, bytes: Buffer.of(), sql: null });
    this.state = 'ended';
  }

  refuse(code: string, text: string): null {
    this.peer.write(fatalError(code, text));
    this.peer.close();
    this.end();
    return null;
  }

  private takeMessage(): Buffer | null {
    const { input, state } = this;
    const [headerBytes, bytesMax] =
      state === 'new' ? [LENGTH_BYTES, STARTUP_BYTES_MAX] : [HEADER_BYTES, MESSAGE_BYTES_MAX];
    const read = (count: number): Buffer => Buffer.from(input.read(input.start, input.start + count), 'latin1');
    if (state === 'ended' || input.length < headerBytes) return null;
    const typeBytes = headerBytes - LENGTH_BYTES;
    const length = read(headerBytes).readUInt32BE(typeBytes);
    if (length < (state === 'new' ? 2 : 1) * LENGTH_BYTES || length > bytesMax)
      return this.refuse(PROTOCOL_VIOLATION, 'invalid message length');
    if (input.length < typeBytes + length) return null;
    const message = read(typeBytes + length);
    input.dropBefore(input.start + message.length);
    return message;
  }

  private begin(message: Buffer): void {
    const code = message.readUInt32BE(LENGTH_BYTES);
    if (ENCRYPTION_REQUESTS.has(code)) return this.peer.write(Buffer.from('N'));
    // The protocol lets a cancellation come too late.
    if (code === CANCEL_REQUEST) return (this.peer.close(), this.end());
    if (message.readUInt16BE(LENGTH_BYTES) !== PROTOCOL_MAJOR)
      return void this.refuse(PROTOCOL_VIOLATION, 'unsupported frontend protocol');
    const greeting = this.owner.greet(this, startupIn(message));
    if (greeting === null) return;
    this.state = 'open';
    this.peer.write(greeting);
  }

  private add(type: string, bytes: Buffer): void {
    if (!REQUEST_TYPES.has(type)) return void this.refuse(PROTOCOL_VIOLATION, 'invalid frontend message type');
    if (type === REQUEST.terminate) return this.end();
    if (this.copy !== null) return this.addToCopy(this.copy, type, bytes);
    const sql = this.sqlOf(type, bytes);
    const [only = '', ...others] =
      type === REQUEST.query && /stdin/i.test(sql?.text ?? '') ? statementsIn(sql?.text ?? '') : [];
    const [, options] = (others.length === 0 && COPY_IN.exec(withoutValues(only))) || [];
    if (options === undefined) return void this.requests.push({ type, bytes, sql });
    this.copy = { sql: sql as SentSql, parts: [bytes] };
    this.requests.push({ type: ECHO, bytes: copyInvitation(/\bbinary\b/i.test(options)), sql: null });
  }

  private addToCopy({ sql, parts }: NonNullable<ClientConnection['copy']>, type: string, bytes: Buffer): void {
    if (type === REQUEST.flush || type === REQUEST.sync) return;
    if (type === REQUEST.copyData) return void parts.push(bytes);
    const isEnd = type === REQUEST.copyDone || type === REQUEST.copyFail;
    const end = isEnd ? bytes : serialize.copyFail('unexpected message');
    this.requests.push({ type: REQUEST.query, bytes: Buffer.concat([...parts, end]), sql });
    this.copy = null;
  }

  /** Returns the SQL that a message belongs to. */
  private sqlOf(type: string, bytes: Buffer): SentSql | null {
    const [fields, { owner, peer, open }] = [fieldsOf(bytes), this];
    if (type === REQUEST.query) return Object.assign(owner.note(peer.name, fields.cstring()), { isDue: true });
    if (type === REQUEST.execute) {
      this.open = null;
      return open && Object.assign(open.sql, { isDue: true });
    }
    if (type !== REQUEST.parse && type !== REQUEST.bind) return null;
    const [first, second] = [fields.cstring(), fields.cstring()];
    const name = type === REQUEST.parse ? first : second;
    if (type === REQUEST.parse) this.texts.set(name, second);
    if (type === REQUEST.parse || open?.name !== name || open.sql.end !== null)
      this.open = { name, sql: owner.note(peer.name, this.texts.get(name) ?? `EXECUTE ${name}`) };
    return this.open?.sql ?? null;
  }
}
