/**
 * When the keys of writes expire, by the commands that were executed. A key that has expired cannot be lost.
 *
 * Always holds: if the commands leave it open whether a key still has its time to live, it has none.
 * Source: Redis, "EXPIRE": a command that changes a value keeps the timeout, and one that replaces it does not.
 */
import type { Bytes, WriteNote } from '../../../engine/index.ts';
import { MICROS_PER_MS, MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Operation } from '../../client/history.ts';
import type { HistoryTree } from '../views/historyTree.ts';
import type { NodeView } from '../views/nodeView.ts';

/** One existence of a key. */
interface Life {
  /** In simulated microseconds. */
  expiresAt: number;
  /** The place of its last write. */
  id: Bytes;
  offset: number;
  /** A removal may have left the key empty, and so deleted it with its time to live. */
  mayBeGone: boolean;
}

/** Commands on one key. A real server's are seen as clients sent them, and the engine's as they are replicated. */
const REPLACING = /^(?:set|p?setex|setnx|getset)$/;
const TIMING = /^(?:p?expire(?:at)?|getex)$/;
const ADDING =
  /^(?:[hz]?incr(?:by.*)?|decr.*|append|set(?:range|bit)|hm?set(?:nx)?|[lr]pushx?|l(?:set|insert)|\w+add)$/;
const REMOVING = /^(?:del|unlink|[hx]del|getdel|[lrs]pop|zpop...|[lsz]rem.*|[lx]trim)$/;

/** The option of SET that has the same meaning as the command's second argument. */
const UNITS: ReadonlyMap<string, string> = new Map([
  ['setex', 'ex'],
  ['psetex', 'px'],
  ['expire', 'ex'],
  ['pexpire', 'px'],
  ['expireat', 'exat'],
  ['pexpireat', 'pxat'],
]);

/** In lower case. */
const optionsOf = (name: string, argv: readonly string[]): readonly string[] => {
  const unit = UNITS.get(name);
  const rest = argv.slice(name === 'set' ? 3 : 2, name === 'set' || TIMING.test(name) ? undefined : 3);
  if (unit === undefined && name !== 'set' && name !== 'getex') return [];
  return [...(unit === undefined ? [] : [unit]), ...rest.map((word) => word.toLowerCase())];
};

/** Infinity: the options set no time. */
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
  /** By database and key: its latest life in each history. */
  private readonly keys: Map<string, readonly Life[]> = new Map();
  /** Null: it has written something whose end is not known. */
  private readonly written: Map<Operation, Life[] | null> = new Map();

  constructor(tree: HistoryTree) {
    this.tree = tree;
  }

  /** When the last of the keys that it wrote expires; Infinity if one does not. */
  of(operation: Operation): number {
    return this.written.get(operation)?.reduce((last, { expiresAt }) => Math.max(last, expiresAt), 0) ?? Infinity;
  }

  /** `operation`: null for a command of the plan. */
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
  ): Life {
    const lives = this.keys.get(key) ?? [];
    const last = lives.findLast((one) => this.tree.contains(id, offset, one.id, one.offset));
    const replaces = REPLACING.test(name) && !options.includes('keepttl');
    const removes = REMOVING.test(name);
    // A replaced value would have expired at its own time. If it had none, it ends with its successor.
    const continues = last !== undefined && (replaces ? last.expiresAt === Infinity : removes || now < last.expiresAt);
    const life = continues ? last : { expiresAt: Infinity, id, offset, mayBeGone: false };
    if (!continues) this.keys.set(key, [...lives.filter((one) => one !== last), life]);
    if (TIMING.test(name)) {
      if (isAllowed(options, life.expiresAt, expiresAt)) life.expiresAt = expiresAt;
    } else {
      if (replaces || (life.mayBeGone && !removes)) life.expiresAt = expiresAt;
      life.mayBeGone = removes;
    }
    return Object.assign(life, { id, offset });
  }

  /** Any other command may have removed the time to live of the keys that it names. */
  private forget(name: string, { database, argv }: WriteNote, now: number): void {
    if (/^(?:flush|swapdb)/.test(name)) this.keys.clear();
    for (const word of argv.slice(1))
      for (const life of this.keys.get(`${database} ${word}`) ?? [])
        if (now < life.expiresAt) life.expiresAt = Infinity;
  }
}

/** Whether the conditions of EXPIRE are met. */
const isAllowed = (options: readonly string[], old: number, wanted: number): boolean =>
  !options.includes(old === Infinity ? 'xx' : 'nx') && !options.includes(wanted > old ? 'lt' : 'gt');
