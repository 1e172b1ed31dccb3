/**
 * Tracks when written keys expire, from the executed commands. A write to a key that has expired is not a loss.
 *
 * Invariant: if the commands do not show whether a key still has its TTL, it is assumed to have none.
 * Source: Redis, "EXPIRE": a command that changes a value keeps the timeout, and one that replaces it does not.
 */
import type { Bytes, WriteNote } from '../../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Operation } from '../../world/client/history.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';

/** One lifetime of a key, from its creation until it expires or is replaced. */
interface KeyLifetime {
  /** The expiry time, in simulated microseconds. */
  expiresAt: number;
  /** The replication ID of the key's last write, which is at `offset`. */
  id: Bytes;
  offset: number;
  /** Whether a command such as SREM may have removed the key's last element, which deletes the key and its TTL. */
  mayBeGone: boolean;
}

/**
 * Write commands, grouped by their effect on a TTL. Real servers report a command as the client sent it, and the
 * built-in engine reports it as it is replicated, so both forms are listed.
 */
const REPLACING = /^(?:set|p?setex|setnx|getset)$/;
const TIMING = /^(?:p?expire(?:at)?|getex)$/;
const ADDING =
  /^(?:[hz]?incr(?:by.*)?|decr.*|append|set(?:range|bit)|hm?set(?:nx)?|[lr]pushx?|l(?:set|insert)|\w+add)$/;
const REMOVING = /^(?:del|unlink|[hx]del|getdel|[lrs]pop|zpop...|[lsz]rem.*|[lx]trim)$/;

/** Maps each command that sets a TTL to the SET option with the same time unit, such as PEXPIRE to PX. */
const UNITS: ReadonlyMap<string, string> = new Map([
  ['setex', 'ex'],
  ['psetex', 'px'],
  ['expire', 'ex'],
  ['pexpire', 'px'],
  ['expireat', 'exat'],
  ['pexpireat', 'pxat'],
]);

/** Returns a command's expiry options in lower case, in the form that SET uses. */
const optionsOf = (name: string, argv: readonly string[]): readonly string[] => {
  const unit = UNITS.get(name);
  const rest = argv.slice(name === 'set' ? 3 : 2, name === 'set' || TIMING.test(name) ? undefined : 3);
  if (unit === undefined && name !== 'set' && name !== 'getex') return [];
  return [...(unit === undefined ? [] : [unit]), ...rest.map((word) => word.toLowerCase())];
};

/** Returns the simulated time at which the options make a key expire, or Infinity if they set no TTL. */
const expiryOf = (options: readonly string[], { process }: NodeView, now: number): number => {
  const index = options.findIndex((word) => /^[ep]x(?:at)?$/.test(word));
  const unit = options[index];
  if (unit === undefined) return Infinity;
  const { clock } = process.machine;
  const given = Number(options[index + 1]) * MICROS_PER_MS * (unit.startsWith('e') ? MS_PER_SECOND : 1);
  return now + clock.virtualDelay(unit.endsWith('at') ? given - clock.wallMicros(now) : given);
};

export class Expiries {
  private readonly tree: HistoryTree;
  /** The latest lifetime of each key in each replication history, keyed by database and key. */
  private readonly keys: Map<string, readonly KeyLifetime[]> = new Map();
  /** The key lifetimes that each operation wrote to, or null if it used a command with an unknown effect on expiry. */
  private readonly written: Map<Operation, KeyLifetime[] | null> = new Map();
  /** The first expiry time that was set for each simulated millisecond, whether or not its key still has it. */
  private readonly times: Map<number, number> = new Map();

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  /** Returns when the last key that the operation wrote expires, or Infinity if any of them does not. */
  of(operation: Operation): number {
    return this.written.get(operation)?.reduce((last, { expiresAt }) => Math.max(last, expiresAt), 0) ?? Infinity;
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

  /** Updates the expiry times for an executed write. `operation` is null for a command from the plan. */
  note(view: NodeView, note: WriteNote, operation: Operation | null, now: number): void {
    const name = note.argv[0]?.toLowerCase() ?? '';
    const isKnown = [REPLACING, TIMING, ADDING, REMOVING].some((names) => names.test(name));
    if (!isKnown) {
      this.forget(name, note, now);
      if (operation !== null) this.written.set(operation, null);
      return;
    }
    const keys = note.argv.slice(1, name === 'del' || name === 'unlink' ? undefined : 2);
    const options = optionsOf(name, note.argv);
    const expiresAt = expiryOf(options, view, now);
    const ms = Math.floor(expiresAt / MICROS_PER_MS);
    if (Number.isFinite(ms) && !this.times.has(ms)) this.times.set(ms, expiresAt);
    for (const key of keys) {
      const life = this.write(`${note.database} ${key}`, note, { name, options, expiresAt }, now);
      if (operation === null) continue;
      if (this.written.has(operation)) this.written.get(operation)?.push(life);
      else this.written.set(operation, [life]);
    }
  }

  private write(
    key: string,
    { id, offset }: WriteNote,
    { name, options, expiresAt }: { name: string; options: readonly string[]; expiresAt: number },
    now: number,
  ): KeyLifetime {
    const lives = this.keys.get(key) ?? [];
    const last = lives.findLast((candidate) => this.tree.contains(id, offset, candidate.id, candidate.offset));
    const replaces = REPLACING.test(name) && !options.includes('keepttl');
    const removes = REMOVING.test(name);
    // Overwriting a value that has a TTL starts a new lifetime. Overwriting a value without a TTL continues the old
    // lifetime, so the earlier writes count as expired when the new value expires.
    const continues = last !== undefined && (replaces ? last.expiresAt === Infinity : removes || now < last.expiresAt);
    const life = continues ? last : { expiresAt: Infinity, id, offset, mayBeGone: false };
    if (!continues) this.keys.set(key, [...lives.filter((candidate) => candidate !== last), life]);
    if (TIMING.test(name)) {
      if (isAllowed(options, life.expiresAt, expiresAt)) life.expiresAt = expiresAt;
    } else {
      if (replaces || (life.mayBeGone && !removes)) life.expiresAt = expiresAt;
      life.mayBeGone = removes;
    }
    return Object.assign(life, { id, offset });
  }

  /** Handles an unrecognised command by assuming that it removed the TTL of every key that it names. */
  private forget(name: string, { database, argv }: WriteNote, now: number): void {
    if (/^(?:flush|swapdb)/.test(name)) this.keys.clear();
    for (const word of argv.slice(1))
      for (const life of this.keys.get(`${database} ${word}`) ?? [])
        if (now < life.expiresAt) life.expiresAt = Infinity;
  }
}

/** Whether EXPIRE's options NX, XX, GT and LT allow changing the expiry time from `old` to `wanted`. */
const isAllowed = (options: readonly string[], old: number, wanted: number): boolean =>
  !options.includes(old === Infinity ? 'xx' : 'nx') && !options.includes(wanted > old ? 'lt' : 'gt');
