/** Runs generated plans on real servers and in the simulation, and reports those whose outcomes differ. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { VersionName } from '../../../engine/index.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { virtualRuns } from '../../../scenarios/cli/compare/compareCommand.ts';
import { loadInput } from '../../../scenarios/cli/options/inputs.ts';
import type { Programs } from '../../../scenarios/node/real/programs.ts';
import { unexplained } from './differential.ts';
import { runCampaign } from './fidelity.ts';
import { type FidelityState, digestOf } from './fidelityState.ts';
import { generatedPlan } from './generatedPlans.ts';

export interface DifferentialOptions {
  readonly version: VersionName;
  readonly programs: Programs;
  /** The seeds of the plans. */
  readonly plans: readonly number[];
  /** The seeds with which each plan is simulated. */
  readonly seeds: readonly number[];
  readonly state: FidelityState;
  /** Where the plans are written as scenario files. */
  readonly directory: string;
  readonly parallel: number;
  readonly workers: number;
}

/** Prints a line for each plan. Returns whether every plan ran and agreed. */
export const runDifferential = async (options: DifferentialOptions): Promise<boolean> => {
  const { version, programs, state, directory, parallel } = options;
  mkdirSync(directory, { recursive: true });
  const inputs = options.plans.map((seed) => {
    const scenario = generatedPlan(version, seed);
    const file = join(directory, `${scenario.name}.json`);
    writeFileSync(file, JSON.stringify(scenario, null, 2));
    return loadInput(file);
  });
  const worlds = [{ name: version, programs, runs: 1 }];
  await runCampaign({ inputs, worlds, state, parallel, beginUntilMs: null, onProgress: () => {} });
  const simulated = await virtualRuns(inputs, options);
  let allAgree = true;
  for (const [index, { scenario, argument }] of inputs.entries()) {
    const real = state.of(scenario.name, digestOf(scenario), version, 'counted')[0]?.run ?? null;
    const lines =
      real === null
        ? ['not measured: the real run failed or was disturbed by load']
        : unexplained(real, simulated[index] ?? []);
    const again = `${FAULTLINE} compare ${argument} --server ${programs.server.join(' ')}`;
    process.stdout.write(
      lines.length === 0 ? `${scenario.name}: the same\n` : `${scenario.name}: ${lines.join('; ')}\n    ${again}\n`,
    );
    allAgree &&= lines.length === 0;
  }
  return allAgree;
};
