/**
 * Finds the values files that an Argo CD Application names. Their paths start at the root of a repository, whose place
 * is unknown: a file that the user passes matches by the end of its path, and others are looked for in the folders
 * above the manifest.
 *
 * Source: Argo CD, "Helm" (values files) and "Multiple Sources for an Application".
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import type { ReadText } from '../../topology/topology.ts';
import type { DeploymentFile } from '../deployment/deploymentFile.ts';
import { besideFile } from '../placed.ts';

export interface FilesBeside {
  /** The files that the user has passed and that are not manifests. */
  readonly given: readonly DeploymentFile[];
  /** Null: other files are out of reach, and are not missed. */
  readonly read: ReadText | null;
}

const LEVELS_MAX = 6;

/** `chartPath`: the chart's folder in its repository, or '' for a packaged chart. Null: the file was not found. */
export const findValueFile = (
  manifestFile: string,
  chartPath: string,
  named: string,
  { given, read }: FilesBeside,
): DeploymentFile | null => {
  const fromRoot = /^(?:\$[\w-]+)?\/(.*)$/.exec(named)?.[1];
  const path = besideFile('', fromRoot ?? `./${chartPath}/${named}`);
  const [best, second] = given
    .map((file) => ({ file, parts: sharedEnd(file.file, path) }))
    .filter(({ parts }) => parts > 0)
    .sort((one, other) => other.parts - one.parts || given.indexOf(one.file) - given.indexOf(other.file));
  if (best !== undefined && best.parts !== second?.parts && isWhole(best.file.file, path, best.parts)) return best.file;
  // A plain name beside a packaged chart is a file inside that chart.
  const isLocal = (fromRoot !== undefined || chartPath !== '') && !named.includes('://');
  if (!isLocal || read === null) return null;
  for (let level = 0; level <= LEVELS_MAX; level++) {
    const file = besideFile(manifestFile, `${'../'.repeat(level)}${path}`);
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

/** How many parts at the end of both paths are equal. */
const sharedEnd = (one: string, other: string): number => {
  const theirs = partsOf(other);
  const differs = partsOf(one).findIndex((part, index) => part !== theirs[index]);
  return differs < 0 ? partsOf(one).length : differs;
};

/** Whether one path ends with all of the other, so that `prod/values.yaml` is not taken for `base/values.yaml`. */
const isWhole = (one: string, other: string, shared: number): boolean =>
  shared === Math.min(partsOf(one).length, partsOf(other).length);
