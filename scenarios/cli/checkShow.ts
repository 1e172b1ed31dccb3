/** `check --show`: one run of a fault or of an upgrade step, reported like any other run. */
import type { ResolvedScenario } from '../../sim/scenario.ts';
import type { AppSpec } from './app/appSpec.ts';
import type { CheckFlags } from './checkOptions.ts';
import { parseRunFlags } from './options.ts';
import { NOTHING_OWN } from './ownModules.ts';
import { runInputs } from './runCommand.ts';

/** `again`: the command without `--show`. */
export const showRun = (
  scenario: ResolvedScenario, name: string, again: string, { seed, html, save, json, quiet, verbose }: CheckFlags, apps: readonly AppSpec[] = [],
): Promise<number> => runInputs(
  [{ scenario, argument: name, seed: null, planted: [], failure: null, again: `${again} --show '${name}'`, own: { ...NOTHING_OWN, apps } }],
  parseRunFlags(Object.fromEntries(Object.entries({ seed, html, save, json, quiet, verbose }).filter(([, value]) => value !== undefined))),
);
