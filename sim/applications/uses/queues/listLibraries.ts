/** The libraries that keep their jobs on lists, and how each identifies a job in an element. */

/** The meaning of an element in a queue library's list. */
export type QueueMessage =
  /** A task. Elements with the same ID are one job. `isRestored` is set if a worker put it back, started or not. */
  | { readonly is: 'task'; readonly id: string; readonly isRetry: boolean; readonly isRestored: boolean }
  /** An element that holds only a job's ID. The library pushes the same ID again when it retries the job. */
  | { readonly is: 'reference' }
  /** Traffic between the library's own processes. */
  | { readonly is: 'internal' };

/** Recognises a list element of one queue library. Returns null if the element does not belong to that library. */
type ListLibrary = (list: string, element: string) => QueueMessage | null;

interface Envelope {
  readonly headers?: Partial<Record<'id' | 'task' | 'retries' | 'redelivered', unknown>> | null;
  readonly properties?: { readonly delivery_tag?: unknown } | null;
}

const envelopeOf = (element: string): Envelope | null => {
  if (!element.startsWith('{"body"') || !element.includes('"delivery_tag"')) return null;
  try {
    return JSON.parse(element) as Envelope;
  } catch {
    return null;
  }
};

/**
 * Recognises Celery messages. Each time Celery publishes a task it wraps it in new JSON metadata, so only the task ID
 * header identifies a task. Plain Kombu messages lack that header, and are identified by their delivery tag.
 */
const celery: ListLibrary = (list, element) => {
  const envelope = envelopeOf(element);
  if (envelope?.properties?.delivery_tag === undefined) return null;
  const { id, task, retries = 0, redelivered } = envelope.headers ?? {};
  if (typeof id !== 'string' || typeof task !== 'string') {
    const tag = JSON.stringify(envelope.properties.delivery_tag);
    return list.includes('.pidbox')
      ? { is: 'internal' }
      : { is: 'task', id: tag, isRetry: false, isRestored: redelivered === true };
  }
  return { is: 'task', id: `${id} ${Number(retries)}`, isRetry: Number(retries) > 0, isRestored: redelivered === true };
};

/** Recognises RQ's lists. Those ending in `:intermediate` hold jobs that a worker has already taken. */
const rq: ListLibrary = (list) =>
  list.startsWith('rq:queue:') ? { is: list.endsWith(':intermediate') ? 'internal' : 'reference' } : null;

const LIBRARIES: readonly ListLibrary[] = [celery, rq];

/** Interprets a list element of a known queue library. Returns null for an element of a plain list. */
export const messageOf = (list: string, element: string): QueueMessage | null =>
  LIBRARIES.reduce<QueueMessage | null>((found, library) => found ?? library(list, element), null);
