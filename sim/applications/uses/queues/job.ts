/** The records that every kind of queue provides: its jobs, and the applications that received them. */
import type { LogicalRequest, ObservedCommand } from '../../observedCommand.ts';

export interface Job {
  readonly by: string;
  /** The queue's name: a list key, or the key prefix of a Bull queue. */
  readonly queue: string;
  /** The requests that enqueued the job. There are several if the queue library published it again in another form. */
  readonly intents: LogicalRequest[];
  readonly sentAt: number;
  /** Whether the job is the queue library's retry of a failed job. */
  readonly isRetry: boolean;
}

/** The delivery of a job to an application. */
export interface Delivery {
  readonly by: string;
  readonly job: Job;
  /** The attempt number, from 0, for queues that deliver the same job again after it fails. */
  readonly attempt: number;
}

/** The jobs and deliveries of one kind of queue in a run. Queues that could not be tracked are omitted. */
export interface QueueRecords {
  readonly jobs: readonly Job[];
  readonly deliveries: readonly Delivery[];
  /** Queues from which an application has tried to take jobs. */
  readonly consumed: ReadonlySet<string>;
  /** Jobs that an application has deleted. */
  readonly removed?: ReadonlySet<Job>;
}

export const newJob = ({ by, intent, sentAt }: ObservedCommand, queue: string, isRetry: boolean = false): Job => ({
  by,
  queue,
  intents: [intent],
  sentAt,
  isRetry,
});
