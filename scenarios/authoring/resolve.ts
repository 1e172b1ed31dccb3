/**
 * How a scenario gets its topology: apart from the list of scenarios, since it brings the importers of deployment files
 * along.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { ResolvedScenario, Scenario } from '../../sim/scenario.ts';
import {
  type DeploymentChoice,
  importDeployment,
  noOtherFiles,
} from '../../sim/importers/deployment/importDeployment.ts';
import type { ScenarioFile } from '../../sim/validate/scenarioFile.ts';
import { hasField } from '../../sim/schema/field.ts';
import { PATTERNS } from '../../sim/schema/parameters.ts';
import { type ReadText, type Topology, VERSION_DEFAULT } from '../../sim/topology/topology.ts';
import { validateWritten } from '../../sim/validate/validateScenario.ts';

/**
 * Puts the topology in place of the file's name. Whatever its images say, it runs as Redis 7.0, which the scenarios of
 * the catalogue are about, or `as` another version. Throws `ScenarioError` when the file cannot be used.
 */
export const resolve = (
  scenario: Scenario,
  readText: ReadText,
  as: DeploymentChoice['as'] = VERSION_DEFAULT,
): ResolvedScenario => {
  const { topology } = scenario;
  if (!('file' in topology)) return { ...scenario, topology };
  return { ...scenario, topology: importTopology(topology.file, readText, { as }) };
};

const importTopology = (file: string, readText: ReadText, choice: DeploymentChoice = {}): Topology => {
  if (/\.(?:ya?ml|conf)$/.test(file)) return importDeployment([{ file, text: readText(file) }], readText, [], choice);
  throw new ScenarioError(
    said`${file}: not a deployment file that can be imported; Docker Compose, Helm values and Kubernetes manifests (.yaml, .yml), redis.conf and nodes.conf (.conf) can`,
  );
};

/**
 * A scenario as somebody has written it, with the deployment file that it names. What goes without saying may be
 * missing. Throws `ScenarioError` with all that is wrong. `isAlone`: no workloads or applications take part that the
 * scenario does not know. `choice`: for the deployment file.
 */
export const readScenario = (
  value: unknown,
  origin: string,
  readText: ReadText,
  isAlone: boolean = true,
  choice: DeploymentChoice = {},
): ResolvedScenario => {
  const topology = hasField(value, 'topology') ? (value as { readonly topology: unknown }).topology : null;
  const file = hasField(topology, 'file') ? (topology as { readonly file: unknown }).file : null;
  const deployed = typeof file === 'string' && PATTERNS.name.test(file) ? importTopology(file, readText, choice) : null;
  return validateWritten(value, origin, deployed, isAlone);
};

/**
 * The same for a scenario in a program: what does not fit does not compile. `readText` reads the deployment file that
 * it names, if it does.
 */
export const defineScenario = (scenario: ScenarioFile, readText: ReadText = noOtherFiles): ResolvedScenario =>
  readScenario(scenario, scenario.name, readText);
