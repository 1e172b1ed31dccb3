/**
 * Collects all calls to each key in one format for the consistency checks. The calls come from the writes that the
 * write ledger tracks, from other workloads, from `reader` clients, and from the read of all keys at the end of the
 * run.
 */
import { type Bytes, type Micros, NO_CAUSE, micros } from '../../../engine/index.ts';
import type { Call, CallResult, DataModel } from '../../world/client/call.ts';
import type { History, Operation, Read } from '../../world/client/history.ts';
import { finalKeyGroupsOf } from '../../world/client/work/keys.ts';
import { oneValue } from '../../world/client/work/multiKeyWork.ts';
import type { ClientSpec } from '../../model/scenario.ts';
import type { FinalReadResult } from '../ledger/finalRead.ts';
import { itemsOf } from './models.ts';

/** The client name under which the read of all keys at the end of the run is recorded. */
export const FINAL_READER = 'reader';

export interface KeyHistory {
  readonly key: Bytes;
  readonly model: DataModel;
  readonly calls: readonly Call[];
}

/** Groups the calls by key, in order of first use. Each call's `index` is renumbered to be unique across sources. */
export const keyHistories = (history: History): readonly KeyHistory[] => {
  const keys = new Map<Bytes, Call[]>();
  const add = (call: Call): void => {
    const known = keys.get(call.key);
    if (known === undefined) keys.set(call.key, [call]);
    else known.push(call);
  };
  for (const operation of history.operations) if (operation.kind !== 'command') add(callOfOperation(operation));
  for (const read of history.reads) add(callOfRead(read, history.operations.length));
  const from = history.operations.length + history.reads.length;
  for (const call of history.calls) add({ ...call, index: from + call.index });
  return [...keys].map(([key, calls]) => ({ key, model: (calls[0] as Call).model, calls }));
};

const callOfOperation = ({
  index,
  client,
  kind,
  key,
  token,
  invokedAt,
  completedAt,
  outcome,
  completedBy,
}: Operation): Call => ({
  index,
  client,
  process: 0,
  key,
  model: kind === 'setAdd' ? 'set' : 'register',
  what: kind === 'setAdd' ? 'add' : 'write',
  argument: token,
  leaseMs: 0,
  invokedAt,
  completedAt,
  outcome,
  result: null,
  completedBy,
});

const callOfRead = (
  { index, client, key, invokedAt, completedAt, outcome, value, completedBy }: Read,
  from: number,
): Call => ({
  index: from + index,
  client,
  process: 0,
  key,
  model: 'register',
  what: 'read',
  argument: null,
  leaseMs: 0,
  invokedAt,
  completedAt,
  outcome,
  result: value,
  completedBy,
});

/** Records the final read as the calls of an additional client. Keys that got no reply are omitted. */
export const recordFinalReads = (
  history: History,
  clients: readonly ClientSpec[],
  { values, askedAt }: FinalReadResult,
  now: Micros,
): void => {
  const done = new Set<Bytes>();
  for (const { key, model, parts, isTaken } of clients.flatMap(finalKeyGroupsOf)) {
    const [first] = parts;
    if (first === undefined || done.has(first.key) || !parts.every((part) => values.has(part.key))) continue;
    done.add(first.key);
    const found = values.get(first.key) ?? null;
    const result = parts.length > 1 ? oneValue(parts.map((part) => textOf(values.get(part.key)))) : resultOf(found);
    // Unfinished elements remain in a consumer's processing list: they are not lost, but may be undelivered.
    const what = isTaken ? 'redeliver' : 'read';
    history.found(
      FINAL_READER,
      { key, model, what, argument: null },
      isTaken ? itemsOf(result) : result,
      micros(askedAt),
      now,
      NO_CAUSE,
    );
  }
};

type Found = ReadonlySet<Bytes> | readonly Bytes[] | Bytes | null;

const textOf = (found: Found | undefined): Bytes | null => (typeof found === 'string' ? found : null);

const resultOf = (found: Found): CallResult => (found === null || typeof found === 'string' ? found : [...found]);
