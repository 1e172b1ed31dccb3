/**
 * One run of one cell: a primary with a replica and its sentinels, each on a machine of its own; the primary and some
 * sentinels die at one instant; what the others then reach, and when.
 */
import { type FailoverOutcome, type PlanEntry, type ResolvedScenario, observeFailover } from '../../../sim/index.ts';
import { at, kill } from '../../authoring/plan.ts';
import { sentinelTopology } from '../../authoring/topologies.ts';
import type { QuorumCell } from './cells.ts';

/** What the sentinels are configured with. */
export interface CellTiming {
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
}

const TABLE_TIMING: CellTiming = { downAfterMs: 3000, failoverTimeoutMs: 18_000 };
const TRIES_MAX = 3;

export interface CellRun extends FailoverOutcome {
  readonly seed: number;
}

/** The fault strikes between these, so that it meets every phase of the INFO and hello periods. */
const FAULT_MS_MIN = 8000;
const FAULT_MS_SPREAD = 10_000;
/** Spreads neighbouring seeds: coprime to the spread. */
const FAULT_MS_STEP = 7919;

const faultMsOf = (seed: number): number => FAULT_MS_MIN + ((seed * FAULT_MS_STEP) % FAULT_MS_SPREAD);

/** The scenario that `runCell` runs with this seed. */
export const scenarioOfCell = (cell: QuorumCell, seed: number): ResolvedScenario => caseScenario(cell, faultMsOf(seed));

export const runCell = (cell: QuorumCell, seed: number, timing: CellTiming = TABLE_TIMING): CellRun => {
  const faultMs = faultMsOf(seed);
  return {
    seed,
    ...observeFailover({ scenario: caseScenario(cell, faultMs, timing), strikeMs: faultMs, triesMax: TRIES_MAX }, seed),
  };
};

/** The cell as a scenario: data that `faultline run` takes too. */
const caseScenario = (
  { sentinels, quorum, failed }: QuorumCell,
  faultMs: number,
  { downAfterMs, failoverTimeoutMs }: CellTiming = TABLE_TIMING,
): ResolvedScenario => ({
  name: `quorum/${sentinels}-${quorum}-${failed}`,
  teaches: `${sentinels} sentinels, quorum ${quorum}: ${failed} of them die with the primary`,
  topology: sentinelTopology({
    replicas: 1,
    sentinels,
    quorum,
    placement: 'apart',
    downAfterMs,
    failoverTimeoutMs,
    directives: [['repl-diskless-sync-delay', '0']],
  }),
  workload: { clients: [], probes: [] },
  plan: [
    kill(at(faultMs), 'n1'),
    ...Array.from({ length: failed }, (_, index): PlanEntry => kill(at(faultMs), `s${index + 1}`)),
  ],
  durationMs: faultMs + TRIES_MAX * 2 * failoverTimeoutMs,
  settlingMs: 0,
  expects: { verdicts: {} },
});
