/**
 * Loads the user's custom modules. Each exports one or more of `check`, `workload` and `property`. Modules are
 * identified by `file:` URLs, so that every worker can load them itself.
 *
 * Invariant: a module is loaded only if the command line or a test names it, never because an input file does.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { type Sentence, said } from '../../../engine/core/said.ts';
import type { AnyProperty, CheckFactory, OwnParts, WorkloadFactory } from '../../../sim/index.ts';
import type { AppSpec } from '../runtime/spec.ts';
import type { Binaries } from '../binary/binaries.ts';
import { shownPath } from '../io/files.ts';
import { quoteArgument } from '../../../sim/base/text/command.ts';
import type { CustomModules } from '../replay/customModules.ts';

export interface LoadedCustomModules {
  /** The custom invariants, workloads and real servers that a run uses. */
  readonly parts: OwnParts & Required<Pick<OwnParts, 'checks' | 'workloads'>>;
  readonly property: AnyProperty | null;
  /** The baseline servers of `--against`, which replace `parts.realServers` when a failure is rerun for comparison. */
  readonly base?: Pick<OwnParts, 'realServers'>;
}

/**
 * Classifies the files of `--module` (checks and workloads) and `--property` by their exports. Rejects with a
 * `ScenarioError` if a file is unusable.
 */
export const resolveCustomModules = async (
  files: readonly string[],
  propertyFile: string | null,
): Promise<CustomModules> => {
  const checks: string[] = [];
  const workloads: string[] = [];
  for (const file of files) {
    const { href } = pathToFileURL(resolve(file));
    const { check, workload, property } = await loadModule(href);
    if (check !== undefined) checks.push(href);
    if (workload !== undefined) workloads.push(href);
    if (check !== undefined || workload !== undefined) continue;
    throw new ScenarioError(
      property === undefined
        ? said`${file}: does not export a check or a workload`
        : said`${file}: does not export a check or a workload; to use its property, pass --property ${file}`,
    );
  }
  const own = { checks, workloads, property: propertyFile === null ? null : pathToFileURL(resolve(propertyFile)).href };
  // Load the modules now, so that an export that is not a function is reported once, not by every worker.
  await loadCustomModules(own);
  return own;
};

/**
 * Loads the custom modules. Rejects with a `ScenarioError` if a module cannot be loaded or lacks the expected export.
 */
export const loadCustomModules = async ({
  checks,
  workloads,
  property,
  apps = [],
  binaries,
  base,
}: CustomModules): Promise<LoadedCustomModules> => {
  const [found] = await loadEach<AnyProperty>(property === null ? [] : [property], 'property');
  const parts = {
    checks: await loadEach<CheckFactory>(checks, 'check'),
    workloads: [...(await loadEach<WorkloadFactory>(workloads, 'workload')), ...(await workloadsOf(apps))],
    ...(binaries === undefined ? {} : await serversOf(binaries)),
  };
  return { parts, property: found ?? null, ...(base === undefined ? {} : { base: await serversOf(base) }) };
};

const serversOf = async (binaries: Binaries): Promise<Pick<OwnParts, 'realServers'>> => ({
  realServers: (await import('../binary/realServers.ts')).realServers(binaries),
});

/**
 * Returns the applications' workloads. Their runtime is imported lazily, so runs without applications do not load it.
 */
const workloadsOf = async (apps: readonly AppSpec[]): Promise<readonly WorkloadFactory[]> => {
  if (apps.length === 0) return [];
  const { appWorkloads } = await import('../app/appWorkload.ts');
  return apps.flatMap((app) => appWorkloads(app));
};

type Exported = 'check' | 'workload' | 'property';

const loadEach = async <Part>(addresses: readonly string[], name: Exported): Promise<readonly Part[]> => {
  const parts: Part[] = [];
  for (const address of addresses) {
    const part = (await loadModule(address))[name];
    if (typeof part !== 'function')
      throw new ScenarioError(said`${shownPath(fileURLToPath(address))}: does not export a function '${name}'`);
    parts.push(part as Part);
  }
  return parts;
};

const loadModule = async (address: string): Promise<Partial<Readonly<Record<Exported, unknown>>>> => {
  try {
    return (await import(address)) as Partial<Readonly<Record<Exported, unknown>>>;
  } catch (failure) {
    throw new ScenarioError(
      said`${shownPath(fileURLToPath(address))}: cannot be loaded: ${reason(failure, fileURLToPath(address))}`,
      { cause: failure },
    );
  }
};

/** Explains in one line why a module failed to load, with a remedy if there is one. */
const reason = (failure: unknown, path: string): Sentence => {
  // Avoid `instanceof`: under Jest the error comes from another realm.
  const code = typeof failure === 'object' && failure !== null && 'code' in failure ? failure.code : null;
  // Jest runs a test's modules in a separate VM context.
  if (typeof code === 'string' && code.startsWith('ERR_VM_DYNAMIC_IMPORT')) {
    return said`this test runner does not allow dynamic imports; import the module in the test and pass its exports, or start Node.js with --experimental-vm-modules`;
  }
  if (!existsSync(path)) return said`file not found`;
  if (failure instanceof SyntaxError)
    return said`${`${failure.name}: ${failure.message}`} (run 'node --check ${quoteArgument(shownPath(path))}' for the location)`;
  return failure instanceof Error ? `${failure.name}: ${failure.message}` : String(failure);
};
