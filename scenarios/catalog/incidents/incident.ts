/**
 * An incident is a public report of a failure, with a scenario that reproduces it or shows that it is fixed.
 *
 * Invariant: a scenario expects the reported outcome, or what Redis 7.0 does instead.
 * `test/simulation/incidents.test.ts` verifies this for each incident.
 */
import type { Scenario } from '../../../sim/model/scenario.ts';

export interface Incident {
  readonly scenario: Scenario;
  /** Where the incident was reported. */
  readonly reports: readonly string[];
  /** A paraphrase of the report. */
  readonly says: string;
  /**
   * The current status:
   *
   * - `shown`: Redis 7.0.15 still has the problem.
   * - `mended`: it is fixed, and the scenario shows the new behaviour.
   * - `remedy`: Redis still has the problem, and the scenario shows an option of this engine that would fix it.
   */
  readonly today: 'shown' | 'mended' | 'remedy';
  /** Markdown for the incident documentation: what operators can do, or what maintainers need to fix the problem. */
  readonly notes?: readonly string[];
}
