/** `check --show`: one run of a fault or of an upgrade step, reported like any other run. */
import type { DeploymentFile } from '../../../sim/inputs/importers/deployment/importDeployment.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { CheckFlags } from '../options/checkOptions.ts';
import { parseRunFlags } from '../options/options.ts';
import type { CustomModules } from '../../node/replay/customModules.ts';
import { runInputs } from '../run/runCommand.ts';

/** Runs and reports one scenario for `check --show`. `repeatCommand` is the command line without `--show`. */
export const showRun = (
  scenario: ResolvedScenario,
  name: string,
  repeatCommand: string,
  { seed, html, save, appLog, serverLogs, json, quiet, verbose, why, change, workers, fresh }: CheckFlags,
  own: CustomModules,
  files: readonly DeploymentFile[] = [],
): Promise<number> =>
  runInputs(
    [
      {
        scenario,
        argument: name,
        seed: null,
        planted: [],
        failure: null,
        again: `${repeatCommand} --show '${name}'`,
        files,
        own,
      },
    ],
    parseRunFlags(
      Object.fromEntries(
        Object.entries({
          seed,
          html,
          save,
          appLog,
          serverLogs,
          json,
          quiet,
          verbose,
          why,
          change,
          workers: why && workers,
          fresh,
        }).filter(([, value]) => value !== undefined),
      ),
    ),
  );
