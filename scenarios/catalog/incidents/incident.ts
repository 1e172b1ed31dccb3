/**
 * What an incident is: a public report of something that went wrong, as a scenario that shows it, or shows that it is
 * fixed. Data only.
 *
 * Always holds, and `test/simulation/incidents.test.ts` runs each to see it: the scenario's expectations are what the
 * report says of the outcome, or what Redis 7.0 does instead.
 */
import type { Scenario } from '../../../sim/scenario.ts';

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
