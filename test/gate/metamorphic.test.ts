/** Metamorphic tests of `check`: changes to a deployment or its options that must not improve or change a verdict. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DeploymentFile } from '../../sim/index.ts';
import { type Settings, anySettings, composeFile, sampled } from './deployments.ts';
import { fewerInCi } from '../support/tiers.ts';
import { SharedRuns } from './sharedRuns.ts';

const LOSS_REQUIREMENTS = [
  'lost<=0%',
  'lost<=1%',
  'lost<=30%',
  'lost<=99%',
  'rpo<=0s',
  'rpo<=1s',
  'rpo<=10s',
  'rpo<=60m',
];
const REQUIREMENTS = [
  ...LOSS_REQUIREMENTS,
  'rto<=100ms',
  'rto<=1s',
  'rto<=60s',
  'survives=1process',
  'survives=1machine',
  'survives=1failure,rpo<=1s',
];

test('a single server that fails a data-loss requirement still fails it without persistence', async () => {
  const made = new SharedRuns();
  const persistent = anySettings('standalone').filter(({ persistence }) => persistence !== 'none');
  // The first example makes sure that some requirement fails with persistence.
  const lossy: Settings = { kind: 'standalone', persistence: 'rdb', hasVolumes: true, restart: 'no' };
  let failed = 0;
  await fc.assert(
    fc.property(
      persistent,
      fc.constantFrom('kill', 'replace', 'power', 'pause'),
      fc.integer({ min: 1, max: 1000 }),
      async (settings, only, firstSeed) => {
        for (const require of LOSS_REQUIREMENTS) {
          const isMet = async (change: Partial<Settings>): Promise<boolean> =>
            (await made.check(composeFile({ ...settings, ...change }), { only, firstSeed, require })).ok;
          if (await isMet({})) continue;
          failed++;
          expect([await isMet({ persistence: 'none' }), await isMet({ hasVolumes: false })], require).toEqual([
            false,
            false,
          ]);
        }
      },
    ),
    { ...sampled('persistence', 10, 2), examples: [[lossy, 'kill', 1]] },
  );
  expect(failed).toBeGreaterThan(0);
});

describe.each(['standalone', 'replication'] as const)('the budget of a check of a %s deployment', (kind) => {
  test('a check that fails with all its runs also fails when it is allowed fewer runs', async () => {
    await fc.assert(
      fc.property(anySettings(kind), async (settings) => {
        const made = new SharedRuns();
        const file = composeFile(settings);
        const verdicts = new Set<boolean>();
        for (const require of [...REQUIREMENTS, 'lost<=100%']) {
          const options = { only: 'main/', seeds: kind === 'standalone' ? fewerInCi(2, 1) : 1, require };
          const { ok } = await made.check(file, options);
          const all = made.asked;
          const passes: boolean[] = [];
          for (let budget = 0; budget < all; budget++) {
            const partial = await made.check(file, options, budget);
            passes.push(partial.ok);
            expect(partial.report.outcome.data.measured, `loss after ${budget} of ${all} runs`).toBe(false);
          }
          passes.push(ok);
          verdicts.add(ok);
          expect(passes, require).toEqual(passes.toSorted());
        }
        expect(verdicts.size, 'some requirements are met, and some are not').toBe(2);
      }),
      sampled(`budget of ${kind}`, 1, 1),
    );
  });
});

/** Returns a service name that sorts differently from the original and suggests the wrong role. */
const misleading = (name: string): string =>
  name
    .replace('main', 'z-replica')
    .replace('copy', 'primary')
    .replace('watch', 'app')
    .replace(/node(\d)/, (_, digit: string) => `n${9 - Number(digit)}`);

describe.each(['replication', 'sentinel', 'cluster'] as const)('service names in a %s deployment', (kind) => {
  test('renaming and reordering Compose services does not change which requirements are met', async () => {
    const faults = fc.constantFrom('kill', 'pause', 'restart', 'replace', 'power', 'partition-with-clients');
    const order = fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6], { minLength: 7 });
    let compared = 0;
    await fc.assert(
      fc.property(anySettings(kind), faults, order, async (settings, fault, places) => {
        const made = new SharedRuns();
        const primary = kind === 'cluster' ? 'node1' : 'main';
        /** Returns whether each requirement is met, or null where the seeds disagree. */
        const verdictsOf = async (file: DeploymentFile, name: string): Promise<readonly (boolean | null)[]> => {
          const verdicts: (boolean | null)[] = [];
          for (const require of ROBUST_REQUIREMENTS) {
            const oks = new Set<boolean>();
            for (const firstSeed of [1, 2])
              oks.add((await made.check(file, { only: `${name}/${fault}`, firstSeed, require, withinMs: 20_000 })).ok);
            verdicts.push(oks.size === 1 ? oks.has(true) : null);
          }
          return verdicts;
        };
        const before = await verdictsOf(composeFile(settings), primary);
        const after = await verdictsOf(
          composeFile(settings, misleading, (services) => places.flatMap((place) => services.slice(place, place + 1))),
          misleading(primary),
        );
        for (const [index, require] of ROBUST_REQUIREMENTS.entries()) {
          if (before[index] === null || after[index] === null) continue;
          compared++;
          expect(after[index], require).toBe(before[index]);
        }
      }),
      sampled(`names of ${kind}`, 2, 1),
    );
    expect(compared).toBeGreaterThan(0);
  });
});

/** Requirements that do not depend on the loss of a single write, on which two seeds could agree by chance. */
const ROBUST_REQUIREMENTS = ['survives=1failure', 'rto<=1500ms', 'rto<=19s', 'rpo<=15s', 'lost<=50%'];

describe.each([
  ['one-host.compose.yaml', 'main/partition-with', 'isolated'],
  ['unknown-writes.compose.yaml', 'kill', 'dataset'],
])('data loss in %s', (name, only, extent) => {
  test('the reported extent of data loss does not depend on how long the fault lasts', async () => {
    const file = { file: name, text: readFileSync(`test/gate/cases/${name}`, 'utf8') };
    for (const withinMs of [20_000, 120_000]) {
      const { ok, report } = await new SharedRuns().check(file, { only, withinMs, require: 'rpo<=60s' });
      expect({ ok, data: report.outcome.data }).toMatchObject({ ok: false, data: { value: { extent, rpoMs: null } } });
    }
  });
});
