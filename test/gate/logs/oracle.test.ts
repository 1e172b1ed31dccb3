/** Tests `explain` on logs that real binaries write in the simulation, where the true events are known. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { requireTool } from '../../support/requireTool.ts';
import { HAS_FIXED_CASES } from '../../support/seed.ts';
import { requireVersions } from '../../support/versionPrograms.ts';
import { printed } from './collectors.ts';
import { Judge } from './judgement.ts';
import { falseAllClears, problemsOf } from './problems.ts';
import { type Mention, outageMentions, totalLossMentions } from './recall.ts';
import { type Recording, recorded } from './recording.ts';
import { REGRESSIONS } from './regressions.ts';
import { FIRST_SEED, fixedRuns, healthyRun, nameOf, randomRun } from './runs.ts';
import { IS_NIGHTLY, fewerInCi } from '../../support/tiers.ts';

const TIMEOUT = { timeout: 900_000 };
/** Runs that are too slow for CI. In the first, a replica is refused hundreds of times a second. */
const SLOW = ['the old primary has no masterauth', 'cluster/hundred-nodes'];

const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => FIRST_SEED + index);

/** Accumulates verdicts, named causes and reported outages and losses across runs. */
class Tally {
  readonly verdicts: Record<string, number> = {};
  readonly causes: boolean[] = [];
  readonly outages: Mention[] = [];
  readonly losses: Mention[] = [];

  add(judge: Judge): void {
    for (const claim of judge.claims()) {
      const key = `${claim.statement.basis} ${judge.verdictOf(claim)}`;
      this.verdicts[key] = (this.verdicts[key] ?? 0) + 1;
    }
    this.causes.push(...judge.causes());
    this.outages.push(...outageMentions(judge));
    this.losses.push(...totalLossMentions(judge));
  }
}

const expectAtLeast = (fraction: number, hits: readonly boolean[]): void =>
  expect(hits.filter(Boolean).length / hits.length).toBeGreaterThanOrEqual(fraction);

const counted = (all: readonly Mention[]): string =>
  ['reported', 'listed', 'missed'].map((kind) => `${all.filter((one) => one === kind).length} ${kind}`).join(', ');

const expectTrue = (run: Recording, name: string, turn: number, tally?: Tally): void => {
  const judge = new Judge(run, {}, name);
  tally?.add(judge);
  expect(problemsOf(judge, name, turn)).toEqual([]);
};

const oracle = (): void => {
  test.for(REGRESSIONS)(
    'explain is correct for the logs of the regression case $file',
    ({ file, name, version, seed }) => {
      const scenario = JSON.parse(readFileSync(new URL(`regressions/${file}.json`, import.meta.url), 'utf8'));
      expectTrue(recorded(scenario, seed, version), name, seed);
    },
  );

  describe('random plans', () => {
    const tally = new Tally();

    test.for(seeds(fewerInCi(200, 9)).map((seed) => [nameOf(seed), seed] as const))(
      'explain is correct for the logs of %s',
      TIMEOUT,
      ([name, seed]) => expectTrue(randomRun(seed), name, seed, tally),
    );

    test('log analysis finds most outages and total data losses, and few of its inferences are unsound', () => {
      const { verdicts, outages, losses } = tally;
      const totals = { outages: counted(outages), losses: counted(losses), verdicts };
      if (HAS_FIXED_CASES)
        return expect(totals).toMatchInlineSnapshot(`
          {
            "losses": "1 reported, 0 listed, 0 missed",
            "outages": "2 reported, 0 listed, 1 missed",
            "verdicts": {
              "advice true": 5,
              "inferred conditional": 1,
              "inferred true": 22,
              "shown true": 163,
              "unknown true": 5,
            },
          }
        `);
      process.stdout.write(`${JSON.stringify(totals)}\n`);
      expect(verdicts['shown true']).toBeGreaterThan(100);
      for (const mentions of [outages, losses]) {
        expectAtLeast(
          0.95,
          mentions.map((one) => one !== 'missed'),
        );
        expectAtLeast(
          0.8,
          mentions.map((one) => one === 'reported'),
        );
      }
      const [sound, conditional] = [verdicts['inferred true'] ?? 0, verdicts['inferred conditional'] ?? 0];
      expect(sound / (sound + conditional)).toBeGreaterThanOrEqual(0.9);
    });
  });

  test("explain detects a primary that restarted empty from that primary's log alone", TIMEOUT, () => {
    const [name, , run] =
      fixedRuns().find(([one]) => one === 'persistence/unpersisted-restart') ?? expect.fail('no run');
    const judge = new Judge(run(), {}, name);
    expect(JSON.stringify(judge.report)).toContain('full syncs then emptied');
    expect(falseAllClears(judge)).toEqual([]);
  });

  describe('fixed plans', () => {
    const tally = new Tally();

    for (const [index, [name, version, run]] of fewerInCi([...fixedRuns().entries()], { every: 19 })) {
      test(
        `explain is correct for the logs of ${name} on ${version}`,
        SLOW.includes(name) ? { tags: 'nightly' } : TIMEOUT,
        () => expectTrue(run(), name, index, tally),
      );
    }

    test('explain names the cause of faults that can be identified from the logs', () => {
      const { causes } = tally;
      if (IS_NIGHTLY) expectAtLeast(0.8, causes);
      else expect(`${causes.filter(Boolean).length} of ${causes.length}`).toMatchInlineSnapshot(`"10 of 10"`);
    });
  });

  test('the logs of runs without faults give no incidents and no unexplained lines', { timeout: 3_600_000 }, () => {
    const wanted = fewerInCi(50, 2);
    const clean: string[] = [];
    // Skip runs in which the workload alone crashes an old server, a new cluster migrates a replica, or a chained
    // replica of Redis 6.2 falls back to SYNC, after which it passes on a corrupt stream.
    const isEventful = ({ events, logs }: Recording) =>
      events.some(({ kind }) => kind === 'ended') ||
      Object.values(logs).some((lines) =>
        lines.some(({ text }) => /Migrating to orphaned|Receiving inline protocol/.test(text)),
      );
    for (const seed of seeds(wanted + 10)) {
      const run = clean.length < wanted ? healthyRun(seed) : null;
      if (run === null || isEventful(run)) continue;
      const { incidents, unexplained } = new Judge(run, {}, '').report;
      expect([...incidents.map(({ summary }) => summary.text), ...unexplained], nameOf(seed)).toEqual([]);
      for (const server of Object.keys(run.logs)) {
        const { report } = new Judge(run, { window: { server, from: 0, to: Infinity } }, '');
        expect(printed(report), `${nameOf(seed)}, only ${server}`).toMatch(/^No incident/);
      }
      clean.push(nameOf(seed));
    }
    expect(clean).toHaveLength(wanted);
  });
};

requireTool('gcc', () => requireVersions(oracle));
