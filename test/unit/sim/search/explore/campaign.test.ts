/** Tests that a search depends only on its results in candidate order, not on workers or interruptions. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ScenarioError } from '../../../../../engine/core/errors.ts';
import {
  Campaign,
  type CampaignSetup,
  GROUP_RUNS_MAX,
  ROUND_RUNS,
} from '../../../../../sim/search/explore/campaign.ts';
import {
  CAMPAIGN_VERSION,
  type CampaignState,
  NEW_CAMPAIGN,
  setupDigest,
} from '../../../../../sim/search/explore/campaignState.ts';
import { matchesSetup } from '../../../../../sim/stored/campaignFile.ts';
import { mergeCampaigns } from '../../../../../sim/search/explore/mergeCampaigns.ts';
import type { Candidate } from '../../../../../sim/search/explore/candidate.ts';
import type { Excuse, RunSummary } from '../../../../../sim/search/explore/campaignRecord.ts';
import { resolve } from '../../../../../scenarios/index.ts';
import { noOtherFiles } from '../../../../../sim/inputs/importers/deployment/importDeployment.ts';
import { validateScenario } from '../../../../../sim/run/validate/validateScenario.ts';
import { entry, scenarioWith, summaryWith } from '../../../../support/sim/exploredReports.ts';
import { readCampaignFile } from '../../../../../sim/stored/campaignFile.ts';

const PLAN = [
  entry('pause', 5000, { target: 'n1', forMs: 4000 }),
  entry('kill', 20_000, { target: 'a replica' }),
  entry('power', 30_000, { target: 'n2' }),
];

const setupOf = (more: Partial<CampaignSetup> = {}): CampaignSetup => ({
  scenario: scenarioWith(PLAN),
  firstSeed: 100,
  shard: 0,
  shards: 1,
  objective: null,
  mutates: true,
  ...more,
});

/** Returns a fake result that depends only on the candidate, as the result of a real run does. */
const outcomeOf = ({ seed, plan }: Candidate): RunSummary => {
  const size = plan?.length ?? PLAN.length;
  const lost = (seed * 7 + size * 3) % 11;
  return summaryWith(seed % 10 === 3 ? [{ check: 'c', cause: `k${seed % 20}` }] : [], {
    lost,
    unavailableMs: (seed % 5) * 100,
    features: [`lost~${lost}`, `size~${size}`],
    signature: `${lost}/${size}`,
    entries: size,
    traceHash: `${seed}`,
  });
};

const play = (campaign: Campaign, runsMax: number, rounds = Number.POSITIVE_INFINITY): Candidate[] => {
  const all: Candidate[] = [];
  for (let round = 0; round < rounds; round++) {
    const candidates = campaign.nextRound(runsMax);
    if (candidates.length === 0) break;
    campaign.absorb(candidates, candidates.map(outcomeOf));
    all.push(...candidates);
  }
  return all;
};

describe('a campaign', () => {
  test('a campaign resumed from its saved state continues exactly like an uninterrupted campaign', () => {
    const whole = new Campaign(setupOf());
    const candidates = play(whole, 300);
    expect(candidates).toHaveLength(300);
    const begun = new Campaign(setupOf());
    const first = play(begun, 300, 2);
    // A round that is started but not finished does not affect the saved state.
    const saved = JSON.stringify(begun.state);
    begun.nextRound(300);
    const continued = new Campaign(setupOf(), JSON.parse(saved) as CampaignState);
    expect([...first, ...play(continued, 300)]).toEqual(candidates);
    expect(JSON.stringify(continued.state)).toBe(JSON.stringify(whole.state));
  });

  test('a search first runs only new seeds, then spends half of its runs on mutated fault plans', () => {
    const candidates = play(new Campaign(setupOf()), ROUND_RUNS * 3);
    expect(candidates.slice(0, ROUND_RUNS)).toEqual(
      Array.from({ length: ROUND_RUNS }, (_, index) => ({ seed: 100 + index })),
    );
    const later = candidates.slice(ROUND_RUNS);
    const fresh = later.filter(({ plan }) => plan === undefined).map(({ seed }) => seed);
    expect(fresh).toEqual(Array.from({ length: ROUND_RUNS }, (_, index) => 100 + ROUND_RUNS + index));
    const mutants = later.filter(({ plan }) => plan !== undefined);
    expect(mutants).toHaveLength(ROUND_RUNS);
    for (const { seed } of mutants) expect(seed).toBeLessThan(100 + 2 * ROUND_RUNS);
    expect(new Set(mutants.map(({ plan }) => JSON.stringify(plan))).size).toBeGreaterThan(ROUND_RUNS / 2);
  });

  test("a search's fault plans depend on its first seed, and with mutation off it only tries new seeds", () => {
    const plans = (firstSeed: number): string =>
      JSON.stringify(play(new Campaign(setupOf({ firstSeed })), 200).map(({ plan }) => plan));
    expect(plans(100)).not.toBe(plans(101));
    expect(play(new Campaign(setupOf({ mutates: false })), 200)).toEqual(
      Array.from({ length: 200 }, (_, index) => ({ seed: 100 + index })),
    );
  });

  test('a search that is split into three parts runs each seed exactly once', () => {
    const seeds = [0, 1, 2].flatMap((shard) =>
      play(new Campaign(setupOf({ shard, shards: 3, mutates: false })), 40).map(({ seed }) => seed),
    );
    expect(seeds.sort((left, right) => left - right)).toEqual(Array.from({ length: 120 }, (_, index) => 100 + index));
  });

  test('merging the parts of a split search gives the state of an unsplit search, minus its list of rare runs', () => {
    const whole = new Campaign(setupOf({ mutates: false }));
    play(whole, 1000);
    const shards = [0, 1, 2, 3, 4, 5, 6].map((shard) => {
      const campaign = new Campaign(setupOf({ shard, shards: 7, mutates: false }));
      play(campaign, Math.floor((999 - shard) / 7) + 1);
      return campaign.state;
    });
    const { state } = whole;
    expect(mergeCampaigns(shards)).toEqual({ ...state, best: { ...state.best, rare: [] } });
  });

  test('a campaign groups and counts all failures, and keeps the first runs of each group', () => {
    const campaign = new Campaign(setupOf({ mutates: false }));
    play(campaign, 1000);
    const { groups, failedRuns, tallies, runs } = campaign.state;
    expect(groups.map(({ check, cause, count }) => [check, cause, count])).toEqual([
      ['c', 'k3', 50],
      ['c', 'k13', 50],
    ]);
    expect(groups[0]?.runs.map(({ seed }) => seed)).toEqual(
      Array.from({ length: GROUP_RUNS_MAX }, (_, index) => 103 + index * 20),
    );
    expect(failedRuns).toBe(100);
    expect(Object.values(tallies.lost).reduce((sum, count) => sum + count, 0)).toBe(runs);
  });

  test('a campaign counts expected unavailability by cause, and lists the seeds', () => {
    const campaign = new Campaign(setupOf({ mutates: false }));
    const excuse = (why: string, node: string): Excuse => ({
      check: 'service-restored',
      cause: why,
      detail: `${node}: ${why}`,
    });
    const round = campaign.nextRound(5);
    campaign.absorb(
      round,
      round.map(({ seed }) =>
        summaryWith([], { excuses: seed === 101 ? [] : [excuse(seed === 103 ? 'dead' : 'late', `n${seed}`)] }),
      ),
    );
    expect(campaign.state.excuses).toEqual([
      { check: 'service-restored', cause: 'late', detail: 'n100: late', count: 3, seeds: [100, 102, 104] },
      { check: 'service-restored', cause: 'dead', detail: 'n103: dead', count: 1, seeds: [103] },
    ]);
  });

  test('a campaign keeps its worst runs, preferring the earliest in a tie', () => {
    const campaign = new Campaign(setupOf({ mutates: false }));
    const candidates = play(campaign, 100);
    const worst = Math.max(...candidates.map((candidate) => outcomeOf(candidate).lost));
    const { best } = campaign.state;
    expect(best.loss[0]).toMatchObject({
      lost: worst,
      seed: candidates.find((candidate) => outcomeOf(candidate).lost === worst)?.seed,
    });
    expect(best.outage[0]?.unavailableMs).toBe(400);
    expect(best.outage[0]?.seed).toBe(104);
    expect(new Set(best.rare.map(({ signature }) => signature)).size).toBe(best.rare.length);
  });
});

describe('a campaign state file', () => {
  const played = new Campaign(setupOf());
  play(played, 130);
  const file = { explore: 1, campaigns: [{ scenario: 's', digest: 'd', state: played.state }] };

  test('a campaign state file is read back unchanged', () => {
    expect(readCampaignFile(JSON.parse(JSON.stringify(file)), 'f')).toEqual(JSON.parse(JSON.stringify(file)));
  });

  test.each<[string, unknown]>([
    ['a number instead of an object', 7],
    ['an unknown version', { ...file, explore: 99 }],
    ['a current version without its scenario', { ...file, explore: CAMPAIGN_VERSION }],
    ['campaigns that are not a list', { ...file, campaigns: {} }],
    [
      'a non-numeric round count',
      { ...file, campaigns: [{ scenario: 's', digest: 'd', state: { ...NEW_CAMPAIGN, rounds: 'x' } }] },
    ],
    [
      'a group without runs',
      { ...file, campaigns: [{ scenario: 's', digest: 'd', state: { ...NEW_CAMPAIGN, groups: [{}] } }] },
    ],
    [
      'a negative seed',
      {
        ...file,
        campaigns: [
          {
            scenario: 's',
            digest: 'd',
            state: {
              ...NEW_CAMPAIGN,
              groups: [
                { check: 'c', cause: 'k', detail: '', count: 1, runs: [{ seed: -1, traceHash: '', entries: 0 }] },
              ],
            },
          },
        ],
      },
    ],
  ])('an invalid state file is rejected with its file name: %s', (_, value) => {
    expect(() => readCampaignFile(value, 'state.json')).toThrow(ScenarioError);
    expect(() => readCampaignFile(value, 'state.json')).toThrow(/^state\.json: /);
  });

  test('the digest in a state file changes with the seed, shard, objective, scenario or injected bugs', () => {
    const digest = setupDigest(setupOf(), []);
    expect(setupDigest(setupOf(), [])).toBe(digest);
    for (const other of [
      setupOf({ firstSeed: 1 }),
      setupOf({ shard: 1 }),
      setupOf({ objective: 'loss' }),
      setupOf({ scenario: scenarioWith([]) }),
    ]) {
      expect(setupDigest(other, [])).not.toBe(digest);
    }
    expect(setupDigest(setupOf(), ['bug'])).not.toBe(digest);
  });

  // The digests that release 7248f32 wrote for `explore FILE --seeds 1`.
  test.each([
    ['environment', '475c35df7b8876b4'],
    ['isolated', 'e19896a873bb05ca'],
    ['pair', '1c64b97aab4c3ce4'],
    ['saving', '9f0ca8d720156fc4'],
    ['short', '0f68ce0f24f6e9e0'],
    ['slots', '092e67d78626c43c'],
  ])('the setup hash in a version 1 state file is still accepted for the same search: %s', (name, digest) => {
    const text = readFileSync(new URL(`../../../../compat/v1/scenarios/${name}.json`, import.meta.url), 'utf8');
    const scenario = resolve(validateScenario(JSON.parse(text), name), noOtherFiles);
    const setup: CampaignSetup = { scenario, firstSeed: 1, shard: 0, shards: 1, objective: null, mutates: true };
    expect(matchesSetup(digest, setup, [])).toBe(true);
    expect(matchesSetup(digest, { ...setup, firstSeed: 2 }, [])).toBe(false);
  });
});
