/** Restricts randomly generated deployments to the settings and commands that the user's binaries support. */
import { VERSION_NAMES, type VersionName, versionOf } from '../../../engine/versions.ts';
import { generatesDeployment } from '../../../sim/fault/expandPlan.ts';
import type { Software } from '../../../sim/world/machine/simProcess.ts';
import type { PlanGenerator, ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { Binaries } from './binaries.ts';
import { serverCommandsOf } from './commands/serverCommands.ts';
import { GENERATOR_VERSION } from '../../../sim/fault/random/generatorVersion.ts';

/** Encodes a version's major and minor numbers as one comparable integer. */
const lineOf = (number: string): number => {
  const [major = 0, minor = 0] = number.split('.').map(Number);
  return major * 1000 + minor;
};

/**
 * Returns the newest modelled version that is not newer than the binary. Valkey 7.2 maps to Redis 7.2, and a build of
 * the unstable branch to the newest version.
 */
export const versionNameOf = ({ product, number }: Software): VersionName =>
  VERSION_NAMES.findLast(
    (name) => versionOf(name).product === product && lineOf(name.slice(product.length + 1)) <= lineOf(number),
  ) ?? (product === 'valkey' ? 'redis-7.2' : 'redis-6.2');

/**
 * Passes the binaries' versions and commands to the scenario's generator of random deployments. Servers start with the
 * version of the default binary (`--binary PATH`). If there is no default, they start with the oldest version given as
 * `--binary VERSION=PATH`.
 */
export const withBinaryVersions = (scenario: ResolvedScenario, binaries: Binaries | undefined): ResolvedScenario => {
  const generator = scenario.plan as PlanGenerator;
  if (binaries === undefined || !generatesDeployment(scenario)) return scenario;
  const first = binaries.servers.find(({ name }) => name === '')?.version;
  const named = VERSION_NAMES.filter((version) => binaries.servers.some(({ name }) => name === version));
  const {
    versions = [...new Set([...(first === undefined ? [] : [first]), ...named])],
    generatorVersion = GENERATOR_VERSION,
  } = generator;
  if (versions.length === 0) return scenario;
  const usesEngine = first === undefined && versions.some((version) => !named.includes(version));
  const derived = generatorVersion === 1 || usesEngine ? [] : serverCommandsOf(binaries);
  const { serverCommands = derived } = generator;
  return { ...scenario, plan: { ...generator, versions, ...(serverCommands.length > 0 && { serverCommands }) } };
};
