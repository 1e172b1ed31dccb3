/** Applies fixes to copies of a deployment's files, and describes what changed. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { DeploymentFile } from '../../../sim/importers/deployment/importDeployment.ts';
import { editFiles, placementText } from '../../../sim/importers/fix/editFiles.ts';
import { chartChoiceOf } from '../../../sim/importers/helm/chartNaming.ts';
import { type Fix, PASSWORD_VARIABLE } from '../../../sim/importers/fix/fix.ts';
import { takesEffect } from '../../../sim/importers/fix/takesEffect.ts';
import type { ChangedFile } from '../../../sim/importers/fix/unifiedDiff.ts';
import type { ReadText, Topology } from '../../../sim/topology/topology.ts';

/** A deployment as described by its files. `place` is the text of the placement file, or `null` if there is none. */
export interface Deployment {
  readonly files: readonly DeploymentFile[];
  readonly place: string | null;
  /** Reads the files that these refer to. */
  readonly read?: ReadText | undefined;
  /** Sample values for the variables that fixes have introduced. */
  readonly variables?: Readonly<Record<string, string>>;
}

/** Throws `ScenarioError` if the input is invalid. */
export type Load = (deployment: Deployment) => Topology;

export interface Loaded {
  readonly deployment: Deployment;
  readonly topology: Topology;
}

/** Null if these files cannot express the fix, or no longer load with it. */
export const withFix = ({ deployment, topology }: Loaded, fix: Fix, load: Load): Loaded | null => {
  // A placement file cannot move pods that their manifests pin to a node.
  if (fix.kind === 'place' && topology.machines.some(({ pod }) => pod?.isPinned === true)) return null;
  const edit: Fix =
    fix.kind === 'volume' && fix.mount !== undefined ? { kind: 'directive', words: ['dir', fix.mount] } : fix;
  const files =
    fix.kind === 'place'
      ? deployment.files
      : editFiles(deployment.files, edit, chartChoiceOf(topology), { topology, read: deployment.read });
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

/** The fixes one after another; one that does not go with those before it is skipped. */
export const withFixes = (start: Loaded, fixes: readonly Fix[], load: Load): Loaded =>
  fixes.reduce((loaded, fix) => withFix(loaded, fix, load) ?? loaded, start);

/** The placement file that a fix creates, next to the deployment's first file. */
export const newPlaceFile = (first: string): string => first.replace(/[^/\\]*$/, 'place.yaml');

/** `placeFile`: the file that has the placement and nothing else; null if there is none. */
export const changedFiles = (
  before: Deployment,
  after: Deployment,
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
