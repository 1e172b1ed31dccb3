/** The legal transitions of a state machine. Each machine changes its state in one function, which asserts them. */
import { InvariantError } from './errors.ts';

/** Maps each state to the states that may follow it. */
export type Transitions<State extends string> = Readonly<Record<State, readonly NoInfer<State>[]>>;

/** Throws `InvariantError` unless `to` may follow `from`. */
export const assertTransition = <State extends string>(legal: Transitions<State>, from: State, to: State): void => {
  if (!legal[from].includes(to)) throw new InvariantError(`illegal state transition: ${from} -> ${to}`);
};
