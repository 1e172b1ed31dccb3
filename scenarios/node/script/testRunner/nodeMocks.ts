/**
 * Saves and restores the calls of the mocks of `node:test`. Its API cannot list mocks, so only those are known that are
 * created after Faultline is loaded. Nor can it read their implementations, which therefore stay as a script leaves them.
 */
import { currentProcess } from '../context.ts';
import { realProcess } from '../../internals/process.ts';
import { type InterceptedCall, intercept } from '../intercept/replace.ts';
import type { SavedMocks } from './savedMocks.ts';

interface MockContext {
  readonly calls: readonly { readonly arguments: unknown }[];
  resetCalls(): void;
  restore(): void;
}

const contexts = new Set<WeakRef<MockContext>>();
const madeByScripts = new WeakSet<MockContext>();
/** The methods that scripts have mocked since the last restoration. */
const spies: MockContext[] = [];

const known = (): readonly MockContext[] => {
  for (const reference of contexts) if (reference.deref() === undefined) contexts.delete(reference);
  return [...contexts].flatMap((reference) => reference.deref() ?? []);
};

/** Makes `calls` the only calls of the mock. The API can only remove all, so the others are added when they are read. */
const setCalls = (context: MockContext, calls: readonly unknown[]): void => {
  const all = (): unknown[] => [
    ...calls,
    ...Reflect.get(Object.getPrototypeOf(context) as MockContext, 'calls', context),
  ];
  const forget = (): void => {
    for (const name of ['calls', 'callCount', 'resetCalls']) Reflect.deleteProperty(context, name);
    context.resetCalls();
  };
  forget();
  if (calls.length === 0) return;
  Object.defineProperty(context, 'calls', { get: all, configurable: true });
  Object.assign(context, { callCount: () => all().length, resetCalls: forget });
};

export const saveNodeMocks = (): SavedMocks => {
  const saved = new Map(known().map((context) => [context, context.calls]));
  const addedTo = (context: MockContext): unknown[] =>
    context.calls.slice(saved.get(context)?.length).map((call) => call.arguments);
  spies.length = 0;
  return {
    restore: () => {
      for (const spy of spies.splice(0).reverse()) spy.restore();
      for (const context of known()) {
        const [before, now] = [saved.get(context) ?? [], context.calls];
        if (before.length !== now.length || before[0] !== now[0]) setCalls(context, before);
      }
    },
    outer: () =>
      new Map(
        known().flatMap((state) => (madeByScripts.has(state) ? [] : [[state, { state, added: addedTo(state) }]])),
      ),
  };
};

export const watchNodeMocks = (): void => {
  const tracker = Object.getPrototypeOf(realProcess.getBuiltinModule('node:test').mock) as object;
  for (const name of ['fn', 'method']) {
    const create = ({ args, real }: InterceptedCall): unknown => {
      const made = real(...args) as { readonly mock: MockContext };
      contexts.add(new WeakRef(made.mock));
      if (currentProcess() === undefined) return made;
      madeByScripts.add(made.mock);
      if (name === 'method') spies.push(made.mock);
      return made;
    };
    intercept(tracker, name, (_, call) => create(call), create);
  }
};
