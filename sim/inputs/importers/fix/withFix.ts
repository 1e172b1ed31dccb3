/** Applies fixes to a deployment's model and then to copies of its files, and describes what changed. */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { DeploymentFile } from '../deployment/importDeployment.ts';
import { editFiles } from './editFiles.ts';
import { chartChoiceOf } from '../helm/chartNaming.ts';
import { type Fix, PASSWORD_VARIABLE, placementText } from './fix.ts';
import { takesEffect } from './takesEffect.ts';
import type { ChangedFile } from './unifiedDiff.ts';
import type { ReadText, Topology } from '../../../model/topology/topology.ts';
import { applyFix } from './applyFix.ts';

/** A deployment as described by its files. `place` is the text of the placement file, or `null` if there is none. */
export interface DeploymentSources {
  readonly files: readonly DeploymentFile[];
  readonly place: string | null;
  /** Reads the files that the deployment files reference. */
  readonly read?: ReadText | undefined;
  /** Sample values for the variables that fixes have introduced. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Imports a deployment as a topology. Throws `ScenarioError` if the input is invalid. */
export type Load = (deployment: DeploymentSources) => Topology;

export interface LoadedDeployment {
  readonly deployment: DeploymentSources;
  readonly topology: Topology;
  /**
   * Set if a fix was applied only to the topology, because no file edit produces it. The user must apply it manually.
   */
  readonly isManual?: true;
}

/**
 * Applies a fix. Prefers editing and re-importing the files, which also updates settings that a chart derives from a
 * value. Returns null if neither the topology nor the files can express the fix.
 */
export const withFix = (start: LoadedDeployment, fix: Fix, load: Load): LoadedDeployment | null => {
  const topology = applyFix(start.topology, fix);
  if (topology === null && fix.kind === 'place') return null;
  if (topology !== null && takesEffect(fix, start.topology, start.topology)) return start;
  const edited = start.isManual === true ? null : withEdit(start, fix, load);
  return edited ?? (topology && { deployment: start.deployment, topology, isManual: true });
};

/**
 * Expands a fix into the file edits that it needs. To put data on a volume that is already mounted, only `dir` is set.
 * If the data is in `/`, where nothing can be mounted, a volume is added and `dir` is set to `/data`.
 */
const editsFor = (fix: Fix): readonly Fix[] => {
  if (fix.kind !== 'volume') return fix.kind === 'place' ? [] : [fix];
  const moved: Fix = { kind: 'directive', words: ['dir', fix.mount ?? '/data'] };
  return fix.mount !== undefined ? [moved] : fix.directory === '/' ? [{ kind: 'volume' }, moved] : [fix];
};

const withEdit = ({ deployment, topology }: LoadedDeployment, fix: Fix, load: Load): LoadedDeployment | null => {
  const files = editsFor(fix).reduce<DeploymentSources['files'] | null>(
    (some, edit) => some && editFiles(some, edit, chartChoiceOf(topology), { topology, read: deployment.read }),
    deployment.files,
  );
  if (files === null) return null;
  const edited = {
    ...deployment,
    files,
    ...(fix.kind === 'place' ? { place: placementText(fix) } : {}),
    ...(fix.kind === 'password' ? { variables: { [PASSWORD_VARIABLE]: fix.password } } : {}),
  };
  try {
    const after = load(edited);
    return takesEffect(fix, topology, after) ? { deployment: edited, topology: after } : null;
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
};

/**
 * Applies the fixes in order. Returns null if any fix is impossible, so that the caller never tests only some of the
 * fixes and reports the result for all of them.
 */
export const withFixes = (start: LoadedDeployment, fixes: readonly Fix[], load: Load): LoadedDeployment | null =>
  fixes.reduce<LoadedDeployment | null>((loaded, fix) => loaded && withFix(loaded, fix, load), start);

/** The placement file that a fix creates, next to the deployment's first file. */
export const newPlaceFile = (first: string): string => first.replace(/[^/\\]*$/, 'place.yaml');

/**
 * Lists the files that differ between two deployments. `placeFile` is the name of the user's placement file
 * (`--place`). It is null if there is no placement, or if the placement is only part of a larger file.
 */
export const changedFiles = (
  before: DeploymentSources,
  after: DeploymentSources,
  placeFile: string | null,
): readonly ChangedFile[] => {
  const place = {
    file: placeFile ?? newPlaceFile(before.files[0]?.file ?? ''),
    before: placeFile === null ? null : before.place,
  };
  return [
    ...after.files.map(({ file, text }, index) => ({ file, before: before.files[index]?.text ?? null, after: text })),
    ...(after.place === null || after.place === before.place ? [] : [{ ...place, after: after.place }]),
  ].filter((one) => one.before !== one.after);
};
