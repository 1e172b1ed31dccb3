/**
 * The sequential models of the five data types that workloads use. Each state is a string: a register's value, a
 * counter's number, a queue's elements or a set's members (one per line), or a lock's token and earliest lease expiry.
 *
 * Invariant: values, elements and members contain no line feed. See `model.ts` for the contract of `essential` and
 * `without`.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Call, CallResult, DataModel } from '../../world/client/call.ts';
import { type Model, endOf, grouped, isOk, isOpen } from './model.ts';
import { MICROS_PER_MS } from '../../../engine/core/units.ts';

const NONE = '';
const LINE = '\n';

/** The default implementations of a model's optional search hints. */
const plain = { equivalenceKey: () => null, order: () => null, weaker: () => null } as const satisfies Partial<Model>;

const textOf = (result: CallResult): string => (typeof result === 'string' ? result : NONE);

/** Elements or members that a read saw. */
export const itemsOf = (result: CallResult): readonly Bytes[] =>
  result === null || typeof result === 'string' ? [] : result;

/** Whether a call can affect the history: it completed, or it is unanswered and is not a read. */
const mayMatter = (call: Call): boolean => isOk(call) || (isOpen(call) && call.what !== 'read');

/** Returns the value that a register call read, or undefined if it reads nothing. */
export const valueRead = ({ what, result }: Call): string | undefined =>
  what === 'read' || what === 'cas' ? textOf(result) : undefined;
export const valueWritten = ({ what, argument }: Call): string | undefined =>
  (what === 'write' || what === 'cas') && argument !== null ? argument : undefined;

/** Returns the calls that satisfy `isKept`, plus the calls that wrote the values they read. */
const withWriters = (calls: readonly Call[], isKept: (call: Call) => boolean): readonly Call[] => {
  const kept = new Set(calls.filter(isKept));
  const writers = grouped(calls, valueWritten);
  for (const call of kept) {
    const saw = valueRead(call);
    // The loop also visits the calls that it adds here.
    if (saw !== undefined && saw !== NONE) for (const maker of writers.get(saw) ?? []) kept.add(maker);
  }
  return calls.filter((call) => kept.has(call));
};

export const registerModel: Model = {
  ...plain,
  name: 'register',
  initial: NONE,
  step: (state, { what, argument, result }) => {
    if (what === 'write') return argument ?? NONE;
    if (textOf(result) !== state) return null;
    return what === 'cas' ? (argument ?? NONE) : state;
  },
  // An unanswered write can be dropped if no call read its value.
  essential: (calls) => withWriters(calls.filter(mayMatter), isOk),
  without: (calls, victims) => withWriters(calls, (call) => !victims.has(call)),
};

const linesOf = (state: string): string[] => (state === NONE ? [] : state.slice(0, -1).split(LINE));
const stateOf = (items: readonly string[]): string => items.map((item) => item + LINE).join('');

/**
 * Removes the set members or queue elements that the calls in `victims` concern. Drops every call on such an item, and
 * deletes the item from read results. `itemOf` returns a call's item.
 */
const withoutItems = (
  calls: readonly Call[],
  victims: ReadonlySet<Call>,
  itemOf: (call: Call) => Bytes | null,
): readonly Call[] => {
  const gone = new Set([...victims].map(itemOf).filter((item) => item !== null));
  return calls.flatMap((call) => {
    const item = itemOf(call);
    if (item !== null ? gone.has(item) : victims.has(call) && isOk(call)) return [];
    if (call.what !== 'read' || !itemsOf(call.result).some((one) => gone.has(one))) return [call];
    return [{ ...call, result: itemsOf(call.result).filter((one) => !gone.has(one)) }];
  });
};

/** The model of a grow-only set. */
export const setModel: Model = {
  ...plain,
  name: 'set',
  initial: NONE,
  step: (state, { what, argument, result }) => {
    const members = linesOf(state);
    if (what === 'read') return stateOf([...itemsOf(result)].sort()) === state ? state : null;
    if (argument === null || members.includes(argument)) return state;
    return stateOf([...members, argument].sort());
  },
  essential: (calls) => {
    const seen = new Set(calls.flatMap((call) => (isOk(call) && call.what === 'read' ? itemsOf(call.result) : [])));
    return calls.filter((call) => isOk(call) || (isOpen(call) && call.argument !== null && seen.has(call.argument)));
  },
  without: (calls, victims) => withoutItems(calls, victims, ({ argument }) => argument),
};

/** Returns the element that a call pushed or popped, or null if there is none. */
export const elementOf = ({ what, argument, result }: Call): Bytes | null => {
  if (what === 'push') return argument;
  return what === 'pop' && typeof result === 'string' ? result : null;
};

/** The model of a FIFO queue. Redeliveries are not part of the model. */
export const queueModel: Model = {
  ...plain,
  name: 'queue',
  initial: NONE,
  step: (state, call) => {
    const { what, argument, result } = call;
    switch (what) {
      case 'push':
        return state + (argument ?? NONE) + LINE;
      case 'read':
        return stateOf(itemsOf(result)) === state ? state : null;
      default:
    }
    if (isOpen(call)) return state.slice(state.indexOf(LINE) + 1);
    if (result === null) return state === NONE ? state : null;
    const head = textOf(result) + LINE;
    return state.startsWith(head) ? state.slice(head.length) : null;
  },
  // Drop an unanswered push if its element was never observed.
  essential: (calls) => {
    const matter = calls.filter((call) => mayMatter(call) && call.what !== 'redeliver');
    const seen = new Set(
      matter.flatMap((call) => (isOk(call) && call.what !== 'push' ? [elementOf(call), ...itemsOf(call.result)] : [])),
    );
    return matter.filter((call) => isOk(call) || call.what === 'pop' || seen.has(call.argument));
  },
  equivalenceKey: ({ what }) => (what === 'pop' ? 'pop' : null),
  order: (calls) => {
    const left = leftAt(calls);
    return (later, earlier) => {
      if (later.what !== 'push' || earlier.what !== 'push') return false;
      const first = left(earlier);
      const second = left(later);
      return first !== null && second !== null && first.end < second.start;
    };
  },
  without: (calls, victims) => withoutItems(calls, victims, elementOf),
};

interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * Artificial pop times, later than any run: `IN_THE_END` for elements still in the queue at the final read, and `NEVER`
 * for elements that no call returned.
 */
const IN_THE_END = 2_251_799_813_685_248;
const NEVER = 4_503_599_627_370_496;

/**
 * Returns a lookup of when a pushed element left the queue: during its pop, or at the end in the order of the final
 * read. The lookup returns null if this is unknown.
 */
const leftAt = (calls: readonly Call[]): ((push: Call) => Span | null) => {
  const spans = new Map<Bytes, Span>();
  const isAnyOpen = calls.some((call) => call.what === 'pop' && isOpen(call));
  // Ignore the final read if a pop is unanswered. That pop may take effect at any time, so it may have taken any
  // element that the read saw.
  const last = isAnyOpen ? undefined : calls.findLast((call) => call.what === 'read' && isOk(call));
  itemsOf(last?.result ?? null).forEach((item, index) =>
    spans.set(item, { start: IN_THE_END + index, end: IN_THE_END + index }),
  );
  for (const call of calls) {
    const element = call.what === 'pop' && isOk(call) ? elementOf(call) : null;
    if (element !== null) spans.set(element, { start: call.invokedAt, end: endOf(call) });
  }
  const unseen = isAnyOpen ? null : { start: NEVER, end: NEVER };
  return ({ argument }) => (argument === null ? null : (spans.get(argument) ?? unseen));
};

const numberOf = (text: CallResult): number => Number(typeof text === 'string' ? text : '0');

const counter = {
  ...plain,
  name: 'counter',
  initial: '0',
  essential: (calls) => calls.filter(mayMatter),
} as const satisfies Partial<Model>;

/**
 * A counter model that reports a violation only for a value that is too low. A higher value is attributed to increments
 * that are not in the history.
 */
const risingModel: Model = {
  ...counter,
  step: (state, call) => {
    if (isOpen(call)) return state;
    const least = Number(state) + (call.what === 'increment' ? numberOf(call.argument) : 0);
    const found = numberOf(call.result);
    return found < least ? null : String(found);
  },
  without: (calls, victims) => calls.filter((call) => !victims.has(call)),
};

export const counterModel: Model = {
  ...counter,
  step: (state, call) => {
    if (call.what === 'read') return numberOf(call.result) === Number(state) ? state : null;
    const after = String(Number(state) + numberOf(call.argument));
    return isOpen(call) || numberOf(call.result) === Number(after) ? after : null;
  },
  equivalenceKey: ({ argument }) => `by ${argument ?? NONE}`,
  weaker: (calls) =>
    calls.every(({ what, argument }) => what !== 'increment' || numberOf(argument) >= 0) ? risingModel : null,
  without: (calls, victims) => calls.filter((call) => !victims.has(call) || call.what !== 'read'),
};

const isRefused = ({ what, result, outcome }: Call): boolean =>
  what === 'acquire' && outcome === 'ok' && result === null;

/**
 * The model of a lock, which is held until its release or until its lease may have expired. It is unknown when exactly
 * the server started or checked the lease, so the model allows any time between a call's request and its reply.
 */
export const lockModel: Model = {
  ...plain,
  name: 'lock',
  initial: NONE,
  step: (state, call) => {
    const [token, until] = state === NONE ? [] : state.split(LINE);
    if (call.what === 'release') {
      if (token === call.argument) return NONE;
      return isOpen(call) ? state : null;
    }
    if (isRefused(call)) return token === undefined ? null : state;
    if (token !== undefined && endOf(call) < Number(until)) return null;
    return `${call.argument ?? NONE}${LINE}${call.invokedAt + call.leaseMs * MICROS_PER_MS}`;
  },
  essential: (calls) => calls.filter(mayMatter),
  // Keep all successful acquires as long as the history has a refused one. Without them, the refusal would look like a
  // violation, because the lock would appear to be free.
  without: (calls, victims) => {
    const left = calls.filter((call) => !(victims.has(call) && isRefused(call)));
    if (left.some(isRefused)) return left;
    const gone = new Set([...victims].map(({ argument }) => argument));
    return left.filter(({ argument }) => !gone.has(argument));
  },
};

const MODELS: Readonly<Record<DataModel, Model>> = {
  register: registerModel,
  set: setModel,
  queue: queueModel,
  counter: counterModel,
  lock: lockModel,
};

export const modelOf = (name: DataModel): Model => MODELS[name];
