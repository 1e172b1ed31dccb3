/**
 * Describes a data type, such as a register or a queue, to the linearizability checker: its state, what each call does
 * to the state, and which calls can be ignored. The five models are in `models.ts`.
 *
 * Invariant: removing calls with `essential` or `without` keeps a linearizable history linearizable. So if the
 * remaining calls are not linearizable, neither is the whole history.
 */
import type { Call, DataModel } from '../../world/client/call.ts';

export interface Model {
  readonly name: DataModel;
  readonly initial: string;
  /**
   * Returns the state after the call, or null if the call's reply is impossible in this state. A call whose outcome is
   * unknown has no reply to check.
   */
  step(state: string, call: Call): string | null;
  /**
   * Drops calls that were not executed, and unanswered calls that change nothing or whose effect was never observed.
   */
  essential(calls: readonly Call[]): readonly Call[];
  /**
   * Returns a key shared by unanswered calls with the same effect, so that only one order of them is tried. Returns
   * null if the call has no equivalent.
   */
  equivalenceKey(call: Call): string | null;
  /**
   * Returns a function that tests whether replies prove that `later` took effect after `earlier`. For example, the
   * order of two pops proves the order of their pushes. Null if the model has no such test.
   */
  order(calls: readonly Call[]): ((later: Call, earlier: Call) => boolean) | null;
  /**
   * Returns a more permissive model, or null if none applies to this history. It is tried first because its
   * counterexamples are shorter.
   */
  weaker(calls: readonly Call[]): Model | null;
  /**
   * Shrinks a history by removing `victims` and the calls that depend on them; read results may be trimmed too. Keeps
   * any victim whose removal could create a false violation.
   */
  without(calls: readonly Call[], victims: ReadonlySet<Call>): readonly Call[];
}

/** Whether the call was executed and got a reply. */
export const isOk = ({ outcome }: Call): boolean => outcome === 'ok';

/** Whether the call's outcome is unknown: it may take effect at any time after its invocation, or never. */
export const isOpen = ({ outcome }: Call): boolean => outcome === 'unknown' || outcome === 'pending';

/** The time by which a call has taken effect for certain. */
export const endOf = (call: Call): number => (call.outcome === 'ok' ? (call.completedAt ?? Infinity) : Infinity);

export const byInvocation = (left: Call, right: Call): number =>
  left.invokedAt - right.invokedAt || left.index - right.index;

/** Groups items by `nameOf`, in order of first appearance. Items whose name is undefined are omitted. */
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
