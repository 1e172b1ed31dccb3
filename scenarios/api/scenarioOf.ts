/** Resolves a scenario that a test specifies by name, as a file or as an object. */
import { dirname } from 'node:path';
import { ScenarioError } from '../../engine/core/errors.ts';
import { said } from '../../engine/core/said.ts';
import type { ResolvedScenario, Scenario } from '../../sim/index.ts';
import { type Field, hasField } from '../../sim/base/schema/field.ts';
import { unknownName } from '../../sim/base/text/nearest.ts';
import { checkArgument, isObject, predicateField } from '../authoring/checkOptions.ts';
import { findScenario, readScenario, resolve, scenarios } from '../index.ts';
import { readTextFile, readerIn } from '../node/io/files.ts';
import { parseJson } from '../node/io/parseJson.ts';
import { isPath, pathOf } from '../node/io/paths.ts';
import { isThenable } from '../../sim/world/client/synchronous.ts';
import { forAddedClients } from '../catalog/builtIn.ts';

/**
 * The name of a built-in scenario (`npx faultline list`), the path of a JSON scenario relative to the current working
 * directory, or a scenario from `defineScenario`.
 */
export type ScenarioSource = string | URL | Scenario;

export const SCENARIO: Field = predicateField(
  said`the name of a scenario, the path of a JSON file or a scenario`,
  (value) => isPath(value) || (isObject(value) && !isThenable(value) && hasField(value, 'topology')),
);

/** The fields of a complete scenario. An object that lacks any of them is read like a scenario file, with defaults. */
const COMPLETE: readonly (keyof Scenario)[] = ['workload', 'plan', 'durationMs', 'settlingMs', 'expects'];

/**
 * Resolves a scenario source. `isAlone` means that the test adds no workloads. Throws a `ScenarioError` that names
 * `caller` or the file.
 */
export const scenarioOf = (caller: string, source: ScenarioSource, isAlone: boolean = true): ResolvedScenario => {
  checkArgument(caller, 'scenario', source, SCENARIO);
  if (source instanceof URL || (typeof source === 'string' && /\.json$/i.test(source))) {
    const path = pathOf(source);
    return readScenario(parseJson(readTextFile(path), path), path, readerIn(dirname(path)), isAlone);
  }
  const found = typeof source === 'string' ? findScenario(source) : source;
  if (found === null) {
    const names = scenarios.map(({ name }) => name);
    throw new ScenarioError(said`${caller}: ${unknownName(said`scenario`, String(source), names)}`);
  }
  const isComplete =
    COMPLETE.every((name) => hasField(found, name)) &&
    ['file', 'machines'].some((name) => hasField(found.topology, name));
  return isComplete ? resolve(found, readerIn(null)) : readScenario(found, caller, readerIn(null), isAlone);
};

/** Like `scenarioOf`, for a run with the test's own `workloads`. */
export const scenarioWith = (
  caller: string,
  source: ScenarioSource,
  workloads: readonly unknown[] = [],
): ResolvedScenario =>
  workloads.length === 0 ? scenarioOf(caller, source) : forAddedClients(scenarioOf(caller, source, false));

/** Returns the name of a built-in scenario, or null if the source is not built in. */
export const builtInName = (source: ScenarioSource | undefined): string | null =>
  scenarios.find((scenario) => scenario === source || scenario.name === source)?.name ?? null;
