/** What every kind of queue reports: its jobs, and who received them. */
import type { Command, Intent } from '../../command.ts';

export interface Job {
  readonly by: string;
  /** A list, or the key prefix of a Bull queue. */
  readonly queue: string;
  /** More than one if its library published it again in another form. */
  readonly intents: Intent[];
  readonly sentAt: number;
  /** The queue's own retry of a job that failed. */
  readonly isRetry: boolean;
}

/** An application received a job. */
export interface Delivery {
  readonly by: string;
  readonly job: Job;
  /** From 0, where a queue hands out the same job again after it failed. */
  readonly attempt: number;
}

/** What the queues of one kind showed in a run. It has only the queues that are understood. */
export interface QueueRecords {
  readonly jobs: readonly Job[];
  readonly deliveries: readonly Delivery[];
  /** Queues from which an application has tried to take jobs. */
  readonly consumed: ReadonlySet<string>;
  /** Jobs that an application has deleted. */
  readonly removed?: ReadonlySet<Job>;
}

export const newJob = ({ by, intent, sentAt }: Command, queue: string, isRetry: boolean = false): Job => ({
  by,
  queue,
  intents: [intent],
  sentAt,
  isRetry,
});
