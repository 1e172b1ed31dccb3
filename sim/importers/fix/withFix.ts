/** Applies fixes to a deployment's model and then to copies of its files, and describes what changed. */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { DeploymentFile } from '../deployment/importDeployment.ts';
import { editFiles } from './editFiles.ts';
import { chartChoiceOf } from '../helm/chartNaming.ts';
import { type Fix, PASSWORD_VARIABLE, placementText } from './fix.ts';
import { takesEffect } from './takesEffect.ts';
import type { ChangedFile } from './unifiedDiff.ts';
import type { ReadText, Topology } from '../../topology/topology.ts';
import { applyFix } from './applyFix.ts';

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
  /** Set if the topology has a fix that the files lack, because no edit of them imports as it. */
  readonly isManual?: true;
}

/**
 * Edited files stand for the fixed model if they import as it, since they also have what a chart derives from a value.
 * Null if neither the model nor the files can express the fix.
 */
export const withFix = (start: Loaded, fix: Fix, load: Load): Loaded | null => {
  const topology = applyFix(start.topology, fix);
  if (topology === null && fix.kind === 'place') return null;
  if (topology !== null && takesEffect(fix, start.topology, start.topology)) return start;
  const edited = start.isManual === true ? null : withEdit(start, fix, load);
  return edited ?? (topology && { deployment: start.deployment, topology, isManual: true });
};

/** A volume that is mounted elsewhere only has to be used, and nothing can be mounted at the root. */
const editsFor = (fix: Fix): readonly Fix[] => {
  if (fix.kind !== 'volume') return fix.kind === 'place' ? [] : [fix];
  const moved: Fix = { kind: 'directive', words: ['dir', fix.mount ?? '/data'] };
  return fix.mount !== undefined ? [moved] : fix.directory === '/' ? [{ kind: 'volume' }, moved] : [fix];
};

const withEdit = ({ deployment, topology }: Loaded, fix: Fix, load: Load): Loaded | null => {
  const files = editsFor(fix).reduce<Deployment['files'] | null>(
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

/** The fixes one after another. Null if one is impossible: a part of a change must not be judged as the whole. */
export const withFixes = (start: Loaded, fixes: readonly Fix[], load: Load): Loaded | null =>
  fixes.reduce<Loaded | null>((loaded, fix) => loaded && withFix(loaded, fix, load), start);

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
