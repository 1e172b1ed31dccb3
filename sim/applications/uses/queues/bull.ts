/**
 * Tracks the jobs of Bull and BullMQ. One script stores each job as a hash, and another returns the hash and its ID to
 * a worker.
 */
import type { Bytes, Reply } from '../../../../engine/index.ts';
import type { Operation } from '../../../world/client/history.ts';
import {
  type ObservedCommand,
  RetryDeduplicator,
  type UsageTracker,
  append,
  itemsOf,
  nameOf,
} from '../../observedCommand.ts';
import { type Delivery, type Job, type QueueRecords, newJob } from './job.ts';

const HASH_WRITES: ReadonlySet<string> = new Set(['hset', 'hmset']);

/** Returns whether this is a Bull worker's blocking wait for jobs, whose failures the queue library handles itself. */
export const isBullWait = (name: string, [, key = '', target = '']: readonly string[]): boolean =>
  (name === 'bzpopmin' && key.endsWith(':marker')) ||
  (name === 'brpoplpush' && key.endsWith(':wait') && target === key.replace(/wait$/, 'active'));

/** Matches the keys in which a Bull job waits for its next delivery. */
const WAITING = /:(?:wait|paused|delayed|prioritized|waiting-children)$/;

export class BullQueues implements UsageTracker, QueueRecords {
  readonly jobs: Job[] = [];
  readonly deliveries: Delivery[] = [];
  readonly consumed: Set<string> = new Set();
  private readonly created: RetryDeduplicator<Job> = new RetryDeduplicator();
  /**
   * The jobs and their hash keys, by job timestamp. IDs alone are ambiguous, because they are reused after data loss.
   */
  private readonly hashes: Map<string, { readonly key: string; readonly job: Job }[]> = new Map();
  /** The jobs whose hash a script has deleted. If no application had received the job, it was cancelled. */
  readonly removed: Set<Job> = new Set();
  private readonly latest: Map<string, Job> = new Map();
  /** For each job, the write operations that deleted its `:lock` key, which a worker holds while it runs the job. */
  private readonly releases: Map<Job, { readonly id: string; readonly operation: Operation }[]> = new Map();
  /**
   * For each write operation, the arguments (including job IDs) that it added to Bull's waiting lists. Null if it also
   * updated a job's attempt counter, which means that the job failed.
   */
  private readonly waiting: WeakMap<Operation, readonly string[] | null> = new WeakMap();
  private readonly prefixes: Set<string> = new Set();

  /** Returns whether a key belongs to a Bull queue. Other trackers ignore the queue's internal keys. */
  owns(key: string): boolean {
    for (const prefix of this.prefixes) if (key.startsWith(prefix)) return true;
    return false;
  }

  executed(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    this.noteReturn(effect, operation);
    if (command.script === null) return;
    if (nameOf(effect) === 'del')
      for (const job of effect.slice(1).flatMap((key) => this.latest.get(key) ?? [])) this.removed.add(job);
    if (!HASH_WRITES.has(nameOf(effect))) return;
    const [, key = '', ...fields] = effect;
    const values = fieldsOf(fields);
    const timestamp = values.get('timestamp');
    if (timestamp === undefined || !['name', 'data', 'opts'].every((field) => values.has(field))) return;
    // Take the queue's key prefix from the script's `<prefix>:id` key, because a custom job ID may contain colons.
    const prefix =
      command.argv.find((word) => word.endsWith(':id') && key.startsWith(word.slice(0, -2)))?.slice(0, -2) ??
      key.replace(/[^:]*$/, '');
    this.prefixes.add(prefix);
    const job = this.created.next(command.intent, operation, () => {
      this.jobs.push(newJob(command, prefix));
      return this.jobs.at(-1) as Job;
    });
    append(this.hashes, timestamp, { key, job });
    this.latest.set(key, job);
  }

  answered({ by, script }: ObservedCommand, reply: Reply): void {
    const [hash, id] = script === null ? [] : itemsOf(reply);
    if (typeof id !== 'string') return;
    const values = fieldsOf(itemsOf(hash));
    const { job } =
      this.hashes.get(values.get('timestamp') ?? '')?.findLast((one) => one.key === one.job.queue + id) ?? {};
    if (job === undefined) return;
    this.consumed.add(job.queue);
    const failures = Number(values.get('atm') ?? values.get('attemptsMade') ?? 0);
    const returns = this.releases.get(job)?.filter((one) => this.waiting.get(one.operation)?.includes(one.id)) ?? [];
    this.deliveries.push({ by, job, attempt: failures + returns.length });
  }

  /**
   * Tracks jobs that a worker requeues without a failure: when it is rate limited, delays a job or awaits its children.
   */
  private noteReturn(effect: readonly Bytes[], operation: Operation): void {
    const key = effect[1] ?? '';
    if (!this.owns(key)) return;
    const words = effect.slice(2);
    const job = nameOf(effect) === 'del' && key.endsWith(':lock') ? this.latest.get(key.slice(0, -5)) : undefined;
    const known = this.waiting.get(operation);
    if (job !== undefined) append(this.releases, job, { id: key.slice(job.queue.length, -5), operation });
    else if (this.latest.has(key) && words.some((word) => word === 'atm' || word === 'attemptsMade'))
      this.waiting.set(operation, null);
    else if (WAITING.test(key) && /^(?:[lr]push|zadd)$/.test(nameOf(effect)) && known !== null)
      this.waiting.set(operation, [...(known ?? []), ...words]);
  }
}

const fieldsOf = (items: readonly Reply[]): ReadonlyMap<string, string> => {
  const values = new Map<string, string>();
  for (const [index, item] of items.entries()) {
    const value = items[index + 1];
    if (index % 2 === 0 && typeof item === 'string' && typeof value === 'string') values.set(item, value);
  }
  return values;
};
