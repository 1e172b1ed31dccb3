/** The version of Redis or Valkey that the process is, as FAULTLINE_VERSION says. */
import { ConfigError } from '../core/errors.ts';
import { said } from '../core/said.ts';
import { VERSION_NAMES, type VersionName } from '../versions.ts';

const VARIABLE = 'FAULTLINE_VERSION';

/** Undefined: nobody said. Throws `ConfigError` for a version that there is not. */
export const chosenVersion = (): VersionName | undefined => {
  const word = process.env[VARIABLE];
  if (word === undefined || word === '') return undefined;
  const name = VERSION_NAMES.find((one) => one === word);
  if (name === undefined)
    throw new ConfigError(said`${VARIABLE} must be one of ${VERSION_NAMES.join(', ')}, but is ${word}`);
  return name;
};
