/**
 * Lends PGlite's one session to one connection after the other.
 *
 * Invariant: the session changes its owner only between transactions. It then loses the settings, role, prepared
 * statements, temporary objects and advisory locks of the old owner, and gets those of the new.
 */
import { serialize } from 'pg-protocol';
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { Backend } from './backend.ts';
import { Channels } from './channels.ts';
import { ECHO, type ClientMessage, type Startup } from './clientConnection.ts';
import { PreparedStatements } from './preparedStatements.ts';
import { LOCK_TAKEN } from './sessionSql.ts';
import { nameOf, quoteName, quoteString, statementsIn } from './sqlText.ts';
import { ANSWER, type Answer, HEADER_BYTES, REQUEST, errorIn, tagsIn } from './wire.ts';

const SUPERUSER = 'postgres';
const RESET = `SET SESSION AUTHORIZATION ${SUPERUSER}; RESET ROLE; RESET ALL; DEALLOCATE ALL; UNLISTEN *`;
/** The tags after which the session may lack what it was given on entering. */
const RESETTING_TAG = /^(?:RESET|DISCARD ALL|UNLISTEN)$/;
const PREPARE = /^prepare\s*("(?:[^"]|"")+"|[^\s(]+)/i;
/** PGlite stops if a `COPY` runs out of input. Outside one, this message is ignored. */
const NO_COPY = serialize.copyFail('Faultline supports COPY FROM STDIN only as a simple query of its own');
const SETS = /\bset\b|set_config/i;
const CUSTOM_NAME = /(?:\bset\s+(?:session\s+|local\s+)?|set_config\s*\(\s*'+)([\w"]{1,64}(?:\.[\w"]{1,64}){1,4})/gi;
const DOTTED_NAME = /(?<!\w)(\w{1,64}(?:\.\w{1,64}){1,4})/g;
const CUSTOM_NAMES_MAX = 1000;

/** The result of `faultline_state`. */
interface HeldState {
  readonly user: string;
  readonly role: string;
  readonly settings: readonly (readonly [name: string, value: string])[];
  /** A statement of `PREPARE` has the whole text that contained it. */
  readonly prepared: readonly (readonly [name: string, text: string | null])[];
  readonly channels: readonly string[];
  readonly hasCursors: boolean;
  readonly hasLocks: boolean;
  readonly hasObjects: boolean;
}

/** What the session is for one connection. */
export class SessionUser {
  readonly id: number;
  readonly startup: Startup;
  readonly prepared: PreparedStatements = new PreparedStatements();
  readonly channels: Channels = new Channels();
  /** What it held when it last left the session. */
  held: HeldState | null = null;
  /** Whether another connection has had the session since this one first did. */
  wasInterrupted = false;

  constructor(id: number, startup: Startup) {
    this.id = id;
    this.startup = startup;
  }
}

const listenTo = (channel: string): string => `LISTEN ${quoteName(channel)}`;
const textArray = (texts: Iterable<string>): string => `ARRAY[${[...texts].map(quoteString).join()}]::text[]`;

export class Session {
  /** The connections that are open. */
  readonly users: Set<SessionUser> = new Set();
  owner: SessionUser | null = null;
  /** Whether the owner has begun a transaction with SQL. */
  isInTransaction = false;
  /** Whether the owner has sent messages of the extended protocol, and no `Sync` yet. */
  private isInRoundTrip = false;
  /** Whether the transaction, also an implicit one, has completed a statement. */
  private hasProgress = false;
  private hasFailed = false;
  private isStale = false;
  /** Whether the owner may have stopped listening on the channels of others. */
  private hasUnlistened = false;
  private lastOwner: SessionUser | null = null;
  private foreignChannels: ReadonlySet<string> = new Set();
  private readonly backend: Backend;
  /** The names such as `app.tenant` that SQL has mentioned as settings. PostgreSQL lists those nowhere. */
  private readonly customNames: Set<string>;

  constructor(backend: Backend, customNames: Set<string>) {
    this.backend = backend;
    this.customNames = customNames;
  }

  get isIdle(): boolean {
    return !this.isInTransaction && !this.isInRoundTrip;
  }

  /** Gives the session to `user`. Returns false if its owner cannot leave, because of a cursor `WITH HOLD`. */
  lend(user: SessionUser): boolean {
    if (this.owner === user && !(this.isStale && this.isIdle)) return true;
    if (!this.leave()) return this.owner === user;
    this.enter(user);
    return true;
  }

  /** Whether the end of a connection needs the session. */
  holdsSomethingOf(user: SessionUser): boolean {
    return this.owner === user || user.held?.hasLocks === true || user.held?.hasObjects === true;
  }

  /** Ends the owner's connection. */
  discard(): void {
    this.rollBack();
    this.backend.execute(`${RESET}; CLOSE ALL`);
    this.backend.execute('SELECT pg_advisory_unlock_all(); DISCARD TEMP');
    this.owner = null;
  }

  /**
   * Executes the owner's requests, and returns the answers to each. Returns null if they must wait for an advisory lock;
   * they have then had no effect.
   */
  run(requests: readonly ClientMessage[]): readonly (readonly Answer[])[] | null {
    const { prepared } = this.owner as SessionUser;
    const [created, all] = [[] as string[], [] as (readonly Answer[])[]];
    let isRepeatable = !this.hasProgress;
    for (const request of requests) {
      const answers = this.answer(request);
      const [name, error] = [prepared.note(request, answers), errorIn(answers)];
      if (name !== null) created.push(name);
      isRepeatable &&= tagsIn(answers).length === 0;
      if (error?.code === LOCK_TAKEN) return this.undo(created, isRepeatable && requests.some(isStart));
      if (
        /^(?:currval_oid|lastval)$/.test(error?.routine ?? '') &&
        error?.code === '55000' &&
        this.owner?.wasInterrupted
      )
        throw new ScenarioError(
          'PGlite has one session, so currval() and lastval() lose their values when another connection runs a statement; use RETURNING, or call them in the transaction that has drawn the value',
        );
      this.note(request, answers);
      all.push(answers);
    }
    return all;
  }

  private answer(request: ClientMessage): readonly Answer[] {
    const { backend } = this;
    const { type, bytes, sql } = request;
    if (type === ECHO) return [{ type, bytes }];
    const failure = this.owner?.prepared.provide(request, (message) => backend.send(message)) ?? null;
    if (failure !== null) return type === REQUEST.query ? [...failure, ...backend.send(serialize.sync())] : failure;
    if (!/stdin/i.test(sql?.text ?? '')) return backend.send(bytes);
    return backend.send(Buffer.concat([bytes, NO_COPY])).filter((answer) => answer.type !== ANSWER.copyIn);
  }

  private note({ type, bytes, sql }: ClientMessage, answers: readonly Answer[]): void {
    if (type === ECHO) return;
    const { prepared, channels } = this.owner as SessionUser;
    const [text, tags] = [sql?.text ?? '', tagsIn(answers)];
    if (type !== REQUEST.execute && SETS.test(text)) this.noteCustomNames(text, type === REQUEST.bind ? bytes : null);
    if (tags.includes('DEALLOCATE ALL') || tags.includes('DISCARD ALL')) prepared.forgetNamed();
    channels.note(text, tags);
    this.hasUnlistened ||= tags.includes('UNLISTEN');
    this.isStale ||= tags.some((tag) => RESETTING_TAG.test(tag) || (tag === 'SET' && /\bdefault\b/i.test(text)));
    this.hasProgress ||= tags.length > 0 || answers.some((answer) => answer.type === ANSWER.suspended);
    this.hasFailed ||= answers.some((answer) => answer.type === ANSWER.error);
    const ready = answers.findLast((answer) => answer.type === ANSWER.ready);
    // Outside a COPY, its messages are ignored.
    const isIgnored =
      type === REQUEST.flush || type === REQUEST.copyData || type === REQUEST.copyDone || type === REQUEST.copyFail;
    if (ready === undefined) return void (this.isInRoundTrip ||= !isIgnored);
    [this.isInRoundTrip, this.isInTransaction] = [false, ready.bytes.toString('latin1', HEADER_BYTES) !== 'I'];
    if (!this.isInTransaction) channels.settle(!this.hasFailed);
    else if (this.hasUnlistened && ready.bytes.toString('latin1', HEADER_BYTES) === 'T') this.listenForOthers();
    [this.hasProgress, this.hasFailed] = [this.isInTransaction, false];
  }

  /** The transaction may still notify them. */
  private listenForOthers(): void {
    this.hasUnlistened = false;
    if (this.foreignChannels.size === 0) return;
    this.backend.execute([...this.foreignChannels].map(listenTo).join(';'));
    this.owner?.prepared.loseUnnamed();
  }

  private noteCustomNames(text: string, bind: Buffer | null): void {
    const given = bind !== null && /set_config\s*\(\s*\$/i.test(text) ? bind.toString('latin1') : '';
    for (const [, name = ''] of [...text.matchAll(CUSTOM_NAME), ...given.matchAll(DOTTED_NAME)])
      if (this.customNames.size < CUSTOM_NAMES_MAX) this.customNames.add(name.replaceAll('"', '').toLowerCase());
  }

  private undo(created: readonly string[], isRepeatable: boolean): null {
    if (!isRepeatable)
      throw new ScenarioError(
        'A transaction waits for an advisory lock that another connection holds. PGlite has one session, so this wait cannot end. Take the lock before the transaction, or use pg_advisory_xact_lock() on both sides',
      );
    this.rollBack();
    for (const name of created) {
      this.owner?.prepared.forget(name);
      this.backend.send(Buffer.concat([serialize.close({ type: 'S', name }), serialize.sync()]));
    }
    this.owner?.prepared.loseUnnamed();
    return null;
  }

  /** A `Sync` would commit an implicit transaction, and after an error only a `Sync` is read. */
  private rollBack(): void {
    const rollback = serialize.query('ROLLBACK');
    for (const message of [rollback, serialize.sync(), rollback]) this.backend.send(message);
    this.owner?.channels.settle(false);
    [this.isInTransaction, this.isInRoundTrip, this.hasProgress, this.hasFailed] = [false, false, false, false];
  }

  private leave(): boolean {
    const { owner, backend } = this;
    if (owner === null) return true;
    const [[json = ''] = []] = backend.execute(`SELECT pg_catalog.faultline_state(${textArray(this.customNames)})`);
    const held = JSON.parse(json) as HeldState;
    if (held.hasCursors) {
      owner.prepared.loseUnnamed();
      return false;
    }
    owner.held = held;
    owner.prepared.leave(new Set(held.prepared.map(([name]) => name)));
    owner.channels.correct(held.channels, this.foreignChannels);
    backend.execute(RESET);
    if (held.hasLocks) backend.execute(`SELECT faultline_park_locks(${owner.id})`);
    if (held.hasObjects) backend.execute(`SELECT faultline_park_objects(${owner.id})`);
    this.owner = null;
    return true;
  }

  private enter(user: SessionUser): void {
    const { id, startup, held } = user;
    const channelsOf = ({ channels }: SessionUser): readonly string[] => [...channels.names];
    this.foreignChannels = new Set([...this.users].filter((other) => other !== user).flatMap(channelsOf));
    const settings = [
      ...startup.settings,
      ...(held?.settings.map((pair) => pair.join('=')) ?? []),
      ...(held === null || held.user === SUPERUSER ? [] : [`session_authorization=${held.user}`]),
      ...(held === null || held.role === 'none' ? [] : [`role=${held.role}`]),
    ];
    const statements = [
      ...(this.lastOwner === user ? [] : ['DISCARD SEQUENCES']),
      ...(held?.hasLocks ? [`SELECT faultline_resume_locks(${id})`] : []),
      ...(held?.hasObjects ? [`SELECT faultline_resume_objects(${id})`] : []),
      ...[...this.foreignChannels, ...channelsOf(user)].map(listenTo),
      `SELECT faultline_log_in(${quoteString(startup.user)}, ${textArray(settings)})`,
    ];
    this.backend.execute(statements.join(';'));
    for (const [name, text] of held?.prepared ?? []) {
      const statement = statementsIn(text ?? '').findLast((one) => nameOf(PREPARE.exec(one)?.[1] ?? '') === name);
      // It fails if its table has been dropped, and then so does its use.
      if (statement !== undefined) this.backend.send(serialize.query(statement));
    }
    if (this.lastOwner !== null && this.lastOwner !== user) this.lastOwner.wasInterrupted = true;
    [this.owner, this.lastOwner, this.isStale, this.hasUnlistened] = [user, user, false, false];
  }
}

const isStart = ({ type }: ClientMessage): boolean => type === REQUEST.query || type === REQUEST.bind;
