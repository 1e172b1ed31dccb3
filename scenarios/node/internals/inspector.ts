/**
 * Reads what only V8's inspector shows: the variables that a function has captured, its file, and private fields.
 * Source: the `Runtime` and `Debugger` domains of its protocol.
 *
 * Invariant: the debugger is never disabled again, since V8 would then drop the block counters of code coverage.
 */
import type { Runtime, Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { realProcess } from './process.ts';

export interface Scope {
  /** The kind of scope, such as `Module` or `Closure (connect)`. */
  readonly description: string;
  /** A copy of its variables. Read them with `valueIn`. */
  readonly object: Readonly<Record<string, unknown>>;
}

export interface Hidden {
  /** The script that defines a function, unless it is native or bound. */
  readonly scriptId: string | undefined;
  /** The scopes of a function or generator from the inside out, without the global object. */
  readonly scopes: readonly Scope[];
  /** The private fields, such as `#sent`, and the other internal slots, such as `[[PromiseResult]]`. */
  readonly slots: ReadonlyMap<string, unknown>;
}

interface Connection {
  readonly session: Session;
  /** The object through which values pass to and from the inspector, and its ID there. */
  readonly passage: { value: unknown };
  readonly passageId: string;
  /** The URL of each script by its ID, once the debugger is enabled. */
  urls?: Map<string, string>;
}

/** Jest loads this module again for each test file, and they all share one connection. */
const CONNECTION = Symbol.for('faultline.inspector');
const PASSAGE = '__faultlinePassage';
const GROUP = 'faultline';

/** A session on its own thread replies before `post` returns. */
const post = <Reply>(session: Session, method: string, parameters: object = {}): Reply => {
  const replies: [Error | null, object | undefined][] = [];
  session.post(method, parameters, (error, reply) => void replies.push([error, reply]));
  const [error, reply] = replies[0] ?? [];
  if (reply === undefined) throw error;
  return reply as Reply;
};

const open = (): Connection | null => {
  const [global, passage] = [runInThisContext('globalThis') as object, { __proto__: null, value: undefined }];
  Reflect.set(global, PASSAGE, passage);
  try {
    const session = new (realProcess.getBuiltinModule('node:inspector').Session)();
    session.connect();
    const { result } = post<Runtime.EvaluateReturnType>(session, 'Runtime.evaluate', { expression: PASSAGE });
    return { session, passage, passageId: result.objectId as string };
  } catch {
    return null;
  } finally {
    Reflect.deleteProperty(global, PASSAGE);
  }
};

const connection = (): Connection | null => {
  if (!(CONNECTION in realProcess)) Reflect.defineProperty(realProcess, CONNECTION, { value: open() });
  return Reflect.get(realProcess, CONNECTION) as Connection | null;
};

/** Whether Node.js has an inspector, and its permission model allows it. Without one, nothing hidden is found. */
export const hasInspector = (): boolean => connection() !== null;

interface Property {
  readonly name: string;
  readonly value?: Runtime.RemoteObject | undefined;
}

const propertiesOf = ({ session, passage, passageId }: Connection, value: object): readonly Property[] => {
  passage.value = value;
  const { result } = post<Runtime.CallFunctionOnReturnType>(session, 'Runtime.callFunctionOn', {
    objectId: passageId,
    functionDeclaration: 'function () { return this.value; }',
    objectGroup: GROUP,
  });
  const reply = post<Record<string, readonly Property[] | undefined>>(session, 'Runtime.getProperties', {
    objectId: result.objectId,
    ownProperties: true,
  });
  return [...(reply['internalProperties'] ?? []), ...(reply['privateProperties'] ?? [])].filter(
    (property) => property.value !== undefined && !/^\[\[(?:Prototype|PrivateMethods)/.test(property.name),
  );
};

const valuesOf = ({ session, passage, passageId }: Connection, properties: readonly Property[]): unknown[] => {
  post(session, 'Runtime.callFunctionOn', {
    objectId: passageId,
    functionDeclaration: 'function (...values) { this.value = values; }',
    arguments: properties.map(({ value: remote }) => {
      const { objectId, value, unserializableValue } = remote as Runtime.RemoteObject;
      return objectId === undefined ? { value, unserializableValue } : { objectId };
    }),
  });
  return passage.value as unknown[];
};

export const hiddenOf = (value: object): Hidden => {
  const inspector = connection();
  if (inspector === null) return { scriptId: undefined, scopes: [], slots: new Map() };
  try {
    const properties = propertiesOf(inspector, value);
    const values = valuesOf(inspector, properties);
    const slots = new Map(properties.map(({ name }, index) => [name, values[index]]));
    const scopes = Array.from((slots.get('[[Scopes]]') ?? []) as ArrayLike<Scope>);
    const { scriptId } = (slots.get('[[FunctionLocation]]') ?? {}) as { readonly scriptId?: string };
    for (const name of ['[[Scopes]]', '[[FunctionLocation]]']) slots.delete(name);
    return { scriptId, scopes: scopes.filter(({ description }) => description !== 'Global'), slots };
  } finally {
    inspector.passage.value = undefined;
    post(inspector.session, 'Runtime.releaseObjectGroup', { objectGroup: GROUP });
  }
};

/** Returns a variable's value, or undefined if its declaration has not run yet. */
export const valueIn = ({ object }: Scope, name: string): unknown => {
  try {
    return object[name];
  } catch {
    return undefined;
  }
};

export const variablesIn = (scope: Scope): readonly (readonly [string, unknown])[] =>
  Object.getOwnPropertyNames(scope.object).map((name) => [name, valueIn(scope, name)]);

/** Returns the current values of the variables that `call` can see, without the globals, or null if they are hidden. */
export const closureOf = (call: unknown): Readonly<Record<string, unknown>> | null =>
  typeof call === 'function' && hasInspector()
    ? Object.fromEntries(hiddenOf(call).scopes.toReversed().flatMap(variablesIn))
    : null;

/** Returns the keys of a `WeakMap`, or the members of a `WeakSet`. */
export const keysOf = (collection: unknown): readonly unknown[] => {
  const entries = hiddenOf(Object(collection) as object).slots.get('[[Entries]]') ?? [];
  return Array.from(entries as ArrayLike<{ key?: object; value: unknown }>, ({ key, value }) => key ?? value);
};

const scriptUrls = (): ReadonlyMap<string, string> => {
  const inspector = connection();
  if (inspector === null || inspector.urls !== undefined) return inspector?.urls ?? new Map();
  const urls = (inspector.urls = new Map<string, string>());
  inspector.session.on('Debugger.scriptParsed', ({ params }) => params.url && urls.set(params.scriptId, params.url));
  post(inspector.session, 'Debugger.enable');
  post(inspector.session, 'Debugger.setSkipAllPauses', { skip: true });
  return urls;
};

/** Returns the path of a script, a name such as `node:net`, or undefined for generated code. */
export const fileOfScript = (scriptId: string | undefined): string | undefined => {
  const url = scriptId === undefined ? undefined : scriptUrls().get(scriptId);
  return url?.startsWith('file:') === true ? fileURLToPath(url) : url;
};

/** Returns the file that defines a function, or the target of a bound one. */
export const fileOfFunction = (call: unknown): string | undefined => {
  if (typeof call !== 'function') return undefined;
  const { scriptId, slots } = hiddenOf(call);
  return slots.has('[[TargetFunction]]') ? fileOfFunction(slots.get('[[TargetFunction]]')) : fileOfScript(scriptId);
};

/** Returns the IDs of the scripts that have been compiled from a file. */
export const scriptIds = (): Iterable<string> => scriptUrls().keys();

/** Returns the text that V8 has compiled, or '' if the script no longer exists. */
export const sourceOfScript = (scriptId: string): string => {
  try {
    const { session } = connection() as Connection;
    return post<{ scriptSource: string }>(session, 'Debugger.getScriptSource', { scriptId }).scriptSource;
  } catch {
    return '';
  }
};
