/** Tracks how the applications of a run use Redis: job queues, consumer groups, Pub/Sub and locks. */
import type { Bytes, Reply } from '../../../engine/index.ts';
import type { Operation } from '../../world/client/history.ts';
import type { AppJobsReport, AppReport, AppStreamsReport } from '../../model/report.ts';
import type { GroupOf, ObservedCommand, UsageTracker, WriteOutcomes } from '../observedCommand.ts';
import { jobsReport } from './jobs.ts';
import { Locks, type ToRunTime } from './locks.ts';
import { Messages, type Subscription } from './messages.ts';
import { BullQueues } from './queues/bull.ts';
import { ListQueues } from './queues/lists.ts';
import { StreamTracker } from './streamTracker.ts';
import { bytesText } from '../../base/text/bytesText.ts';

export class UsageTrackers implements UsageTracker {
  readonly messages: Messages = new Messages();
  readonly locks: Locks;
  /** The sources of scripts by their hash. */
  readonly scripts: Map<string, Bytes> = new Map();
  private readonly bull: BullQueues = new BullQueues();
  private readonly lists: ListQueues = new ListQueues(
    (key) => this.bull.owns(key),
    (operation) => this.locks.tokenFreedBy(operation),
  );
  private readonly streams: StreamTracker = new StreamTracker();
  private readonly all: readonly UsageTracker[];

  constructor(groupOf: GroupOf, timeOf: ToRunTime) {
    this.locks = new Locks((key) => this.bull.owns(key), timeOf, groupOf);
    this.all = [this.bull, this.lists, this.streams, this.messages, this.locks];
  }

  sent(command: ObservedCommand): void {
    for (const tracker of this.all) tracker.sent?.(command);
  }

  executed(command: ObservedCommand, effect: readonly Bytes[], operation: Operation): void {
    for (const tracker of this.all) tracker.executed?.(command, effect, operation);
  }

  answered(command: ObservedCommand, reply: Reply, operation: Operation | null, now: number): void {
    for (const tracker of this.all) tracker.answered?.(command, reply, operation, now);
  }

  /** Builds the sections on jobs, streams, messages and locks that apply to this application's report. */
  report(
    by: string,
    outcomes: WriteOutcomes,
    isBroken: (subscription: Subscription) => boolean,
  ): Pick<AppReport, 'jobs' | 'unmeasuredQueues' | 'streams' | 'messages' | 'locks'> {
    const streams = this.streams.report(by, outcomes);
    const ofQueues = jobsReport(by, this.bull, this.lists.records(outcomes), outcomes);
    const jobs = withEntries(ofQueues.jobs ?? null, streams);
    const unmeasuredQueues = [...(ofQueues.unmeasuredQueues ?? []), ...this.streams.unmeasured(by)];
    const messages = this.messages.report(by, outcomes, isBroken);
    const locks = this.locks.report(by, outcomes);
    return {
      ...ofQueues,
      ...(jobs === null ? {} : { jobs }),
      ...(unmeasuredQueues.length === 0 ? {} : { unmeasuredQueues: unmeasuredQueues.map((key) => bytesText(key)) }),
      ...(streams === null ? {} : { streams }),
      ...(messages === null ? {} : { messages }),
      ...(locks === null ? {} : { locks }),
    };
  }
}

/** Adds the stream entries that consumer groups process to the job counts, with each entry as one job. */
const withEntries = (jobs: AppJobsReport | null, streams: AppStreamsReport | null): AppJobsReport | null => {
  if (streams === null) return jobs;
  const { added = 0, run = 0, runTwice = 0, lost = 0, neverRun = 0 } = jobs ?? {};
  return {
    ...jobs,
    added: added + streams.added,
    run: run + streams.processed,
    runTwice: runTwice + streams.processedTwice,
    lost: lost + streams.lost,
    neverRun: neverRun + streams.neverProcessed,
  };
};
