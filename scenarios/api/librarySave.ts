/**
 * A failed run of the library as a file, and the command that plays it again. Functions are in no file: it says that
 * they took part.
 */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorClass, failureClasses } from '../../sim/explore/failureClass.ts';
import type { ExpandedScenario } from '../../sim/index.ts';
import { type OwnNames, saveRun, savedRunText } from '../index.ts';
import type { AppSpec } from '../node/app/appSpec.ts';
import { taped } from '../node/runner/taped.ts';
import { makeDirectory, replayFile } from '../node/runner/failureFiles.ts';
import { pathFrom } from '../node/io/files.ts';
import type { SeedResult } from '../node/runner/seedResult.ts';
import { writeTextFile } from '../node/io/outputs.ts';

/** What a test gives of its own: modules by their addresses, or functions; and applications. */
export interface GivenOwn {
  readonly apps: readonly AppSpec[];
  readonly checks: readonly unknown[];
  readonly workloads: readonly unknown[];
  /** Undefined: there is none. */
  readonly property: unknown;
}

/** Addresses of the modules among them. */
export const addressesOf = (parts: readonly unknown[]): readonly string[] =>
  parts.flatMap((part) => (part instanceof URL ? [part.href] : []));

/** Writes it into `directory`, which it makes. `result` with what the property says. */
export const saveFailed = async (
  directory: string,
  scenario: ExpandedScenario,
  result: SeedResult,
  given: GivenOwn,
  planted: readonly string[],
): Promise<string> => {
  const { seed } = result;
  const [failure] = 'report' in result ? failureClasses(result.report) : [errorClass(result.error)];
  const nameOf = (part: unknown): string | null =>
    part instanceof URL ? pathFrom(directory, fileURLToPath(part)) : null;
  const own: OwnNames = {
    ...(given.checks.length === 0 ? {} : { checks: given.checks.map(nameOf) }),
    ...(given.workloads.length === 0 ? {} : { workloads: given.workloads.map(nameOf).filter((name) => name !== null) }),
    ...(given.property === undefined ? {} : { property: nameOf(given.property) }),
    ...(given.apps.length === 0 ? {} : { apps: given.apps.map((app) => pathFrom(directory, app.file)) }),
  };
  const file = join(directory, `${scenario.name.replace(/[^\w.-]+/g, '-')}-seed-${seed}.json`);
  makeDirectory(directory);
  const hash = 'report' in result ? result.report.traceHash : '';
  const [property = null] = addressesOf([given.property]);
  const modules = {
    checks: addressesOf(given.checks),
    workloads: addressesOf(given.workloads),
    property,
    apps: given.apps,
  };
  const recorded = await taped(scenario, seed, { planted, own: modules });
  writeTextFile(
    file,
    savedRunText(saveRun(recorded, seed, hash, { planted, own, ...(failure === undefined ? {} : { failure }) })),
  );
  return replayFile(file, modules);
};
