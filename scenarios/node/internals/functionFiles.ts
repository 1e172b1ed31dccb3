/** Finds the files that define functions, through V8's inspector. Source: the `Runtime` domain of its protocol. */
import type { Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import { realProcess } from './process.ts';

/** The name of the global through which the functions pass to the inspector. */
const PASSAGE = '__faultlineFunctions';

/** A session on its own thread replies before `post` returns. */
const scriptOf = (session: Session, objectId: string | undefined): string | undefined => {
  let script: string | undefined;
  if (objectId !== undefined)
    session.post('Runtime.getProperties', { objectId, ownProperties: true }, (_, reply) => {
      const valueOf = (key: string) => reply?.internalProperties?.find(({ name }) => name === key)?.value;
      const location = valueOf('[[FunctionLocation]]')?.value as { readonly scriptId: string } | undefined;
      script = scriptOf(session, valueOf('[[TargetFunction]]')?.objectId) ?? location?.scriptId;
    });
  return script;
};

/** Returns the files of those functions that have one. Returns none if Node.js has no inspector, or denies it. */
export const filesOfFunctions = (functions: readonly unknown[]): readonly string[] => {
  const [global, urls, files] = [runInThisContext('globalThis') as object, new Map<unknown, string>(), [] as string[]];
  let session: Session;
  try {
    session = new (realProcess.getBuiltinModule('node:inspector').Session)();
    session.connect();
  } catch {
    return [];
  }
  Reflect.set(global, PASSAGE, functions);
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  session.post('Debugger.enable');
  for (const index of functions.keys())
    session.post('Runtime.evaluate', { expression: `${PASSAGE}[${index}]` }, (_, reply) => {
      const url = urls.get(scriptOf(session, reply?.result.objectId));
      if (url) files.push(url.startsWith('file:') ? fileURLToPath(url) : url);
    });
  session.disconnect();
  Reflect.deleteProperty(global, PASSAGE);
  return files;
};
