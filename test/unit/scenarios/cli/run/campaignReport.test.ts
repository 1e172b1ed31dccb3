import { expect, test } from 'vitest';
import { campaignCsv } from '../../../../../scenarios/cli/run/campaignCsv.ts';
import { campaignReport, campaignText } from '../../../../../scenarios/cli/run/campaignReport.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import type { CampaignRun } from '../../../../../scenarios/node/runner/campaignRun.ts';

const runOf = (seed: number, figures: CampaignRun['figures'], violated: readonly string[] = []): CampaignRun => ({
  seed,
  ok: true,
  virtualMs: 1000,
  traceHash: `hash${seed}`,
  failures: [],
  excuses: [],
  figures,
  violated,
});

const RUNS: readonly CampaignRun[] = [
  runOf(1, { lost: 0, failovers: 1, failoverMs: 900, unavailableMs: 4000 }, ['monotonic-reads']),
  runOf(2, { lost: 7, failovers: 2, failoverMs: 2500, unavailableMs: 4000 }, ['monotonic-reads', '=HYPERLINK("x")']),
  runOf(3, { lost: 7, failovers: 0, unavailableMs: 3000 }),
  { ...runOf(4, {}), ok: false, figures: {}, failures: ['it broke'] },
];

test('for each metric, a multi-seed report names the first seed that reached the maximum', () => {
  const { figures, violated } = campaignReport('own/one', RUNS, 1);
  expect([figures.lost, figures.failoverMs, figures.unavailableMs?.seed, figures.staleMs]).toEqual([
    { runs: 3, median: 7, p90: 7, max: 7, seed: 2 },
    { runs: 2, median: 900, p90: 2500, max: 2500, seed: 2 },
    1,
    undefined,
  ]);
  expect(violated).toEqual([
    { check: 'monotonic-reads', runs: 2, seed: 1 },
    { check: '=HYPERLINK("x")', runs: 1, seed: 2 },
  ]);
});

test('the campaign table shows only measured metrics and violations, each with a seed to inspect', () => {
  const text = campaignText(styleFor({}), campaignReport('own/one', RUNS, 1), RUNS, String);
  expect(text).toMatch(/longest failover +0\.900 s +2\.500 s +2\.500 s +2\n/);
  expect(text).toMatch(/monotonic-reads +2 +1\n/);
  expect(text).not.toContain('stalest read');
});

test('the campaign CSV has one line per run, and quotes the names of violated invariants', () => {
  const lines = campaignCsv([{ scenario: 'own/one', runs: RUNS }]).split('\n');
  const names = lines[0]?.split(',') ?? [];
  const first = lines[1]?.split(',') ?? [];
  expect(lines.length).toBe(5);
  expect([first[names.indexOf('seed')], first[names.indexOf('failoverMs')], first[names.indexOf('staleMs')]]).toEqual([
    '1',
    '900',
    '',
  ]);
  expect(lines[2]?.endsWith(',hash2,"monotonic-reads =HYPERLINK(""x"")",,')).toBe(true);
  expect(lines[4]?.split(',').length).toBe(names.length);
});

test('a "sometimes" assertion that is never true fails a multi-seed run, but not a partial --shard run', () => {
  const runs = [runOf(1, { lost: 0 }), runOf(2, { lost: 0 })].map((run, index) => ({
    ...run,
    sometimes: { 'a write is lost': 0, 'a failover': index },
  }));
  const report = campaignReport('own/one', runs, 1);
  expect(report).toMatchObject({ ok: false, failed: [], neverTrue: ['a write is lost'] });
  expect(report.sometimes).toEqual([
    { name: 'a failover', runs: 1, seed: 2 },
    { name: 'a write is lost', runs: 0, seed: null },
  ]);
  const text = campaignText(styleFor({}), report, runs, String);
  expect(text).toMatch(/a failover +1 +2\n/);
  expect(text).toMatch(/a write is lost +0 +never\n/);
  expect(text).toContain('NOT OK: never true in 2 runs: a write is lost\n');
  expect(text).not.toMatch(/OK: .* as expected/);
  expect(campaignReport('own/one', runs, 1, false)).toMatchObject({ ok: true, sometimes: report.sometimes });
});
