/**
 * Tests the chaos plan generator over many seeds. Its plans must be valid, stay within their limits, cover every fault
 * kind that the deployment supports, and be the same for the same seed.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { chaosOn } from '../../scenarios/authoring/chaosOn.ts';
import { checkScenario } from '../../sim/run/validate/checkScenario.ts';
import { mutatePlan } from '../../sim/search/explore/mutatePlan.ts';
import {
  CHAOS_BOUNDS,
  type ExpandedScenario,
  type PlanEntry,
  chaosKinds,
  expandScenario,
  validateScenario,
} from '../../sim/index.ts';
import { RandomStream } from '../../sim/base/random/streams.ts';
import { importDeployment, noOtherFiles } from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { ScenarioError } from '../../engine/index.ts';
import { resolvedScenario } from '../simulation/resolvedScenario.ts';

const SEEDS = 500;
const NAMES = ['replication/chaos', 'persistence/chaos', 'sentinel/chaos', 'cluster/chaos'];
const atMsOf = ({ when }: PlanEntry): number | null => ('atMs' in when ? when.atMs : null);

describe.each(NAMES)('generated plans of %s', (name) => {
  const scenario = resolvedScenario(name);
  const drawn: readonly ExpandedScenario[] = Array.from({ length: SEEDS }, (_, seed) => expandScenario(scenario, seed));

  test('generated plans are valid, and the same seed gives the same plan', () => {
    for (const [seed, expanded] of drawn.entries()) {
      if (seed % 25 === 0)
        expect(validateScenario(JSON.parse(JSON.stringify(expanded)), 'x').plan).toEqual(expanded.plan);
      expect(JSON.stringify(expandScenario(scenario, seed).plan), `seed ${seed}`).toBe(JSON.stringify(expanded.plan));
    }
    expect(new Set(drawn.map(({ plan }) => JSON.stringify(plan))).size).toBeGreaterThan(SEEDS * 0.98);
  });

  test('random fault plans respect the limits on step count, fault timing and damaged disks', () => {
    for (const { plan } of drawn) {
      expect([plan.length > 0, plan.length <= CHAOS_BOUNDS.entriesMaxDefault]).toEqual([true, true]);
      const damaged = new Set(
        plan
          .filter(({ do: kind }) => ['lyingFsync', 'tornWrites', 'bitRot'].includes(kind))
          .map(({ target }) => target),
      );
      expect(damaged.size).toBeLessThanOrEqual(CHAOS_BOUNDS.damagedDisksMax);
      for (const entry of plan) {
        const at = atMsOf(entry) ?? CHAOS_BOUNDS.firstMsMin;
        const isWithin =
          (entry.forMs ?? 0) <= CHAOS_BOUNDS.faultMsMax &&
          entry.mayMiss === true &&
          at % CHAOS_BOUNDS.gapMsMin === 0 &&
          at >= CHAOS_BOUNDS.firstMsMin;
        if (!isWithin) expect.fail(JSON.stringify(entry));
      }
    }
  });

  test('random fault plans cover every supported kind of fault, and can be limited to a single kind', () => {
    for (const kind of chaosKinds(scenario.topology)) {
      const alone = { ...scenario, plan: { generate: 'chaos', kinds: [kind], entriesMax: 6 } } as const;
      const plans = Array.from({ length: 5 }, (_, seed) => expandScenario(alone, seed).plan);
      for (const plan of plans) {
        // A manual repair of three nodes needs more than six steps, so its plan may be empty.
        if (kind !== 'repair') expect(plan.length, kind).toBeGreaterThan(0);
        expect(plan.length).toBeLessThanOrEqual(6);
      }
    }
    const kinds = new Set(drawn.flatMap(({ plan }) => plan.map((entry) => entry.do)));
    for (const kind of chaosKinds(scenario.topology)) if (isPlain(kind)) expect(kinds, kind).toContain(kind);
  });
});

/** Returns whether the chaos kind generates plan steps with the same name as the kind. */
const isPlain = (kind: string): boolean =>
  ![
    'save',
    'rewrite',
    'setting',
    'sentinelFailover',
    'clusterFailover',
    'failover',
    'repair',
    'partitionWhileSyncing',
    'powerInFailover',
    'pauseLeader',
    'clockJumpOnVoter',
    'killAtSave',
    'twoAtOnce',
    'faultInHealing',
  ].includes(kind);

test('excluding one kind of fault from a random plan does not change the faults of another kind', () => {
  const scenario = resolvedScenario('sentinel/chaos');
  const all = chaosKinds(scenario.topology).filter((kind) => ['pause', 'clog', 'reset', 'kill'].includes(kind));
  const planOf = (kinds: readonly string[], seed: number): readonly PlanEntry[] =>
    expandScenario({ ...scenario, plan: { generate: 'chaos', kinds, entriesMax: 64 } }, seed).plan;
  let compared = 0;
  for (let seed = 0; seed < 60; seed++) {
    const whole = planOf(all, seed);
    const clogs = whole.filter(({ do: kind }) => kind === 'clog');
    const without = planOf(
      all.filter((kind) => kind !== 'pause'),
      seed,
    ).filter(({ do: kind }) => kind === 'clog');
    // Skip plans with no clog or only clogs: the generator forces one kind if it has selected none.
    if (clogs.length === 0 || clogs.length === whole.length) continue;
    compared++;
    expect(without).toEqual(clogs);
  }
  expect(compared).toBeGreaterThan(5);
});

test('requesting a kind of fault that the deployment does not support throws an error that names it', () => {
  const scenario = resolvedScenario('replication/chaos');
  expect(() => expandScenario({ ...scenario, plan: { generate: 'chaos', kinds: ['pauseLeader'] } }, 1)).toThrow(
    ScenarioError,
  );
  expect(() => expandScenario({ ...scenario, plan: { generate: 'chaos', kinds: ['pauseLeader'] } }, 1)).toThrow(
    /pauseLeader/,
  );
});

test('validateScenario checks the options of the plan generator', () => {
  const scenario = resolvedScenario('replication/chaos');
  const read = (plan: unknown): unknown =>
    validateScenario(JSON.parse(JSON.stringify({ ...scenario, plan })), 'x').plan;
  expect(read({ generate: 'chaos', kinds: ['power'], entriesMax: 3 })).toEqual({
    generate: 'chaos',
    kinds: ['power'],
    entriesMax: 3,
  });
  expect(() => read({ generate: 'order' })).toThrow(/^x: plan\.generate: /);
  expect(() => read({ generate: 'chaos', kinds: ['nothing'] })).toThrow(
    /^x: plan\.kinds\[0\]: no chaos kind named 'nothing'/,
  );
  expect(() => read({ generate: 'chaos', entriesMax: CHAOS_BOUNDS.entriesMax + 1 })).toThrow(/^x: plan\.entriesMax: /);
});

describe('chaos plans for the bundled example deployments', () => {
  const read = (file: string): string =>
    readFileSync(new URL(`../../scenarios/seeds/${file}`, import.meta.url), 'utf8');
  test.each([
    'kubernetes.values.yaml',
    'five-pods.values.yaml',
    'sentinel.compose.yaml',
    'cluster.compose.yaml',
    'standalone.compose.yaml',
  ])('random fault plans for %s target only parts that exist in that deployment', (file) => {
    const scenario = chaosOn(importDeployment([{ file, text: read(file) }], noOtherFiles));
    for (let seed = 0; seed < SEEDS / 5; seed++) checkScenario(expandScenario(scenario, seed));
  });
});

/** The faults that make a disk lose or corrupt data. */
const FORGETFUL = ['lyingFsync', 'tornWrites', 'bitRot', 'ioError', 'undoneRename', 'fullDisk'];
const LASTING = ['lyingFsync', 'tornWrites', 'bitRot'];

test("mutated fault plans never damage a sentinel's disk, and permanently damage at most one server's disk", () => {
  const scenario = resolvedScenario('sentinel/chaos');
  const stream = new RandomStream('mutants');
  let plans = Array.from({ length: 300 }, (_, seed) => expandScenario(scenario, seed).plan);
  for (let generation = 0; generation < 10; generation++)
    plans = plans.map((plan) => mutatePlan(scenario, plan, stream.pick(plans), stream));
  const harmed = plans.map((plan) => plan.filter(({ do: kind }) => FORGETFUL.includes(kind)));
  expect(new Set(harmed.flat().map(({ target }) => target))).toEqual(new Set(['n1', 'n2', 'n3']));
  for (const plan of harmed)
    expect(
      new Set(plan.filter(({ do: kind }) => LASTING.includes(kind)).map(({ target }) => target)).size,
    ).toBeLessThan(2);
});
