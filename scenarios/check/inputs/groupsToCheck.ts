/** Decides which independent groups of servers a check covers, for the command and the web UI. */
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import { type LoadOptions, groupNamesOf, loadDeployment } from '../checkDeployment.ts';
import { singleFailures } from '../failures.ts';
import { orElse } from './fileTree.ts';

/**
 * Returns the groups to check in turn, the largest first. With `only`, it prefers those that have a fault of that name.
 * The result is `[undefined]` if the files have one group, or cannot be imported, which the check itself reports.
 */
export const groupsToCheck = (
  files: readonly DeploymentFile[],
  loading: LoadOptions,
  only: string = '',
): readonly (string | undefined)[] =>
  orElse<readonly (string | undefined)[]>([undefined], () => {
    const names = groupNamesOf(files, loading);
    if (names.length < 2) return [undefined];
    const selected = names.filter((group) =>
      singleFailures(loadDeployment({ files, place: null }, { ...loading, group })).some(({ name }) =>
        name.includes(only),
      ),
    );
    return selected.length > 0 ? selected : names;
  });
