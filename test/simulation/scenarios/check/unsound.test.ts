/**
 * Checks that a run which violates the simulator's invariants is never used as evidence for a verdict, requirement,
 * finding or rollout.
 */
import { describe, expect, test } from 'vitest';
import { type CaseOutcome, runFaultCase } from '../../../../scenarios/check/caseRun.ts';
import { checkDeployment } from '../../../../scenarios/check/checkDeployment.ts';
import { openingOf } from '../../../../scenarios/check/summary/opening.ts';
import { shownVerdict } from '../../../../scenarios/check/rowLabels.ts';
import type { CheckJob } from '../../../../scenarios/check/runs.ts';

const FILE = {
  file: 'compose.yaml',
  text: 'services:\n  db:\n    image: redis:7.2\n    restart: always\n    command: redis-server --save "" --requirepass example\n',
};

/** Runs the job so that it fails as if an invariant were violated, by expecting a violation that does not occur. */
const spoiled = ({ scenario, seed }: CheckJob): CaseOutcome => {
  const verdicts = { ...scenario.expects.verdicts, 'ledger-no-bugs': 'violated' } as const;
  return runFaultCase({ ...scenario, expects: { ...scenario.expects, verdicts } }, seed, {}, true);
};

const check = (isSpoiled: (job: CheckJob) => boolean) =>
  checkDeployment([FILE], {
    only: 'kill',
    require: 'rto<=60s',
    runner: (jobs, _phase, done) => {
      for (const [index, job] of jobs.entries())
        done(index, isSpoiled(job) ? spoiled(job) : runFaultCase(job.scenario, job.seed, {}, true));
      return Promise.resolve();
    },
  });

describe('a run that fails an invariant', () => {
  test("check draws no conclusion from a run that violates one of the simulator's own invariants", async () => {
    const result = await check(({ scenario }) => scenario.name.endsWith('db/kill'));
    const { report, findings, required, ok } = result;
    expect(report.faults.map(shownVerdict)).toEqual(['not measured']);
    expect([ok, required?.ok]).toEqual([false, false]);
    expect(findings.map(({ proof }) => proof.failure)).toEqual(['db/power', 'db/power']);
    expect(report.outcome.coverage.unfinishedFindings).toEqual(['restarts-empty']);
    expect(openingOf(result)[2]?.text).toMatch(/^Worst loss: not measured after db\/kill: .* ledger-no-bugs/);
  });

  test('a run that fails an invariant cannot prove a rollout safe', async () => {
    const safety = async (isSpoiled: boolean) =>
      (await check(({ scenario }) => isSpoiled && scenario.name.endsWith('rollout'))).findings[0]?.mend?.rollout
        ?.safety;
    expect([await safety(false), await safety(true)]).toEqual(['steps', 'migration']);
  });
});
