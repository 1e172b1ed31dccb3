/**
 * Looks what a module of stand-ins exports, before any run: it is loaded as in a run, on a Host on which nothing
 * happens.
 */
import { ScenarioError } from '../../../../engine/core/errors.ts';
import { shownPath } from '../../io/files.ts';
import { CompiledModules } from './appModules.ts';
import { AppProcess } from './appProcess.ts';
import type { AppSpec } from '../appSpec.ts';
import { idleHost } from './idleHost.ts';
import { Sources, modulesOf } from './sources.ts';
import type { StandIns } from './standIns.ts';

/** Throws a `ScenarioError` that names the module, and what is wrong with it. */
export const readStandIns = (spec: AppSpec): StandIns => {
  const said: string[] = [];
  const host = idleHost((line) => void said.push(line));
  const standIns = new AppProcess(host, {
    spec,
    name: spec.name,
    compiled: new CompiledModules(),
    sources: new Sources(modulesOf([spec])),
  }).readStandIns();
  const failure = said.findIndex((line) => line.startsWith('Uncaught '));
  if (failure >= 0)
    throw new ScenarioError(
      `${shownPath(spec.standIns?.file ?? '')}: ${said
        .slice(failure, failure + 2)
        .map((line) => line.trim())
        .join(', ')
        .replace('Uncaught ', '')}`,
    );
  return standIns;
};
