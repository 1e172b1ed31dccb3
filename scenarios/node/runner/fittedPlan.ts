/** Adapts a generated plan to the binaries and applications that a run loads. */
import { withAppTargets } from '../../../sim/fault/expandPlan.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { instanceNames } from '../runtime/spec.ts';
import { withBinaryVersions } from '../binary/binaryVersions.ts';
import type { CustomModules } from '../replay/customModules.ts';

/** Returns the scenario with a plan that uses the binaries' versions and can target the application instances. */
export const withFittedPlan = (
  scenario: ResolvedScenario,
  { binaries, apps = [] }: Pick<CustomModules, 'binaries' | 'apps'>,
): ResolvedScenario => withAppTargets(withBinaryVersions(scenario, binaries), apps.flatMap(instanceNames));
