/** The oracle of `explain`: real binaries write logs in the simulation, which knows what happened. */
import { describe, expect, test } from 'vitest';
import { limitsText, reportText } from '../../../scenarios/cli/explain/explainText.ts';
import { styleFor } from '../../../scenarios/node/io/tables.ts';
import { answerOf } from '../../../sim/logs/incidentLines.ts';
import { inWords } from '../../../sim/text/phrase.ts';
import { requireTool } from '../../support/requireTool.ts';
import { requireVersions } from '../../support/versionPrograms.ts';
import { COLLECTORS, type Damage, analysed, linesOf } from './collectors.ts';
import { Judge } from './judgement.ts';
import { type Mention, outageMentions, totalLossMentions } from './recall.ts';
import type { Recording } from './recording.ts';
import { FIRST_SEED, fixedRuns, healthyRun, nameOf, randomRun } from './runs.ts';
import { fewerInCi } from '../../support/tiers.ts';

const DAMAGES: Readonly<Record<string, Damage>> = {
  cut: { isCut: true },
  gaps: { hasGaps: true },
  nodes: { lacksNodes: true },
  skew: { isSkewed: true, lacksConfiguration: true },
  worst: { isSkewed: true, lacksNodes: true, isCut: true, hasGaps: true, lacksConfiguration: true },
};
const FORMATS = Object.entries(COLLECTORS);
const TIMEOUT = { timeout: 900_000 };
/** Its replica is refused hundreds of times a second. */
const SLOW = 'the old primary has no masterauth';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, index) => FIRST_SEED + index);

/** What the runs have shown so far. */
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

/** A share is a small sample, so it may fall short of the whole by two standard deviations. */
const expectShare = (hits: readonly boolean[], share: number): void => {
  const allowance = fewerInCi(0, Math.max(1, 2 * Math.sqrt(share * (1 - share) * hits.length)));
  expect(hits.filter(Boolean).length).toBeGreaterThanOrEqual(share * hits.length - allowance);
};

const expectReadable = ({ report }: Judge): void => {
  const style = styleFor({});
  const lines = `${reportText(style, report, false)}\n\n${limitsText(style, report, [])}`.split('\n');
  expect(lines.filter(({ length }) => length > 100)).toEqual([]);
  expect(lines.length, lines.join('\n')).toBeLessThanOrEqual(40);
};

/** A replaced container has only the log of its last start. Alone, that must not clear a primary that emptied its replicas. */
const expectNoAllClear = (judge: Judge): void => {
  for (const { text, lines } of judge.report.incidents.flatMap(({ statements }) => statements)) {
    const [start] = text.includes('full syncs then emptied') ? lines : [];
    if (start === undefined) continue;
    const own = judge.truth.files[start.file]?.split('\n').slice(start.line - 1) ?? [];
    const { incidents, unexplained } = analysed({ 'last.log': own.join('\n') }).report;
    expect([...incidents, ...unexplained], `${start.file} from line ${start.line}`).not.toEqual([]);
  }
};

/** Whole as files and through one collector, and with each kind of damage. */
const expectTrue = (run: Recording, name: string, turn: number, tally: Tally): void => {
  const whole = new Judge(run, {}, name);
  tally.add(whole);
  expect(whole.faults()).toEqual([]);
  expectReadable(whole);
  expectNoAllClear(whole);
  if (inWords(answerOf(whole.report)[1] ?? '').startsWith('No acknowledged write was lost'))
    expect(whole.report.incidents.flatMap(({ loss }) => loss?.extent ?? [])).toSatisfy((all: string[]) =>
      all.every((one) => one === 'none'),
    );
  const [format, collect] = FORMATS[turn % FORMATS.length] ?? expect.fail('no collector');
  expect(new Judge(run, {}, name, collect).faults(), format).toEqual([]);
  for (const [kind, damage] of Object.entries(DAMAGES)) {
    if (linesOf(run, damage, name).lines.every(({ text }) => !/^\d+:[MSX] /.test(text))) continue;
    const damaged = new Judge(run, damage, name);
    expect(damaged.faults(), kind).toEqual([]);
    if (kind === 'nodes') expect(damaged.droppedBy(whole), 'events that more logs remove').toEqual([]);
  }
};

const oracle = (): void => {
  describe('random plans', () => {
    const tally = new Tally();

    test.for(seeds(fewerInCi(200, 16)).map((seed) => [nameOf(seed), seed] as const))('%s', TIMEOUT, ([name, seed]) =>
      expectTrue(randomRun(seed), name, seed, tally),
    );

    test('outages and total losses are reported, and few conclusions rest on a wrong assumption', () => {
      const { verdicts, outages, losses } = tally;
      const counted = (all: readonly Mention[]) =>
        ['reported', 'listed', 'missed']
          .map((kind) => `${all.filter((one) => one === kind).length} ${kind}`)
          .join(', ');
      process.stdout.write(
        `Outages: ${counted(outages)}. Total losses: ${counted(losses)}. Statements: ${JSON.stringify(verdicts)}\n`,
      );
      expect(verdicts['shown true']).toBeGreaterThan(100);
      for (const mentions of [outages, losses]) {
        expectShare(
          mentions.map((one) => one !== 'missed'),
          0.95,
        );
        expectShare(
          mentions.map((one) => one === 'reported'),
          0.8,
        );
      }
      const [sound, conditional] = [verdicts['inferred true'] ?? 0, verdicts['inferred conditional'] ?? 0];
      expectShare([...Array<boolean>(sound).fill(true), ...Array<boolean>(conditional).fill(false)], 0.9);
    });
  });

  test('a primary that restarts empty is noticed in its own log', TIMEOUT, () => {
    const [name, , run] =
      fixedRuns().find(([one]) => one === 'persistence/unpersisted-restart') ?? expect.fail('no run');
    const judge = new Judge(run(), {}, name);
    expect(JSON.stringify(judge.report)).toContain('full syncs then emptied');
    expectNoAllClear(judge);
  });

  describe('fixed plans', () => {
    const tally = new Tally();

    test.for(
      fewerInCi(
        fixedRuns().map((row, index) => [...row, index] as const),
        { every: 13 },
      ),
    )('%s on %s', TIMEOUT, ([name, , run, index], context) => {
      if (name === SLOW) skipUnlessDue(context);
      if (name === 'cluster/hundred-nodes') skipUnlessNightly(context);
      expectTrue(run(), name, index, tally);
    });

    test('the cause is named for at least 80 % of the faults that leave a trace', () => {
      expect(tally.causes.length).toBeGreaterThan(3);
      expectShare(tally.causes, 0.8);
    });
  });

  test('runs without a fault give no incident, and nothing that is not explained', { timeout: 3_600_000 }, () => {
    const wanted = fewerInCi(50, 4);
    const clean: string[] = [];
    // Some workloads crash an old server by themselves, and a new cluster may move a replica.
    const isEventful = ({ events, logs }: Recording) =>
      events.some(({ kind }) => kind === 'ended') ||
      Object.values(logs).some((lines) => lines.some(({ text }) => text.includes('Migrating to orphaned')));
    for (const seed of seeds(wanted + 10)) {
      const run = clean.length < wanted ? healthyRun(seed) : null;
      if (run === null || isEventful(run)) continue;
      const { incidents, unexplained } = new Judge(run, {}, '').report;
      expect([...incidents.map(({ summary }) => summary.text), ...unexplained], nameOf(seed)).toEqual([]);
      clean.push(nameOf(seed));
    }
    expect(clean).toHaveLength(wanted);
  });
};

requireTool('gcc', () => requireVersions(oracle));
