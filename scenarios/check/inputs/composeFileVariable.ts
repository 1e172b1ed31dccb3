/**
 * The files that `docker compose` takes from `COMPOSE_FILE` when it is run in a folder without `-f`.
 *
 * Source: Docker, "Set or change pre-defined environment variables in Docker Compose".
 */
import { readEnvFile } from '../../../sim/inputs/importers/compose/envFile.ts';
import { type FileTree, orElse } from './fileTree.ts';

/**
 * Returns the files listed in `COMPOSE_FILE`, if it is set. The environment takes precedence over the folder's `.env`.
 * An unreadable `.env` counts as empty, since the importer reports it later.
 */
export const composeFilesOf = (folder: string, tree: FileTree): readonly string[] => {
  const inFile = orElse([], () =>
    readEnvFile(
      tree.read(tree.join(folder, '.env')),
      (name) => tree.variables[name],
      () => {},
    ),
  );
  const valueOf = (name: string): string | undefined =>
    tree.variables[name] || inFile.findLast((variable) => variable.name === name)?.value;
  return (valueOf('COMPOSE_FILE') ?? '')
    .split(valueOf('COMPOSE_PATH_SEPARATOR') ?? tree.delimiter)
    .filter((path) => path !== '')
    .map((path) => tree.join(folder, path));
};
