/**
 * `faultline explore`: searches seeds and plans for invariant violations and worst cases, and shrinks the failures.
 * Exits with 1 if a run failed, or 130 if interrupted.
 */
import { excusesIn } from '../options/deploymentFlags.ts';
import { sizeFlagsIn } from '../options/sizeFlags.ts';
import { ConfigError } from '../../../engine/core/errors.ts';
import { said } from '../../../engine/core/said.ts';
import { FAULTLINE } from '../../../sim/base/text/command.ts';
import { appsOf, deploymentIn } from '../options/appFlags.ts';
import { type ExploreFlags, type Search, parseExploreFlags } from '../options/exploreOptions.ts';
import { printExplored } from './exploreOutput.ts';
import { CampaignRunner, type FinishedCampaign, exploreSetup } from './exploreRun.ts';
import { withSecretNames } from '../../node/runtime/secrets.ts';
import { searchStarts } from './resumeSearch.ts';
import { loadInputs } from '../options/inputs.ts';
import { translate } from '../../node/io/language.ts';
import { checkOutput, checkOutputDirectory } from '../../node/io/outputs.ts';
import { resolveCustomModules } from '../../node/runner/loadCustomModules.ts';
import { ExploreProgress } from '../output/progress.ts';
import { baseOf } from '../options/againstFlags.ts';
import { binariesOf } from '../options/binaryFlags.ts';

/** The exit status that shells report for a process terminated by SIGINT. */
const INTERRUPTED_STATUS = 130;

export const exploreCommand = async (targets: readonly string[], flags: ExploreFlags): Promise<number> => {
  const options = parseExploreFlags(flags);
  if (targets.length === 0)
    throw new ConfigError(said`explore: specify a scenario or a file; run '${FAULTLINE} list' to see the scenarios`);
  const twice = targets.find((target, index) => targets.indexOf(target) !== index);
  if (twice !== undefined) throw new ConfigError(said`explore: ${twice} is specified twice`);
  const { junit } = options;
  checkOutput('--junit', junit);
  checkOutput('--resume', options.resume);
  checkOutputDirectory('--out', options.out);
  const chart = flags.chart === undefined ? {} : { chart: flags.chart };
  const own = {
    ...(await resolveCustomModules(options.modules, options.property)),
    ...binariesOf(flags),
    ...baseOf(flags),
    apps: await appsOf(flags, () => deploymentIn(targets, chart)),
  };
  const progress = new ExploreProgress(options.quiet);
  const loading = {
    ...chart,
    ...(flags.as === undefined ? {} : { as: flags.as }),
    ...sizeFlagsIn(flags),
    ...excusesIn(flags),
  };
  const inputs = await loadInputs(targets, own, loading);
  const search: Search = {
    ...options,
    own: {
      ...own,
      apps: withSecretNames(
        own.apps,
        inputs.map(({ scenario }) => scenario.topology),
      ),
    },
  };
  const starts = await searchStarts(inputs, search, loading);
  const queue =
    options.queue === null
      ? null
      : await (await import('./queue/queuePool.ts')).openQueue(options.queue, exploreSetup(starts, search), progress);
  const exploration = new CampaignRunner(starts, search, progress, queue);
  const started = performance.now();
  const runsBefore = exploration.runs;
  const explored = await untilInterrupted(exploration);
  if (explored === null) {
    progress.stop();
    process.stderr.write(
      `faultline: ${
        options.resume === null
          ? translate`interrupted; nothing was saved; use --resume FILE to save completed rounds`
          : translate`interrupted; ${exploration.runs} {0|run is|runs are} saved in ${options.resume}; use --resume to continue`
      }\n`,
    );
    return INTERRUPTED_STATUS;
  }
  return printExplored(explored, search, exploration.outputs, {
    wallMs: Math.round(performance.now() - started),
    runs: exploration.runs - runsBefore,
  });
};

/** Runs the search. On SIGINT, terminates the workers mid-run and returns null. */
const untilInterrupted = async (exploration: CampaignRunner): Promise<readonly FinishedCampaign[] | null> => {
  let interrupt: () => void = () => undefined;
  const interrupted = new Promise<null>((resolve) => {
    interrupt = (): void => resolve(null);
  });
  process.once('SIGINT', interrupt);
  const exploring = exploration.run();
  try {
    const result = await Promise.race([exploring, interrupted]);
    if (result !== null) return result;
    // The abandoned search is expected to reject when its workers are terminated, so ignore that error.
    exploring.catch(() => undefined);
    await exploration.close();
    return null;
  } finally {
    process.removeListener('SIGINT', interrupt);
  }
};
