/**
 * Compares the write ledger, which records which writes should have survived, with the data that is read back at the
 * end of the run. Each set must hold exactly the surviving writes, and each register the last of them. A difference
 * means that the ledger's model of replication is wrong, or that the engine lost data without reporting it in an
 * instrumentation event.
 *
 * A request that timed out may still be in flight, and be executed after the final read was sent. Such a write may be
 * present or absent, as may a write accepted by a writable replica (`isLocal`). For keys that the ledger does not track
 * (`others`), the check is only that some client wrote their values. Keys that the plan changed (`isChanged`) are not
 * compared.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { History, Operation } from '../../world/client/history.ts';
import { type Phrase, type Wording, phrase } from '../../base/text/phrase.ts';
import { type CheckResult, resultOf } from '../check.ts';
import { inventedValues } from '../consistency/inventedValues.ts';
import type { FinalReadResult } from '../ledger/finalRead.ts';
import type { WriteRecord } from '../ledger/ledger.ts';
import { bytesText } from '../../base/text/bytesText.ts';
import { formatToken } from '../../world/client/call.ts';

export const modelAgrees = (
  surviving: readonly WriteRecord[],
  history: History,
  read: FinalReadResult,
  others: ReadonlySet<Bytes> = new Set(),
  isChanged: (key: Bytes) => boolean = () => false,
  isLocal: (operation: Operation) => boolean = () => false,
): CheckResult => {
  if (!read.done || !read.isPrimary) return resultOf('unknown', phrase('ledger.noAnswer'));
  const keys = new Map<Bytes, Expected>();
  for (const { key, kind } of history.operations) if (kind !== 'command') keys.set(key, { sure: [], late: [] });
  for (const { operation, executedAt } of surviving) {
    if (operation.kind === 'command') continue;
    const expected = keys.get(operation.key);
    if (executedAt < read.askedAt) expected?.sure.push(operation.token);
    else expected?.late.push(operation.token);
  }
  for (const { key, token } of history.operations.filter(isLocal)) keys.get(key)?.late.push(token);
  const invented = inventedValues(history, isChanged);
  if (invented.problem !== null) return resultOf('violated', invented.problem);
  let compared = invented.compared;
  for (const [key, value] of read.values) {
    if (others.has(key) || isChanged(key)) continue;
    const expected = keys.get(key) ?? NOTHING;
    const problem =
      value instanceof Set
        ? setDifference(key, value, expected)
        : registerDifference(key, value as Bytes | null, expected);
    if (problem !== null) return resultOf('violated', problem);
    compared++;
  }
  return compared === 0
    ? resultOf('not exercised', phrase('ledger.nothingToRead'), 0)
    : resultOf(
        'holds',
        phrase(compared > invented.compared ? 'ledger.readBack' : 'ledger.readBackAsWritten', { count: compared }),
        compared,
      );
};

/** Values of the surviving writes to one key, in order. */
interface Expected {
  readonly sure: Bytes[];
  /** Values of writes that were executed after the final read was sent, or by a replica. */
  readonly late: Bytes[];
}

const NOTHING: Readonly<Expected> = { sure: [], late: [] };

const setDifference = (key: Bytes, found: ReadonlySet<Bytes>, { sure, late }: Expected): Phrase | null => {
  for (const token of sure)
    if (!found.has(token)) return phrase('ledger.lacks', { key: bytesText(key), element: formatToken(token) });
  const known = new Set([...sure, ...late]);
  for (const token of found) {
    if (!known.has(token)) return phrase('ledger.holds', { key: bytesText(key), element: formatToken(token) });
  }
  return null;
};

const registerDifference = (key: Bytes, found: Bytes | null, { sure, late }: Expected): Phrase | null => {
  const last = sure.at(-1) ?? null;
  return found === last || (found !== null && late.includes(found))
    ? null
    : phrase('ledger.differs', { key: bytesText(key), value: shownValue(found), expected: shownValue(last) });
};

const shownValue = (value: Bytes | null): Wording => (value === null ? phrase('found.gone') : formatToken(value));
