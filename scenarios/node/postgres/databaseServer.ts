/**
 * A PostgreSQL server for any number of connections, above PGlite's one session.
 *
 * Invariant: transactions never overlap. The connections are served in the order of their requests, except that one with
 * an open transaction is served alone. Each result is therefore one that real PostgreSQL gives in that order.
 */
import type { NotificationResponseMessage } from 'pg-protocol/dist/messages.js';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { MICROS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Bytes } from '../../../engine/index.ts';
import type { Backend } from './backend.ts';
import { ClientConnection, type Peer, type ClientMessage, type SentSql, type Startup } from './clientConnection.ts';
import { Session, SessionUser } from './session.ts';
import { shortSql, withoutValues } from './sqlText.ts';
import { ANSWER, type Answer, REQUEST, errorIn, greeting, readAnswer, tagsIn } from './wire.ts';

/** The time that PostgreSQL takes for one round trip, apart from `pg_sleep`. */
const ROUND_TRIP_MICROS = 100;
const DEFAULT_DATABASE = 'postgres';
/** The settings that a server reports to each new client. */
const REPORTED =
  'server_version server_encoding client_encoding DateStyle IntervalStyle TimeZone integer_datetimes standard_conforming_strings in_hot_standby default_transaction_read_only is_superuser'.split(
    ' ',
  );

export interface ServerHost {
  /** How long a statement may wait for one transaction, not counting the seconds that `isDisturbed`. */
  readonly waitSecondsMax: number;
  nowMicros(): number;
  wallMicros(): number;
  /** Calls `call` when the server has worked for this long. */
  work(micros: number, call: () => void): void;
  /** Calls `call` after a second. */
  tick(call: () => void): void;
  /** Whether something that may yet end is delaying the clients. */
  isDisturbed(): boolean;
  note(sql: SentSql): void;
  /** Receives the error after which the server does nothing more. */
  fail(error: Error): void;
}

/** A connection, as its transport sees it. */
export interface AcceptedConnection {
  receive(chunk: Bytes): void;
  end(isServerDead?: boolean): void;
}

/** The time in which others wait for one transaction. */
interface Stall {
  readonly holder: ClientConnection;
  seconds: number;
}

const resultOf = (answers: readonly Answer[]): string | undefined => {
  const error = errorIn(answers);
  // The message may contain values.
  if (error !== undefined) return ['ERROR', error.code, error.constraint ?? error.column].join(' ').trim();
  return answers.some(({ type }) => type === ANSWER.suspended) ? 'some rows' : tagsIn(answers).at(-1);
};

const clientText = ({ peer: { name } }: ClientConnection): string => (name === null ? 'a query of the test' : name);
const sqlText = (sql: SentSql | null | undefined): string => shortSql(withoutValues(sql?.text ?? ''));

export class DatabaseServer {
  /** The number of statements of clients that have waited for the transaction of another. */
  waits = 0;
  private readonly backend: Backend;
  private readonly host: ServerHost;
  private readonly session: Session;
  private readonly parameters: Readonly<Record<string, string>>;
  private readonly processId: number;
  private readonly users: Map<ClientConnection, SessionUser> = new Map();
  /** The connections that have requests, in their order. */
  private readonly queue: Set<ClientConnection> = new Set();
  /** Those of them that wait for an advisory lock. */
  private readonly blocked: Set<ClientConnection> = new Set();
  /** The connection that was served last, and its latest SQL. */
  private last: { readonly connection: ClientConnection; readonly sql: SentSql | null } | null = null;
  /** The connection that cannot give up the session. */
  private holder: ClientConnection | null = null;
  private isHeldByCursor = false;
  private stall: Stall | null = null;
  private state: 'idle' | 'working' | 'stopped' = 'idle';
  private databaseName: string | null = null;
  private count = 0;

  /** `customNames` has the names of the custom settings that are known, and receives further ones. */
  constructor(backend: Backend, host: ServerHost, customNames: Set<string>) {
    const columns = REPORTED.map((name) => `current_setting('${name}')`).join();
    const [values = []] = backend.execute(`SELECT ${columns}, pg_backend_pid()`);
    this.backend = backend;
    this.host = host;
    this.session = new Session(backend, customNames);
    this.parameters = Object.fromEntries(REPORTED.map((name, index) => [name, values[index] as string]));
    this.processId = Number(values.at(-1));
  }

  accept(peer: Peer): AcceptedConnection {
    const connection = new ClientConnection(peer, {
      greet: (_, startup) => this.greet(connection, startup),
      note: (client, text) => this.note({ client, text, atMicros: this.host.nowMicros(), isDue: false, end: null }),
    });
    const after = (change: void): void => {
      if (connection.next !== undefined) this.queue.add(connection);
      this.serve();
      return change;
    };
    return {
      receive: (chunk) => after(connection.receive(chunk)),
      end: (isServerDead) => {
        if (isServerDead === true) this.blocked.delete(connection);
        after(connection.end(isServerDead));
      },
    };
  }

  /** The client that has an open transaction. */
  get transactionClient(): string | null {
    return this.session.isInTransaction ? (this.holder?.peer.name ?? null) : null;
  }

  stop(): void {
    this.state = 'stopped';
  }

  private note(sql: SentSql): SentSql {
    this.host.note(sql);
    return sql;
  }

  /** Every name leads to the one database, so a client that expects two different ones is refused. */
  private greet(connection: ClientConnection, startup: Startup): Buffer | null {
    const { database } = startup;
    if (database !== DEFAULT_DATABASE && (this.databaseName ??= database) !== database)
      return connection.refuse(
        '3D000',
        `database "${database}" does not exist; this server has only one, which is in use as "${this.databaseName}"`,
      );
    const user = new SessionUser(++this.count, startup);
    this.users.set(connection, user);
    this.session.users.add(user);
    return greeting(this.parameters, this.processId);
  }

  private serve(): void {
    try {
      for (const connection of this.queue) this.dropIfEnded(connection);
      while (this.state === 'idle') {
        const next = this.holder ?? [...this.queue].find((connection) => !this.blocked.has(connection));
        if (next?.next === undefined || this.blocked.has(next)) break;
        this.serveOne(next);
      }
      this.noteWaits();
    } catch (error) {
      this.fail(error as Error);
    }
  }

  private fail(error: Error): void {
    this.stop();
    this.host.fail(error);
  }

  /** Forgets a connection that has ended, if nothing of it is left in the session. */
  private dropIfEnded(connection: ClientConnection): void {
    const user = this.users.get(connection);
    if (connection.next?.type !== REQUEST.terminate || (user && this.session.holdsSomethingOf(user))) return;
    if (user) this.session.users.delete(user);
    this.users.delete(connection);
    this.queue.delete(connection);
    connection.drop(1);
    connection.peer.close();
  }

  private serveOne(connection: ClientConnection): void {
    const { session, backend, host } = this;
    const user = this.users.get(connection) as SessionUser;
    backend.clock.set(host.wallMicros());
    this.isHeldByCursor = !session.lend(user);
    if (this.isHeldByCursor) return void (this.holder = this.last?.connection ?? null);
    const { batch } = connection;
    const answers = batch.length === 0 ? this.discard(connection, user) : session.run(batch);
    this.last = { connection, sql: batch.findLast(({ sql }) => sql !== null)?.sql ?? this.last?.sql ?? null };
    this.holder = session.isIdle ? null : connection;
    if (answers === null) return void this.blocked.add(connection);
    // It may have released a lock.
    if (this.holder === null) this.blocked.clear();
    connection.drop(batch.length);
    this.queue.delete(connection);
    if (connection.next !== undefined) this.queue.add(connection);
    if (batch.length === 0) return this.dropIfEnded(connection);
    const deliveries = this.deliveriesOf(connection, answers.flat());
    this.state = 'working';
    host.work(ROUND_TRIP_MICROS + backend.clock.waitedMicros, () => {
      if (this.state === 'stopped') return;
      this.state = 'idle';
      this.noteResults(batch, answers);
      for (const [{ peer }, data] of deliveries) if (data.length > 0) peer.write(data);
      this.serve();
    });
  }

  private discard({ peer }: ClientConnection, user: SessionUser): readonly never[] {
    const atMicros = this.host.nowMicros();
    if (this.session.isInTransaction)
      this.note({ client: peer.name, text: null, atMicros, isDue: true, end: { atMicros, result: 'ROLLBACK' } });
    this.session.discard();
    user.held = null;
    return [];
  }

  private noteResults(batch: readonly ClientMessage[], answers: readonly (readonly Answer[])[]): void {
    for (const [index, { type, sql }] of batch.entries()) {
      const result = resultOf(answers[index] ?? []);
      if (sql === null || (result === undefined && type !== REQUEST.query && type !== REQUEST.execute)) continue;
      sql.isDue = true;
      sql.end ??= { atMicros: this.host.nowMicros(), result: result ?? null };
    }
  }

  /** Returns the data for each connection. A notification goes to those that listen on its channel. */
  private deliveriesOf(sender: ClientConnection, answers: readonly Answer[]): readonly [ClientConnection, Buffer][] {
    const parts = new Map<ClientConnection, Buffer[]>([[sender, []]]);
    for (const answer of answers) {
      const { channel } = answer.type === ANSWER.notification ? readAnswer<NotificationResponseMessage>(answer) : {};
      const listeners =
        channel === undefined ? [] : [...this.users].filter(([, user]) => user.channels.names.has(channel));
      for (const [connection] of listeners.length === 0 ? [[sender]] : listeners)
        (parts.get(connection) ?? parts.set(connection, []).get(connection))?.push(answer.bytes);
    }
    return [...parts].map(([connection, list]) => [connection, Buffer.concat(list)]);
  }

  private get waiters(): readonly ClientConnection[] {
    return [...this.queue].filter(
      (connection) => connection !== this.holder && !this.blocked.has(connection) && connection.batch.length > 0,
    );
  }

  private noteWaits(): void {
    const { holder } = this;
    const waiters = holder === null ? [] : this.waiters;
    if (holder !== null && (this.session.isInTransaction || this.isHeldByCursor))
      for (const { batch, peer } of waiters) {
        const sql = batch.find((request) => request.sql !== null)?.sql;
        if (!sql || sql.waitedFor !== undefined) continue;
        sql.waitedFor = holder.peer.name;
        if (peer.name !== null) this.waits++;
      }
    if (this.stall?.holder === holder && waiters.length > 0) return;
    if (this.stall !== null && this.stall.seconds > 0) this.stall.holder.peer.probe(false);
    this.stall = holder === null || waiters.length === 0 ? null : { holder, seconds: 0 };
    if (this.stall !== null) this.watch(this.stall, 0);
  }

  private watch(stall: Stall, undisturbed: number): void {
    this.host.tick(() => {
      if (this.stall !== stall || this.state === 'stopped') return;
      if (stall.seconds++ === 0) stall.holder.peer.probe(true);
      const isSleeping = this.state === 'working' && this.backend.clock.waitedMicros > 0;
      const seconds = this.host.isDisturbed() || isSleeping ? 0 : undisturbed + 1;
      if (seconds < this.host.waitSecondsMax) return this.watch(stall, seconds);
      this.fail(this.stallError(stall.holder));
    });
  }

  private stallError(holder: ClientConnection): Error {
    const [waiter] = this.waiters as [ClientConnection];
    const sql = waiter.batch.find((request) => request.sql !== null)?.sql;
    const seconds = Math.round((this.host.nowMicros() - (sql?.atMicros ?? 0)) / MICROS_PER_SECOND);
    return new ScenarioError(
      [
        `A statement has waited ${seconds} s for another connection's ${this.isHeldByCursor ? 'cursor WITH HOLD' : 'open transaction'}, so the wait is taken as one that cannot end.`,
        `  Waiting (${clientText(waiter)}): ${sqlText(sql)}`,
        `  The other connection's last statement (${clientText(holder)}): ${sqlText(this.last?.sql)}`,
        'If your code has left it open, as by a missing ROLLBACK after an error, that is a bug on real PostgreSQL too.',
        'If your code awaits the statement meanwhile, as when it queries the pool inside a transaction, real PostgreSQL may run both, but PGlite has one session. Run the statement in the transaction, or after it.',
      ].join('\n'),
    );
  }
}
