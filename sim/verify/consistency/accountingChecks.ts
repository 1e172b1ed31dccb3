/**
 * The invariants that account for every lock hold, queue element and counter increment.
 *
 * - `lock-mutual-exclusion`: no two clients consider themselves holders of one lock at the same time. A client holds a
 *   lock from the reply that grants it until the client requests the release, or until the lease expires. The lease is
 *   counted from when the client sent its request. No fencing is assumed.
 * - `queue-no-loss`: every acknowledged element was delivered, ends up in the queue or a consumer's processing list, or
 *   may have been taken by a pop whose reply was lost.
 * - `queue-no-duplicates`: no element is delivered twice, or is still in the queue after its delivery.
 * - `counter-exact`: a counter's final value includes all acknowledged increments, plus at most those whose replies
 *   were lost.
 */
import type { Bytes } from '../../../engine/index.ts';
import { type Call, type DataModel, describeResult } from '../../world/client/call.ts';
import type { History } from '../../world/client/history.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import { type CheckResult, type HistoryCheck, resultOf } from '../check.ts';
import { ConsistencyFindings } from './consistencyFindings.ts';
import { FINAL_READER, type KeyHistory, keyHistories } from './keyHistories.ts';
import { grouped, isOk, isOpen } from './model.ts';
import { itemsOf } from './models.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';
import { bytesText } from '../../base/text/bytesText.ts';

/** The maximum number of missing elements to show as evidence. */
const SHOWN_MAX = 4;

/** Checks one key's history. Returns the number of comparisons, or null if the final read of the key failed. */
type Account = (history: KeyHistory, findings: ConsistencyFindings) => number | null;

class AccountCheck implements HistoryCheck {
  readonly name: string;
  readonly isSafety = false;
  private readonly history: History;
  private readonly model: DataModel;
  private readonly account: Account;
  private readonly compared: Phrase;

  constructor(name: string, history: History, model: DataModel, account: Account, compared: Phrase) {
    this.name = name;
    this.history = history;
    this.model = model;
    this.account = account;
    this.compared = compared;
  }

  finish(): CheckResult {
    const findings = new ConsistencyFindings();
    const unread: string[] = [];
    let compared = 0;
    for (const history of keyHistories(this.history).filter(({ model }) => model === this.model)) {
      const found = this.account(history, findings);
      if (found === null) unread.push(bytesText(history.key));
      else compared += found;
    }
    const result = findings.result(compared, this.compared);
    if (result.verdict === 'violated' || unread.length === 0) return result;
    return resultOf('unknown', phrase('reads.unread', { keys: unread.join(', ') }), compared);
  }
}

/** A period in which one client believes that it holds a lock. */
interface Hold {
  readonly from: number;
  readonly to: number;
  readonly calls: readonly Call[];
}

const holdsOf = (calls: readonly Call[]): readonly Hold[] => {
  const releases = new Map(calls.filter(({ what }) => what === 'release').map((call) => [call.argument, call]));
  return calls
    .filter((call) => call.what === 'acquire' && isOk(call) && call.result !== null)
    .map((call): Hold => {
      const release = releases.get(call.argument);
      const leaseOver = call.invokedAt + call.leaseMs * MICROS_PER_MS;
      return {
        from: call.completedAt ?? 0,
        to: Math.min(release?.invokedAt ?? Infinity, leaseOver),
        calls: release === undefined ? [call] : [call, release],
      };
    })
    .sort((left, right) => left.from - right.from);
};

const exclusion: Account = ({ key, calls }, findings) => {
  const holds = holdsOf(calls);
  let longest: Hold | null = null;
  for (const hold of holds) {
    if (longest !== null && hold.from < longest.to) {
      const [first, second] = [longest.calls[0], hold.calls[0]];
      const togetherMs = (Math.min(hold.to, longest.to) - hold.from) / MICROS_PER_MS;
      const [one, other, atMs] = [first?.client ?? '?', second?.client ?? '?', hold.from / MICROS_PER_MS];
      findings.add(
        phrase('values.twoHolders', { key: bytesText(key), first: one, second: other, atMs, togetherMs }),
        [...longest.calls, ...hold.calls],
        { key: bytesText(key), clients: [one, other], atMs, forMs: togetherMs },
      );
    }
    if (longest === null || hold.to > longest.to) longest = hold;
  }
  return holds.length;
};

/** Returns the final read of a key, or undefined if the key could not be read. */
const finalRead = (calls: readonly Call[]): Call | undefined =>
  calls.find(({ client, what }) => client === FINAL_READER && what === 'read');

/** Groups the calls that delivered a queue element by that element. */
const deliveries = (calls: readonly Call[]): ReadonlyMap<Bytes, readonly Call[]> =>
  grouped(calls, (call) =>
    (call.what === 'pop' || call.what === 'redeliver') && isOk(call) && typeof call.result === 'string'
      ? call.result
      : undefined,
  );

const noLoss: Account = ({ key, calls }, findings) => {
  const end = finalRead(calls);
  if (end === undefined) return null;
  const known = new Set<Bytes>([
    ...deliveries(calls).keys(),
    ...itemsOf(end.result),
    ...calls.flatMap((call) => (call.what === 'redeliver' ? itemsOf(call.result) : [])),
  ]);
  const pushed = calls.filter((call) => call.what === 'push' && isOk(call));
  const missing = pushed.filter(({ argument }) => argument !== null && !known.has(argument));
  const open = calls.filter((call) => call.what === 'pop' && isOpen(call));
  if (missing.length > open.length) {
    findings.add(
      phrase('values.elementsGone', {
        missing: missing.length,
        all: pushed.length,
        key: bytesText(key),
        open: open.length,
        element: describeResult(missing[0]?.argument ?? null),
      }),
      [...missing.slice(0, SHOWN_MAX), { ...end, result: itemsOf(end.result).slice(0, 1) }],
    );
  }
  return pushed.length;
};

const noDuplicates: Account = ({ key, calls }, findings) => {
  const delivered = deliveries(calls);
  const end = finalRead(calls);
  const left = new Set(itemsOf(end?.result ?? null));
  for (const [element, takers] of delivered) {
    if (takers.length > 1)
      findings.add(
        phrase('values.deliveredAgain', {
          element: describeResult(element),
          key: bytesText(key),
          count: takers.length,
        }),
        takers,
      );
    else if (left.has(element)) {
      findings.add(phrase('values.stillThere', { element: describeResult(element), key: bytesText(key) }), [
        ...takers,
        end === undefined ? end : { ...end, result: [element] },
      ]);
    }
  }
  return delivered.size;
};

const exactCount: Account = ({ key, calls }, findings) => {
  const end = finalRead(calls);
  if (end === undefined) return null;
  const increments = calls.filter(({ what }) => what === 'increment');
  const sum = (some: readonly Call[]): number => some.reduce((total, { argument }) => total + Number(argument), 0);
  const sure = sum(increments.filter(isOk));
  const perhaps = sum(increments.filter(isOpen));
  const found = Number(typeof end.result === 'string' ? end.result : '0');
  if (found < sure || found > sure + perhaps) {
    findings.add(phrase('values.miscounted', { key: bytesText(key), value: found, sure, perhaps }), [end]);
  }
  return increments.length;
};

export const lockExclusion = (history: History): HistoryCheck =>
  new AccountCheck('lock-mutual-exclusion', history, 'lock', exclusion, phrase('compared.holds'));
export const queueNoLoss = (history: History): HistoryCheck =>
  new AccountCheck('queue-no-loss', history, 'queue', noLoss, phrase('compared.elements'));
export const queueNoDuplicates = (history: History): HistoryCheck =>
  new AccountCheck('queue-no-duplicates', history, 'queue', noDuplicates, phrase('compared.deliveries'));
export const counterExact = (history: History): HistoryCheck =>
  new AccountCheck('counter-exact', history, 'counter', exactCount, phrase('compared.increments'));
