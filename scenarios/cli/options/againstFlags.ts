/**
 * Parses `--against` and `--against-module`. They name the base binary: a reference build of the server on which a
 * search reruns its failures, to find out whether they are new in `--binary`.
 */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { type Binaries, readBinaries } from '../../node/binary/binaries.ts';
import { testedBinaries } from '../../node/binary/selfTest.ts';
import { localize } from '../../node/io/language.ts';
import type { CustomModules } from '../../node/replay/customModules.ts';
import type { BinaryFlags } from './binaryFlags.ts';

export interface AgainstFlags {
  readonly against?: readonly string[];
  readonly againstModule?: readonly string[];
}

/** Calls `read`, which is written for `--binary`, and rewrites its error messages to name `--against` instead. */
const asBase = (read: () => Binaries): Binaries => {
  try {
    return read();
  } catch (error) {
    throw error instanceof ConfigError
      ? new ConfigError(localize(error.said).replace(/^--binary/, '--against'))
      : error;
  }
};

const usageOf = ({ servers }: Binaries): string =>
  servers
    .map(({ name }) => (name === '' ? '--against PATH' : `--against ${name}=PATH`))
    .sort()
    .join(' ');

/**
 * Returns the reference binaries given with `--against`, or `{}` without that flag. Throws `ConfigError` if they are
 * unusable. The reference never borrows a server or module from `--binary`. If it did, a new bug in that server or
 * module would occur in both builds, and be dismissed as already known.
 */
export const baseOf = (
  flags: AgainstFlags & BinaryFlags & { readonly queue?: string },
): Pick<CustomModules, 'base'> => {
  const { against = [], againstModule = [], binary = [] } = flags;
  if (against.length + againstModule.length === 0) return {};
  if (against.length === 0) throw new ConfigError(said`--against-module: requires --against`);
  if (binary.length === 0)
    throw new ConfigError(said`--against: requires --binary, the build to compare with this base`);
  if (flags.queue !== undefined)
    throw new ConfigError(said`--against: cannot be used with --queue; use --shard to search on several machines`);
  const expected = usageOf(readBinaries(binary, []));
  const base = asBase(() => testedBinaries(against, againstModule));
  if (usageOf(base) !== expected)
    throw new ConfigError(said`--against: each --binary needs a base with the same name; specify ${expected}`);
  return { base };
};
