/** Compares findings with the fault tables of generated deployments, with and without each injected defect. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DeploymentCheck } from '../../../scenarios/check/checkDeployment.ts';
import { rankedRows } from '../../../scenarios/check/summary/harms.ts';
import type { CheckRow } from '../../../scenarios/check/table.ts';
import { checkDeployment } from '../../support/inProcess.ts';
import { SEED } from '../../support/seed.ts';
import { fewerInCi } from '../../support/tiers.ts';
import {
  CONFIG_FORMS,
  type ConfigForm,
  DEFECTS,
  type DefectName,
  FIXES,
  type Kind,
  deploymentWithDefects,
} from './deploymentWithDefects.ts';
import { sample } from '../../support/sample.ts';

const check = (kind: Kind, defects: readonly DefectName[], options = {}, spelling?: ConfigForm) => {
  const { files, ...others } = deploymentWithDefects(kind, defects, spelling);
  return checkDeployment(files, { ...others, ...options });
};

/** Returns a row's data loss and downtime in milliseconds. Unbounded or unmeasured values become large numbers. */
const amountsOf = ({ outcome: { data, downtime } }: CheckRow): [number, number] => [
  !data.measured ? 1e7 : (data.value.rpoMs ?? (['dataset', 'shard'].includes(data.value.extent) ? 4e7 : 2e7)),
  !downtime.measured
    ? 1e7
    : 'totalMs' in downtime.value
      ? downtime.value.totalMs
      : { never: 4e7, afterRepair: 2e7 }[downtime.value.recovery],
];

/** Returns whether some fault case has clearly more data loss or downtime in `left` than in `right`. */
const exceeds = (left: readonly CheckRow[], right: readonly CheckRow[], quantities: (0 | 1)[] = [0, 1]) =>
  left.some((one) =>
    right.some(
      (other) =>
        one.cell === other.cell && quantities.some((at) => amountsOf(one)[at] > 1.2 * amountsOf(other)[at] + 2500),
    ),
  );

/** Returns the highest severity among the non-advisory findings, from 0 (none) to 4 (critical). */
const gravityOf = (findings: DeploymentCheck['findings']) =>
  Math.max(
    0,
    ...findings.map(({ severity = '', isAdvisory }) =>
      isAdvisory ? 0 : ['', 'low', 'medium', 'high', 'critical'].indexOf(severity),
    ),
  );

const drawn = (kind: Kind, all: number, first: number): [Kind, DefectName[]][] =>
  sample(fc.shuffledSubarray<DefectName>(DEFECTS[kind], { minLength: 1, maxLength: 4 }), {
    seed: SEED ^ fc.hash(kind),
    numRuns: fewerInCi(all, first),
    unbiased: true,
  }).map((defects) => [kind, defects]);

/** Cases in which the last defect is known to make some fault worse and none better, and a fix is known to help. */
const KNOWN: [Kind, DefectName[]][] = [
  ['standalone', ['noAof', 'noRestart']],
  ['standalone', ['noFsync']],
  ['standalone', ['noAof', 'noExec']],
  ['standalone', ['noVolume', 'noSnapshots', 'noRestart', 'noAof']],
  ['pod', ['noAof', 'noVolume']],
];

const CASES = [
  ...KNOWN,
  ...drawn('standalone', 10, 2),
  ...drawn('pod', 6, 1),
  ['deployment', ['surge']] as [Kind, DefectName[]],
  ...drawn('deployment', 5, 0),
  ...drawn('replication', 4, 0),
  ...drawn('sentinel', 6, 0),
  ...drawn('cluster', 1, 0),
];

describe.each(CASES)('a %s deployment with the defects %j', { timeout: 1_800_000 }, (kind, defects) => {
  const isKnown = KNOWN.some(([, known]) => known === defects);

  test('adding a purely harmful defect never lowers the highest severity of the findings', async () => {
    const [before, after] = [await check(kind, defects.slice(0, -1)), await check(kind, defects)];
    const isBetter = exceeds(before.report.faults, after.report.faults);
    const isWorse = exceeds(after.report.faults, before.report.faults) && !isBetter;
    expect(isWorse || !isKnown).toBe(true);
    expect(gravityOf(after.findings)).toBeGreaterThanOrEqual(isWorse ? gravityOf(before.findings) : 0);
  });

  test('every fault that causes loss or downtime is explained by a finding or listed as unavoidable', async () => {
    const { report, findings } = await check(kind, defects);
    expect(report.faults.length).toBeGreaterThan(4);
    for (const row of report.faults) {
      const [lostMs, downMs] = amountsOf(row);
      const own = findings.filter(({ covers }) => covers?.includes(row.cell));
      const isInherent = report.inherent?.some(({ faults }) => faults.includes(row.cell)) === true;
      if (lostMs + downMs > 0) expect(own.length > 0 || isInherent, row.cell).toBe(true);
      if (lostMs > 5000) expect(own.length, row.cell).toBeGreaterThan(0);
      if (Math.max(lostMs, downMs) === 4e7) expect(gravityOf(own), row.cell).toBeGreaterThanOrEqual(3);
    }
    expect(findings.filter(({ id }) => id.startsWith('unexplained')).map(({ says }) => says)).toEqual([]);
  });

  test("if the worst fault's damage is avoidable, the first recommended fix reduces it", async () => {
    const { report, findings } = await check(kind, defects);
    const lead = rankedRows(report)[0] ?? expect.fail('no fault does harm');
    const [lostMs, downMs] = amountsOf(lead);
    const told = [...(lostMs > 5000 ? [0 as const] : []), ...(lostMs <= 5000 || downMs === 4e7 ? [1 as const] : [])];
    const helps = async (left: readonly DefectName[]) =>
      exceeds([lead], (await check(kind, left, { only: lead.cell, findings: false })).report.faults, told);
    const canHelp = await helps([]);
    expect(canHelp || !isKnown).toBe(true);
    const change = findings.find(({ first }) => first !== undefined)?.mend?.change ?? '';
    const left = defects.filter((defect) => !FIXES[defect].test(change));
    expect(!canHelp || (await helps(left)), `${lead.cell}: ${change}`).toBe(true);
  });

  test('shortened runs report as much loss and downtime as full runs when a server is replaced', async () => {
    const whole = await check(kind, defects, { only: 'replace', seeds: 1, findings: false });
    expect(exceeds(whole.report.faults, (await check(kind, defects)).report.faults)).toBe(false);
  });

  const spellings = ['pod', 'deployment', 'cluster'].includes(kind) ? [] : CONFIG_FORMS.slice(1);
  const chosen = kind === 'standalone' ? spellings : spellings.filter((_, index) => index === defects.length % 3);
  test.each(chosen)('the same settings in the %s form give the same findings and fixes', async (spelling) => {
    const of = ({ findings }: DeploymentCheck) =>
      findings.map(({ id, severity, first, mend }) => [id, severity, first, mend?.change, mend?.decision?.kind]);
    expect(of(await check(kind, defects, {}, spelling))).toEqual(of(await check(kind, defects)));
  });
});
