/** `--app-log`: every line that the application instances print, in the order of virtual time. */
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';
import type { AppLine } from '../../../sim/model/report.ts';
import { escapeControls } from '../../node/io/language.ts';
import { FileWriter, checkOutput } from '../../node/io/outputs.ts';
import { NO_CUSTOM_MODULES } from '../../node/replay/customModules.ts';
import type { Input } from '../options/inputs.ts';

export interface AppLog {
  readonly onAppLine: (instance: string, line: AppLine) => void;
  /** Finishes the log file. Throws `ScenarioError` if it could not be written. */
  close(): void;
}

/** Opens the `--app-log` file. Throws `ConfigError` if the run has no application, or the file cannot be written. */
export const openAppLog = (path: string, { scenario, own = NO_CUSTOM_MODULES }: Input): AppLog => {
  if ([...(own.apps ?? []), ...own.workloads, ...(scenario.workload.apps ?? [])].length === 0)
    throw new ConfigError(said`--app-log: this run has no application; add one with --app FILE`);
  checkOutput('--app-log', path);
  const writer = new FileWriter(path);
  return {
    onAppLine: (instance, { atMs, text }) =>
      writer.line(`${msAsSeconds(atMs, 3)} s  ${instance}: ${escapeControls(text)}`),
    close: () => writer.commit(),
  };
};
