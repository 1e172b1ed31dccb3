/** Findings against the tables of generated deployments, with and without each planted defect. */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DeploymentCheck } from '../../../scenarios/check/checkDeployment.ts';
import { rankedRows } from '../../../scenarios/check/summary/harms.ts';
import type { CheckRow } from '../../../scenarios/check/table.ts';
import { checkDeployment } from '../../support/inProcess.ts';
import { SEED } from '../../support/seed.ts';
import { fewerInCi } from '../../support/tiers.ts';
import { DEFECTS, type Defect, FIXES, type Kind, SPELLINGS, type Spelling, planted } from './planted.ts';

const check = (kind: Kind, defects: readonly Defect[], options = {}, spelling?: Spelling) => {
  const { files, ...others } = planted(kind, defects, spelling);
  return checkDeployment(files, { ...others, ...options });
};

/** Lost and unavailable milliseconds; a large number for what has no bound. */
const amountsOf = ({ outcome: { data, downtime } }: CheckRow): [number, number] => [
  !data.measured ? 1e7 : (data.value.rpoMs ?? (['dataset', 'shard'].includes(data.value.extent) ? 4e7 : 2e7)),
  !downtime.measured
    ? 1e7
    : 'totalMs' in downtime.value
      ? downtime.value.totalMs
      : { never: 4e7, afterRepair: 2e7 }[downtime.value.recovery],
];

/** Whether some fault does clearly more harm in `left`. */
const exceeds = (left: readonly CheckRow[], right: readonly CheckRow[], quantities: (0 | 1)[] = [0, 1]) =>
  left.some((one) =>
    right.some(
      (other) =>
        one.cell === other.cell && quantities.some((at) => amountsOf(one)[at] > 1.2 * amountsOf(other)[at] + 2500),
    ),
  );

/** The number of levels of `--fail-on` at which the check fails. */
const gravityOf = (findings: DeploymentCheck['findings']) =>
  Math.max(
    0,
    ...findings.map(({ severity = '', isAdvisory }) =>
      isAdvisory ? 0 : ['', 'low', 'medium', 'high', 'critical'].indexOf(severity),
    ),
  );

const drawn = (kind: Kind, all: number, first: number): [Kind, Defect[]][] =>
  fc
    .sample(fc.shuffledSubarray<Defect>(DEFECTS[kind], { minLength: 1, maxLength: 4 }), {
      seed: SEED ^ fc.hash(kind),
      numRuns: fewerInCi(all, first),
      unbiased: true,
    })
    .map((defects) => [kind, defects]);

/** In each of these, the last defect makes some fault worse and none better, and a fix helps. */
const KNOWN: [Kind, Defect[]][] = [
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
  ['deployment', ['surge']] as [Kind, Defect[]],
  ...drawn('deployment', 5, 0),
  ...drawn('replication', 4, 0),
  ...drawn('sentinel', 6, 0),
  ...drawn('cluster', 1, 0),
];

describe.each(CASES)('%s with %j', { timeout: 1_800_000 }, (kind, defects) => {
  const isKnown = KNOWN.some(([, known]) => known === defects);

  test('a defect that only does harm lets no failing gate pass', async () => {
    const [before, after] = [await check(kind, defects.slice(0, -1)), await check(kind, defects)];
    const isBetter = exceeds(before.report.faults, after.report.faults);
    const isWorse = exceeds(after.report.faults, before.report.faults) && !isBetter;
    expect(isWorse || !isKnown).toBe(true);
    expect(gravityOf(after.findings)).toBeGreaterThanOrEqual(isWorse ? gravityOf(before.findings) : 0);
  });

  test('each harmful fault has a finding or is inherent, and a planted defect is never unexplained', async () => {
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

  test('the first change lessens the harm of the first sentence if removing the defects does', async () => {
    const { report, findings } = await check(kind, defects);
    const lead = rankedRows(report)[0] ?? expect.fail('no fault does harm');
    const [lostMs, downMs] = amountsOf(lead);
    const told = [...(lostMs > 5000 ? [0 as const] : []), ...(lostMs <= 5000 || downMs === 4e7 ? [1 as const] : [])];
    const helps = async (left: readonly Defect[]) =>
      exceeds([lead], (await check(kind, left, { only: lead.cell, findings: false })).report.faults, told);
    const canHelp = await helps([]);
    expect(canHelp || !isKnown).toBe(true);
    const change = findings.find(({ first }) => first !== undefined)?.mend?.change ?? '';
    const left = defects.filter((defect) => !FIXES[defect].test(change));
    expect(!canHelp || (await helps(left)), `${lead.cell}: ${change}`).toBe(true);
  });

  test('a run that ends early hides no harm of a replacement', async () => {
    const whole = await check(kind, defects, { only: 'replace', seeds: 1, findings: false });
    expect(exceeds(whole.report.faults, (await check(kind, defects)).report.faults)).toBe(false);
  });

  const spellings = ['pod', 'deployment', 'cluster'].includes(kind) ? [] : SPELLINGS.slice(1);
  const chosen = kind === 'standalone' ? spellings : spellings.filter((_, index) => index === defects.length % 3);
  test.each(chosen)('the spelling %s gets the same findings and decisions', async (spelling) => {
    const of = ({ findings }: DeploymentCheck) =>
      findings.map(({ id, severity, first, mend }) => [id, severity, first, mend?.change, mend?.decision?.kind]);
    expect(of(await check(kind, defects, {}, spelling))).toEqual(of(await check(kind, defects)));
  });
});
