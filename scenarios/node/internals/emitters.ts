/** The members in which event emitters and streams keep their bookkeeping. Source: `lib/events.js`. */

/** An emitter replaces its table even if it ends up with the same listeners, and a writable stream keeps no data. */
export const BOOKKEEPING: readonly string[] = ['_events', '_eventsCount', '_writableState'];

/** Returns the listeners of an event emitter without calling its methods, or undefined for another object. */
export const listenersOf = (emitter: object): readonly unknown[] | undefined => {
  const table = Object.getOwnPropertyDescriptor(emitter, '_events')?.value as unknown;
  if (typeof table !== 'object' || table === null) return undefined;
  return Reflect.ownKeys(table).flatMap((event) => Object.getOwnPropertyDescriptor(table, event)?.value ?? []);
};
