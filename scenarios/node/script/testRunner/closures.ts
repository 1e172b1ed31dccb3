/**
 * Reads the variables that a function has captured, and the keys of a `WeakMap`. Test runners keep the state of their
 * mocks in those.
 */
import type { Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import { realProcess } from '../../internals/process.ts';

/** The name of the global through which values pass to and from the inspector. */
const PASSAGE = '__faultlineClosure';

interface Reply {
  readonly result: { readonly objectId: string };
  readonly internalProperties?: readonly { readonly name: string; readonly value: { readonly objectId: string } }[];
}

interface Scope {
  readonly description: string;
  readonly object: object;
}

/** A session on its own thread replies before `post` returns. */
const post = (session: Session, method: string, parameters: object): Reply => {
  const replies: [Error | null, object | undefined][] = [];
  session.post(method, parameters, (error, reply) => void replies.push([error, reply]));
  const [error, reply] = replies[0] ?? [];
  if (reply === undefined) throw error;
  return reply as Reply;
};

/** Returns one of the lists that only the inspector shows, or null if Node.js has none, or its permission model denies it. */
const hiddenList = (value: unknown, list: '[[Scopes]]' | '[[Entries]]'): readonly unknown[] | null => {
  const passage = { value, items: [] };
  const global = runInThisContext('globalThis') as object;
  let session: Session | undefined;
  Reflect.set(global, PASSAGE, passage);
  try {
    session = new (realProcess.getBuiltinModule('node:inspector').Session)();
    session.connect();
    const { objectId } = post(session, 'Runtime.evaluate', { expression: `${PASSAGE}.value` }).result;
    const { internalProperties = [] } = post(session, 'Runtime.getProperties', { objectId, ownProperties: true });
    post(session, 'Runtime.callFunctionOn', {
      objectId: internalProperties.find(({ name }) => name === list)?.value.objectId,
      functionDeclaration: `function () { ${PASSAGE}.items = Array.from(this); }`,
    });
    return passage.items;
  } catch {
    return null;
  } finally {
    session?.disconnect();
    Reflect.deleteProperty(global, PASSAGE);
  }
};

/** Returns the current values of the variables that `call` can see, without the globals, or null if they are hidden. */
export const closureOf = (call: unknown): Readonly<Record<string, unknown>> | null => {
  const scopes = hiddenList(call, '[[Scopes]]') as readonly Scope[] | null;
  const objects = scopes?.flatMap(({ description, object }) => (description === 'Global' ? [] : [object]));
  return objects === undefined ? null : (Object.assign({}, ...objects.reverse()) as Record<string, unknown>);
};

export const keysOf = (weakMap: unknown): readonly unknown[] =>
  (hiddenList(weakMap, '[[Entries]]') ?? []).map((entry) => (entry as { readonly key: unknown }).key);
