/**
 * Jobs of all applications in a run: who put them on a queue, and who got them. A job is an element of a list (LPUSH,
 * RPUSH and what takes from there), or one of BullMQ, which is told by the hash that its scripts write and answer with.
 *
 * Always holds: what the application itself puts on a list several times is no job, since nobody could tell one from
 * the other.
 */
import { type Bytes, EMPTY, type Reply } from '../../engine/index.ts';
import type { Operation } from '../client/history.ts';
import type { AppJobsReport } from '../report.ts';

interface Job {
  readonly by: string;
  /** The commands that put it there: a library may send one once more, and an old primary executes it late. */
  readonly writes: Operation[];
  isAcknowledged: boolean;
  /** How often it was handed out, by attempt: a queue tries again what has failed. */
  readonly runs: Map<string, number>;
  /** The application puts the same on a list again and again. */
  isRepeated: boolean;
}

/** A command, as far as jobs are concerned. */
export interface JobCommand {
  readonly name: string;
  readonly argv: readonly Bytes[];
  /** The client library has sent it once more. */
  readonly isRepeat: boolean;
}

const PUSHES: ReadonlySet<string> = new Set(['lpush', 'rpush', 'lpushx', 'rpushx']);
const POPS: ReadonlySet<string> = new Set(['lpop', 'rpop', 'lmove', 'rpoplpush', 'blmove', 'brpoplpush']);
/** They answer with the list's name and the element, or several. */
const POPS_OF_SEVERAL: ReadonlySet<string> = new Set(['blpop', 'brpop', 'lmpop', 'blmpop']);
/** What takes elements and leaves them nowhere. */
const TAKES: ReadonlySet<string> = new Set(['lpop', 'rpop', ...POPS_OF_SEVERAL]);
const SCRIPTS: ReadonlySet<string> = new Set(['eval', 'evalsha', 'fcall']);
const HASH_WRITES: ReadonlySet<string> = new Set(['hset', 'hmset']);
const JOBS_MAX = 200_000;

/** What a command took from a list. It is written as LPOP or RPOP, whatever the application has sent. */
interface Taken {
  readonly list: Bytes;
  /** LPOP with a count may have found fewer. */
  readonly countMax: number;
}

export class Jobs {
  private readonly jobs = new Map<string, Job>();
  /** Applications that got jobs, and how often one that somebody had got before. */
  private readonly runners = new Map<string, { runs: number; twice: number }>();
  /** Names of jobs by the command that put them there, until that is answered. */
  private readonly unanswered = new Map<Operation, string[]>();
  /** Commands that took jobs from a list, until they are answered. */
  private readonly taken = new Map<Operation, Taken>();
  /** Those whose answer nobody heard. */
  private readonly unheard: (Taken & { readonly by: string; readonly operation: Operation })[] = [];

  sent(by: string, { name, argv, isRepeat }: JobCommand): void {
    if (!PUSHES.has(name) || isRepeat) return;
    for (const element of argv.slice(2)) this.add(by, listed(argv[1], element));
  }

  /** It comes again, to another node of the cluster. */
  redirected({ name, argv }: JobCommand): void {
    if (!PUSHES.has(name)) return;
    for (const element of argv.slice(2))
      if (this.jobs.get(listed(argv[1], element))?.writes.length === 0) this.jobs.delete(listed(argv[1], element));
  }

  /** A node has executed the command, and wrote `effect`. */
  executed(by: string, { name, argv }: JobCommand, effect: readonly Bytes[], operation: Operation): void {
    if (PUSHES.has(name)) {
      for (const element of argv.slice(2)) this.written(listed(argv[1], element), operation);
    } else if (TAKES.has(name))
      this.taken.set(operation, { list: effect[1] as Bytes, countMax: Number(effect[2] ?? 1) });
    else if (SCRIPTS.has(name) && HASH_WRITES.has((effect[0] ?? '').toLowerCase())) {
      const job = ofHash((effect[1] ?? '').split(':').at(-1) ?? '', effect.slice(2));
      if (job === null) return;
      // A script that is sent again makes a job of its own, with another ID: that is one more.
      if (!this.jobs.has(job.name)) this.add(by, job.name);
      this.written(job.name, operation);
    }
  }

  answered(by: string, { name, argv }: JobCommand, reply: Reply, operation: Operation | null): void {
    if (operation !== null) this.taken.delete(operation);
    if (PUSHES.has(name)) this.acknowledged(operation);
    else if (POPS.has(name)) {
      for (const element of Array.isArray(reply) ? (reply as readonly Reply[]) : [reply])
        if (typeof element === 'string') this.ran(by, listed(argv[1], element), '');
    } else if (POPS_OF_SEVERAL.has(name) && Array.isArray(reply)) {
      const [list, found] = reply as readonly Reply[];
      for (const element of Array.isArray(found) ? (found as readonly Bytes[]) : [found as Bytes])
        this.ran(by, listed(list as Bytes, element), '');
    } else if (SCRIPTS.has(name)) this.answeredByScript(by, reply, operation);
  }

  /** Its connection ended before the answer. */
  lost(by: string, operation: Operation): void {
    const taken = this.taken.get(operation);
    if (taken === undefined) return;
    this.unheard.push({ ...taken, by, operation });
    this.taken.delete(operation);
  }

  /** Null: it had to do with none. `survives`: whether a write is in the data in the end. */
  report(by: string, survives: (operation: Operation) => boolean): AppJobsReport | null {
    const own = [...this.jobs.values()].filter((job) => job.by === by && !job.isRepeated);
    const runner = this.runners.get(by);
    const vanished = this.vanished(by, survives);
    if (own.length === 0 && runner === undefined && vanished === 0) return null;
    return {
      added: own.filter(({ isAcknowledged }) => isAcknowledged).length,
      run: runner?.runs ?? 0,
      runTwice: runner?.twice ?? 0,
      lost:
        vanished +
        own.filter(
          ({ isAcknowledged, runs, writes }) =>
            isAcknowledged && runs.size === 0 && writes.length > 0 && !writes.some(survives),
        ).length,
    };
  }

  /** How many jobs were taken by commands whose answer this application never heard. */
  private vanished(by: string, survives: (operation: Operation) => boolean): number {
    let count = 0;
    for (const { list, countMax } of this.unheard.filter((pop) => pop.by === by && survives(pop.operation))) {
      count += countMax === 1 ? 1 : Math.min(countMax, Math.max(0, this.missedOn(list, survives) - count));
    }
    return count;
  }

  /** Jobs that were put on the list for good, and that nobody got. */
  private missedOn(list: Bytes, survives: (operation: Operation) => boolean): number {
    let count = 0;
    for (const [name, { runs, writes }] of this.jobs)
      if (runs.size === 0 && name.startsWith(listed(list, EMPTY)) && writes.some(survives)) count++;
    return count;
  }

  private add(by: string, name: string): void {
    const known = this.jobs.get(name);
    if (known !== undefined) known.isRepeated = true;
    else if (this.jobs.size < JOBS_MAX)
      this.jobs.set(name, { by, writes: [], isAcknowledged: false, runs: new Map(), isRepeated: false });
  }

  private written(name: string, operation: Operation): void {
    const job = this.jobs.get(name);
    if (job === undefined) return;
    job.writes.push(operation);
    const names = this.unanswered.get(operation);
    if (names === undefined) this.unanswered.set(operation, [name]);
    else names.push(name);
  }

  private acknowledged(operation: Operation | null): void {
    if (operation === null) return;
    for (const name of this.unanswered.get(operation) ?? []) (this.jobs.get(name) as Job).isAcknowledged = true;
    this.unanswered.delete(operation);
  }

  private ran(by: string, name: string, attempt: string): void {
    const job = this.jobs.get(name);
    if (job === undefined || job.isRepeated) return;
    const before = job.runs.get(attempt) ?? 0;
    job.runs.set(attempt, before + 1);
    const runner = this.runners.get(by) ?? { runs: 0, twice: 0 };
    this.runners.set(by, { runs: runner.runs + 1, twice: runner.twice + (before > 0 ? 1 : 0) });
  }

  /** BullMQ answers whoever adds a job with its ID, and whoever wants one with its hash and its ID. */
  private answeredByScript(by: string, reply: Reply, operation: Operation | null): void {
    if (Array.isArray(reply)) {
      const [hash, id] = reply as readonly Reply[];
      const job = Array.isArray(hash) && typeof id === 'string' ? ofHash(id, hash as readonly Bytes[]) : null;
      if (job !== null) this.ran(by, job.name, job.attempt);
    } else this.acknowledged(operation);
  }
}

const listed = (list: Bytes | undefined, element: Bytes): string => `${list ?? ''}\0${element}`;

/** Null: it is no job of BullMQ. IDs are given anew when a counter was lost, so the job's data belong to its name. */
const ofHash = (id: string, fields: readonly Bytes[]): { readonly name: string; readonly attempt: string } | null => {
  const values = new Map<string, string>();
  for (let place = 0; place + 1 < fields.length; place += 2)
    values.set(String(fields[place]), String(fields[place + 1]));
  const [data, timestamp] = [values.get('data'), values.get('timestamp')];
  return data === undefined || timestamp === undefined || !values.has('name')
    ? null
    : { name: `bull\0${id}\0${timestamp}\0${data}`, attempt: values.get('atm') ?? '0' };
};
