/**
 * Reports the uses of the mocks of `node:test` to the journal. Its API cannot list mocks, so only those are known that
 * are created after Faultline is loaded. Nor can it read their implementations, which stay as a script leaves them.
 */
import { realProcess } from '../../internals/process.ts';
import { type AnyFunction, type InterceptedCall, intercept } from '../../loop/replace.ts';
import { type MockAccess, openJournal } from './mockJournal.ts';

interface MockContext {
  readonly calls: readonly { readonly arguments: unknown }[];
  callCount(): number;
  resetCalls(): void;
  restore(): void;
}

type Mock = AnyFunction & { readonly mock: MockContext };

/** The API can only remove all calls. So those that stay are kept here, and added when the calls are read. */
const accessTo = (context: MockContext): MockAccess => {
  const prototype = Object.getPrototypeOf(context) as MockContext;
  let kept: MockContext['calls'] = [];
  const all = (): MockContext['calls'] => [...kept, ...Reflect.get(prototype, 'calls', context)];
  const access: MockAccess = {
    state: context,
    count: () => kept.length + prototype.callCount.call(context),
    read: (from) =>
      from >= access.count()
        ? []
        : all()
            .slice(from)
            .map((call) => [call.arguments, call]),
    write: (calls) => {
      kept = calls.map(([, call]) => call as MockContext['calls'][number]);
      prototype.resetCalls.call(context);
    },
    saveImplementations: () => () => {},
  };
  const resetCalls = (): void => {
    openJournal()?.use(context, access);
    access.write([]);
  };
  Object.defineProperties(context, {
    calls: { get: all, configurable: true },
    callCount: { value: access.count, configurable: true, writable: true },
    resetCalls: { value: resetCalls, configurable: true, writable: true },
  });
  return access;
};

/** Returns a proxy of the mock that reports its calls. Node.js records a call when it has returned. */
const follow = (mock: Mock, access: MockAccess): Mock => {
  const reporting = <Result>(call: () => Result): Result => {
    openJournal()?.use(mock.mock, access);
    return call();
  };
  return new Proxy(mock, {
    apply: (_, self, args) => reporting(() => Reflect.apply(mock, self, args) as unknown),
    construct: (_, args, target) => reporting(() => Reflect.construct(mock, args, target) as object),
  });
};

const create = ({ args, real }: InterceptedCall, isMethod: boolean): Mock => {
  const made = real(...args) as Mock;
  const [access, journal] = [accessTo(made.mock), openJournal()];
  const followed = follow(made, access);
  if (isMethod) {
    const [owner, name] = args as [object, string];
    const parts = Object.entries(Object.getOwnPropertyDescriptor(owner, name) ?? {});
    Object.defineProperty(
      owner,
      name,
      Object.fromEntries(parts.map(([key, part]) => [key, part === made ? followed : part])),
    );
  }
  if (journal?.isOwn() !== true) return followed;
  journal.create(made.mock, access);
  if (isMethod) journal.onUndo(() => made.mock.restore());
  return followed;
};

export const watchNodeMocks = (): void => {
  const tracker = Object.getPrototypeOf(realProcess.getBuiltinModule('node:test').mock) as object;
  for (const name of ['fn', 'method']) {
    const created = (call: InterceptedCall): unknown => create(call, name === 'method');
    intercept(tracker, name, (_, call) => created(call), created);
  }
};
