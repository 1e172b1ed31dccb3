/**
 * Loads the topology of a scenario. This module is separate from the list of built-in scenarios, because it depends on
 * the importers of deployment files.
 */
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { Expectations, PlanEntry, ResolvedScenario, Scenario, WorkloadSpec } from '../../sim/model/scenario.ts';
import {
  type DeploymentChoice,
  importDeployment,
  noOtherFiles,
} from '../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ScenarioFile } from '../../sim/run/validate/scenarioFile.ts';
import type { Strike } from '../../sim/run/validate/planInput.ts';
import { hasField } from '../../sim/base/schema/field.ts';
import { PATTERNS } from '../../sim/base/schema/parameters.ts';
import { withDns } from '../../sim/model/topology/dns.ts';
import { type ReadText, type Topology, VERSION_DEFAULT } from '../../sim/model/topology/topology.ts';
import { withSize } from '../../sim/model/topology/size.ts';
import { validateWritten } from '../../sim/run/validate/validateScenario.ts';

/**
 * Replaces the scenario's deployment file name with the imported topology. The servers run as Redis 7.0 regardless of
 * their container images, because the built-in scenarios are written for that version. Pass `as` to use another
 * version.
 *
 * Throws `ScenarioError` if the file cannot be used.
 */
export const resolve = (
  scenario: Scenario,
  readText: ReadText,
  as: DeploymentChoice['as'] = VERSION_DEFAULT,
): ResolvedScenario => {
  const { topology } = scenario;
  if (!('file' in topology)) return { ...scenario, topology };
  const imported = importTopology(topology.file, readText, { as });
  return { ...scenario, topology: withSize(withDns(imported, topology.dns), topology.size) };
};

const importTopology = (file: string, readText: ReadText, choice: DeploymentChoice = {}): Topology => {
  if (/\.(?:ya?ml|conf)$/i.test(file)) return importDeployment([{ file, text: readText(file) }], readText, [], choice);
  throw new ScenarioError(
    said`${file}: unsupported deployment file; expected Docker Compose, Helm values or Kubernetes manifests (.yaml, .yml), or redis.conf or nodes.conf (.conf)`,
  );
};

/** Returns the name of the deployment file that an unvalidated scenario refers to, or null if it refers to none. */
export const deploymentFileOf = (value: unknown): string | null => {
  const topology = hasField(value, 'topology') ? (value as { readonly topology: unknown }).topology : null;
  const file = hasField(topology, 'file') ? (topology as { readonly file: unknown }).file : null;
  return typeof file === 'string' && PATTERNS.fileName.test(file) ? file : null;
};

/**
 * Reads a user-written scenario and the deployment file that it references. Fields that have defaults may be omitted.
 * Throws a `ScenarioError` that lists all problems.
 *
 * - `isAlone`: the run has no workloads or applications other than those in the scenario.
 * - `choice`: options for importing the deployment file.
 */
export const readScenario = (
  value: unknown,
  origin: string,
  readText: ReadText,
  isAlone: boolean = true,
  choice: DeploymentChoice = {},
): ResolvedScenario => {
  const file = deploymentFileOf(value);
  const deployed = file === null ? null : importTopology(file, readText, choice);
  return validateWritten(value, origin, deployed, isAlone);
};

/**
 * A plan step returned by a helper such as `kill`, whose `do` is typed as `string`. Object literals do not match this
 * type, so their parameters are checked against the stricter `Strike` type.
 */
type BuiltStep<Name> = Omit<PlanEntry, 'do'> & { readonly do: Name } & (string extends Name ? unknown : never);

/** A scenario file whose parts may also come from the builders, such as `sentinelTopology` and `kill`. */
type ScenarioDefinition<Name> = Omit<ScenarioFile, 'topology' | 'plan' | 'workload' | 'expects'> & {
  readonly topology: ScenarioFile['topology'] | Topology;
  readonly plan?: readonly (Strike | BuiltStep<Name>)[] | Exclude<ScenarioFile['plan'], readonly unknown[] | undefined>;
  readonly workload?: NonNullable<ScenarioFile['workload']> | WorkloadSpec;
  readonly expects?: NonNullable<ScenarioFile['expects']> | Expectations;
};

/**
 * Defines a scenario in code. Like `readScenario`, but type-checked at compile time. `readText` reads the deployment
 * file, if the scenario references one.
 */
export const defineScenario = <Name extends string = never>(
  scenario: ScenarioDefinition<Name>,
  readText: ReadText = noOtherFiles,
): ResolvedScenario => readScenario(scenario, scenario.name, readText);
