/**
 * `checkDeployment` in the web UI, on its own workers. Loaded when a deployment is handed over, since it brings the
 * importers along.
 */
import { type CheckDeploymentOptions, checkDeployment, loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { type CheckDocument, checkDocument } from '../../scenarios/check/checkDocument.ts';
import type { Cell } from '../../scenarios/check/failures.ts';
import type { DeploymentFile } from '../../sim/importers/deployment/importDeployment.ts';
import { describing, readerAmong } from './deploymentFiles.ts';
import { RunPool } from '../worker/runPool.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';

export interface CheckState {
  readonly document: CheckDocument;
  /** Faults that are still to be run, with those that have been. */
  readonly cells: readonly Cell[];
  readonly phase: 'table' | 'findings' | 'done';
  readonly runs: number;
  readonly wanted: number;
  /** Files that were taken for others. */
  readonly assumed: readonly (readonly [string, string])[];
}

/** The size to check at. */
export type Sizing = Pick<CheckDeploymentOptions, 'size' | 'sizeNames' | 'headroom'>;

export class Checking {
  private readonly sizing: Sizing;
  private readonly files: readonly DeploymentFile[];
  private readonly changed: (state: CheckState) => void;
  private readonly pool: RunPool;
  private readonly assumed = new Map<string, string>();
  private readonly read;
  private last: CheckState | null = null;
  private isStopped = false;

  /** Throws `ScenarioError` for files that describe no deployment. `changed` is called at every step. */
  constructor(files: readonly DeploymentFile[], changed: (state: CheckState) => void, sizing: Sizing = {}) {
    this.sizing = sizing;
    this.read = readerAmong(files, (asked, taken) => this.assumed.set(asked, taken));
    this.files = describing(files);
    loadDeployment({ files: this.files, place: null }, { ...sizing, read: this.read });
    this.pool = new RunPool();
    this.changed = changed;
  }

  /** Ends it where it is. What is known stays, and its summary says what was not run. */
  stop(): void {
    if (this.last !== null) this.show({ ...this.last, cells: [], phase: 'done' });
    this.isStopped = true;
    this.pool.close();
  }

  async run(): Promise<void> {
    const runner: CheckRunner = (jobs, _phase, done) => this.pool.run(jobs, done);
    const { topology, report, findings } = await checkDeployment(this.files, {
      ...this.sizing,
      read: this.read,
      runner,
      onProgress: (progress) =>
        this.show({
          document: checkDocument(progress.topology, progress.report(), [], null),
          cells: progress.cells,
          phase: progress.phase === 'findings' ? 'findings' : 'table',
          runs: progress.runs,
          wanted: progress.planned,
          assumed: [...this.assumed],
        }),
    }).finally(() => this.pool.close());
    if (this.last !== null)
      this.show({ ...this.last, document: checkDocument(topology, report, findings, null), cells: [], phase: 'done' });
  }

  private show(state: CheckState): void {
    if (this.isStopped) return;
    this.last = state;
    this.changed(state);
  }
}
