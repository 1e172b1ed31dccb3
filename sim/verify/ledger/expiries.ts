/**
 * Tracks when written keys and hash fields expire. A write that has expired is not a loss.
 *
 * The built-in engine is asked for the TTL after each write. For a real server it is derived from the commands.
 * Invariant: if those do not show whether a key still has its TTL, it is assumed to have none.
 * Source: Redis, "EXPIRE": a command that changes a value keeps the timeout, and one that replaces it does not.
 */
import type { Bytes, KeyExpiry, WriteNote } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { type WrittenKey, WrittenKeys, replacedDatabases } from '../../world/client/commands/writtenKeys.ts';
import type { Operation } from '../../world/client/history.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';
import { type ExpiryRequest, expiryRequestOf, isAllowed, requestedTime } from './expiryRequest.ts';

/** One value of a key or hash field, from its creation until it expires or is replaced. */
interface Lifetime {
  /** The expiry time, in simulated microseconds. */
  expiresAt: number;
  /** The value that replaced it, or the key to which it was moved. It has expired when that has. */
  heir: Lifetime | null;
  /** The fields of a hash, without those that were found to have expired. The last of those did at `prunedAt`. */
  fields?: Map<Bytes, Lifetime> | undefined;
  prunedAt?: number;
}

interface KeyLifetime extends Lifetime {
  /** The replication ID of the key's last write, which is at `offset`. */
  id: Bytes;
  offset: number;
  /** `perhapsGone` if a command such as SREM may have removed the last element, which deletes the key and its TTL. */
  state: 'present' | 'perhapsGone' | 'gone';
  /** Set if a command has removed it before its expiry. */
  wasRemoved?: true;
}

/** An executed command. */
interface Execution extends ExpiryRequest {
  readonly view: NodeView;
  readonly note: WriteNote;
  readonly now: number;
  /** The expiry time that it asks for, or Infinity. */
  readonly expiresAt: number;
}

/** A key that a command has written, or one of its fields. */
type Written = readonly [key: Lifetime, field?: Lifetime];

/** The commands that set or remove a TTL, and keep the value. */
const ONLY_TIMING = /^(?:h?p?expire(?:at)?|h?persist|h?getex)$/;
const REPLACING_FIELDS = /^h(?:m?set|setex)$/;
/** The commands that give their destination the TTL of their source. */
const CARRYING = /^(?:rename(?:nx)?|move|copy)$/;
/** The commands that store a result. If its key is also a source, the old value lives on in it, without its TTL. */
const STORING = /store$|^(?:sort|bitop|georadius.*)$/;
/** The commands whose expiry times `goneAfter` knows. */
const AWAITED = /^(?:set|p?setex|p?expire(?:at)?|getex)$/;

/** Converts a time of a server's wall clock to simulated time. Both are in microseconds. */
const simulatedTime = ({ process: { machine } }: NodeView, now: number, wallMicros: number): number =>
  now + machine.clock.virtualDelay(wallMicros - machine.clock.wallMicros(now));

const storedTime = ({ view, now }: Execution, atMs: number | null): number =>
  atMs === null ? Infinity : simulatedTime(view, now, atMs * MICROS_PER_MS);

/** Returns the expiry time of a value that the command has changed, and that had the time `old`. */
const timeAfter = ({ name, options, expiresAt }: Execution, old: number): number => {
  if (!ONLY_TIMING.test(name) && name !== 'increx') return old;
  if (options.includes('persist')) return Infinity;
  return expiresAt < Infinity && isAllowed(options, old, expiresAt) ? expiresAt : old;
};

/** Whether a value has not expired. A hash expires with its last field. */
const isAlive = (life: Lifetime, now: number): boolean => {
  if (now >= life.expiresAt) return false;
  for (const [name, { expiresAt }] of life.fields ?? []) {
    if (now < expiresAt) return true;
    life.fields?.delete(name);
    life.prunedAt = Math.max(life.prunedAt ?? 0, expiresAt);
  }
  return life.fields === undefined;
};

const ownEnd = ({ expiresAt, fields, prunedAt = 0 }: Lifetime): number =>
  Math.min(expiresAt, fields?.values().reduce((last, field) => Math.max(last, field.expiresAt), prunedAt) ?? Infinity);

export class Expiries {
  /** Whether a hash field has been given a TTL. */
  hasTimedFields = false;
  private readonly tree: HistoryTree;
  private readonly finder = new WrittenKeys();
  /** By database and key, the key's latest lifetime in each replication history. */
  private readonly databases: Map<number, Map<Bytes, readonly KeyLifetime[]>> = new Map();
  /** What each operation wrote, or null if one of its commands, such as FLUSHALL, named no key. */
  private readonly written: Map<Operation, Written[] | null> = new Map();
  /** The results of `endOf` since the last write. */
  private readonly ends: Map<Lifetime, number> = new Map();
  /** The first expiry time that was set for each simulated millisecond, whether or not its key still has it. */
  private readonly times: Map<number, number> = new Map();

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  /** Returns when the last key or field that the operation wrote expires, or Infinity if any of them does not. */
  of(operation: Operation): number {
    const ends = this.written.get(operation)?.map(([key, field = key]) => Math.min(this.endOf(key), this.endOf(field)));
    return ends?.reduce((last, end) => Math.max(last, end), 0) ?? Infinity;
  }

  /**
   * If a key was set to expire in the millisecond up to `atMicros`, returns when that key is certainly gone, and
   * otherwise null. Redis keeps a key until its clock has passed the millisecond of the expiry.
   */
  goneAfter(atMicros: number): number | null {
    const ms = Math.floor(atMicros / MICROS_PER_MS);
    const expiresAt = [this.times.get(ms), this.times.get(ms - 1)].find(
      (time) => time !== undefined && time <= atMicros && atMicros < time + MICROS_PER_MS,
    );
    return expiresAt === undefined ? null : expiresAt + MICROS_PER_MS;
  }

  /** Whether the latest value of a key has reached its expiry time, rather than having been removed before it. */
  hasExpired(database: number, key: Bytes, now: number): boolean {
    const life = this.databases.get(database)?.get(key)?.at(-1);
    return life !== undefined && life.wasRemoved !== true && life.expiresAt <= now;
  }

  /** Updates the expiry times for an executed write. `operation` is null for a command from the plan. */
  note(view: NodeView, note: WriteNote, operation: Operation | null, now: number): void {
    if (this.ends.size > 0) this.ends.clear();
    const request = expiryRequestOf(note.argv);
    const { micros = Infinity, isAbsolute = false } = requestedTime(request.options) ?? {};
    const { clock } = view.process.machine;
    const expiresAt = isAbsolute ? simulatedTime(view, now, micros) : now + clock.virtualDelay(micros);
    const ms = Math.floor(expiresAt / MICROS_PER_MS);
    if (Number.isFinite(ms) && AWAITED.test(request.name) && !this.times.has(ms)) this.times.set(ms, expiresAt);
    const execution = { ...request, view, note, now, expiresAt };
    const written = this.finder.of(note.argv, note.database).flatMap((key) => this.write(key, execution));
    if (written.length === 0) this.replaceDatabases(execution);
    if (operation === null) return;
    const known = this.written.get(operation);
    if (known === undefined || written.length === 0) this.written.set(operation, written.length === 0 ? null : written);
    else for (const one of written) known?.push(one);
  }

  /** Returns when a value, or the first of its heirs, expires. */
  private endOf(first: Lifetime): number {
    const line: Lifetime[] = [];
    let life: Lifetime | null = first;
    for (; life !== null && !this.ends.has(life); life = life.heir) line.push(life);
    let end = (life && this.ends.get(life)) ?? Infinity;
    for (const one of line.toReversed()) this.ends.set(one, (end = Math.min(end, ownEnd(one))));
    return end;
  }

  private keysIn(database: number): Map<Bytes, readonly KeyLifetime[]> {
    if (!this.databases.has(database)) this.databases.set(database, new Map());
    return this.databases.get(database) as Map<Bytes, readonly KeyLifetime[]>;
  }

  /** Returns the latest lifetime of a key in the replication history of a write. */
  private find(database: number, key: Bytes, { id, offset }: WriteNote): KeyLifetime | undefined {
    const lives = this.keysIn(database).get(key);
    return lives?.findLast((life) => this.tree.contains(id, offset, life.id, life.offset));
  }

  private write(target: WrittenKey, execution: Execution): readonly Written[] {
    const { database, key, how } = target;
    const { view, note, now, name, options, fields } = execution;
    const { server } = view.process;
    // The note comes after the whole transaction or script, whose later commands may have removed the key.
    const stored = server?.expiryOf?.(database, key);
    const last = this.find(database, key, note);
    const isLive = last !== undefined && last.state !== 'gone' && isAlive(last, now);
    const replaces = how === 'replaces' && !options.includes('keepttl');
    // A real server also reports an EXPIRE of a key that does not exist.
    const creates = how === 'replaces' || (how === 'changes' && (stored !== undefined || !ONLY_TIMING.test(name)));
    const isNew = last === undefined || replaces || (!isLive && creates);
    if (isLive && STORING.test(name) && note.argv.indexOf(key) < note.argv.lastIndexOf(key)) last.expiresAt = Infinity;
    const life = isNew ? this.begin(target, last, stored, execution) : last;
    Object.assign(life, { id: note.id, offset: note.offset });
    if (how === 'deletes') life.state = 'gone';
    if (how === 'deletes' && isLive) life.wasRemoved = true;
    if (how === 'deletes' || (!isNew && !isLive)) return [[life]];
    if (stored !== undefined) life.expiresAt = storedTime(execution, stored.atMs);
    else {
      if (creates && life.state === 'perhapsGone') life.expiresAt = Infinity;
      if (fields.length === 0) life.expiresAt = timeAfter(execution, life.expiresAt);
    }
    if (stored !== undefined || creates) life.state = 'present';
    else if (how === 'shrinks' || isNew) life.state = server?.expiryOf === undefined ? 'perhapsGone' : 'gone';
    return fields.length === 0 ? [[life]] : this.writeFields(life, how === 'shrinks', stored, execution);
  }

  /** Starts a lifetime of a key, which replaces `last`. */
  private begin(
    { database, key, how }: WrittenKey,
    last: KeyLifetime | undefined,
    stored: KeyExpiry | undefined,
    execution: Execution,
  ): KeyLifetime {
    const { name, note } = execution;
    const expiresAt = how === 'replaces' ? execution.expiresAt : Infinity;
    const life: KeyLifetime = { expiresAt, heir: null, id: note.id, offset: note.offset, state: 'present' };
    const isCarried = how === 'replaces' && CARRYING.test(name);
    const source = isCarried ? this.find(note.database, note.argv[1] as Bytes, note) : undefined;
    if (source !== undefined) {
      life.expiresAt = source.expiresAt;
      life.fields = name === 'copy' && source.fields ? copyOf(source.fields) : source.fields;
      if (name !== 'copy') Object.assign(source, { expiresAt: Infinity, fields: undefined, heir: life });
    }
    const hash = stored?.hash ?? null;
    if (life.fields === undefined && hash !== null && how !== 'deletes') {
      const lifeOf = (field: Bytes): Lifetime => ({
        expiresAt: storedTime(execution, hash.expiryOf(field)),
        heir: null,
      });
      life.fields = new Map(hash.fields().map((field) => [field, lifeOf(field)]));
    }
    if (last !== undefined) last.heir ??= life;
    const keys = this.keysIn(database);
    keys.set(key, [...(keys.get(key) ?? []).filter((other) => other !== last), life]);
    return life;
  }

  private writeFields(
    life: KeyLifetime,
    deletes: boolean,
    stored: KeyExpiry | undefined,
    execution: Execution,
  ): readonly Written[] {
    const { name, options, fields: names, now } = execution;
    const fields = (life.fields ??= new Map<Bytes, Lifetime>());
    const hash = stored?.hash ?? null;
    const replaces = REPLACING_FIELDS.test(name) && !options.includes('keepttl');
    const written = names.flatMap((field): Written[] => {
      const last = fields.get(field);
      // A real server also reports the fields that did not exist.
      if (last === undefined && ONLY_TIMING.test(name) && hash === null) return [];
      const continues = last !== undefined && !replaces && (deletes || now < last.expiresAt);
      const own = continues ? last : { expiresAt: replaces ? execution.expiresAt : Infinity, heir: null };
      if (last !== undefined && !continues) last.heir = own;
      if (deletes) fields.delete(field);
      else {
        const isStored = hash !== null && hash.has(field);
        own.expiresAt = isStored ? storedTime(execution, hash.expiryOf(field)) : timeAfter(execution, own.expiresAt);
        fields.set(field, own);
        this.hasTimedFields ||= own.expiresAt < Infinity;
      }
      return [[life, own]];
    });
    // The hash was emptied, or its fields are unknown. Either way they do not show that it has expired.
    if (fields.size === 0 || (deletes && life.state === 'gone')) life.fields = undefined;
    return written.length === 0 ? [[life]] : written;
  }

  /** Forgets the keys of flushed databases, and exchanges those of SWAPDB. */
  private replaceDatabases({ note: { argv, database, id, offset } }: Execution): void {
    const replaced = replacedDatabases(argv, database);
    if (replaced === 'all') return this.databases.clear();
    const [first, second] = replaced ?? [];
    if (first === undefined) return;
    if (second === undefined) return void this.databases.delete(first);
    const [one, other] = [this.keysIn(first), this.keysIn(second)];
    this.databases.set(first, other).set(second, one);
    // A history without the SWAPDB must not find a lifetime in its new database.
    for (const life of [...one.values(), ...other.values()].flat())
      if (this.tree.contains(id, offset, life.id, life.offset)) Object.assign(life, { id, offset });
  }
}

const copyOf = (fields: ReadonlyMap<Bytes, Lifetime>): Map<Bytes, Lifetime> =>
  new Map(fields.entries().map(([name, { expiresAt }]) => [name, { expiresAt, heir: null }]));
