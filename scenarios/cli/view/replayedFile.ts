/**
 * Replays a saved run that needs real servers or custom modules, for `faultline view`. Server binaries and modules are
 * loaded only if the command line names them, never because the saved run does.
 */
import { basename } from 'node:path';
import { localize, translate } from '../../node/io/language.ts';
import { loadCustomModules } from '../../node/runner/loadCustomModules.ts';
import { type ReplayFlags, loadReplay } from '../options/replayInput.ts';
import { PageTrace } from '../output/pageTrace.ts';
import { runWatched } from '../run/watchedRun.ts';
import type { OpenedFile } from './openedFile.ts';
import { evaluateProperty } from '../../node/runner/evaluateProperty.ts';

export const replayOpened = async (path: string, flags: ReplayFlags): Promise<OpenedFile> => {
  const { saved, given, input, otherServers } = await loadReplay(path, flags);
  const { parts, property } = await loadCustomModules(input.own ?? given);
  const trace = new PageTrace(input.scenario, saved.seed);
  const options = { ...parts, bugs: input.planted, sink: trace };
  const report = await evaluateProperty(property, await runWatched(input.scenario, saved.seed, options, false));
  if (report.traceHash !== saved.traceHash)
    process.stderr.write(
      `${otherServers === null ? translate`The replay has other events than the saved run.` : localize(otherServers)}\n`,
    );
  return { name: basename(path), text: trace.text(path, saved, report) };
};
