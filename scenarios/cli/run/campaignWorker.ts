/** A worker thread of a campaign: gets seeds one at a time, answers each with what became of the run. */
import { parentPort, workerData } from 'node:worker_threads';
import { runScenario, verifyScenario, withProperty } from '../../../sim/index.ts';
import { FIGURES } from '../../../sim/outcome/figures.ts';
import { sometimesOf } from '../../../sim/explore/coverage.ts';
import { excusesOf } from '../../../sim/explore/runSummary.ts';
import type { RunOutcome } from '../../../sim/outcome/outcome.ts';
import type { RunReport } from '../../../sim/report.ts';
import type { CampaignRun, CampaignSetup, Caveat } from './campaign.ts';
import { placedMessage } from '../../node/app/js/ownErrors.ts';
import { type LoadedOwn, loadOwn } from '../../node/runner/ownModules.ts';
import { describeDifference } from '../../node/runner/verify.ts';

const setup = workerData as CampaignSetup;
const own = loadOwn(setup.own);

const figuresOf = (report: RunReport): CampaignRun['figures'] => Object.fromEntries(FIGURES.flatMap(({ name, of }) => {
  const value = of(report);
  // To microseconds, which is as fine as virtual time is.
  return value === null ? [] : [[name, Math.round(value * 1000) / 1000]];
}));

const caveatsOf = ({ data, availability: { groups } }: RunOutcome): readonly Caveat[] => [
  ...(data.measured ? [] : ['lossUnmeasured' as const]),
  ...(groups.length > 0 && groups.every(({ downtime }) => downtime.measured) ? [] : ['downtimeUnmeasured' as const]),
  ...(groups.some(({ downtime }) => downtime.measured && downtime.value.recovery === 'never') ? ['neverRecovered' as const] : []),
];

const run = async ({ checks, workloads, property }: LoadedOwn, seed: number): Promise<CampaignRun> => {
  try {
    const report = withProperty(property, runScenario(setup.scenario, seed, { checks, workloads, bugs: setup.planted }));
    const verified = setup.verify ? verifyScenario(setup.scenario, seed, setup.planted, { checks, workloads }) : null;
    const differs = verified === null || verified.equal ? [] : [describeDifference(verified, setup.own.apps)];
    return {
      seed,
      ok: report.ok && differs.length === 0,
      virtualMs: report.virtualMs,
      figures: figuresOf(report),
      violated: report.verdicts.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name),
      caveats: report.outcome === undefined ? [] : caveatsOf(report.outcome), traceHash: report.traceHash,
      failures: [...report.failures, ...differs.map(String)],
      failurePhrases: [...report.failurePhrases ?? report.failures, ...differs],
      excuses: excusesOf(report), sometimes: sometimesOf(report.verdicts),
    };
  } catch (error) {
    return { seed, ok: false, virtualMs: 0, figures: {}, violated: [], traceHash: '', failures: [placedMessage(error)], excuses: [] };
  }
};

parentPort?.on('message', async (seed: number) => parentPort?.postMessage(await run(await own, seed)));
