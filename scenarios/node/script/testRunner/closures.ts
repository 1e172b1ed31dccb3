/** Reads the variables that a function has captured. Test runners keep the state of their mocks in such variables. */
import type { Session } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import { realProcess } from '../../internals/process.ts';

/** The name of the global through which the function and its scopes pass to and from the inspector. */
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

const scopesOf = (session: Session, call: unknown): readonly Scope[] => {
  const passage = { call, scopes: [] };
  const global = runInThisContext('globalThis') as object;
  Reflect.set(global, PASSAGE, passage);
  try {
    const { objectId } = post(session, 'Runtime.evaluate', { expression: `${PASSAGE}.call` }).result;
    const { internalProperties = [] } = post(session, 'Runtime.getProperties', { objectId, ownProperties: true });
    post(session, 'Runtime.callFunctionOn', {
      objectId: internalProperties.find(({ name }) => name === '[[Scopes]]')?.value.objectId,
      functionDeclaration: `function () { ${PASSAGE}.scopes = Array.from(this); }`,
    });
    return passage.scopes;
  } finally {
    Reflect.deleteProperty(global, PASSAGE);
  }
};

/**
 * Returns the current values of the variables that `call` can see, without the globals. Returns null if Node.js has no
 * inspector, or its permission model denies it.
 */
export const closureOf = (call: unknown): Readonly<Record<string, unknown>> | null => {
  let session: Session | undefined;
  try {
    session = new (realProcess.getBuiltinModule('node:inspector').Session)();
    session.connect();
    const scopes = scopesOf(session, call).filter(({ description }) => description !== 'Global');
    return Object.assign({}, ...scopes.map(({ object }) => object).reverse()) as Record<string, unknown>;
  } catch {
    return null;
  } finally {
    session?.disconnect();
  }
};
