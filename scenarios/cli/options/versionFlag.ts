/** `--as`, `--upgrade-to` and `--vary as=…`: versions of Redis and Valkey by their names. */
import { VERSION_NAMES, type VersionName } from '../../../engine/index.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { withKnownDirectives } from '../../../sim/importers/conf/knownDirectives.ts';
import { unknownName } from '../../../sim/text/nearest.ts';
import type { Bounds, ResolvedScenario } from '../../../sim/scenario.ts';

/** Throws `ConfigError`. */
export const versionNamed = (flag: string, name: string): VersionName => {
  const known = VERSION_NAMES.find((one) => one === name);
  if (known === undefined) throw new ConfigError(said`${flag}: ${unknownName(said`version`, name, VERSION_NAMES)}`);
  return known;
};

/** The same with all servers of that version, and without the directives that it does not have. */
export const runAs = (scenario: ResolvedScenario, version: VersionName): ResolvedScenario => ({
  ...scenario,
  topology: withKnownDirectives({
    ...scenario.topology,
    processes: scenario.topology.processes.map((process) => ({ ...process, version })),
  }),
});

const upperOf = (bounds: Bounds): Bounds => (bounds.max === undefined ? {} : { max: bounds.max });

/** A built-in scenario expects the harm that its own version does. Another version does not fail by doing less. */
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
