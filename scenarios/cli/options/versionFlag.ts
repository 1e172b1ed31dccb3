/** Parses and applies the Redis and Valkey version names of `--as`, `--upgrade-to` and `--vary as=…`. */
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { withKnownDirectives } from '../../../sim/inputs/importers/conf/knownDirectives.ts';
import { unknownName } from '../../../sim/base/text/nearest.ts';
import type { Bounds, ResolvedScenario } from '../../../sim/model/scenario.ts';

/** Validates a version name. Throws a `ConfigError` that names `flag` if the version is unknown. */
export const versionNamed = (flag: string, name: string): VersionName => {
  const known = VERSION_NAMES.find((candidate) => candidate === name);
  if (known === undefined) throw new ConfigError(said`${flag}: ${unknownName(said`version`, name, VERSION_NAMES)}`);
  return known;
};

/** Returns the scenario with all servers set to `version`, and without the directives that this version lacks. */
export const runAs = (scenario: ResolvedScenario, version: VersionName): ResolvedScenario => ({
  ...scenario,
  topology: withKnownDirectives({
    ...scenario.topology,
    processes: scenario.topology.processes.map((process) => ({ ...process, version })),
  }),
});

const upperOf = (bounds: Bounds): Bounds => (bounds.max === undefined ? {} : { max: bounds.max });

/**
 * Drops the lower bounds on a scenario's expected loss and downtime. They were set for the scenario's own version, and
 * another version must not fail by doing better.
 */
export const allowingLessHarm = (scenario: ResolvedScenario): ResolvedScenario => {
  const { lost, unavailableMs, downtimeMs } = scenario.expects;
  return {
    ...scenario,
    expects: {
      ...scenario.expects,
      ...(lost === undefined ? {} : { lost: upperOf(lost) }),
      ...(unavailableMs === undefined ? {} : { unavailableMs: upperOf(unavailableMs) }),
      ...(downtimeMs === undefined ? {} : { downtimeMs: upperOf(downtimeMs) }),
    },
  };
};
