/**
 * Measures the staleness of reads from the clients' history alone. A read is stale if a newer write of the register was
 * acknowledged before the read was sent; its staleness is the time since the first such acknowledgement. With one
 * writer, writes are ordered by invocation. With several, a write is newer if it began after the other completed.
 *
 * An acknowledged write that was later lost also makes reads stale. An empty read of an evicted key does not count,
 * because it is an ordinary cache miss.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { History, Operation, Read } from '../../world/client/history.ts';
import type { Call } from '../../world/client/call.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { StalenessReport } from '../../model/report.ts';
import { type Check, type CheckResult, resultOf } from '../check.ts';
import { FINAL_READER } from './keyHistories.ts';
import { byInvocation, endOf, grouped } from './model.ts';
import { MICROS_PER_MS, microsAsSeconds } from '../../../engine/core/units.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { formatToken } from '../../world/client/call.ts';

/** A read whose staleness can be measured: a GET by a `reader` client, or a read of a key with several writers. */
type JudgeableRead = Pick<Read, 'client' | 'key' | 'invokedAt' | 'completedAt' | 'value' | 'completedBy'>;

/** A read, and how long its value had been out of date when it was sent (0 for a fresh read). */
export interface JudgedRead {
  readonly read: JudgeableRead;
  readonly staleMicros: number;
}

/** The writes of one register, oldest first. */
class Register {
  readonly writes: Operation[] = [];
  private readonly indexByValue: Map<Bytes, number> = new Map();
  /** For each index, the earliest acknowledgement of a write at or after that index. Computed lazily. */
  private firstFrom: readonly number[] | null = null;

  add(write: Operation): void {
    this.indexByValue.set(write.token, this.writes.length);
    this.writes.push(write);
  }

  /** Returns when a newer write than `value` was first acknowledged: Infinity if never, null for an unknown value. */
  replacedAt(value: Bytes | null): number | null {
    const index = value === null ? -1 : this.indexByValue.get(value);
    if (index === undefined) return null;
    this.firstFrom ??= firstAcknowledgedFrom(this.writes);
    return this.firstFrom[index + 1] ?? Infinity;
  }
}

const firstAcknowledgedFrom = (writes: readonly Pick<Operation, 'outcome' | 'completedAt'>[]): readonly number[] => {
  const firstFrom: number[] = [];
  let first = Infinity;
  for (const write of writes.toReversed()) {
    if (write.outcome === 'ok') first = Math.min(first, write.completedAt ?? Infinity);
    firstFrom.push(first);
  }
  return firstFrom.reverse();
};

/** The writes of a register with several writers, by time of invocation. */
class SharedRegister {
  private readonly writeByValue: ReadonlyMap<Bytes, Call>;
  private readonly writes: readonly Call[];
  private readonly firstFrom: readonly number[];

  constructor(calls: readonly Call[]) {
    this.writes = calls
      .filter(({ what, outcome }) => (what === 'write' || what === 'cas') && outcome !== 'failed')
      .sort(byInvocation);
    this.writeByValue = new Map(
      this.writes.flatMap((write) => (write.argument === null ? [] : [[write.argument, write] as const])),
    );
    this.firstFrom = firstAcknowledgedFrom(this.writes);
  }

  /** Returns when a newer write than `value` was first acknowledged: Infinity if never, null for an unknown value. */
  replacedAt(value: Bytes | null): number | null {
    const maker = value === null ? null : this.writeByValue.get(value);
    if (maker === undefined) return null;
    const over = maker === null ? -Infinity : endOf(maker);
    let low = 0;
    let high = this.writes.length;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.writes[middle] as Call).invokedAt > over) high = middle;
      else low = middle + 1;
    }
    return this.firstFrom[low] ?? Infinity;
  }
}

/** The set of keys that were evicted at any time during the run. */
export interface EvictedKeys {
  has(key: Bytes): boolean;
}

/** Returns the staleness of each completed read that found a workload value or nothing. Call it after the run. */
export const judgeReads = (history: History, evicted: EvictedKeys = new Set()): readonly JudgedRead[] => {
  const registers = new Map<Bytes, Register | SharedRegister>();
  const shared = history.calls.filter(({ model, client }) => model === 'register' && client !== FINAL_READER);
  if (history.reads.length === 0 && shared.length === 0) return [];
  for (const operation of history.operations) {
    if (operation.kind !== 'register') continue;
    const known = registers.get(operation.key);
    const register = known instanceof Register ? known : new Register();
    registers.set(operation.key, register);
    register.add(operation);
  }
  for (const [key, calls] of grouped(shared, (call) => call.key)) registers.set(key, new SharedRegister(calls));
  const judged: JudgedRead[] = [];
  const theirs = shared
    .filter(({ what }) => what === 'read')
    .map((call) => ({ ...call, value: typeof call.result === 'string' ? call.result : null }));
  for (const read of [...history.reads, ...theirs]) {
    if (read.outcome !== 'ok' || (read.value === null && evicted.has(read.key))) continue;
    const replacedAt = (registers.get(read.key) ?? new Register()).replacedAt(read.value);
    if (replacedAt !== null) judged.push({ read, staleMicros: Math.max(0, read.invokedAt - replacedAt) });
  }
  return judged;
};

export const staleness = (judged: readonly JudgedRead[]): StalenessReport => {
  const stale = judged
    .filter((read) => read.staleMicros > 0)
    .map((read) => read.staleMicros)
    .sort((left, right) => left - right);
  const middle = stale[Math.floor((stale.length - 1) / 2)] ?? 0;
  return {
    reads: judged.length,
    stale: stale.length,
    maxMs: (stale.at(-1) ?? 0) / MICROS_PER_MS,
    medianMs: middle / MICROS_PER_MS,
  };
};

/**
 * The invariant that no read was stale. A violation fails the run only if the scenario lists this invariant, because
 * asynchronous replication does not promise fresh reads.
 */
export class FreshReads implements Check {
  readonly name = 'fresh-reads';
  readonly isSafety = false;
  private readonly history: History;
  private readonly evicted: EvictedKeys | undefined;

  constructor(history: History, evicted?: EvictedKeys) {
    this.history = history;
    this.evicted = evicted;
  }

  finish(): CheckResult {
    const judged = judgeReads(this.history, this.evicted);
    let worst: JudgedRead | undefined;
    for (const one of judged) if (worst === undefined || one.staleMicros > worst.staleMicros) worst = one;
    if (worst === undefined) return resultOf('not exercised', phrase('reads.none'), 0);
    if (worst.staleMicros === 0)
      return resultOf('holds', phrase('reads.newest', { count: judged.length }), judged.length);
    const { read } = worst;
    const key = bytesText(read.key);
    const value = read.value === null ? phrase('found.nothing') : formatToken(read.value);
    const stale = phrase('reads.stale', {
      client: read.client,
      key,
      atMs: read.invokedAt / MICROS_PER_MS,
      staleMs: worst.staleMicros / MICROS_PER_MS,
      value,
    });
    const { client: node, invokedAt, completedAt, completedBy: event } = read;
    const reply = phrase('seen.call', {
      node,
      call: `GET ${key}`,
      result: value,
      seconds: microsAsSeconds(invokedAt, 3),
    });
    const observations = [
      { at: invokedAt - worst.staleMicros, node, what: phrase('seen.outdated', { key }) },
      { at: completedAt ?? invokedAt, node, event, what: reply },
    ];
    return { ...resultOf('violated', stale), event, observations };
  }
}
