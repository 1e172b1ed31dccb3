/** Kinds of commands, for what is counted of an application. */

/** By which client libraries introduce themselves and look around: none of them is a wish of the application. */
const OF_LIBRARIES: ReadonlySet<string> = new Set([
  'auth',
  'client',
  'cluster',
  'command',
  'hello',
  'info',
  'ping',
  'quit',
  'readonly',
  'readwrite',
  'role',
  'script',
  'select',
  'sentinel',
]);
/** They wait for somebody else, so no answer is no outage. */
const WAITING: ReadonlySet<string> = new Set([
  'blmove',
  'blmpop',
  'blpop',
  'brpop',
  'brpoplpush',
  'bzmpop',
  'bzpopmax',
  'bzpopmin',
  'wait',
  'xread',
  'xreadgroup',
]);
/** From here on replies belong to no request. */
const LISTENING: ReadonlySet<string> = new Set(['monitor', 'psubscribe', 'ssubscribe', 'subscribe']);

export const isWaiting = (name: string): boolean => WAITING.has(name);
export const isListening = (name: string): boolean => LISTENING.has(name);
export const isOfLibrary = (name: string): boolean => OF_LIBRARIES.has(name) || LISTENING.has(name);
