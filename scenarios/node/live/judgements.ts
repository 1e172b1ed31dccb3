/** Keeps the results of the control API's latest reports, so that requirements can be checked against them later. */
import { said } from '../../../engine/core/said.ts';
import type { Downtime, Measurement, OmissionName, RunReport } from '../../../sim/index.ts';
import type { Judgement } from '../../check/requirements.ts';
import { type RunEvidence, evidenceOf, judgeRuns, parseRunRequirements } from '../../check/runRequirements.ts';
import { LiveError } from '../session/waits.ts';

const KEPT_MAX = 100;

export class Judgements {
  private readonly accepted: readonly OmissionName[];
  private readonly kept: RunEvidence[] = [];

  constructor(accepted: readonly OmissionName[] = []) {
    this.accepted = accepted;
  }

  /**
   * Stores a report's results. Returns the number that identifies the report in `judge`, and the downtime that
   * requirements such as `rto<=10s` are checked against.
   */
  add(report: RunReport): { readonly number: number; readonly downtime: Measurement<Downtime> } {
    const evidence = evidenceOf((this.kept.at(-1)?.number ?? 0) + 1, report);
    if (this.kept.push(evidence) > KEPT_MAX) this.kept.shift();
    return { number: evidence.number, downtime: evidence.downtime };
  }

  /**
   * Checks requirements such as `rto<=10s` against the stored report `number`. Throws `ConfigError` if they are
   * invalid, or `LiveError` if the report is no longer stored.
   */
  judge(require: string, number: number): Judgement {
    const evidence = this.kept.find((candidate) => candidate.number === number);
    if (evidence === undefined) throw new LiveError(said`report ${number} is not among the latest ${KEPT_MAX}`);
    return judgeRuns(parseRunRequirements(require), [evidence], this.accepted);
  }
}
