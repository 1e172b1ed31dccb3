/** The names under which Node.js reports its asynchronous work to async hooks, and shows its own code in stacks. */
import asyncHooks from 'node:async_hooks';

export const FILE_REQUEST: RegExp = /^(?:FSREQ|FILEHANDLECLOSEREQ)/;
export const TIMER: RegExp = /^(?:Timeout|Immediate)$/;
export const HANDLE: RegExp = /^(?:WORKER|FSEVENTWRAP|STATWATCHER)$/;
/** Matches the async resource types of the jobs of `crypto`. Its synchronous calls create these resources too. */
export const JOB: RegExp = /^(?!HTTP)[A-Z\d]+REQUEST$/;
/** The resource types of Node.js itself. Any other native resource belongs to an add-on, which has named its type. */
export const NODE_TYPES: ReadonlySet<string> = new Set([
  ...Object.keys(Reflect.get(asyncHooks, 'asyncWrapProviders')),
  'TickObject',
  'Microtask',
]);
/** Matches the files that lie between a caller and the timer that it creates. */
export const TIMER_FILE: RegExp = /^node:(?:internal\/)?(?:async_hooks|timers)|^$/;

export const WEB_CRYPTO_FILE = 'node:internal/crypto/webcrypto';
/** Matches the files of Node's module loaders. */
export const LOADER_FILE: RegExp = /^node:internal\/(?:modules\/|process\/esm_loader)/;
/** Matches the name and file of the function that creates the promise of `import()`. */
export const IMPORT_FRAME: RegExp = /^importModuleDynamicallyCallback node:/;
/** Matches the files of Node's HTTP clients, which have moved within version 26. */
export const HTTP_CLIENT_FILE: RegExp = /^node:(?:(?:_http_|internal\/http\/)(?:agent|client)|internal\/deps\/undici)/;
/** Matches the frames through which Node's HTTP clients open a connection. */
export const HTTP_CLIENT_FRAME: RegExp =
  /^new ClientRequest \(node:|node:(?:(?:_http_|internal\/http\/)agent|internal\/deps\/undici)/;
/** Matches the file of the function that calls the promise hooks, if there are several. */
export const HOOK_DISPATCHER_FILE: RegExp = /promise_hooks$/;

/** Whether a job of `crypto` was started with a callback, rather than run synchronously. */
export const hasCallback = (job: object): boolean => 'ondone' in job;
