/** A report never contradicts itself: its opening, summary, table, findings and rollouts agree about each event. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { NodeCheckOptions } from '../../scenarios/api/libraryCheck.ts';
import type { DeploymentCheck } from '../../scenarios/check/checkDeployment.ts';
import { openingOf } from '../../scenarios/check/summary/opening.ts';
import { isEmptying } from '../../scenarios/check/races.ts';
import { isSurvived } from '../../scenarios/check/table.ts';
import { compareSeverity, lossSeverity } from '../../sim/analysis/outcome/severity.ts';
import type { DeploymentFile } from '../../sim/index.ts';
import { deploymentNumber } from '../tools/races/deployments.ts';
import { checkDeployment } from '../support/inProcess.ts';
import { type Settings, anySettings, composeFile, sampled } from './deployments.ts';
import { IS_NIGHTLY, fewerInCi } from '../support/tiers.ts';

const LONG_MS = 3_600_000;

/** Outside the nightly run, the larger deployments get one seed and only the faults that replace a server. */
const NARROWED: NodeCheckOptions = IS_NIGHTLY ? {} : { only: '/replace', seeds: 1 };

/** The IDs of the findings whose fix requires replacing the primary. */
const OF_PRIMARY = ['restarts-empty', 'no-volume', 'no-restart-policy', 'min-replicas-unset', 'memory-limit-kills'];

const expectHeadlineAgrees = (headline: string, faults: DeploymentCheck['report']['faults']): void => {
  const extentOf = ({ outcome: { data } }: (typeof faults)[number]) => (data.measured ? data.value.extent : 'unknown');
  const recoveries = faults.map(({ outcome: { downtime } }) => downtime.measured && downtime.value.recovery);
  const everyday = faults.filter(({ fault }) => ['kill', 'restart', 'replace', 'rolling update'].includes(fault));
  if (headline.includes('no data is lost')) expect(new Set(faults.map(extentOf))).toEqual(new Set(['none']));
  if (headline.includes('all data is lost')) expect(faults.map(extentOf)).toContain('dataset');
  if (everyday.map(extentOf).includes('dataset')) expect(headline).toMatch(/all data|whole dataset/);
  if (/until someone steps in|to the end of the run/.test(headline)) expect(recoveries).toContain('never');
  if (headline.includes('resume by themselves')) expect(recoveries).toContain('afterRepair');
  if (headline.includes('the downtime is at most')) expect(faults.every(isSurvived)).toBe(true);
};

const expectOpeningAgrees = (result: DeploymentCheck): void => {
  const { faults, outcome } = result.report;
  const opening = openingOf(result);
  const said = (topic: string): string => opening.find((line) => line.topic === topic)?.text ?? '';
  const losing = faults.filter(({ verdict }) => verdict === 'loses data');
  expect(opening.length).toBeLessThanOrEqual(6);
  expectHeadlineAgrees(said('verdict'), faults);
  const summary = outcome.summary.map(({ text }) => text).join('\n');
  expect(Number(/are lost in (\d+) of/.exec(summary)?.[1] ?? 0)).toBe(losing.length);
  expect(said('loss').startsWith('Worst loss: none')).toBe(
    losing.length === 0 && faults.every((row) => row.outcome.data.measured),
  );
  const known = losing.filter((row) => row.outcome.data.measured && row.outcome.data.value.extent !== 'evicted');
  if (known.length > 0) {
    const named = known.find(({ cell }) => new RegExp(`after ${cell}[:, ]`).test(said('loss')));
    const worst = lossSeverity(named?.outcome.data ?? expect.fail(said('loss')));
    for (const row of known) expect(compareSeverity(worst, lossSeverity(row.outcome.data))).toBeGreaterThanOrEqual(0);
  }
  const staysDown = faults.some((row) => row.outcome.downtime.measured && !isSurvived(row));
  expect(/until someone steps in|to the end of the run|as long as/.test(said('downtime'))).toBe(staysDown);
};

const expectFindingsAgree = ({ report: { faults }, findings, topology }: DeploymentCheck): void => {
  const primary = topology.processes[0]?.name;
  const replacing = faults.filter(({ cell, fault }) => cell === `${primary}/replace` || fault === 'rolling update');
  for (const { id, proof, harm, marginal, mend } of findings) {
    // Skip a finding that appears only at half the assumed speeds, because the table does not use those speeds.
    const row = marginal === 'slower' ? undefined : faults.find(({ cell }) => cell === proof.failure);
    if (row !== undefined && harm?.losesData === true) expect(row.verdict, id).toBe('loses data');
    if (row !== undefined && harm?.losesAll === true) expect(isEmptying(row), id).toBe(true);
    if (row !== undefined && harm?.staysDown === true) expect(isSurvived(row), id).toBe(false);
    if (OF_PRIMARY.includes(id) && mend?.rollout?.safety === 'direct')
      expect(
        replacing.filter(({ verdict }) => verdict === 'loses data').map(({ cell }) => cell),
        id,
      ).toEqual([]);
  }
};

/**
 * Checks the deployment and asserts that its report is consistent. `mayFailAlone` allows its servers to run out of
 * memory without any fault.
 */
const expectConsistent = async (
  file: DeploymentFile,
  options: NodeCheckOptions = {},
  mayFailAlone = false,
): Promise<DeploymentCheck> => {
  const result = await checkDeployment([file], { require: 'rpo<=2s', ...options });
  const { report, required } = result;
  if (mayFailAlone && report.unserved !== undefined) {
    expect(report.unserved).toContain('exceeded its memory limit');
    expect([result.ok, report.faults]).toEqual([false, []]);
    return result;
  }
  expect(report.unserved).toBeUndefined();
  expect(report.faults.flatMap(({ problems }) => problems)).toEqual([]);
  // The runs for findings and rollouts must also satisfy the simulator's invariants.
  expect(report.outcome.coverage.unfinishedFindings).toEqual([]);
  expect(JSON.stringify(result.findings)).not.toContain('unmeasured.unsound');
  expectOpeningAgrees(result);
  expectFindingsAgree(result);
  expect(required?.broken).toEqual(expect.arrayContaining(report.faults.filter(isEmptying).map(({ cell }) => cell)));
  return result;
};

/** Asserts that no single fault wipes a deployment that keeps an AOF on a volume. */
const expectKept = ({ hasVolumes, persistence }: Settings, { report }: DeploymentCheck): void => {
  if (hasVolumes && ['everysec', 'always'].includes(persistence)) expect(report.faults.filter(isEmptying)).toEqual([]);
};

const limited = ({ file, text }: DeploymentFile, limit: string): DeploymentFile => ({
  file,
  text: text.replace(/^( +)command: redis-server/gm, `$1mem_limit: ${limit}\n$&`),
});

describe('the consistency of check reports', () => {
  test.each(fewerInCi(['replication', 'sentinel', 'standalone', 'cluster'] as const))(
    'the reports of generated %s deployments are consistent',
    (kind) =>
      fc.assert(
        fc.property(anySettings(kind), async (settings) =>
          expectKept(settings, await expectConsistent(composeFile(settings))),
        ),
        sampled(`consistency ${kind}`, 6, 1),
      ),
    LONG_MS,
  );

  test.each(fewerInCi(['replication', 'standalone', 'sentinel'] as const))(
    'the reports of generated %s deployments with a declared size are consistent',
    { tags: 'nightly' },
    (kind) =>
      fc.assert(
        fc.property(
          anySettings(kind),
          fc.constantFrom('2500m', '3g', '8g'),
          fc.constantFrom('1MB/s', '20MB/s'),
          async (settings, limit, writeRate) => {
            const file = limited(composeFile({ ...settings, needsReplica: false }), limit);
            const options = { size: { data: '2GB', writeRate }, seeds: 1, ...NARROWED };
            // A fork can double the memory use, so only the 8 GB limit is always enough.
            expectKept(settings, await expectConsistent(file, options, limit !== '8g'));
          },
        ),
        sampled(`consistency ${kind} with a size`, 4, 1),
      ),
  );

  test.each(fewerInCi([4, 0, 2, 6, 8, 10]))(
    'the report of generated Kubernetes deployment %i is consistent',
    { tags: 'nightly' },
    async (number) => void (await expectConsistent(deploymentNumber(number).file, { seeds: 2, ...NARROWED })),
  );
});
