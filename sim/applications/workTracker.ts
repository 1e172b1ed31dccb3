/**
 * Counts one application's successes and failures separately for each group of similar commands (a `WorkRecord`), so
 * that successes in one group do not hide failures in another. It groups by command name, by key pattern, and by the
 * user's `--progress` patterns.
 */
import { type Bytes, ErrorReply, type Reply, keySlot } from '../../engine/index.ts';
import { MICROS_PER_MS } from '../../engine/core/units.ts';
import type { Operation } from '../world/client/history.ts';
import { mayBlock, unifiedName } from '../world/client/commands/appCommands.ts';
import type { AppConnectionTraffic } from './appConnection.ts';
import type { SentCommand } from './appTraffic.ts';
import { itemsOf, nameOf } from './observedCommand.ts';
import { AppRequestFailures } from './appRequestFailures.ts';
import {
  type CommandPattern,
  KeyFinder,
  matchedKey,
  patternLike,
  patternOf,
} from '../world/client/commands/commandPattern.ts';
import { WorkRecord, getOrCreateWork } from './workRecord.ts';

/** The maximum number of key patterns tracked. Commands with further patterns are counted only by name. */
const SHAPES_MAX = 1000;
const KEYS_MAX = 32;

/**
 * The successes and failures of an operation that the user has declared as the application's progress: either the
 * commands that match one `--progress` pattern, or a named operation whose results an external client reports.
 */
export class DeclaredWork extends WorkRecord {
  /**
   * Whether the operation has occurred at all: the application has sent a command that matches the `--progress`
   * pattern, or has reported a success, failure or end of the operation to the run.
   */
  isMatched = false;
  /**
   * True if an external client reports each success and failure of this operation to the run. False if they are
   * inferred from the replies to commands that match a `--progress` pattern. `finishedMs` is when the client reported
   * that it will make no further attempts, or null if it has not, or has resumed since.
   */
  isReported = false;
  finishedMs: number | null = null;
  /** The connection and hash slot of each successful command. */
  readonly carriers: { readonly connection: AppConnectionTraffic; readonly slot: number }[] = [];
  readonly operations: Operation[] = [];
  readonly failures: AppRequestFailures = new AppRequestFailures();
}

/** The successes of the commands that share a name and key pattern. `keys` holds the keys of the first such command. */
export interface KeyShapeWork extends WorkRecord {
  readonly name: string;
  readonly keys: readonly Bytes[];
  /** The hash slot of each successful command. */
  readonly slots: number[];
}

export class WorkTracker {
  readonly byName: Map<string, WorkRecord> = new Map();
  readonly declared: Map<DeclaredWork, CommandPattern>;
  private readonly byShape: Map<string, KeyShapeWork> = new Map();
  private readonly now: () => number;
  private readonly keys: KeyFinder = new KeyFinder();

  constructor(patterns: readonly string[], now: () => number) {
    this.declared = new Map(patterns.map((text) => [new DeclaredWork(text), patternOf(text)]));
    this.now = now;
  }

  /** The application's successful commands, grouped by the pattern of their first key, most frequent first. */
  get shapes(): readonly KeyShapeWork[] {
    return [...this.byShape.values()].sort((left, right) => right.successes.length - left.successes.length);
  }

  /** Those of `shapes` that a `--progress` pattern matches. */
  get declaredShapes(): readonly KeyShapeWork[] {
    const patterns = [...this.declared.values()];
    return this.shapes.filter(({ name, keys }) => patterns.some((one) => matchedKey(one, name, keys) !== undefined));
  }

  /**
   * Returns a `--progress` pattern that matches this group of commands and no other, or undefined if there is none. For
   * example, a queue's producer and worker scripts share most keys, but must not count as each other's progress.
   */
  patternFor(work: WorkRecord): string | undefined {
    const all = [...this.byShape.values()];
    const own = all.find((candidate) => candidate === work);
    if (own === undefined) return work.title.startsWith('EVAL') ? undefined : work.title;
    const patterns = own.keys.length === 0 ? [own.title] : own.keys.map((key) => patternLike(own.name, key));
    return patterns.find((text) => {
      const pattern = patternOf(text);
      return all.every((other) => other === own || matchedKey(pattern, other.name, other.keys) === undefined);
    });
  }

  sent({ argv }: SentCommand): void {
    for (const [work] of this.matches(argv)) work.isMatched = true;
  }

  subscribed(channel: Bytes): void {
    for (const [work, pattern] of this.declared)
      work.isMatched ||= matchedKey(pattern, 'subscribe', [channel]) !== undefined;
  }

  /** Records a received Pub/Sub message as a success of `SUBSCRIBE`. */
  delivered(channel: Bytes, connection: AppConnectionTraffic): void {
    this.succeeded(['subscribe' as Bytes, channel], connection, null, null);
  }

  /** Records a non-error reply as a success. The commands of an aborted transaction do not count as successes. */
  answered(sent: SentCommand, reply: Reply): void {
    const { argv, connection, operation, hash, transaction } = sent;
    const nowMs = this.now() / MICROS_PER_MS;
    this.named(sent).successes.push(nowMs);
    if (hash !== null) this.script(hash).successes.push(nowMs);
    if (transaction === 'queued' || sent.name !== 'exec') return this.succeeded(argv, connection, operation, hash);
    for (const [index, result] of itemsOf(reply).entries()) {
      const queued = transaction[index];
      if (queued !== undefined && !(result instanceof ErrorReply))
        this.succeeded(queued.argv, connection, operation, queued.hash);
    }
    if (reply !== null) this.succeeded(argv, connection, operation, null);
  }

  /**
   * Records a failure, lasting from `sinceMicros` until now, for a command that was rejected, got no reply, or got a
   * late reply.
   */
  failed(sent: SentCommand, sinceMicros: number, error: string | null): void {
    const [fromMs, nowMs] = [sinceMicros / MICROS_PER_MS, this.now() / MICROS_PER_MS];
    this.named(sent).failed(fromMs, nowMs);
    for (const work of this.declaredIn(sent)) {
      work.failed(fromMs, nowMs);
      work.failures.add(sinceMicros, sent, sent.connection.server, error);
    }
  }

  /** Records a failure for a script that has got NOSCRIPT since `sinceMicros` without its source being sent. */
  lacked(hash: string, sinceMicros: number): void {
    const work = this.script(hash);
    const sinceMs = sinceMicros / MICROS_PER_MS;
    if ((work.setbacks.at(-1)?.toMs ?? -1) < sinceMs) work.failed(sinceMs, sinceMs);
    work.failed(this.now() / MICROS_PER_MS, this.now() / MICROS_PER_MS);
  }

  /** Returns the records of the `--progress` patterns that match this command or the commands of its transaction. */
  declaredIn(sent: SentCommand): readonly DeclaredWork[] {
    const commands = sent.transaction === 'queued' ? [sent] : [sent, ...sent.transaction];
    return commands.flatMap(({ argv }) => this.matches(argv).map(([work]) => work));
  }

  private succeeded(
    argv: readonly Bytes[],
    connection: AppConnectionTraffic,
    operation: Operation | null,
    hash: string | null,
  ): void {
    const [name, nowMs] = [unifiedName(nameOf(argv)), this.now() / MICROS_PER_MS];
    const keys = this.keys.keysOf(argv);
    const shape = patternLike(name, keys[0]);
    if (name !== 'exec' && this.byShape.size < SHAPES_MAX && !this.byShape.has(shape + hash))
      this.byShape.set(
        shape + hash,
        Object.assign(new WorkRecord(shape), { name, keys: keys.slice(0, KEYS_MAX), slots: [] }),
      );
    const own = this.byShape.get(shape + hash);
    own?.successes.push(nowMs);
    own?.slots.push(keys[0] === undefined ? 0 : keySlot(keys[0]));
    for (const [work, key] of this.matches(argv)) {
      work.isMatched = true;
      work.successes.push(nowMs);
      work.carriers.push({ connection, slot: keySlot(key) });
      if (operation !== null && work.operations.at(-1) !== operation) work.operations.push(operation);
    }
  }

  /**
   * Returns the `WorkRecord` for a command's name. Commands queued in a transaction count as EXEC, because if the
   * server rejects one, the EXEC fails with EXECABORT.
   */
  named({ name, transaction }: SentCommand): WorkRecord {
    return getOrCreateWork(this.byName, (transaction === 'queued' ? 'exec' : unifiedName(name)).toUpperCase());
  }

  private script(hash: string): WorkRecord {
    return getOrCreateWork(this.byName, 'EVALSHA', hash);
  }

  private matches(argv: readonly Bytes[]): readonly (readonly [DeclaredWork, Bytes])[] {
    if (this.declared.size === 0) return [];
    const [name, keys] = [unifiedName(nameOf(argv)), this.keys.keysOf(argv)];
    return [...this.declared].flatMap(([work, pattern]) => {
      const key = matchedKey(pattern, name, keys);
      return key === undefined ? [] : [[work, key] as const];
    });
  }
}

/**
 * Returns whether the record is for a subscription or a blocking command. These succeed only when other clients publish
 * or push something.
 */
export const isPassive = ({ title }: WorkRecord): boolean => {
  const { name } = patternOf(title);
  return name === 'subscribe' || mayBlock(name);
};
