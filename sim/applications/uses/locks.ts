/**
 * Tracks locks from their holders' point of view: a lock is held from the reply that grants it until the holder
 * requests its release. There are three special cases:
 * - If no lock is ever released, all locks are leases, held until they expire.
 * - If only some releases are missing (dropped by the library, or skipped after an error), those locks are held
 *   until an unknown time before their expiry.
 * - If a release follows a reconnection and its library call was not observed, it was requested at an unknown time
 *   after the connection was lost.
 *
 * A lock is a key that is set only if absent (by SET NX, SETNX or a script), and that is either released later or named
 * like a lock. This excludes keys that are only markers, such as deduplication keys. A key that is set on
 * independent servers is not judged: as in Redlock, one server's reply does not tell who holds it.
 */
import type { Bytes, Reply } from '../../../engine/index.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import type { Operation } from '../../world/client/history.ts';
import type { AppLocksReport } from '../../model/report.ts';
import { LATE_MICROS } from '../../world/client/commands/appCommands.ts';
import {
  type GroupOf,
  type ObservedCommand,
  type UsageTracker,
  type WriteOutcomes,
  append,
  nameOf,
} from '../observedCommand.ts';

/** Converts a Unix time on a data node's clock to the run's time, in microseconds. */
export type ToRunTime = (server: string | null, unixMs: number) => number;

interface LockHold {
  readonly command: ObservedCommand;
  readonly key: Bytes;
  readonly token: Bytes;
  readonly grantedAt: number;
  /** When the lock was granted or last extended. */
  confirmedAt: number;
  expiresAt: number;
  releasedAt: number | null;
  /**
   * The earliest time at which the application may have requested the lock's release. Set if the client library may
   * have queued the request while reconnecting.
   */
  releasedSinceAt?: number;
}

/**
 * A write that may grant or extend a lock. The lock counts as granted or extended only when the application gets the
 * reply.
 */
interface Grant {
  readonly key: Bytes;
  /** The value written to the lock key, or null if the write only sets the expiry. */
  readonly token: Bytes | null;
  readonly isConditional: boolean;
  /** When the key expires, or null if it has no TTL. */
  readonly expiresAt: number | null;
}

const LOCK_NAME = /(?<![bc])lock|mutex|leader|lease/i;
const TESTS_ABSENCE = /["'](?:exists|nx|setnx)["']/i;
const DELETES = /["'](?:del|unlink)["']/i;
const WRITES = /["'](?:p?expire|set(?:nx)?)["']/i;

export class Locks implements UsageTracker {
  private readonly holds: Map<Bytes, LockHold[]> = new Map();
  /** The lock holds that have not been released and may still be in use, by key. */
  private readonly open: Map<Bytes, LockHold[]> = new Map();
  private readonly grants: Map<Operation, Grant[]> = new Map();
  private readonly freed: WeakMap<Operation, LockHold> = new WeakMap();
  private readonly timeOf: ToRunTime;
  private readonly isIgnored: (key: Bytes) => boolean;
  private readonly groupOf: GroupOf;

  constructor(isIgnored: (key: Bytes) => boolean, timeOf: ToRunTime, groupOf: GroupOf) {
    this.groupOf = groupOf;
    this.timeOf = timeOf;
    this.isIgnored = isIgnored;
  }

  sent(command: ObservedCommand): void {
    const { name, argv, script } = command;
    if (this.open.size === 0) return;
    if (name === 'del' || name === 'unlink') for (const key of argv.slice(1)) this.release(command, key, false);
    else if (
      name === 'delex' ||
      name === 'delifeq' ||
      (script !== null && DELETES.test(script) && !WRITES.test(script))
    )
      for (const key of argv) this.release(command, key, true);
  }

  executed(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    const { name, argv, script, connection } = command;
    const [written, key, value] = [nameOf(effect), effect[1] as Bytes, effect[2] ?? null];
    // Treat a replicated DEL as a lock release: a release by a function, or by a script that also sets keys, cannot be
    // recognised from the request. Ignore a DEL caused by SET, which only removes an expired key.
    if ((written === 'del' || written === 'unlink') && name !== 'set')
      for (const deleted of effect.slice(1)) {
        const last = this.holds.get(deleted)?.at(-1);
        if (last !== undefined) this.freed.set(operation, last);
        this.release(command, deleted, true);
      }
    if (!['set', 'setnx', 'pexpireat'].includes(written) || this.isIgnored(key)) return;
    const options = effect.map((word, index) => (index > 2 ? word.toLowerCase() : ''));
    const expiry =
      written === 'pexpireat' ? value : options.includes('pxat') ? effect[options.indexOf('pxat') + 1] : null;
    // A replicated SET with an expiry omits NX, so also check the original command or script.
    const isConditional =
      written === 'setnx' ||
      options.includes('nx') ||
      (script === null ? hasNx({ name, argv }, key) : written === 'set' && TESTS_ABSENCE.test(script));
    if (!isConditional && !this.open.has(key) && !this.grants.has(operation)) return;
    append(this.grants, operation, {
      key,
      token: written === 'pexpireat' ? null : value,
      isConditional,
      expiresAt: expiry === null || expiry === undefined ? null : this.timeOf(connection.server, Number(expiry)),
    });
  }

  answered(command: ObservedCommand, _reply: Reply, operation: Operation | null, now: number): void {
    for (const { key, token, isConditional, expiresAt } of (operation === null ? [] : this.grants.get(operation)) ??
      []) {
      // An extension applies to an expired lock only if it names that lock's token.
      const isMeant = (hold: LockHold): boolean =>
        token === null ? command.argv.includes(hold.token) || now < hold.expiresAt : token === hold.token;
      const own = this.open.get(key)?.findLast((hold) => hold.command.by === command.by && isMeant(hold));
      // A script that extends a lock sets it again with the same token.
      const isExtension = own !== undefined && (!isConditional || (command.script !== null && now < own.expiresAt));
      if (isExtension) Object.assign(own, { confirmedAt: now, expiresAt: expiresAt ?? Infinity });
      else if (isConditional && token !== null) {
        const hold = {
          command,
          key,
          token,
          grantedAt: now,
          confirmedAt: now,
          expiresAt: expiresAt ?? Infinity,
          releasedAt: null,
        };
        append(this.holds, key, hold);
        append(this.open, key, hold);
      }
    }
    if (operation !== null) this.grants.delete(operation);
  }

  /** The token of the lock that an operation deleted; null if it deleted none. */
  tokenFreedBy(operation: Operation): Bytes | null {
    return this.freed.get(operation)?.token ?? null;
  }

  /** Ends all lock holds of an application that has exited. `at` is when it was last known to be running. */
  exited(by: string, at: number): void {
    for (const [key, holds] of this.open) {
      for (const hold of holds) if (hold.command.by === by) hold.expiresAt = Math.min(hold.expiresAt, at);
      this.keepOpen(key, (hold) => hold.command.by !== by);
    }
  }

  /** Returns an application's lock statistics, or null if it acquired no lock. */
  report(by: string, { endAt }: WriteOutcomes): AppLocksReport | null {
    const isReleased = ({ releasedAt }: LockHold): boolean => releasedAt !== null;
    const locks = [...this.holds]
      .filter(([key, holds]) => !this.isIgnored(key) && (LOCK_NAME.test(key) || holds.some(isReleased)))
      .map(([, holds]) => holds)
      .filter((holds) => new Set(holds.map(({ command }) => this.groupOf(command.connection.server))).size === 1);
    const acquired = locks.flat().filter(({ command }) => command.by === by).length;
    if (acquired === 0) return null;
    const areLeases = !locks.flat().some(isReleased);
    const latestEnd = ({ releasedAt, expiresAt }: LockHold): number => Math.min(endAt, releasedAt ?? expiresAt);
    // A lease is a lock that is left to expire. If the reply that granted it was slow, the application may have timed
    // out and never used the lock.
    const isCertain = (hold: LockHold): boolean =>
      isReleased(hold) || (areLeases && hold.grantedAt - hold.command.askedAt <= LATE_MICROS);
    const most = overlapsOf(locks, by, latestEnd);
    const least = overlapsOf(locks, by, (hold) =>
      isCertain(hold) ? (hold.releasedSinceAt ?? latestEnd(hold)) : hold.confirmedAt,
    );
    const isExact = least.conflicts === most.conflicts && least.conflictMs === most.conflictMs;
    return { acquired, ...most, ...(isExact ? {} : { atLeast: least }) };
  }

  /**
   * Records an application's release of a lock. If the application has several unreleased acquisitions of the key, this
   * ends the latest one made on the same connection, or else the latest one granted before the release was requested,
   * or else the latest of all.
   */
  private release(
    { by, argv, connection, askedAt, isAskSeen }: ObservedCommand,
    key: Bytes,
    needsToken: boolean,
  ): void {
    const own = (this.open.get(key) ?? []).filter(
      (hold) => hold.command.by === by && (!needsToken || argv.includes(hold.token)),
    );
    // A release that waited for a connection does not apply to a lock granted in the meantime.
    const earlier = own.filter(({ grantedAt }) => grantedAt <= askedAt);
    const hold =
      own.findLast((candidate) => candidate.command.connection === connection) ?? earlier.at(-1) ?? own.at(-1);
    if (hold === undefined) return;
    hold.releasedAt = Math.max(hold.grantedAt, askedAt);
    const { lostAt } = hold.command.connection;
    if (!isAskSeen && lostAt !== null && askedAt - connection.openedAt <= LATE_MICROS)
      hold.releasedSinceAt = Math.min(hold.releasedAt, Math.max(hold.confirmedAt, lostAt));
    this.keepOpen(key, (one) => one !== hold);
  }

  private keepOpen(key: Bytes, isKept: (hold: LockHold) => boolean): void {
    const kept = (this.open.get(key) ?? []).filter(isKept);
    if (kept.length === 0) this.open.delete(key);
    else this.open.set(key, kept);
  }
}

const hasNx = ({ name, argv }: Pick<ObservedCommand, 'name' | 'argv'>, key: Bytes): boolean =>
  name === 'set' && argv[1] === key && argv.slice(3).some((word) => word.toLowerCase() === 'nx');

/** Counts the locks granted to one application while they were already held, and the total time of the overlaps. */
const overlapsOf = (
  locks: readonly (readonly LockHold[])[],
  by: string,
  endOf: (hold: LockHold) => number,
): Pick<AppLocksReport, 'conflicts' | 'conflictMs'> => {
  const shared = locks.flatMap((holds) => {
    let heldUntil = 0;
    return holds.flatMap((hold) => {
      const isConflict = hold.command.by === by && heldUntil > hold.grantedAt;
      const toAt = Math.min(heldUntil, endOf(hold));
      heldUntil = Math.max(heldUntil, endOf(hold));
      return isConflict ? [{ fromAt: hold.grantedAt, toAt }] : [];
    });
  });
  let [micros, countedUntil] = [0, 0];
  for (const { fromAt, toAt } of shared.sort((left, right) => left.fromAt - right.fromAt)) {
    micros += Math.max(0, toAt - Math.max(fromAt, countedUntil));
    countedUntil = Math.max(countedUntil, toAt);
  }
  return { conflicts: shared.length, conflictMs: Math.floor(micros / MICROS_PER_MS) };
};
