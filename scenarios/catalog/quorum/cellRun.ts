/**
 * Runs one cell of the Sentinel quorum table. A primary, its replica and the sentinels each have their own machine. The
 * primary and some sentinels die simultaneously, and the run records how far the failover gets, and when.
 */
import { type FailoverOutcome, type PlanEntry, type ResolvedScenario, observeFailover } from '../../../sim/index.ts';
import { at, kill } from '../../authoring/plan.ts';
import { sentinelTopology } from '../../authoring/topologies.ts';
import type { QuorumCell } from './cells.ts';

/** The sentinels' timeouts in a run of the quorum table. */
export interface CellTiming {
  readonly downAfterMs: number;
  readonly failoverTimeoutMs: number;
}

const TABLE_TIMING: CellTiming = { downAfterMs: 3000, failoverTimeoutMs: 18_000 };
const TRIES_MAX = 3;

export interface CellRun extends FailoverOutcome {
  readonly seed: number;
}

/** The earliest fault time. Seeds add up to `FAULT_MS_SPREAD`, to cover every phase of the INFO and hello periods. */
const FAULT_MS_MIN = 8000;
const FAULT_MS_SPREAD = 10_000;
/** A multiplier coprime to `FAULT_MS_SPREAD`, so that consecutive seeds get very different fault times. */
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

/** Builds the scenario for a cell of the quorum table, in a form that `faultline run` also accepts. */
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
