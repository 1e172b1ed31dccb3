/** Reads the Redis or Valkey version to emulate from FAULTLINE_VERSION. */
import { ConfigError } from '../core/errors.ts';
import { said } from '../core/said.ts';
import { VERSION_NAMES, type VersionName } from '../versions.ts';

const VARIABLE = 'FAULTLINE_VERSION';

/** Returns the selected version, or undefined if the variable is unset. Throws `ConfigError` for an unknown version. */
export const chosenVersion = (): VersionName | undefined => {
  const word = process.env[VARIABLE];
  if (word === undefined || word === '') return undefined;
  const name = VERSION_NAMES.find((candidate) => candidate === word);
  if (name === undefined)
    throw new ConfigError(said`${VARIABLE} must be one of ${VERSION_NAMES.join(', ')}, but is ${word}`);
  return name;
};
