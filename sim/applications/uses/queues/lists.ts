/**
 * Tracks jobs on Redis lists. They are recognised by the replicated writes, so it does not matter whether a command, a
 * transaction or a script made them.
 *
 * Invariant: a list is a queue only if a known library fills it, a blocking command waits on it, or it is popped at the
 * end opposite its pushes. A job that a library requeues is the same job. Equal elements that the application enqueued
 * separately are different jobs, but if one of them could be a requeued copy of the other, the list's jobs are not
 * counted. A list that only signals the release of a lock is not a queue. The jobs of a plain list are counted only if
 * nothing but pushes and pops change it.
 */
import type { Bytes, Reply } from '../../../../engine/index.ts';
import type { Operation } from '../../../world/client/history.ts';
import { blockedKeys } from '../../../world/client/commands/appCommands.ts';
import {
  type ObservedCommand,
  RetryDeduplicator,
  type UsageTracker,
  type WriteOutcomes,
  append,
  isScript,
  nameOf,
  textsIn,
} from '../../observedCommand.ts';
import { type Delivery, type Job, type QueueRecords, newJob } from './job.ts';
import { type QueueMessage, messageOf } from './listLibraries.ts';

type End = 'left' | 'right';

interface List {
  readonly pushedAt: Set<End>;
  readonly poppedAt: Set<End>;
  /** The applications that have pushed to or popped from the list. */
  readonly users: Set<string>;
  kind: 'plain' | 'ofLibrary' | 'internal';
  isAwaited: boolean;
  /** Whether any command other than a push or a pop has changed the list. */
  isEdited: boolean;
  /** The elements that were pushed again after an application had received them. */
  readonly returned: Set<Bytes>;
  /** The pushes to the list. `isLiteral` is set if the element is one character, or appears in its script's source. */
  readonly pushes: { readonly element: Bytes; readonly operation: Operation; readonly isLiteral: boolean }[];
}

/** One execution of the command that queued a job. */
interface Copy {
  readonly job: Job;
  readonly operation: Operation;
  readonly isRestored: boolean;
}

/** A command that took elements from a list. */
interface Pop {
  readonly by: string;
  readonly list: string;
  readonly operation: Operation;
  /** The number of elements requested. The list may have had fewer. */
  readonly countMax: number;
  /** Whether the command moved the elements to another list. */
  readonly isMove: boolean;
  readonly isScripted: boolean;
  /** The elements in the command's reply that an application is known to have pushed, or null if no reply arrived. */
  elements: Bytes[] | null;
}

/** The jobs and deliveries observed on list queues in a run. */
export interface ListRecords extends QueueRecords {
  /** Returns the application's queues whose jobs cannot be tracked. */
  unmeasured(by: string): readonly string[];
  /** Counts the jobs that an application permanently removed with pops whose reply never arrived. */
  vanished(by: string, missed: readonly Job[]): number;
}

const PUSHES: ReadonlySet<string> = new Set(['lpush', 'rpush', 'lpushx', 'rpushx']);
/** The pop commands in the replication stream. Blocking and multi-key pops are replicated as these too. */
const POPS: ReadonlySet<string> = new Set(['lpop', 'rpop']);
const MOVES: ReadonlySet<string> = new Set(['lmove', 'rpoplpush']);
/** Matches the TTL commands, which do not change a list's elements. */
const EXPIRIES = /^(?:p?expire(?:at)?|persist)$/;
const BLOCKING = /^b(?:[lr]pop|lmove|lmpop|rpoplpush)$/;

/**
 * Matches a Unix time in seconds or ms. A list with such a time in its name is assumed to hold scheduled jobs that
 * later move to another list, so its jobs are not counted.
 */
const DUE_TIME = /\b1\d{9}(?:\d{3})?\b/;

const endOf = (word: string): End => (/^l/i.test(word) ? 'left' : 'right');

const isQueue = ({ kind, isAwaited, pushedAt, poppedAt }: List): boolean =>
  kind === 'plain'
    ? isAwaited || [...pushedAt].some((end) => poppedAt.has(end === 'left' ? 'right' : 'left'))
    : kind === 'ofLibrary';

export class ListQueues implements UsageTracker {
  private readonly isForeign: (key: string) => boolean;
  private readonly tokenFreedBy: (operation: Operation) => Bytes | null;
  private readonly lists: Map<string, List> = new Map();
  private readonly created: RetryDeduplicator<Job> = new RetryDeduplicator();
  private readonly jobs: Job[] = [];
  /** The executed pushes of each job, keyed by list and element. */
  private readonly copies: Map<string, Copy[]> = new Map();
  private readonly pops: Map<Operation, Pop[]> = new Map();
  /** The jobs of queue libraries, by the task ID in their message. */
  private readonly tasks: Map<string, Job> = new Map();
  /** The elements that an application has received, by list and element. */
  private readonly received: Set<string> = new Set();

  /** `isForeign` returns whether a key belongs to a queue that is tracked elsewhere, such as a Bull queue. */
  constructor(isForeign: (key: string) => boolean, tokenFreedBy: (operation: Operation) => Bytes | null) {
    this.tokenFreedBy = tokenFreedBy;
    this.isForeign = isForeign;
  }

  sent({ name, argv }: ObservedCommand): void {
    if (BLOCKING.test(name)) for (const key of blockedKeys(name, argv)) this.list(key).isAwaited = true;
  }

  executed(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    const [name, key = ''] = [nameOf(effect), effect[1]];
    const isKnown = PUSHES.has(name) || POPS.has(name) || MOVES.has(name);
    const edited = (isKnown ? effect[2] === key && MOVES.has(name) : !EXPIRIES.test(name)) && this.lists.get(key);
    if (edited) edited.isEdited = true;
    if (!isKnown || this.isForeign(key)) return;
    const list = this.list(key);
    list.users.add(command.by);
    if (PUSHES.has(name)) {
      list.pushedAt.add(endOf(name));
      for (const element of effect.slice(2)) this.pushed(command, key, element, operation);
      return;
    }
    list.poppedAt.add(endOf(name === 'lmove' ? (effect[3] ?? '') : name));
    append(this.pops, operation, {
      by: command.by,
      list: key,
      operation,
      countMax: POPS.has(name) ? Number(effect[2] ?? 1) : 1,
      isMove: MOVES.has(name),
      isScripted: isScript(command),
      elements: null,
    });
  }

  answered({ name }: ObservedCommand, reply: Reply, operation: Operation | null): void {
    const pops = operation === null ? [] : (this.pops.get(operation) ?? []);
    if (pops.length === 0) return;
    for (const pop of pops) pop.elements ??= [];
    // The replies of BLPOP, BRPOP, LMPOP and BLMPOP start with the list's name, so skip it.
    for (const text of textsIn(reply).slice(/^(?:b[lr]pop|b?lmpop)$/.test(name) ? 1 : 0)) {
      const pop = pops.find(
        ({ list, countMax, elements }) => (elements?.length ?? 0) < countMax && this.copies.has(`${list}\0${text}`),
      );
      pop?.elements?.push(text);
      if (pop !== undefined) this.received.add(`${pop.list}\0${text}`);
    }
  }

  records(outcomes: WriteOutcomes): ListRecords {
    const all = [...this.pops.values()].flat();
    const { deliveries, doubtful } = this.deliveriesOf(all, outcomes);
    const filled = new Set(this.jobs.map(({ queue }) => queue));
    // If a script popped an element but returned no known job, it may have transformed the job, so tracking is
    // unreliable.
    for (const { list, isScripted, elements } of all)
      if (isScripted && elements?.length === 0 && filled.has(list)) doubtful.add(list);
    for (const [key, { kind, isEdited }] of this.lists)
      if (kind === 'plain' && (isEdited || this.hasReturns(key) || DUE_TIME.test(key))) doubtful.add(key);
    const queues = [...this.lists].filter(([, list]) => isQueue(list) && !this.isSignal(list));
    const known = new Set(queues.map(([key]) => key).filter((key) => !doubtful.has(key)));
    const pops = all.filter(({ list }) => known.has(list));
    return {
      jobs: this.jobs.filter(({ queue }) => known.has(queue)),
      deliveries: deliveries.filter(({ job }) => known.has(job.queue)),
      consumed: new Set(queues.filter(([, list]) => list.isAwaited || list.poppedAt.size > 0).map(([key]) => key)),
      unmeasured: (by) => {
        const own = queues.filter(([key, { users }]) => doubtful.has(key) && users.has(by));
        return [...new Set(own.map(([key]) => key.replace(DUE_TIME, '*')))];
      },
      vanished: (by, missed) => vanished(by, pops, missed, filled, outcomes),
    };
  }

  /**
   * Returns whether a job ID that an application had popped was pushed to this list again, which could be a requeued
   * job or a new one. An element counts as an ID if it was pushed fewer times than the list had distinct values.
   */
  private hasReturns(key: string): boolean {
    const { returned, pushes } = this.list(key);
    const different = returned.size === 0 ? 0 : new Set(pushes.map(({ element }) => element)).size;
    return [...returned].some((element) => (this.copies.get(`${key}\0${element}`)?.length ?? 0) < different);
  }

  /**
   * Returns whether a list is used to signal lock releases rather than to queue jobs. A lock release must push to it,
   * and its elements must all be the same constant, or all be tokens of released locks.
   */
  private isSignal({ kind, pushes }: List): boolean {
    const isConstant = pushes.every(({ element, isLiteral }) => isLiteral && element === pushes[0]?.element);
    return (
      kind === 'plain' &&
      pushes.some(({ operation }) => this.tokenFreedBy(operation) !== null) &&
      (isConstant || pushes.every(({ element, operation }) => element === this.tokenFreedBy(operation)))
    );
  }

  private list(key: string): List {
    const list = this.lists.get(key) ?? {
      pushedAt: new Set(),
      poppedAt: new Set(),
      users: new Set(),
      kind: 'plain',
      isAwaited: false,
      isEdited: false,
      returned: new Set(),
      pushes: [],
    };
    this.lists.set(key, list);
    return list;
  }

  private pushed(command: ObservedCommand, key: string, element: Bytes, operation: Operation): void {
    const message = messageOf(key, element);
    if (message !== null) this.list(key).kind = message.is === 'internal' ? 'internal' : 'ofLibrary';
    const isLiteral = element.length <= 1 || command.script?.includes(element) === true;
    this.list(key).pushes.push({ element, operation, isLiteral });
    const job = this.created.next(command.intent, operation, () => this.jobOf(command, key, element, message));
    append(this.copies, `${key}\0${element}`, {
      job,
      operation,
      isRestored: message?.is === 'task' && message.isRestored,
    });
  }

  private jobOf(command: ObservedCommand, key: string, element: Bytes, message: QueueMessage | null): Job {
    const known = message?.is === 'task' ? this.tasks.get(message.id) : undefined;
    known?.intents.push(command.intent);
    if (known !== undefined) return known;
    const isRetry =
      message?.is === 'task' ? message.isRetry : message?.is === 'reference' && this.received.has(`${key}\0${element}`);
    if (message === null && this.received.has(`${key}\0${element}`)) this.list(key).returned.add(element);
    const job = newJob(command, key, isRetry);
    if (message?.is === 'task') this.tasks.set(message.id, job);
    this.jobs.push(job);
    return job;
  }

  /**
   * Determines which job each popped list element was. If several jobs have the same element, picks the oldest that was
   * still in the list on the node that executed the pop, or else the job delivered last. `doubtful` holds the lists
   * that delivered a job that a worker had put back, since that job may or may not have run before.
   */
  private deliveriesOf(
    pops: readonly Pop[],
    { survives, precedes }: WriteOutcomes,
  ): { readonly deliveries: readonly Delivery[]; readonly doubtful: Set<string> } {
    const waiting = new Map<string, Copy[]>();
    const taken = new Map<Copy, Operation[]>();
    const last = new Map<string, Copy>();
    const doubtful = new Set<string>();
    const deliveries = pops.flatMap(({ by, list, operation, elements }) =>
      (elements ?? []).map((element) => {
        const key = `${list}\0${element}`;
        const all = this.copies.get(key) as Copy[];
        const left = waiting.get(key) ?? [...all];
        const index = left.findIndex(
          (candidate) =>
            precedes(candidate.operation, operation) && !taken.get(candidate)?.some((pop) => precedes(pop, operation)),
        );
        const copy = left[index] ?? last.get(key) ?? (all[0] as Copy);
        if (index >= 0 && survives(operation)) left.splice(index, 1);
        else append(taken, copy, operation);
        waiting.set(key, left);
        last.set(key, copy);
        if (copy.isRestored) doubtful.add(list);
        return { by, job: copy.job, attempt: 0 };
      }),
    );
    return { deliveries, doubtful };
  }
}

/**
 * Counts the jobs lost to pops whose reply never arrived. `filled` holds the lists on which applications enqueued jobs.
 */
const vanished = (
  by: string,
  pops: readonly Pop[],
  missed: readonly Job[],
  filled: ReadonlySet<string>,
  { survives }: WriteOutcomes,
): number => {
  const unanswered = new Map<string, Pop[]>();
  for (const pop of pops) {
    const isUnanswered = pop.elements === null && pop.operation.outcome !== 'pending';
    if (pop.by === by && isUnanswered && !pop.isMove && survives(pop.operation)) append(unanswered, pop.list, pop);
  }
  return [...unanswered].reduce((sum, [list, some]) => {
    const countMax = some.reduce((count, pop) => count + pop.countMax, 0);
    const waiting = missed.filter(({ queue }) => queue === list).length;
    return sum + (filled.has(list) ? Math.min(countMax, waiting) : some.length);
  }, 0);
};
