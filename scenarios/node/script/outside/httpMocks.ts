/**
 * Removes the answers that a run has given to nock or MSW, as `mockJournal.ts` undoes a runner's mocks. nock answers
 * with its oldest interceptor, so a later run would otherwise count none of its own requests.
 */
import { closureOf } from '../../internals/inspector.ts';
import { memberOf } from './members.ts';

interface Nock {
  readonly activeMocks: unknown;
  removeInterceptor(interceptor: unknown): void;
}

interface MswServer {
  listHandlers(): readonly unknown[];
  resetHandlers(): void;
  use(...handlers: readonly unknown[]): void;
}

/** nock's API lists only the names of its interceptors. Source: `lib/intercept` of versions 13 to 15. */
const interceptorsOf = ({ activeMocks }: Nock): readonly unknown[] =>
  Object.values(closureOf(activeMocks)?.['allInterceptors'] ?? {}).flatMap(
    ({ interceptors }: { readonly interceptors: readonly unknown[] }) => interceptors,
  );

const saveNock = (nock: Nock): (() => void) => {
  const before = new Set(interceptorsOf(nock));
  return () => interceptorsOf(nock).forEach((one) => before.has(one) || nock.removeInterceptor(one));
};

const saveMsw = (server: MswServer): (() => void) => {
  const before = [...server.listHandlers()];
  return () => {
    if (server.listHandlers().every((handler) => before.includes(handler))) return;
    server.resetHandlers();
    const initial = server.listHandlers();
    server.use(...before.filter((handler) => !initial.includes(handler)));
  };
};

const hasMethods = (object: object, ...names: readonly string[]): boolean =>
  names.every((name) => typeof memberOf(object, name) === 'function');

/** Returns a function that removes what is added to `object` from now on, if it is nock or a server of MSW. */
export const saveHttpMock = (object: object): (() => void) | undefined => {
  if (hasMethods(object, 'activeMocks', 'removeInterceptor')) return saveNock(object as Nock);
  return hasMethods(object, 'listHandlers', 'resetHandlers', 'use') ? saveMsw(object as MswServer) : undefined;
};
