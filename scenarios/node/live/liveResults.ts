/** The result of a live deployment, over all its runs. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ExpandedScenario, InteractiveRun, RunReport, Step } from '../../../sim/index.ts';
import { armedSteps } from '../../../sim/run/live/steps.ts';
import type { Judgement, Requirements } from '../../check/requirements.ts';
import {
  type RunEvidence,
  evidenceOf,
  failsAlone,
  judgeRuns,
  parseRunRequirements,
} from '../../check/runRequirements.ts';
import { type SavedRun, saveRun } from '../../index.ts';
import type { UpOptions } from './upOptions.ts';

/** What the `stop` method of `LiveDeployment` returns. */
export interface LiveResult {
  /**
   * True if a client connected, each `progress` pattern matched a command, each fault of `atCommand` began, and
   * `require` (if given) is met.
   */
  readonly ok: boolean;
  /** The number of runs in which a client connected. Each reset begins a run. */
  readonly usedRuns: number;
  /** The number of the run that `report` describes. Runs are counted from 1, and each reset begins a new one. */
  readonly reportedRun: number;
  /** The report of the first run that failed `require`, or else of the last run. Each reset begins a run. */
  readonly report: RunReport;
  /** The scenario of the reported run. */
  readonly scenario: ExpandedScenario;
  /** The reported run as a saved run for `faultline replay`. Null if its recording had reached the limit. */
  readonly saved: SavedRun | null;
  /** The verdict on `require` over all runs; null if there is none. */
  readonly requirement: Judgement | null;
  /** The patterns of `progress` that no command of any run matched. Absent if there are none. */
  readonly unmatched?: readonly string[];
  /** The steps `atCommand` whose commands had not come when their runs ended. Absent if there are none. */
  readonly unfired?: readonly Step[];
}

/** Drives a stepwise run to its end, yielding to the event loop between steps so that connections are still served. */
export const completed = async (steps: Generator<number, RunReport>): Promise<RunReport> => {
  let step = steps.next();
  for (; step.done !== true; step = steps.next()) await nextTurn();
  return step.value;
};

const isUsed = ({ world }: InteractiveRun): boolean =>
  world.applications.outside.some(({ connections, works }) => connections + works.size > 0);

const UNFIRED_MAX = 100;

/** A reset arms the scenario's own steps again, so they count only in a run in which a client connected. */
const unfiredSteps = (run: InteractiveRun): readonly Step[] => {
  const { plan, scenario } = run.world;
  const ignored = plan.reports().slice(0, isUsed(run) ? 0 : scenario.plan.length);
  return armedSteps(run.world).flatMap(({ entry }) => (ignored.some((step) => step.entry === entry) ? [] : entry));
};

type Reported = Pick<LiveResult, 'reportedRun' | 'report' | 'scenario' | 'saved'>;

export class LiveResults {
  private readonly requirements: Requirements | null;
  private readonly accepted: UpOptions['accept'];
  private readonly evidence: RunEvidence[] = [];
  private readonly unmatched: Set<string>;
  private readonly unfired: Step[] = [];
  private usedRuns = 0;
  /**
   * The latest run in which a client connected. Its report is built only when the next run with a client has ended, or
   * when `finish` is called.
   */
  private latest: InteractiveRun | null = null;
  private failed: Reported | null = null;
  /** The background task that finishes and evaluates earlier runs, one at a time. */
  private finishing: Promise<void> = Promise.resolve();

  /** Parses the requirements. Throws `ConfigError` if one is invalid. */
  constructor({ require, accept }: UpOptions, progress: readonly string[]) {
    this.unmatched = new Set(progress);
    this.requirements = require === undefined ? null : parseRunRequirements(require);
    this.accepted = accept;
  }

  /** Adds a run that has ended. Resolves once earlier background evaluation is done, so that runs do not pile up. */
  async add(run: InteractiveRun): Promise<void> {
    this.unfired.push(...unfiredSteps(run).slice(0, UNFIRED_MAX - this.unfired.length));
    if (!isUsed(run)) return;
    for (const { title, isMatched } of run.world.applications.apps.flatMap(({ declared }) => declared))
      if (isMatched) this.unmatched.delete(title);
    const { latest, finishing } = this;
    const number = this.usedRuns++;
    this.latest = run;
    if (latest === null || this.requirements === null) return;
    this.finishing = finishing.then(async () => {
      await nextTurn();
      await this.judge(latest, number);
    });
    // Avoid an unhandled rejection; `finish` reports the error later.
    this.finishing.catch(() => undefined);
    await finishing;
  }

  async finish(last: InteractiveRun): Promise<LiveResult> {
    await this.add(last);
    await this.finishing;
    const { requirements, usedRuns, unfired } = this;
    const latest = await this.judge(this.latest ?? last, usedRuns);
    const requirement = requirements === null ? null : judgeRuns(requirements, this.evidence, this.accepted);
    const unmatched = [...this.unmatched];
    const ok = usedRuns > 0 && requirement?.ok !== false && unmatched.length + unfired.length === 0;
    return {
      ok,
      usedRuns,
      ...(this.failed ?? latest),
      requirement,
      ...(unmatched.length > 0 && { unmatched }),
      ...(unfired.length > 0 && { unfired }),
    };
  }

  /** Finishes and evaluates a run, and keeps it if it is the first to fail the requirements. */
  private async judge(run: InteractiveRun, reportedRun: number): Promise<Reported> {
    const recording = run.recording();
    const report = await completed(run.finishInSteps());
    const saved = recording === null ? null : saveRun(recording, report.seed, report.traceHash);
    const reported = { reportedRun, report, scenario: run.world.scenario, saved };
    const evidence = evidenceOf(reportedRun, report);
    this.evidence.push(evidence);
    if (this.requirements !== null && failsAlone(this.requirements, evidence)) this.failed ??= reported;
    return reported;
  }
}
