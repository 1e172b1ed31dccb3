/**
 * Reads the exports of the user's mocks module before any run, by loading it in a process whose timers and connections
 * never fire.
 */
import { ScenarioError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { shownPath } from '../io/files.ts';
import { Watchdog } from '../runtime/watchdog/watchdog.ts';
import { AppDisk } from '../runtime/disk/appDisk.ts';
import { CompiledModules } from '../runtime/modules/compiledModules.ts';
import { AppProcess } from './appProcess.ts';
import type { AppSpec } from '../runtime/appSpec.ts';
import { idleHost } from './idleHost.ts';
import { SourceMaps, modulesOf } from '../runtime/sourceMaps.ts';
import type { AppMocks } from '../runtime/appMocks.ts';

/** Loads an application's mocks. Throws a `ScenarioError` that names the module and the problem. */
export const readMocks = (spec: AppSpec): AppMocks => {
  const lines: string[] = [];
  const host = idleHost((line) => void lines.push(line));
  const watchdog = new Watchdog().add(spec);
  const process = new AppProcess(host, {
    spec,
    name: spec.name,
    compiled: new CompiledModules(),
    sources: new SourceMaps(modulesOf([spec])),
    disk: new AppDisk(),
    watchdog,
    destinations: null,
  });
  let standIns = null as AppMocks | null;
  const read = (): true => {
    standIns = process.readMocks();
    return true;
  };
  watchdog.run(read, () => 0);
  const failure = lines.findIndex((line) => line.startsWith('Uncaught '));
  if (failure >= 0)
    throw new ScenarioError(
      `${shownPath(spec.standIns?.file ?? '')}: ${lines
        .slice(failure, failure + 2)
        .map((line) => line.trim())
        .join(', ')
        .replace('Uncaught ', '')}`,
    );
  if (standIns === null)
    throw new ScenarioError(
      said`${shownPath(spec.standIns?.file ?? '')}: a top-level await in mocks cannot wait for timers or connections`,
    );
  return standIns;
};
