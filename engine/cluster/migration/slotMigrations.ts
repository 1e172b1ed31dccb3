/**
 * The atomic slot migrations of one node, running and finished (Valkey 9).
 *
 * Invariant: after each event loop iteration, writes are paused if an export needs that, the replication stream is
 * watched if there is an export, and the keys of slots that are being imported are hidden.
 */
import type { Bytes } from '../../core/bytes.ts';
import type { ClusterState } from '../clusterState.ts';
import { SlotSet, slotsIn } from '../slots.ts';
import { ExportJob } from './exportJob.ts';
import { ImportJob } from './importJob.ts';
import { type Job, type JobDependencies, type MigrationServices } from './job.ts';

export class SlotMigrations implements JobDependencies {
  readonly cluster: ClusterState;
  readonly services: MigrationServices;
  readonly prevented: JobDependencies['prevented'] = { pause: false, failover: false };
  /** The running and finished jobs, newest first. */
  private jobs: Job[] = [];
  /** The jobs that were unfinished when `settle` was last called. */
  private running: readonly Job[] = [];
  /** The slot map from which the hidden (still importing) slots were last computed. Used to detect changes. */
  private hiddenFor: unknown = null;

  constructor(cluster: ClusterState, services: MigrationServices) {
    this.cluster = cluster;
    this.services = services;
  }

  /** The unfinished exports. */
  get exports(): readonly ExportJob[] {
    return this.running.filter((job): job is ExportJob => job instanceof ExportJob && !job.isFinished);
  }

  /** The unfinished imports. */
  get imports(): readonly ImportJob[] {
    return this.running.filter((job): job is ImportJob => job instanceof ImportJob && !job.isFinished);
  }

  /** All unfinished jobs, and the finished ones that `cluster-slot-migration-log-max-len` has room for. */
  get log(): readonly Job[] {
    this.trim();
    return this.jobs;
  }

  add(job: Job): void {
    this.jobs = [job, ...this.jobs.filter(({ name }) => name !== job.name)];
    this.running = [...this.running, job];
    this.hiddenFor = null;
    this.trim();
    this.settle();
  }

  endOfTurn(): void {
    if (this.running.length === 0 || this.cluster.services.isLoading()) return;
    for (const job of this.running) if (!job.isFinished) job.step();
    this.settle();
  }

  /** Fails all running jobs. Called when the dataset is flushed, by a command or for a full sync. */
  flushed(isByCommand: boolean): void {
    if (this.running.length === 0) return;
    for (const job of this.running)
      if (!job.isFinished) job.fail(isByCommand ? 'Data was flushed' : 'Full resynchronization occurred');
    this.settle();
  }

  /** Whether a migration's target has taken this slot from this node, after receiving every write to the slot. */
  isHandedOver(slot: number): boolean {
    return this.exports.some((job) => job.has(slot) && job.isHandedOver);
  }

  /** Updates the write pause, the forwarding of writes and the hiding of imported keys to match the running jobs. */
  settle(): void {
    const { services, cluster, exports } = this;
    if (this.running.some((job) => job.isFinished)) {
      this.running = this.running.filter((job) => !job.isFinished);
      this.hiddenFor = null;
    }
    const pauseEnds = exports.flatMap(({ pauseEndMs }) => pauseEndMs ?? []);
    services.pauseWrites(pauseEnds.length === 0 ? null : Math.max(...pauseEnds));
    services.watchStream(exports.length === 0 ? null : this.feed);
    if (this.hiddenFor !== cluster.ownedRanges) this.hide();
  }

  private readonly feed = (argv: readonly Bytes[]): void => {
    const keys = this.services.writtenKeys(argv);
    if (keys.length > 0) for (const job of this.exports) job.feed(argv, keys);
  };

  private hide(): void {
    const { owners, myself, ownedRanges } = this.cluster;
    const hidden = new SlotSet();
    for (const slot of this.imports.flatMap(({ ranges }) => slotsIn(ranges)))
      if (owners.at(slot) !== (myself.primary ?? myself)) hidden.add(slot);
    this.services.keyspace.importedSlots = hidden.count === 0 ? null : hidden;
    this.hiddenFor = ownedRanges;
  }

  private trim(): void {
    const { jobs } = this;
    const lengthMax = this.cluster.services.settings.number('cluster-slot-migration-log-max-len');
    for (let index = jobs.length - 1; index >= 0 && jobs.length > lengthMax; index--)
      if (jobs[index]?.isFinished === true) jobs.splice(index, 1);
  }
}
