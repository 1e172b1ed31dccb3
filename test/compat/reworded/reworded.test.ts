/**
 * A build in which every English message is reworded still recognises, shrinks and groups the failures of earlier
 * builds, and of this one.
 */
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { packageRoot } from '../../../engine/node/packageRoot.ts';
import type { CampaignSetup } from '../../../sim/search/explore/campaign.ts';
import type { CampaignState } from '../../../sim/search/explore/campaignState.ts';
import type { FailureClass } from '../../../sim/search/explore/failureClass.ts';
import { CAUSE_TEMPLATES } from '../../../sim/base/text/causeTemplates.ts';
import { ENGLISH } from '../../../sim/base/text/phrase.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import { CORPUS, GENERATIONS } from '../generations.ts';

const load = async () => ({
  ...(await import('../../../sim/search/explore/campaign.ts')),
  ...(await import('../../../sim/search/explore/campaignState.ts')),
  ...(await import('../../../sim/stored/campaignFile.ts')),
  ...(await import('../../../sim/search/explore/failureClass.ts')),
  ...(await import('../../../sim/search/explore/mergeCampaigns.ts')),
  ...(await import('../../../sim/search/explore/campaignRecord.ts')),
  ...(await import('../../../sim/run/run.ts')),
  ...(await import('../../../scenarios/cli/run/replayCommand.ts')),
  ...(await import('../../../scenarios/cli/explore/shrinkCommand.ts')),
  ...(await import('../../../scenarios/cli/explore/shardPart.ts')),
});
type Build = Awaited<ReturnType<typeof load>>;

/** Shares no word with the template, has its places in reverse order, and is a single statement. */
const reword = (template: string): string =>
  ['reworded', ...(template.match(/\{[^}]*\}/g) ?? []).reverse()].join(' ~ ');

/** A second copy of the modules, whose tables are altered before anything reads them. */
const loadReworded = async (): Promise<Build> => {
  vi.resetModules();
  const folder = join(packageRoot(), 'sim/base/text');
  for (const file of readdirSync(folder).filter((name) => name.endsWith('Phrases.ts'))) {
    for (const table of Object.values((await import(join(folder, file))) as Record<string, Record<string, string>>)) {
      for (const [code, template] of Object.entries(table)) table[code] = reword(template);
    }
  }
  for (const figure of (await import('../../../sim/analysis/outcome/metrics.ts')).METRICS)
    Object.assign(figure, { what: `reworded ${figure.name}` });
  const build = await load();
  vi.resetModules();
  return build;
};

let today: Build;
let reworded: Build;
const scratch = mkdtempSync(join(tmpdir(), 'faultline-reworded-'));

beforeAll(async () => {
  today = await load();
  reworded = await loadReworded();
});

afterAll(() => rmSync(scratch, { recursive: true }));

const read = <Value>(file: string): Value => JSON.parse(readFileSync(file, 'utf8')) as Value;

const printedBy = async (command: () => Promise<number>): Promise<string> => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  try {
    await command();
    return write.mock.calls.map(([text]) => String(text)).join('');
  } finally {
    write.mockRestore();
  }
};

const failsAsSaved = async (build: Build, file: string): Promise<unknown> =>
  (
    JSON.parse(await printedBy(() => build.replayCommand(file, { json: true }))) as {
      replayed: { failsAsSaved: unknown };
    }
  ).replayed.failsAsSaved;

interface Shrunk extends FailureClass {
  readonly shrunk: string;
  readonly traceHash: string;
  readonly detail: string;
}

const shrunkBy = async (build: Build, file: string): Promise<Shrunk> =>
  JSON.parse(
    await printedBy(() =>
      build.shrinkCommand(file, { json: true, runs: '3', out: mkdtempSync(join(scratch, 'out-')) }),
    ),
  ) as Shrunk;

/** Those in `own` need their modules, and have no codes. */
const FAILURES = GENERATIONS.flatMap((generation) =>
  readdirSync(join(CORPUS, generation, 'failures'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json') && !name.startsWith('own'))
    .map((name) => join(generation, 'failures', name)),
).filter((file) => 'failure' in read<object>(join(CORPUS, file)));

describe('saved failures', () => {
  test.each(FAILURES)('%s fails as it was saved', async (file) =>
    expect(await failsAsSaved(reworded, join(CORPUS, file))).toBe(true),
  );

  // A recording cannot be shrunk without its application, and runs with sentinels add only time.
  test.each(FAILURES.filter((file) => !/mistaken-seed9|sentinel/.test(file)))(
    '%s shrinks to the same file, which both builds replay',
    async (file) => {
      const [before, after] = [await shrunkBy(today, join(CORPUS, file)), await shrunkBy(reworded, join(CORPUS, file))];
      expect(after.detail).toContain('reworded');
      expect(basename(after.shrunk)).toBe(basename(before.shrunk));
      expect(readFileSync(after.shrunk, 'utf8')).toBe(readFileSync(before.shrunk, 'utf8'));
      expect(read<object>(after.shrunk)).toMatchObject({
        failure: { ...read<{ failure: object }>(join(CORPUS, file)).failure, code: expect.any(String) as unknown },
      });
      expect([await failsAsSaved(reworded, before.shrunk), await failsAsSaved(today, after.shrunk)]).toEqual([
        true,
        true,
      ]);
    },
  );

  test('replay shows the new wording', async () => {
    const text = await printedBy(() =>
      reworded.replayCommand(join(CORPUS, 'v2/failures/compat-mistaken-seed1-convergence.json'), { quiet: true }),
    );
    expect(text).toMatch(/convergence \(holds: reworded/);
  });
});

const scenarioIn = (generation: string, name: string): ResolvedScenario =>
  read(join(CORPUS, generation, `scenarios/${name}.json`));

/** The state after `more` further seeds. */
const continued = (
  build: Build,
  scenario: ResolvedScenario,
  firstSeed: number,
  state: CampaignState,
  more: number,
  bugs: readonly string[] = [],
): CampaignState => {
  const campaign = new build.Campaign(
    { scenario, firstSeed, shard: 0, shards: 1, objective: null, mutates: false },
    state,
  );
  const round = campaign.nextRound(state.runs + more);
  campaign.absorb(
    round,
    round.map((candidate) =>
      build.summaryOf(scenario, candidate, build.runScenario(scenario, candidate.seed, { bugs })),
    ),
  );
  return campaign.state;
};

const withoutProse = (state: CampaignState): unknown =>
  JSON.parse(
    JSON.stringify(state, (name, value: unknown) =>
      ['detail', 'detailPhrase', 'label'].includes(name) ? undefined : value,
    ),
  );

describe('campaigns', () => {
  test.each([
    ['v1', 'pair', 'pair', []],
    ['v2', 'mistaken', 'mistaken', []],
    ['v2', 'abandoned', 'abandoned', []],
    ['v2', 'planted', 'pair', ['writeNotPropagated']],
  ] as const)('%s/campaigns/%s.json adds new runs to its groups', (generation, name, scenario, bugs) => {
    const [saved] = reworded.readCampaignFile(read(join(CORPUS, generation, `campaigns/${name}.json`)), name).campaigns;
    if (saved === undefined) throw new Error('the file has no campaign');
    const [before, after] = [today, reworded].map((build) =>
      continued(build, scenarioIn(generation, scenario), 1, saved.state, 4, bugs),
    ) as [CampaignState, CampaignState];
    expect(after.failedRuns).toBeGreaterThan(saved.state.failedRuns);
    expect(after.groups).toHaveLength(saved.state.groups.length);
    expect(after.excuses).toHaveLength(saved.state.excuses.length);
    expect(withoutProse(after)).toEqual(withoutProse(before));
  });

  test('groups of an earlier build, of this one and of the reworded one merge into one', () => {
    const { state } = reworded.readShardPart(
      read<{ shard: unknown }>(join(CORPUS, 'v2/shards/explore-1.json')).shard,
      'shard',
    );
    const others = [today, reworded].map((build, index) =>
      continued(build, scenarioIn('v2', 'pair'), 9 + index, build.NEW_CAMPAIGN, 1, ['writeNotPropagated']),
    );
    expect(reworded.mergeCampaigns([state, ...others]).groups.map(({ count }) => count)).toEqual([state.runs + 2]);
    expect(reworded.mergeCampaigns(others).groups.map(({ count }) => count)).toEqual([2]);
  });

  test('a state belongs to its search whatever the scenario and its importer say in prose', () => {
    const scenario = scenarioIn('v2', 'pair');
    const setup: CampaignSetup = { scenario, firstSeed: 1, shard: 0, shards: 1, objective: null, mutates: true };
    const topology = {
      ...scenario.topology,
      name: 'x',
      warnings: ['x'],
      notes: ['x'],
      processes: scenario.topology.processes.map((one) => ({ ...one, origin: 'x' })),
    };
    expect(
      today.matchesSetup(
        today.setupDigest(setup, []),
        { ...setup, scenario: { ...scenario, teaches: 'x', topology } },
        [],
      ),
    ).toBe(true);
    expect(
      today.matchesSetup(today.setupDigest(setup, []), { ...setup, scenario: { ...scenario, durationMs: 1 } }, []),
    ).toBe(false);
  });
});

test('the failure of a client with the wrong address keeps the `cause` text of generation v2', () => {
  const scenario = JSON.parse(
    JSON.stringify(scenarioIn('v2', 'short')).replace('n1:6379', 'n1:7000'),
  ) as ResolvedScenario;
  const [failure] = reworded.failureClasses(reworded.runScenario(scenario, 1));
  expect(failure).toMatchObject({
    check: 'clients-served',
    cause: 'none of * requests was served: * looks for **, and there is **',
    label: expect.stringContaining('reworded') as unknown,
  });
  expect(failure?.code).toBe(today.failureClasses(today.runScenario(scenario, 1))[0]?.code);
});

test('the failure of a cluster that is never created keeps the `cause` text of generation v2', () => {
  const slots = scenarioIn('v2', 'slots');
  const scenario: ResolvedScenario = {
    ...slots,
    plan: [{ when: { atMs: 0 }, do: 'stop', target: slots.topology.processes[0]?.name ?? '' }],
    durationMs: 2000,
    settlingMs: 1000,
  };
  const [before, after] = [today, reworded].map((build) =>
    build.failureClasses(build.runScenario(scenario, 1)).find(({ check }) => check === 'clients-served'),
  );
  expect(after).toMatchObject({
    cause: 'the cluster was never made: no sign that ** answers (refused)',
    code: before?.code,
  });
});

test('every released message still exists, with the values that its released English needs', () => {
  const english: Readonly<Record<string, string | undefined>> = ENGLISH;
  const placesIn = (template: string): readonly string[] => template.match(/(?<=\{)\w+/g) ?? [];
  const lacking = Object.entries(CAUSE_TEMPLATES).filter(([code, template]) => {
    const now = english[code];
    // An entry that only passes a value on has no released English.
    if (now === undefined) return !/^\{\w+\}$/.test(template);
    return placesIn(template).some((place) => !placesIn(now).includes(place));
  });
  expect(lacking).toEqual([]);
});
