/** Compares the default `check` with one that skips no client request and shares no run. */
import { expect } from 'vitest';
import { type CaseOutcome, runFaultCase } from '../../../scenarios/check/caseRun.ts';
import { checkDeployment } from '../../../scenarios/check/checkDeployment.ts';
import { TOLERANCE } from '../../../scenarios/check/rowChanges.ts';
import type { CheckJob, CheckRunner } from '../../../scenarios/check/runs.ts';
import { downtimeSeverity, lossSeverity } from '../../../sim/analysis/outcome/severity.ts';
import type { DeploymentFile } from '../../../sim/index.ts';
import type { WrittenSize } from '../../../sim/model/topology/sizeFields.ts';
import { conclusions } from './conclusions.ts';

export const LONG_MS = 1_800_000;

export const runnerOf =
  (run: (job: CheckJob) => CaseOutcome): CheckRunner =>
  async (jobs, _phase, done) => {
    for (const [index, job] of jobs.entries()) {
      done(index, run(job));
      // Yield to the event loop, so that the Vitest worker can reply to its parent.
      await new Promise(setImmediate);
    }
  };

const remembering = (isThinned: boolean) => {
  const known = new Map<string, CaseOutcome>();
  const run = (job: CheckJob) => {
    const key = JSON.stringify(job);
    const outcome = known.get(key) ?? runFaultCase(job.scenario, job.seed, {}, true, isThinned);
    known.set(key, outcome);
    return outcome;
  };
  return { known, run };
};

const verdictsOf = ({ outcome: { data, downtime, redundancy, stranded }, ...run }: CaseOutcome) => ({
  loss: data.measured && [data.value.extent, data.value.rpoMs === null],
  downtime: downtime.measured && downtime.value.recovery,
  redundancy: redundancy.measured && redundancy.value.state,
  stranded,
  rest: [run.availability, run.switches, run.race, run.problems, run.isPlanOpen],
});

const timesOf = ({ outcome, writeOutageMs, readOutageMs }: CaseOutcome) => [
  lossSeverity(outcome.data)[1],
  downtimeSeverity(outcome.downtime)[1],
  writeOutageMs,
  readOutageMs,
];

/** Asserts that the optimised and the full check agree. Returns the number of runs that sharing saved. */
export const expectNothingMissed = async (file: DeploymentFile, only: string, size?: WrittenSize) => {
  const [thinned, full] = [remembering(true), remembering(false)];
  const check = (run: (job: CheckJob) => CaseOutcome) =>
    checkDeployment([file], { only, runner: runnerOf(run), ...(size && { size }) });
  const exact: boolean[] = [];
  const result = await check((job) => {
    const [own, other] = [thinned.run(job), full.run(job)];
    const name = `${job.scenario.name}, seed ${job.seed}`;
    const offMs = Math.max(...timesOf(own).map((ms, index) => Math.abs(ms - (timesOf(other)[index] ?? 0)) || 0));
    expect.soft(verdictsOf(own), name).toEqual(verdictsOf(other));
    expect.soft(offMs, name).toBeLessThanOrEqual(TOLERANCE.downtimeMs);
    exact.push(offMs <= 5 && own.lost === other.lost && (own.lost === 0 || own.acknowledged === other.acknowledged));
    return own;
  });
  expect.soft(exact.filter(Boolean).length).toBeGreaterThanOrEqual(0.8 * exact.length);
  expect(conclusions(await check(full.run))).toEqual(conclusions(result));
  const unshared = await check((job) => {
    const { unused: _unused, ...outcome } = thinned.run(job);
    return outcome;
  });
  expect(unshared).toEqual(result);
  return thinned.known.size - exact.length;
};
