import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../../scenarios/check/findings/finding.ts';
import { down, losing, recovering, report, row, run, unverified } from './checkFixtures.ts';

const summary = (...given: Parameters<typeof report>) =>
  report(...given)
    .outcome.summary.map(({ text }) => text)
    .join('\n');

describe('the summary of a check', () => {
  test('the check summary gives the longest finite downtime and names the faults without recovery', () => {
    const text = summary([row('a/kill', recovering(4000)), row('a/pause', recovering(6200)), row('a/power', down())]);
    expect(text).toContain(
      'Writes continue or recover in 2 of 3 faults, with at most 6.2 s of downtime in these runs (a/pause).',
    );
    expect(text).toContain('Writes do not recover within 30.0 s after a/power.');
    expect(text).toContain('No acknowledged write was lost in the 3 faults that were run.');
  });

  test('the check summary describes each kind of data loss, the worst first', () => {
    expect(
      summary([
        row('a/power', losing('recent', 900)),
        row('b/power', losing('recent', 200)),
        row('a/kill', losing('dataset', null)),
      ]),
    ).toContain('in 3 of 3 faults: after a/kill, the whole dataset; after a/power, 0.9 s of writes on n1.');
  });

  test('the check summary reports data loss as not measured if writes could not be read back', () => {
    const rows = [row('a/kill', unverified())];
    expect(summary(rows)).toContain(
      'Data loss is not measured after a/kill: 600 of 600 acknowledged writes could not be read back',
    );
    expect(summary(rows)).not.toContain('No acknowledged write');
    expect(report([...rows, row('b/kill', run())]).outcome.data.measured).toBe(false);
  });

  test('an incomplete check starts its summary with how many faults ran, and reports no measurements', () => {
    const { outcome } = report([row('a/kill', run())], { notRun: ['b/kill', 'c/kill'] });
    expect(outcome.summary[0]?.text).toMatch(/^Incomplete: only 1 of 3 faults was run/);
    expect([outcome.data.measured, outcome.downtime.measured, outcome.redundancy.measured]).toEqual([
      false,
      false,
      false,
    ]);
    expect(summary([row('a/kill', run())], { only: 'kill', all: 20 })).toMatch(
      /^Only the fault whose name contains 'kill' is selected: 1 of 20/,
    );
  });

  test('the check summary names findings that show data loss or downtime absent from the fault table', () => {
    const finding = (id: string, failure: string): Finding => ({
      id,
      says: '',
      where: [],
      proof: { failure, seed: 1, evidence: '', runs: 5, bad: 5 },
      mend: null,
      harm: { losesData: true, staysDown: true },
    });
    const text = summary([row('a/kill', run())], { findings: [finding('no-volume', 'a/replace')] });
    expect(text).toContain('1 finding shows data loss: no-volume.');
    expect(text).toContain('1 finding shows downtime without automatic recovery: no-volume.');
  });
});
