/**
 * Decides the linearizability of registers with unique values without a search.
 *
 * A write and the reads of its value form a group. A compare-and-set puts its own group directly after the group of the
 * value that it replaced, and groups that are linked in this way form a chain. Of any two chains, one must entirely
 * precede the other. That is impossible if each chain has a call that completed before a call of the other began. If no
 * two chains conflict in this way, and the calls within each chain are in order, the history is linearizable.
 *
 * Invariant: the calls returned as a counterexample are not linearizable even on their own.
 * Source: Gibbons and Korach, "Testing Shared Memories" (1997), for registers whose reads identify the write they saw.
 */
import type { Bytes } from '../../../engine/index.ts';
import type { Call } from '../../world/client/call.ts';
import { endOf, grouped } from './model.ts';
import { valueRead, valueWritten } from './models.ts';

const INITIAL = '';

/** A sequence of values linked by compare-and-sets, with their calls. The first chain starts at the initial value. */
interface Chain {
  /** The call that wrote each value, or null for the initial value. */
  readonly makers: readonly (Call | null)[];
  /**
   * Among the calls that wrote or read this chain's values, `over` completed first and `begun` was invoked last. Each
   * comes with the index of its value in the chain.
   */
  readonly over: IndexedCall | null;
  readonly begun: IndexedCall | null;
}

interface IndexedCall {
  readonly call: Call;
  readonly place: number;
}

const firstCompletedAt = ({ makers, over }: Chain): number =>
  makers[0] === null || over === null ? -Infinity : endOf(over.call);
const lastInvokedAt = ({ begun }: Chain): number => begun?.call.invokedAt ?? -Infinity;

/**
 * Returns a counterexample, or an empty list if the register's history is linearizable. Returns null if a value was
 * written twice, which needs a search.
 */
export const decideRegister = (calls: readonly Call[]): readonly Call[] | null => {
  const makers = grouped(calls, valueWritten);
  for (const sameValue of makers.values()) if (sameValue.length > 1) return null;
  return new Register(calls, makers).decide();
};

class Register {
  private readonly writers: ReadonlyMap<string, readonly Call[]>;
  private readonly reads: ReadonlyMap<string, readonly Call[]>;
  private readonly replacers: ReadonlyMap<string, readonly Call[]>;

  constructor(calls: readonly Call[], makers: ReadonlyMap<Bytes | string, readonly Call[]>) {
    this.writers = makers;
    this.reads = grouped(calls, (call) => (call.what === 'read' ? valueRead(call) : undefined));
    this.replacers = grouped(calls, (call) => (call.what === 'cas' ? valueRead(call) : undefined));
  }

  decide(): readonly Call[] {
    return this.selfContained(this.refutation());
  }

  /**
   * Turns each compare-and-set into a plain write if the write of the value that it replaced is not in `calls`.
   * Otherwise the counterexample would seem to read a value that was never written.
   */
  private selfContained(calls: readonly Call[]): readonly Call[] {
    const made = new Set(calls.map(valueWritten));
    return calls.map((call): Call => {
      const value = call.what === 'cas' ? (valueRead(call) ?? INITIAL) : INITIAL;
      return value === INITIAL || made.has(value) || !this.writers.has(value)
        ? call
        : { ...call, what: 'write', result: null };
    });
  }

  private refutation(): readonly Call[] {
    const strange = this.impossibleValue();
    if (strange !== null) return strange;
    const reached = new Set<string>();
    const chains: Chain[] = [];
    const starts = [...this.writers.values()].flatMap(([maker]) => (maker?.what === 'write' ? [maker] : []));
    for (const start of [null, ...starts]) {
      const chain = this.chainFrom(start, reached);
      if ('refutation' in chain) return chain.refutation;
      chains.push(chain);
    }
    for (const [value, [maker]] of this.writers)
      if (maker !== undefined && !reached.has(value)) return this.casCycle(maker);
    const pair = conflict(chains);
    return pair === null ? [] : [...new Set(pair.flatMap(boundaryCalls))];
  }

  /** Returns a counterexample if a value was read but never written, or was replaced twice. */
  private impossibleValue(): readonly Call[] | null {
    for (const [value, readers] of this.reads)
      if (value !== INITIAL && !this.writers.has(value)) return readers.slice(0, 1);
    for (const [value, replacers] of this.replacers) {
      if (value !== INITIAL && !this.writers.has(value)) return this.withReaders(replacers.slice(0, 1));
      if (replacers.length > 1) return this.withReaders([...(this.writers.get(value) ?? []), ...replacers]);
    }
    return null;
  }

  /** For each unanswered write, adds a call that saw its value, as proof that the write was executed. */
  private withReaders(calls: readonly Call[]): readonly Call[] {
    const all = new Set(calls);
    for (const call of all) {
      if (call.outcome === 'ok') continue;
      const value = valueWritten(call) ?? INITIAL;
      const witness = this.reads.get(value)?.[0] ?? this.replacers.get(value)?.[0];
      if (witness !== undefined) all.add(witness);
    }
    return [...all];
  }

  /** Returns the compare-and-sets that replace each other's values in a cycle. */
  private casCycle(first: Call): readonly Call[] {
    const found = new Set<Call>();
    for (let maker: Call | undefined = first; maker !== undefined && !found.has(maker);) {
      found.add(maker);
      maker = this.writers.get(valueRead(maker) ?? INITIAL)?.[0];
    }
    return this.withReaders([...found]);
  }

  private chainFrom(start: Call | null, reached: Set<string>): Chain | { readonly refutation: readonly Call[] } {
    const makers: (Call | null)[] = [];
    let over: IndexedCall | null = null;
    let begun: IndexedCall | null = null;
    for (let maker: Call | null | undefined = start; maker !== undefined;) {
      const value: string = maker === null ? INITIAL : (valueWritten(maker) ?? INITIAL);
      const place = makers.length;
      const earlier: IndexedCall | null = begun;
      makers.push(maker);
      reached.add(value);
      for (const call of [...(maker === null ? [] : [maker]), ...(this.reads.get(value) ?? [])]) {
        if (earlier !== null && endOf(call) < earlier.call.invokedAt) {
          return { refutation: [...new Set([...between(makers, earlier.place, place), earlier.call, call])] };
        }
        if (maker !== null && endOf(call) < maker.invokedAt) return { refutation: [maker, call] };
        if (over === null || endOf(call) < endOf(over.call)) over = { call, place };
        if (begun === null || call.invokedAt > begun.call.invokedAt) begun = { call, place };
      }
      maker = this.replacers.get(value)?.[0];
    }
    return { makers, over, begun };
  }
}

const between = (makers: readonly (Call | null)[], from: number, to: number): readonly Call[] =>
  makers.slice(Math.min(from, to), Math.max(from, to) + 1).filter((maker) => maker !== null);

/**
 * Returns the evidence for a compare-and-set chain's extent in time: the call that completed first, the call that was
 * invoked last, and the writes that link their values.
 */
const boundaryCalls = ({ makers, over, begun }: Chain): readonly Call[] => [
  ...between(makers, makers[0] === null ? 0 : (over?.place ?? 0), begun?.place ?? 0),
  ...[over, begun].flatMap((placed) => (placed === null ? [] : [placed.call])),
];

/**
 * Returns two compare-and-set chains that must each precede the other, or null. A chain must precede another if one of
 * its calls completed before a call of the other began.
 */
const conflict = (chains: readonly Chain[]): readonly [Chain, Chain] | null => {
  const spans = chains
    .filter((chain) => firstCompletedAt(chain) < lastInvokedAt(chain))
    .sort((left, right) => firstCompletedAt(left) - firstCompletedAt(right));
  // `furthest[i]` is the chain with the latest invocation among `spans[0]` to `spans[i]`.
  const furthest: Chain[] = [];
  for (const [place, span] of spans.entries()) {
    const last = furthest[place - 1];
    if (
      last !== undefined &&
      firstCompletedAt(span) < lastInvokedAt(last) &&
      firstCompletedAt(last) < lastInvokedAt(span)
    )
      return [last, span];
    furthest.push(last === undefined || lastInvokedAt(span) > lastInvokedAt(last) ? span : last);
  }
  for (const chain of chains) {
    if (firstCompletedAt(chain) < lastInvokedAt(chain)) continue;
    // Look for a conflicting chain: each of the two got its first reply before the other's last invocation.
    const span = furthest[countBelow(spans, lastInvokedAt(chain)) - 1];
    if (span !== undefined && firstCompletedAt(chain) < lastInvokedAt(span)) return [span, chain];
  }
  return null;
};

/** Counts the chains whose first call completed before `time`. `spans` must be sorted by that completion time. */
const countBelow = (spans: readonly Chain[], time: number): number => {
  let low = 0;
  let high = spans.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (firstCompletedAt(spans[middle] as Chain) < time) low = middle + 1;
    else high = middle;
  }
  return low;
};
