/** Runs one scenario on the engine or on a real binary, and reduces the report to the compared metrics. */
import { ConfigError, ScenarioError } from '../../../engine/core/errors.ts';
import { PER_CENT } from '../../../engine/core/units.ts';
import { ApplicationError } from '../../../sim/applications/applicationError.ts';
import { runScenario } from '../../../sim/index.ts';
import { downtimeLengths } from '../../../sim/analysis/outcome/availability.ts';
import type { NodeHistory } from '../../../sim/model/results/outcome.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { rounded } from '../../../scenarios/cli/compare/comparison.ts';
import type { Binaries } from '../../../scenarios/node/binary/binaries.ts';
import { realServers } from '../../../scenarios/node/binary/realServers.ts';

export interface SweepJob {
  readonly scenario: ResolvedScenario;
  readonly seed: number;
  /** The real binaries to run, or null to run the engine. */
  readonly binaries: Binaries | null;
}

export interface SweepMetrics {
  readonly lostPercent: number;
  /** The downtime, or null if it was not measured. */
  readonly downtimeMs: number | null;
  /** The nodes that became primaries after they had been replicas. */
  readonly promoted: readonly string[];
}

/** The metrics of a run, or the reason why the run was not possible. */
export type SweepRun = SweepMetrics | { readonly refused: string };

const wasPromoted = ({ states }: NodeHistory): boolean => {
  const replica = states.findIndex(({ state }) => state === 'replica' || state === 'stale');
  return replica >= 0 && states.slice(replica).some(({ state }) => state === 'primary');
};

export const sweepRun = ({ scenario, seed, binaries }: SweepJob): SweepRun => {
  try {
    const options = binaries === null ? {} : { realServers: realServers(binaries) };
    const { ledger, outcome, nodeHistories = [] } = runScenario(scenario, seed, options);
    const downtimeMs = outcome === undefined ? null : downtimeLengths(outcome.availability).downtimeMs;
    return {
      lostPercent: rounded((ledger.lost * PER_CENT) / Math.max(1, ledger.acknowledged)),
      downtimeMs: downtimeMs === null ? null : Math.round(downtimeMs),
      promoted: nodeHistories.filter(wasPromoted).map(({ name }) => name),
    };
  } catch (error) {
    if (!(error instanceof ScenarioError || error instanceof ConfigError || error instanceof ApplicationError))
      throw error;
    const paths = (binaries?.servers ?? []).map(({ path }) => path);
    const message = paths.reduce((text, path) => text.replaceAll(path, 'the server'), error.message);
    return { refused: message.replace(`${scenario.name}: `, '') };
  }
};
