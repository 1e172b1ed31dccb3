import { describe, expect, test } from 'vitest';
import { ConfigError } from '../../../../engine/core/errors.ts';
import type { CaseApp, CaseOutcome } from '../../../../scenarios/check/caseRun.ts';
import type { FaultCase } from '../../../../scenarios/check/failures.ts';
import { judgeRequirements, needsPairs, parseRequirements } from '../../../../scenarios/check/requirements.ts';
import { rowOf } from '../../../../scenarios/check/table.ts';
import { type AppHarms, HARM_NAMES } from '../../../../sim/analysis/outcome/appMetrics.ts';
import { measured, notMeasured } from '../../../../sim/model/results/outcome.ts';
import { phrase } from '../../../../sim/base/text/phrase.ts';
import { TOPOLOGY, down, faultCaseOf, losing, recovering, report, run, unverified } from './checkFixtures.ts';

const judged = (text: string, ...rows: readonly (readonly [FaultCase, CaseOutcome])[]) =>
  judgeRequirements(
    parseRequirements(text),
    report(rows.map(([one, outcome]) => rowOf(one, [outcome]))),
    rows.map(([one]) => one),
  );
const meets = (text: string, outcome: CaseOutcome) => judged(text, [faultCaseOf('a/power'), outcome]).ok;

const APP: CaseApp = {
  name: 'worker',
  outageMs: 0,
  downtime: measured({ recovery: 'uninterrupted', totalMs: 0 }),
  hasWorked: true,
  writes: { acknowledged: 10, lost: 0 },
  executedTwice: 0,
  said: '',
};

describe('requirements', () => {
  test('parseRequirements reads each requirement of a comma-separated list', () => {
    expect(parseRequirements('survives=1machine, lost<=0.1%,outage<=15s,rpo<=250ms')).toMatchObject({
      survives: { count: 1, kind: 'machine' },
      lostMax: 0.001,
      outageMsMax: 15_000,
      rpoMsMax: 250,
    });
    expect(parseRequirements('RTO <= 2m').outageMsMax).toBe(120_000);
    expect(needsPairs(parseRequirements('survives=2machines'))).toBe(true);
  });

  test.each([
    '',
    'survives=3machine',
    'survives=1node',
    'lost<0.1%',
    'outage<=15',
    'lost<=1%,lost<=2%',
    'rto<=1s,outage<=2s',
    'rpo<=1%',
  ])('parseRequirements rejects %j', (text) => {
    expect(() => parseRequirements(text)).toThrow(ConfigError);
  });

  test('survives=1machine is broken by an outage after a machine fault, but not after a process fault', () => {
    expect(
      judged('survives=1machine', [faultCaseOf('a/power'), run()], [faultCaseOf('a/kill', ['process']), down()]).ok,
    ).toBe(true);
    expect(
      judged('survives=1machine', [faultCaseOf('a/power'), run()], [faultCaseOf('b/power'), down()]),
    ).toMatchObject({ ok: false, broken: ['b/power'] });
  });

  test('two simultaneous machine faults count for survives=2machine, but not for survives=1machine', () => {
    const rows = [
      [faultCaseOf('a/power'), run()],
      [faultCaseOf('a/power + b/power', ['machine', 'machine']), down()],
    ] as const;
    expect([judged('survives=1machine', ...rows).ok, judged('survives=2machine', ...rows).ok]).toEqual([true, false]);
  });

  test('the upper bounds of requirements are inclusive', () => {
    expect(
      ['lost<=0.9%', 'lost<=1%', 'rpo<=499ms', 'rpo<=0.5s'].map((text) => meets(text, losing('recent', 500))),
    ).toEqual([false, true, false, true]);
    expect(['rto<=4999ms', 'outage<=5s'].map((text) => meets(text, recovering(5000)))).toEqual([false, true]);
  });

  test('unbounded data loss or downtime fails even the most generous requirement', () => {
    expect([
      meets('rto<=60m', down()),
      meets('rpo<=60m', losing('isolated', null)),
      meets('lost<=99%', losing('dataset', null)),
    ]).toEqual([false, false, false]);
  });

  test('an unmeasured metric fails the requirements on that metric, and no others', () => {
    expect(['lost<=100%', 'rpo<=60m', 'rto<=1s'].map((text) => meets(text, unverified()))).toEqual([
      false,
      false,
      true,
    ]);
    const silent = run({ outcome: { downtime: notMeasured(phrase('unmeasured.appIdle', { app: 'worker' })) } });
    expect(['rto<=60m', 'survives=1machine', 'rpo<=0s'].map((text) => meets(text, silent))).toEqual([
      false,
      false,
      true,
    ]);
  });

  test.each(HARM_NAMES)(
    'a limit on the application metric %s fails if any run exceeds it or does not measure it',
    (name) => {
      const withHarms = (harms: AppHarms) => run({ apps: [APP], harms });
      const others = Object.fromEntries(HARM_NAMES.map((other) => [other, 9]));
      const judgedRuns = (limit: number, ...counts: readonly (number | null)[]) => {
        const runs = counts.map((count) => withHarms({ ...others, [name]: count }));
        const one = faultCaseOf('a/power');
        return judgeRequirements(parseRequirements(`${name}<=${limit}`), report([rowOf(one, runs)]), [one]);
      };
      expect(judgedRuns(2, 0, 2).ok).toBe(true);
      expect(judgedRuns(2, 3, 0)).toMatchObject({ ok: false, reasons: [{ text: expect.stringMatching(/\b3 \w/) }] });
      expect(judgedRuns(2, 0, null)).toMatchObject({ ok: false, reasons: [{ text: expect.stringContaining(name) }] });
      expect([meets(`${name}<=9`, withHarms({})), meets(`${name}<=9`, run())]).toEqual([false, false]);
      expect(() => parseRequirements(`${name}<=1,${name}<=2`)).toThrow(ConfigError);
    },
  );

  test('a power cut of the shared Docker host is ignored if rto is required, but fails survives or rpo alone', () => {
    const host = faultCaseOf('docker-host/power', ['machine'], { isSharedHost: true });
    const rows = [
      [faultCaseOf('a/power'), run()],
      [host, { ...down(), lost: 10, outcome: { ...down().outcome, data: losing('recent', 900).outcome.data } }],
    ] as const;
    expect(
      ['survives=1machine', 'rpo<=0s', 'rto<=1s', 'rto<=1s,rpo<=1s'].map((text) => judged(text, ...rows).ok),
    ).toEqual([false, false, true, true]);
    expect(judged('survives=1machine', ...rows).reasons[0]?.text).toContain('--spread');
  });

  test('a skipped process fault fails the rto requirement, but not survives=1machine', () => {
    const faultCases = [faultCaseOf('a/power'), faultCaseOf('a/kill', ['process'])] as const;
    for (const coverage of [{ notRun: ['a/kill'] }, { partlyRun: ['a/kill'] }]) {
      const partial = report([rowOf(faultCases[0], [run()])], coverage);
      expect(
        ['rto<=1s', 'survives=1machine'].map(
          (text) => judgeRequirements(parseRequirements(text), partial, faultCases).ok,
        ),
      ).toEqual([false, true]);
    }
    expect(judged('survives=1zone', [faultCaseOf('a/power'), run()]).ok).toBe(false);
  });

  test('an unmodelled part of the deployment fails the requirements until it is accepted by name', () => {
    const made = report([rowOf(faultCaseOf('a/power'), [run()])], {
      topology: { ...TOPOLOGY, omissions: [{ name: 'proxy', text: 'haproxy is left out' }] },
    });
    const given = (...accepted: ('proxy' | 'patch')[]) =>
      judgeRequirements(parseRequirements('rto<=1s'), made, [faultCaseOf('a/power')], accepted);
    expect([given().ok, given('patch').ok, given('proxy').ok]).toEqual([false, false, true]);
    expect(given().reasons[0]?.text).toContain('--accept proxy');
    expect(given('proxy').line).toContain('not modelled: proxy');
  });
});
