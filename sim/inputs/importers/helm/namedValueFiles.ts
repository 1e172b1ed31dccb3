/**
 * Finds the values files that an Argo CD Application references. Their paths are relative to a repository root whose
 * location is unknown. Files that the user passes are matched by path suffix, and others are searched for in the
 * manifest's parent folders.
 *
 * Source: Argo CD, "Helm" (values files) and "Multiple Sources for an Application".
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { resolveFromFile } from '../sourceLocation.ts';

export interface NearbyFiles {
  /** The files that the user has passed and that are not manifests. */
  readonly given: readonly DeploymentFile[];
  /** Reads other files. If null, they are unavailable and are not reported as missing. */
  readonly read: ReadText | null;
}

const LEVELS_MAX = 6;

/**
 * Finds the values file `named`, or returns null. `chartPath` is the chart's folder in its repository, or '' for a
 * packaged chart.
 */
export const findValueFile = (
  manifestFile: string,
  chartPath: string,
  named: string,
  { given, read }: NearbyFiles,
): DeploymentFile | null => {
  const fromRoot = /^(?:\$[\w-]+)?\/(.*)$/.exec(named)?.[1];
  const path = resolveFromFile('', fromRoot ?? `./${chartPath}/${named}`);
  const [best, second] = given
    .map((file) => ({ file, parts: sharedEnd(file.file, path) }))
    .filter(({ parts }) => parts > 0)
    .sort((one, other) => other.parts - one.parts || given.indexOf(one.file) - given.indexOf(other.file));
  if (best !== undefined && best.parts !== second?.parts && isWhole(best.file.file, path, best.parts)) return best.file;
  // For a packaged chart, a relative name refers to a file inside the package.
  const isLocal = (fromRoot !== undefined || chartPath !== '') && !named.includes('://');
  if (!isLocal || read === null) return null;
  for (let level = 0; level <= LEVELS_MAX; level++) {
    const file = resolveFromFile(manifestFile, `${'../'.repeat(level)}${path}`);
    try {
      return { file, text: read(file) };
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
    }
  }
  return null;
};

const partsOf = (path: string): readonly string[] =>
  path
    .split(/[\\/]/)
    .filter((part) => !/^\.{0,2}$/.test(part))
    .reverse();

/** Returns the number of trailing segments that two paths have in common. */
const sharedEnd = (one: string, other: string): number => {
  const theirs = partsOf(other);
  const differs = partsOf(one).findIndex((part, index) => part !== theirs[index]);
  return differs < 0 ? partsOf(one).length : differs;
};

/** Whether one path is a suffix of the other, so that `prod/values.yaml` does not match `base/values.yaml`. */
const isWhole = (one: string, other: string, shared: number): boolean =>
  shared === Math.min(partsOf(one).length, partsOf(other).length);
