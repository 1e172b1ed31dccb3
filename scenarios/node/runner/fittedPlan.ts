/** Fits a generated plan to the code that a run loads. */
import { aimedAt } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/scenario.ts';
import { instanceNames } from '../app/appSpec.ts';
import { withBinaryVersions } from '../binary/binaryVersions.ts';
import type { OwnModules } from './ownModules.ts';

/** The plan gets the versions of the binaries, and aims at the instances of the applications. */
export const withFittedPlan = (
  scenario: ResolvedScenario,
  { binaries, apps = [] }: Pick<OwnModules, 'binaries' | 'apps'>,
): ResolvedScenario => aimedAt(withBinaryVersions(scenario, binaries), apps.flatMap(instanceNames));
