/**
 * Runs `checkDeployment` in the web UI, on dedicated workers. It is loaded only when the user supplies a deployment,
 * because it includes the importers.
 */
import { type CheckDeploymentOptions, checkDeployment, loadDeployment } from '../../scenarios/check/checkDeployment.ts';
import { type CheckDocument, checkDocument } from '../../scenarios/check/checkDocument.ts';
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import type { Rollout } from '../../scenarios/check/findings/finding.ts';
import type { ChangedFile } from '../../sim/inputs/importers/fix/unifiedDiff.ts';
import type { FaultCase } from '../../scenarios/check/failures.ts';
import type { DeploymentFile } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { createFileReader, selectDeploymentFiles } from './deploymentFiles.ts';
import { RunPool } from '../worker/runPool.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';
import { changedFiles } from '../../sim/inputs/importers/fix/withFix.ts';
import { type Unstarted, unstartedReport } from '../../scenarios/check/unstartedReport.ts';
import { CannotStartError } from '../../sim/inputs/importers/cannotStart.ts';

export interface CheckState {
  readonly document: CheckDocument;
  /** All planned fault cases, both finished and pending. Empty once the check is done. */
  readonly cells: readonly FaultCase[];
  readonly phase: 'table' | 'findings' | 'fixing' | 'done';
  readonly runs: number;
  readonly wanted: number;
  /** Referenced files that were matched only by the end of their path, as pairs of requested path and file used. */
  readonly assumed: readonly (readonly [string, string])[];
  /** The fixed files, once the user has requested them. `files` is empty if no fix can be applied safely. */
  readonly fixed?: {
    readonly files: readonly ChangedFile[];
    readonly included: readonly string[];
    readonly rollout: Rollout | null;
  };
}

/** The options for the dataset size and write rate that a check assumes. */
export type Sizing = Pick<CheckDeploymentOptions, 'size' | 'sizeNames' | 'headroom'>;

export class BrowserCheck {
  private readonly sizing: Sizing;
  private readonly files: readonly DeploymentFile[];
  private readonly changed: (state: CheckState) => void;
  private pool: RunPool | null = null;
  /** The outcomes of finished runs, keyed by the job's JSON. */
  private readonly outcomes = new Map<string, CaseOutcome>();
  private readonly assumed = new Map<string, string>();
  private readonly read;
  private readonly unstarted: Unstarted | null = null;
  private last: CheckState | null = null;
  private isStopped = false;

  /** Throws `ScenarioError` if the files do not describe a deployment. `changed` is called on every progress update. */
  constructor(files: readonly DeploymentFile[], changed: (state: CheckState) => void, sizing: Sizing = {}) {
    this.sizing = sizing;
    this.read = createFileReader(files, (asked, taken) => this.assumed.set(asked, taken));
    this.files = selectDeploymentFiles(files);
    try {
      loadDeployment({ files: this.files, place: null }, { ...sizing, read: this.read });
    } catch (error) {
      if (!(error instanceof CannotStartError)) throw error;
      this.unstarted = unstartedReport(this.files[0]?.file ?? '', error);
    }
    this.changed = changed;
  }

  /** Stops the check. The results so far are kept, and the summary lists what was not run. */
  stop(): void {
    if (this.last !== null) this.show({ ...this.last, cells: [], phase: 'done' });
    this.isStopped = true;
    this.pool?.close();
  }

  /**
   * Runs the check. With `fix`, repeats a finished check from its cached runs, then builds and checks the fixed files.
   */
  async run(fix: boolean = false): Promise<void> {
    if (this.unstarted !== null) {
      const { topology, report, opening } = this.unstarted;
      const document = { ...checkDocument(topology, report, [], null), opening };
      this.show({ document, cells: [], phase: 'done', runs: 0, wanted: 0, assumed: [...this.assumed] });
      return;
    }
    const pool = new RunPool();
    this.pool = pool;
    this.isStopped = false;
    if (fix && this.last !== null) this.show({ ...this.last, phase: 'fixing' });
    const { topology, report, findings, fixed } = await checkDeployment(this.files, {
      ...this.sizing,
      fix,
      read: this.read,
      runner: this.runnerOn(pool),
      onProgress: (progress) => {
        if (fix) return;
        this.show({
          document: checkDocument(progress.topology, progress.report(), [], null),
          cells: progress.cells,
          phase: progress.phase === 'findings' ? 'findings' : 'table',
          runs: progress.runs,
          wanted: progress.planned,
          assumed: [...this.assumed],
        });
      },
    }).finally(() => pool.close());
    if (this.last === null) return;
    const files = fixed === null ? [] : changedFiles({ files: this.files, place: null }, fixed.deployment, null);
    this.show({
      ...this.last,
      document: checkDocument(topology, report, findings, fixed?.report ?? null),
      cells: [],
      phase: 'done',
      ...(fix ? { fixed: { files, included: fixed?.included ?? [], rollout: fixed?.rollout ?? null } } : {}),
    });
  }

  private runnerOn(pool: RunPool): CheckRunner {
    return async (jobs, _phase, done) => {
      const all = jobs.map((job, index) => ({ job, index, key: JSON.stringify(job) }));
      const fresh = all.filter(({ key }) => !this.outcomes.has(key));
      for (const { index, key } of all) {
        const known = this.outcomes.get(key);
        if (known !== undefined) done(index, known);
      }
      await pool.run(
        fresh.map(({ job }) => job),
        (place, outcome) => {
          const { index, key } = fresh[place] as (typeof fresh)[number];
          this.outcomes.set(key, outcome);
          done(index, outcome);
        },
      );
    };
  }

  private show(state: CheckState): void {
    if (this.isStopped) return;
    this.last = state;
    this.changed(state);
  }
}
