/** Parses `--binary` and `--binary-module`, which run real server binaries in the simulation. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { testedBinaries } from '../../node/binary/selfTest.ts';
import type { CustomModules } from '../../node/replay/customModules.ts';

export interface BinaryFlags {
  readonly binary?: readonly string[];
  readonly binaryModule?: readonly string[];
}

/** The flags that cannot be combined with `--binary`, keyed by their property names. */
const EXCLUDED = { injectBug: '--inject-bug', app: '--app', world: '--world real' } as const;

/** Returns the binaries given with `--binary`, or `{}` if there are none. Throws `ConfigError` if one is unusable. */
export const binariesOf = (
  flags: BinaryFlags & Partial<Record<keyof typeof EXCLUDED, unknown>>,
): Pick<CustomModules, 'binaries'> => {
  const { binary = [], binaryModule = [] } = flags;
  if (binary.length + binaryModule.length === 0) return {};
  for (const [name, flag] of Object.entries(EXCLUDED))
    if ((flags[name as keyof typeof EXCLUDED] ?? 'virtual') !== 'virtual')
      throw new ConfigError(
        name === 'app'
          ? said`--binary: cannot be used with --app, because a real server does not show what scripts write; assert what you need with simulate() from faultline/test, which has the option binary`
          : said`--binary: cannot be used with ${flag}`,
      );
  return { binaries: testedBinaries(binary, binaryModule) };
};
