/**
 * The files that `docker compose` takes from `COMPOSE_FILE` when it is run in a folder without `-f`.
 *
 * Source: Docker, "Set or change pre-defined environment variables in Docker Compose".
 */
import { existsSync } from 'node:fs';
import { delimiter, isAbsolute, join, sep } from 'node:path';
import { ScenarioError } from '../../../engine/core/errors.ts';
import { readEnvFile } from '../../../sim/inputs/importers/compose/envFile.ts';
import { readTextFile } from '../../node/io/files.ts';

/**
 * Returns the files listed in `COMPOSE_FILE`, if it is set. The environment takes precedence over the folder's `.env`.
 */
export const composeFilesOf = (folder: string): readonly string[] => {
  const variables = variablesIn(join(folder, '.env'));
  const valueOf = (name: string): string | undefined => process.env[name] || variables.get(name);
  return (valueOf('COMPOSE_FILE') ?? '')
    .split(valueOf('COMPOSE_PATH_SEPARATOR') ?? delimiter)
    .filter((path) => path !== '')
    .map((path) => (isAbsolute(path) ? path : join(folder, path)).split(sep).join('/'));
};

/** Reads the variables of a `.env` file. Returns none for an unreadable file, which the importer reports later. */
const variablesIn = (file: string): ReadonlyMap<string, string> => {
  try {
    const text = existsSync(file) ? readTextFile(file) : '';
    const found = readEnvFile(
      text,
      (name) => process.env[name],
      () => {},
    );
    return new Map(found.map(({ name, value }) => [name, value]));
  } catch (error) {
    if (error instanceof ScenarioError) return new Map();
    throw error;
  }
};
