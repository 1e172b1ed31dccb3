/**
 * Counts the jobs of each application, across all recognised queues.
 *
 * Invariant: every job execution belongs to an enqueued job, or is counted as a repetition.
 */
import { assert } from '../../../engine/index.ts';
import type { AppJobsReport, AppReport } from '../../model/report.ts';
import { IN_FLIGHT_MICROS, type WriteOutcomes } from '../observedCommand.ts';
import type { Delivery, Job, QueueRecords } from './queues/job.ts';
import type { ListRecords } from './queues/lists.ts';

/** A job delivery, classified as the first run, a retry or a duplicate. */
type JobRun = Delivery & { readonly is: 'first' | 'retried' | 'twice' };

const isAcknowledged = ({ intents }: Job): boolean => intents.some((intent) => intent.isAcknowledged);

const runsOf = (deliveries: readonly Delivery[]): readonly JobRun[] => {
  const attempts = new Map<Job, Set<number>>();
  return deliveries.map((delivery) => {
    const { job, attempt } = delivery;
    const known = attempts.get(job) ?? new Set();
    const is = known.has(attempt) ? 'twice' : job.isRetry || known.size > 0 ? 'retried' : 'first';
    attempts.set(job, known.add(attempt));
    return { ...delivery, is };
  });
};

/** Throws `AssertionError` if the applications ran more jobs than they queued and repeated. */
export const assertJobCountsConsistent = (reports: readonly AppJobsReport[]): void => {
  const surplus = reports.reduce(
    (sum, { run, runTwice, retried = 0, added, unacknowledged = 0 }) =>
      sum + run - runTwice - retried - added - unacknowledged,
    0,
  );
  assert(surplus <= 0, 'more jobs ran than were queued or repeated');
};

/** Builds the `jobs` and `unmeasuredQueues` fields of an application's report, where they apply. */
export const jobsReport = (
  by: string,
  bull: QueueRecords,
  lists: ListRecords,
  { survives, endAt }: WriteOutcomes,
): Pick<AppReport, 'jobs' | 'unmeasuredQueues'> => {
  const jobs = [...bull.jobs, ...lists.jobs];
  const runs = runsOf([...bull.deliveries, ...lists.deliveries]);
  const delivered = new Set(runs.map(({ job }) => job));
  const isKept = ({ intents }: Job): boolean => intents.some(({ operations }) => operations.some(survives));
  const missed = jobs.filter((job) => !delivered.has(job) && bull.removed?.has(job) !== true);
  const countsOf = (name: string): AppJobsReport => {
    const count = (is: JobRun['is']): number => runs.filter((run) => run.by === name && run.is === is).length;
    const queued = jobs.filter((job) => job.by === name && !job.isRetry);
    const unacknowledged = queued.filter((job) => delivered.has(job) && !isAcknowledged(job)).length;
    const isWaitedFor = ({ queue }: Job): boolean => bull.consumed.has(queue) || lists.consumed.has(queue);
    const own = missed.filter((job) => job.by === name && isAcknowledged(job));
    const neverRun = own.filter((job) => isWaitedFor(job) && (!isKept(job) || endAt - job.sentAt > IN_FLIGHT_MICROS));
    return {
      added: queued.filter(isAcknowledged).length,
      run: count('first') + count('retried') + count('twice'),
      runTwice: count('twice'),
      lost: lists.vanished(name, missed.filter(isKept)) + own.filter((job) => !isKept(job)).length,
      ...(jobs.some((job) => job.by === name && isAcknowledged(job) && isWaitedFor(job))
        ? { neverRun: neverRun.length }
        : {}),
      ...(count('retried') === 0 ? {} : { retried: count('retried') }),
      ...(unacknowledged === 0 ? {} : { unacknowledged }),
    };
  };
  assertJobCountsConsistent([...new Set([...jobs, ...runs].map((one) => one.by))].map(countsOf));
  const [own, unmeasuredQueues] = [countsOf(by), lists.unmeasured(by)];
  return {
    ...(own.added + own.run + own.lost + (own.unacknowledged ?? 0) === 0 ? {} : { jobs: own }),
    ...(unmeasuredQueues.length === 0 ? {} : { unmeasuredQueues }),
  };
};
