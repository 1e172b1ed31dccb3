/** Tests `explain` on logs that real binaries write in the simulation, where the true events are known. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type KnownLimit, holdsRate } from '../../support/knownLimits.ts';
import { requireTool } from '../../support/requireTool.ts';
import { HAS_FIXED_CASES } from '../../support/seed.ts';
import { requireVersions } from '../../support/versionPrograms.ts';
import { printed } from './collectors.ts';
import { Judge } from './judgement.ts';
import { falseAllClears, problemsOf } from './problems.ts';
import { type Mention, outageMentions, totalLossMentions } from './recall.ts';
import { type Recording, recorded } from './recording.ts';
import { REGRESSIONS } from './regressions.ts';
import { FIRST_SEED, fixedRuns, healthyRun, nameOf, randomRun, splitVoteRun } from './runs.ts';
import { IS_NIGHTLY, fewerInCi } from '../../support/tiers.ts';

const TIMEOUT = { timeout: 900_000 };
/** Runs that are too slow for CI. In the first, a replica is refused hundreds of times a second. */
const SLOW = ['the old primary has no masterauth', 'cluster/hundred-nodes'];

const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => FIRST_SEED + index);

/** The known limits of `explain`, by the word with which `problemsOf` begins their errors. */
const LIMITS: Readonly<Record<string, KnownLimit>> = {
  whole: 'runs with an error of explain in whole logs',
  damaged: 'runs with an error of explain in damaged logs',
  window: 'runs with an error of explain in an excerpt',
};

/** Accumulates errors, verdicts, named causes and reported outages and losses across runs. */
class Tally {
  readonly errors: (readonly string[])[] = [];
  readonly verdicts: Record<string, number> = {};
  readonly causes: boolean[] = [];
  readonly outages: Mention[] = [];
  readonly losses: Mention[] = [];

  add(judge: Judge, errors: readonly string[]): void {
    this.errors.push(errors);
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

/** Returns the errors of `explain` for a run. With a tally, it also prints them. */
const errorsIn = (run: Recording, name: string, turn: number, tally?: Tally): readonly string[] => {
  const judge = new Judge(run, {}, name);
  const errors = problemsOf(judge, name, turn);
  tally?.add(judge, errors);
  if (tally !== undefined) for (const error of errors) process.stdout.write(`${name}: ${error}\n`);
  return errors;
};

/** The runs of CI must have no error. The nightly run holds the rate of each kind. */
const expectFewErrors = ({ errors }: Tally): void => {
  if (!IS_NIGHTLY) return expect(errors.flat()).toEqual([]);
  const exceeded = Object.entries(LIMITS).filter(([word, limit]) => {
    const misjudged = errors.filter((ofRun) => ofRun.some((error) => error.startsWith(word)));
    return !holdsRate(limit, misjudged.length, errors.length);
  });
  expect(exceeded).toEqual([]);
};

const oracle = (): void => {
  test.for(REGRESSIONS)(
    'explain is correct for the logs of the regression case $file',
    ({ file, name, version, seed }) => {
      const scenario = JSON.parse(readFileSync(new URL(`regressions/${file}.json`, import.meta.url), 'utf8'));
      expect(errorsIn(recorded(scenario, seed, version), name, seed)).toEqual([]);
    },
  );

  describe('random plans', () => {
    const tally = new Tally();

    test('explain errs on none of the runs of CI, and on few others', { timeout: 3_600_000 }, async () => {
      for (const seed of seeds(fewerInCi(200, 9))) {
        errorsIn(randomRun(seed), nameOf(seed), seed, tally);
        // Yield to the event loop, so that the Vitest worker can reply to its parent.
        await new Promise(setImmediate);
      }
      expectFewErrors(tally);
    });

    test('log analysis finds most outages and total data losses, and few of its inferences are unsound', () => {
      const { verdicts, outages, losses } = tally;
      const totals = { outages: counted(outages), losses: counted(losses), verdicts };
      // The number of lines that real servers log depends on the machine's libraries and processor.
      const { 'shown true': shown, ...others } = verdicts;
      expect(shown).toBeGreaterThan(HAS_FIXED_CASES ? 150 : 100);
      if (HAS_FIXED_CASES)
        return expect({ ...totals, verdicts: others }).toMatchInlineSnapshot(`
          {
            "losses": "1 reported, 0 listed, 0 missed",
            "outages": "2 reported, 0 listed, 1 missed",
            "verdicts": {
              "advice true": 5,
              "inferred true": 23,
              "unknown true": 5,
            },
          }
        `);
      process.stdout.write(`${JSON.stringify(totals)}\n`);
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

  test('the wait that explain names after a split vote is true, and a longer one would be false', () => {
    const judge = new Judge(splitVoteRun(), {}, '');
    const wait = judge.claims().find(({ statement }) => statement.kind === 'electionWait') ?? expect.fail('no wait');
    expect(wait.incident.summary.text).toMatch(/spent 2\d\.\d s of the outage waiting after a lost election/);
    expect(judge.verdictOf(wait)).toBe('true');
    expect(judge.verdictOf({ ...wait, text: wait.text.replace('spent 2', 'spent 3') })).toBe('false');
    expect(errorsIn(judge.truth.run, 'split vote', 0)).toEqual([]);
  });

  describe('fixed plans', () => {
    const tally = new Tally();

    for (const [index, [name, version, run]] of fewerInCi([...fixedRuns().entries()], { every: 19 })) {
      test(
        `explain is correct for the whole logs of ${name} on ${version}`,
        SLOW.includes(name) ? { tags: 'nightly' } : TIMEOUT,
        () => expect(errorsIn(run(), name, index, tally).filter((error) => error.startsWith('whole'))).toEqual([]),
      );
    }

    test('explain errs on none of the damaged logs and excerpts of CI, and on few others', () =>
      expectFewErrors(tally));

    test('explain names the cause of faults that can be identified from the logs', () => {
      const { causes } = tally;
      if (IS_NIGHTLY) expectAtLeast(0.8, causes);
      else expect(`${causes.filter(Boolean).length} of ${causes.length}`).toMatchInlineSnapshot(`"10 of 10"`);
    });
  });

  test.each([270_105_001, 270_105_004])(
    'the first dual-channel syncs of healthy run %i are not listed as unexplained',
    (seed) => {
      const run = healthyRun(seed);
      expect(JSON.stringify(run.logs)).toContain('Full sync will continue with dedicated RDB channel');
      expect(new Judge(run, {}, '').report).toMatchObject({ incidents: [], unexplained: [] });
    },
  );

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
