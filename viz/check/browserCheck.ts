/**
 * Runs `checkDeployment` in the web UI, on dedicated workers, for the files and groups of servers that the command
 * would check. It is loaded only when the user supplies a deployment, because it includes the importers.
 *
 * Invariant: the document of a check that was stopped, or that left out files, says so itself. A link, a saved report
 * and a reload therefore say so too.
 */
import {
  type CheckDeploymentOptions,
  type DeploymentCheck,
  checkDeployment,
  loadDeployment,
} from '../../scenarios/check/checkDeployment.ts';
import { type CheckDocument, checkDocument } from '../../scenarios/check/checkDocument.ts';
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import type { Rollout } from '../../scenarios/check/findings/finding.ts';
import type { ChangedFile } from '../../sim/inputs/importers/fix/unifiedDiff.ts';
import type { FaultCase } from '../../scenarios/check/failures.ts';
import { RunPool } from '../worker/runPool.ts';
import type { CheckRunner } from '../../scenarios/check/runs.ts';
import { changedFiles } from '../../sim/inputs/importers/fix/withFix.ts';
import { unstartedReport } from '../../scenarios/check/unstartedReport.ts';
import { CannotStartError } from '../../sim/inputs/importers/cannotStart.ts';
import { groupsToCheck } from '../../scenarios/check/inputs/groupsToCheck.ts';
import { isWritable } from '../../scenarios/check/findings/fixText.ts';
import { harmOf } from '../../scenarios/check/summary/harms.ts';
import { openingOf, violationPhrase } from '../../scenarios/check/summary/opening.ts';
import type { Phrase } from '../../engine/core/message.ts';
import { type SuppliedDeployment, suppliedDeployment } from './suppliedDeployment.ts';
import type { SuppliedText } from './suppliedFiles.ts';

/** The name of a group of servers, or undefined if the files have only one. */
export type Group = string | undefined;

export interface CheckState {
  /** The results so far. While the check runs, the group that is being checked comes first. */
  readonly document: CheckDocument;
  /** All planned fault cases of that group, both finished and pending. Empty once the check has ended. */
  readonly cells: readonly FaultCase[];
  readonly phase: 'table' | 'findings' | 'fixing' | 'done';
  readonly runs: number;
  readonly wanted: number;
  /** The groups that have a fix which can be written to the files. */
  readonly fixable?: readonly Group[];
  /** The fixed files of the group that was last requested. `files` is empty if no fix can be applied safely. */
  readonly fixed?: {
    readonly group: Group;
    readonly files: readonly ChangedFile[];
    readonly included: readonly string[];
    readonly rollout: Rollout | null;
  };
}

/** The options for the dataset size and write rate that a check assumes. */
export type Sizing = Pick<CheckDeploymentOptions, 'size' | 'sizeNames' | 'headroom'>;

const documentOf = (result: DeploymentCheck, group: Group): CheckDocument => {
  const { topology, report, findings } = result;
  const violating = report.faults.filter(({ problems }) => problems.length > 0).map(({ cell }) => cell);
  const decision = violating.length === 0 ? undefined : { ok: false, why: violationPhrase(violating) };
  return {
    ...checkDocument(topology, report, findings, null),
    opening: openingOf({ topology, report, findings, decision, wasSearched: true }),
    ...(group !== undefined && { group }),
  };
};

/** Ranks a group for the order of the report. One that could not be checked ranks above any harm. */
const rankOf = ({ report }: CheckDocument): number =>
  report.unserved === undefined ? Math.max(0, ...report.faults.map((row) => harmOf(row, report))) : Infinity;

const worstFirst = (documents: readonly CheckDocument[]): readonly CheckDocument[] =>
  documents.toSorted((left, right) => Number(rankOf(left) < rankOf(right)) - Number(rankOf(left) > rankOf(right)));

export class BrowserCheck {
  private readonly sizing: Sizing;
  private readonly deployment: SuppliedDeployment;
  private readonly groups: readonly Group[];
  private readonly changed: (state: CheckState) => void;
  private pool: RunPool | null = null;
  /** The outcomes of finished runs, keyed by the job's JSON. */
  private readonly outcomes = new Map<string, CaseOutcome>();
  private readonly finished = new Map<Group, CheckDocument>();
  /** The results so far of the group that is being checked. */
  private current: CheckDocument | null = null;
  private last: CheckState | null = null;

  /**
   * Throws `ScenarioError` or `ConfigError` if the files do not describe a deployment. `changed` is called on every
   * progress update.
   */
  constructor(files: readonly SuppliedText[], changed: (state: CheckState) => void, sizing: Sizing = {}) {
    this.sizing = sizing;
    this.changed = changed;
    this.deployment = suppliedDeployment(files);
    const { files: chosen, loading } = this.deployment;
    this.groups = groupsToCheck(chosen, loading);
    for (const group of this.groups)
      try {
        loadDeployment({ files: chosen, place: null }, this.optionsFor(group));
      } catch (error) {
        if (!(error instanceof CannotStartError)) throw error;
        const { topology, report, opening } = unstartedReport(chosen[0]?.file ?? '', error);
        this.finished.set(group, { ...checkDocument(topology, report, [], null), opening });
      }
  }

  /** Stops the check, or the building of fixed files. The results so far are kept. */
  stop(): void {
    const { last, current } = this;
    this.pool?.close();
    if (last === null || last.phase === 'done') return;
    if (last.phase === 'fixing') return this.show({ ...last, phase: 'done' });
    const begun = [...(current === null ? [] : [current]), ...this.finished.values()];
    const waiting = this.groups.filter((group) => begun.every((document) => document.group !== group));
    const code = last.phase === 'table' ? 'test.stoppedFaults' : 'test.stoppedFindings';
    this.current = null;
    this.end(worstFirst(begun), [
      ...(current === null ? [] : [{ code, values: { name: current.group ?? current.report.topology } }]),
      ...(waiting.length === 0 ? [] : [{ code: 'test.stoppedGroups', values: { names: waiting.join(', ') } }]),
    ]);
  }

  /** Checks each group in turn. If a run fails, the check is stopped and the promise rejects. */
  async run(): Promise<void> {
    for (const group of this.groups.filter((one) => !this.finished.has(one))) {
      const result = await this.check(group, {
        onProgress: ({ topology, report, cells, phase, runs, planned }) => {
          const soFar = { ...report(), files: this.deployment.files.length };
          this.current = { ...checkDocument(topology, soFar, [], null), ...(group !== undefined && { group }) };
          const document = this.combined([this.current, ...this.finished.values()], []);
          this.show({ document, cells, phase: phase === 'findings' ? 'findings' : 'table', runs, wanted: planned });
        },
      });
      this.current = null;
      this.finished.set(group, documentOf(result, group));
    }
    this.end(worstFirst([...this.finished.values()]), []);
  }

  /** Repeats a group's finished check from its cached runs, then builds and checks the fixed files. */
  async fix(group: Group): Promise<void> {
    const { last, deployment } = this;
    if (last === null) return;
    this.show({ ...last, phase: 'fixing' });
    const { fixed } = await this.check(group, { fix: true });
    const files = fixed === null ? [] : changedFiles({ files: deployment.files, place: null }, fixed.deployment, null);
    const documents = [...this.finished].map(([name, document]) =>
      name === group ? { ...document, mended: fixed?.report ?? null } : document,
    );
    this.end(worstFirst(documents), [], {
      fixed: { group, files, included: fixed?.included ?? [], rollout: fixed?.rollout ?? null },
    });
  }

  private optionsFor(group: Group): CheckDeploymentOptions {
    return { ...this.deployment.loading, ...this.sizing, ...(group !== undefined && { group }) };
  }

  /** Checks one group. The promise never settles once the check has been stopped, since its runs do not either. */
  private async check(group: Group, options: CheckDeploymentOptions): Promise<DeploymentCheck> {
    const pool = new RunPool();
    this.pool = pool;
    try {
      const runner = this.runnerOn(pool);
      return await checkDeployment(this.deployment.files, { ...this.optionsFor(group), ...options, runner });
    } catch (error) {
      this.stop();
      throw error;
    } finally {
      pool.close();
    }
  }

  private combined(documents: readonly CheckDocument[], stopped: readonly Phrase[]): CheckDocument {
    const [first, ...others] = documents as [CheckDocument, ...CheckDocument[]];
    const { leftOut, assumed } = this.deployment;
    return { ...first, ...(others.length > 0 && { others }), inBrowser: { stopped, leftOut, assumed } };
  }

  private end(
    documents: readonly CheckDocument[],
    stopped: readonly Phrase[],
    more: Pick<CheckState, 'fixed'> = {},
  ): void {
    const fixable = documents.filter(({ findings }) => stopped.length === 0 && findings.some(isWritable));
    this.show({
      document: this.combined(documents, stopped),
      cells: [],
      phase: 'done',
      runs: 0,
      wanted: 0,
      fixable: fixable.map(({ group }) => group),
      ...more,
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
    this.last = state;
    this.changed(state);
  }
}
