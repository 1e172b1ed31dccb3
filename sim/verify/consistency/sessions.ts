/**
 * The session guarantees, checked on registers with unique values and on counters that only grow. A value is older than
 * another if its write completed before the other's began, or if it is the initial value. Concurrent writes may appear
 * in either order.
 *
 * - `read-your-writes`: after its own acknowledged write, a client reads nothing older.
 * - `monotonic-reads`: after a read, a client reads nothing older.
 * - `monotonic-writes`: a client that has seen the later of one writer's two writes never reads the earlier write.
 * - `writes-follow-reads`: a client that has seen a write never reads the value that its writer had read before, or
 *   anything older.
 *
 * Source: Terry et al., "Session Guarantees for Weakly Consistent Replicated Data" (1994). The last two guarantees are
 * checked only as far as a client can observe them.
 */
import { type Call, describeResult } from '../../world/client/call.ts';
import type { History } from '../../world/client/history.ts';
import { phrase } from '../../base/text/phrase.ts';
import type { Check, CheckResult } from '../check.ts';
import { ConsistencyFindings } from './consistencyFindings.ts';
import { type KeyHistory, keyHistories } from './keyHistories.ts';
import { endOf, grouped, isOk } from './model.ts';
import { valueRead, valueWritten } from './models.ts';
import { bytesText } from '../../base/text/bytesText.ts';

export const GUARANTEES = ['read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'] as const;

export type Guarantee = (typeof GUARANTEES)[number];

export class SessionGuarantee implements Check {
  readonly name: Guarantee;
  readonly isSafety = false;
  private readonly history: History;

  constructor(name: Guarantee, history: History) {
    this.name = name;
    this.history = history;
  }

  finish(): CheckResult {
    const findings = new ConsistencyFindings();
    let compared = 0;
    for (const history of keyHistories(this.history)) {
      const key =
        history.model === 'register'
          ? new RegisterKey(history)
          : history.model === 'counter'
            ? new CounterKey(history)
            : null;
      if (key !== null) compared += key.judge(this.name, findings);
    }
    return findings.result(compared, phrase(`compared.${this.name}`));
  }
}

/** A write that a client has seen, and the call by which it saw it. */
interface SeenWrite {
  readonly write: Call;
  readonly by: Call;
}

/**
 * Walks one client's successful calls in time order, passing each read to `reads`. Before that, `known` has received
 * every call that completed before the read began.
 */
const sweep = (calls: readonly Call[], known: (call: Call) => void, reads: (call: Call) => void): void => {
  const over = calls.filter(isOk).sort((left, right) => endOf(left) - endOf(right));
  const begun = calls
    .filter((call) => isOk(call) && sawSomething(call))
    .sort((left, right) => left.invokedAt - right.invokedAt);
  let next = 0;
  for (const call of begun) {
    while (next < over.length && endOf(over[next] as Call) < call.invokedAt) known(over[next++] as Call);
    reads(call);
  }
};

const sawSomething = ({ what }: Call): boolean => what === 'read' || what === 'cas' || what === 'increment';

class RegisterKey {
  private readonly calls: readonly Call[];
  private readonly writeByValue: Map<string, Call> = new Map();
  /** For each write: the newest value that its writer had read before. */
  private readonly newestReads: Map<Call, SeenWrite> = new Map();

  constructor({ calls }: KeyHistory) {
    this.calls = calls;
    for (const call of calls) {
      const made = valueWritten(call);
      if (made !== undefined && call.outcome !== 'failed') this.writeByValue.set(made, call);
    }
  }

  judge(guarantee: Guarantee, findings: ConsistencyFindings): number {
    let compared = 0;
    if (guarantee === 'writes-follow-reads') this.findNewestReads();
    for (const own of grouped(this.calls, ({ client }) => client).values())
      compared += this.session(guarantee, own, findings);
    return compared;
  }

  private session(guarantee: Guarantee, own: readonly Call[], findings: ConsistencyFindings): number {
    /** The newest write that the client knows of. Keyed by writer for `monotonic-writes`, and otherwise by ''. */
    const newest = new Map<string, SeenWrite>();
    let compared = 0;
    const learn = (call: Call): void => {
      const write =
        guarantee === 'read-your-writes' ? (valueWritten(call) === undefined ? null : call) : this.sawWrite(call);
      if (write === null) return;
      const known = guarantee === 'writes-follow-reads' ? this.newestReads.get(write) : { write, by: call };
      if (known === undefined) return;
      const name = guarantee === 'monotonic-writes' ? write.client : '';
      const before = newest.get(name);
      if (before === undefined || known.write.invokedAt > before.write.invokedAt)
        newest.set(name, { write: known.write, by: call });
    };
    sweep(own, learn, (read) => {
      const saw = this.sawWrite(read);
      const known = newest.get(guarantee === 'monotonic-writes' ? (saw?.client ?? '') : '');
      if (known === undefined || (guarantee === 'monotonic-writes' && saw === null)) return;
      compared++;
      const isSame = guarantee === 'writes-follow-reads' && saw === known.write;
      if (isSame || this.isOlder(read, saw, known.write)) {
        findings.add(
          phrase('reads.older', {
            client: read.client,
            value: describeResult(read.result),
            key: bytesText(read.key),
            known: describeResult(known.write.argument),
          }),
          [saw, known.write, known.by, read],
        );
      }
    });
    return compared;
  }

  /** Returns the write whose value a call read, or null if it read the initial value, an unknown value or nothing. */
  private sawWrite(call: Call): Call | null {
    const value = valueRead(call);
    return value === undefined ? null : (this.writeByValue.get(value) ?? null);
  }

  private isOlder(read: Call, saw: Call | null, than: Call): boolean {
    if (saw === null) return valueRead(read) === '';
    return endOf(saw) < than.invokedAt;
  }

  private findNewestReads(): void {
    for (const own of grouped(this.calls, ({ client }) => client).values()) {
      const writes = own
        .filter((call) => valueWritten(call) !== undefined && call.outcome !== 'failed')
        .sort((left, right) => left.invokedAt - right.invokedAt);
      const reads = own
        .filter((call) => isOk(call) && this.sawWrite(call) !== null)
        .sort((left, right) => endOf(left) - endOf(right));
      let newest: SeenWrite | null = null;
      let next = 0;
      for (const write of writes) {
        for (; next < reads.length && endOf(reads[next] as Call) < write.invokedAt; next++) {
          const by = reads[next] as Call;
          const saw = this.sawWrite(by) as Call;
          if (newest === null || saw.invokedAt > newest.write.invokedAt) newest = { write: saw, by };
        }
        if (newest !== null) this.newestReads.set(write, newest);
      }
    }
  }
}

/** Checks the session guarantees of one counter. Counters only grow, so a smaller number is older. */
class CounterKey {
  private readonly calls: readonly Call[];

  constructor({ calls }: KeyHistory) {
    this.calls = calls;
  }

  judge(guarantee: Guarantee, findings: ConsistencyFindings): number {
    const isGrowing = this.calls.every(({ what, argument }) => what !== 'increment' || Number(argument) >= 0);
    if (!isGrowing || guarantee === 'monotonic-writes' || guarantee === 'writes-follow-reads') return 0;
    const learnsFrom = guarantee === 'read-your-writes' ? 'increment' : 'read';
    let compared = 0;
    for (const own of grouped(this.calls, ({ client }) => client).values()) {
      let most: Call | null = null;
      sweep(
        own,
        (call) => {
          if (call.what === learnsFrom && (most === null || numberOf(call) > numberOf(most))) most = call;
        },
        (read) => {
          if (most === null) return;
          compared++;
          if (numberOf(read) < numberOf(most)) {
            findings.add(
              phrase('reads.lower', {
                client: read.client,
                value: numberOf(read),
                key: bytesText(read.key),
                known: numberOf(most),
              }),
              [most, read],
            );
          }
        },
      );
    }
    return compared;
  }
}

const numberOf = ({ result }: Call): number => Number(typeof result === 'string' ? result : '0');
