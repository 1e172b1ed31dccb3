/** Loads a saved run for a replay, with the modules and binaries that the command line names. */
import type { Said } from '../../../engine/core/said.ts';
import type { SavedRun } from '../../index.ts';
import { resolveCustomModules } from '../../node/runner/loadCustomModules.ts';
import type { CustomModules } from '../../node/replay/customModules.ts';
import { binaryMismatchWarning } from '../../node/replay/savedModules.ts';
import { type BinaryFlags, binariesOf } from './binaryFlags.ts';
import { type Input, checkInput, loadSavedRun, savedInput } from './inputs.ts';

export interface ReplayFlags extends BinaryFlags {
  readonly module?: readonly string[];
  readonly property?: string;
}

interface Replay {
  readonly saved: SavedRun;
  readonly given: CustomModules;
  readonly input: Input;
  /** How the given binaries differ from those of the saved run, or `null`. */
  readonly otherServers: Said | null;
}

export const loadReplay = async (path: string, flags: ReplayFlags): Promise<Replay> => {
  const saved = loadSavedRun(path);
  const given = { ...(await resolveCustomModules(flags.module ?? [], flags.property ?? null)), ...binariesOf(flags) };
  const otherServers = binaryMismatchWarning(path, saved.own ?? {}, given);
  const input = savedInput(saved, path, given);
  await checkInput(input);
  return { saved, given, input, otherServers };
};
