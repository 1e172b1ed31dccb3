/**
 * What the linearizability checker must know of a kind of key: its state, what each call does to the state, and which
 * calls can be left out. The five kinds are in `models.ts`.
 *
 * Always holds: `essential` and `without` never make a legal history illegal. So if what they return is refuted, the
 * whole history is.
 */
import type { Call, DataModel } from '../../client/call.ts';

export interface Model {
  readonly name: DataModel;
  readonly initial: string;
  /**
   * The state after the call; null: a call in this state cannot get this answer. An open call has no answer to compare.
   */
  step(state: string, call: Call): string | null;
  /**
   * Leaves out calls that were not executed, open calls that change nothing, and open calls whose effect nobody saw.
   */
  essential(calls: readonly Call[]): readonly Call[];
  /**
   * Open calls with the same name have the same effect, so only one order of them is tried. Null: there is no other
   * call like it.
   */
  alike(call: Call): string | null;
  /** Tells whether later answers prove that one finished call came after another; null: they prove nothing. */
  order(calls: readonly Call[]): ((later: Call, earlier: Call) => boolean) | null;
  /**
   * A simpler model that allows everything that this one allows: refutations are looked for in it first, since they are
   * shorter. Null: there is none for this history.
   */
  weaker(calls: readonly Call[]): Model | null;
  /** Leaves out those of `victims` that can go, and the calls that depend on them. Results may be shortened too. */
  without(calls: readonly Call[], victims: ReadonlySet<Call>): readonly Call[];
}

/** It was answered, and executed. */
export const isOk = ({ outcome }: Call): boolean => outcome === 'ok';

/** It may take effect at any time after its invocation, or never. */
export const isOpen = ({ outcome }: Call): boolean => outcome === 'unknown' || outcome === 'pending';

/** The time by which a call has taken effect for certain. */
export const endOf = (call: Call): number => (call.outcome === 'ok' ? (call.completedAt ?? Infinity) : Infinity);

export const byInvocation = (left: Call, right: Call): number =>
  left.invokedAt - right.invokedAt || left.index - right.index;

/** Groups in the order in which their names first appear. Items without a name are left out. */
export const grouped = <Name, Item>(
  items: readonly Item[],
  nameOf: (item: Item) => Name | undefined,
): ReadonlyMap<Name, readonly Item[]> => {
  const groups = new Map<Name, Item[]>();
  for (const item of items) {
    const name = nameOf(item);
    if (name === undefined) continue;
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [item]);
    else group.push(item);
  }
  return groups;
};
