/** The runs that produce logs for the tests of `explain`, on real binaries of seven versions. */
import type { VersionName } from '../../../engine/versions.ts';
import { at, kill, partition } from '../../../scenarios/authoring/plan.ts';
import { withVersions } from '../../../scenarios/authoring/topologies.ts';
import { clientsOf, sentinelDeployment } from '../../../scenarios/catalog/sentinel/deployment.ts';
import { scenarios } from '../../../scenarios/index.ts';
import { unsupportedIn } from '../../../scenarios/node/binary/unsupported.ts';
import { type ResolvedScenario, expandScenario } from '../../../sim/index.ts';
import { resolvedScenario, withPlan } from '../../simulation/resolvedScenario.ts';
import { SEED } from '../../support/seed.ts';
import { DEFECTS } from '../causes/defects.ts';
import { withDefect } from '../causes/healthy.ts';
import { LATER_DEFECTS } from '../causes/laterDefects.ts';
import { loaded } from '../causes/search.ts';
import { type Recording, recorded } from './recording.ts';

const VERSIONS: readonly VersionName[] = [
  'redis-7.0',
  'valkey-9',
  'redis-6.2',
  'redis-8.8',
  'redis-7.4',
  'valkey-8',
  'redis-7.2',
];
const FAMILIES = ['sentinel', 'cluster', 'replication', 'persistence'];

/** The first run seed. Each value of the test seed gets its own range of 1,000 run seeds. */
export const FIRST_SEED: number = (SEED % 1_000_000) * 1000;

const drawn = (seed: number) => {
  const [name, version] = [
    `${FAMILIES[seed % FAMILIES.length]}/random`,
    VERSIONS[seed % VERSIONS.length] ?? 'redis-7.0',
  ];
  return {
    name,
    version,
    scenario: { ...resolvedScenario(name), plan: { generate: 'random', generatorVersion: 1, versions: [version] } },
  } as const;
};

export const nameOf = (seed: number): string => `${drawn(seed).name} on ${drawn(seed).version}, seed ${seed}`;

/** Records a run with a random plan. The seed also selects the scenario family and the server version. */
export const randomRun = (seed: number): Recording => recorded(drawn(seed).scenario, seed, drawn(seed).version);

/** Records a run with the same deployment and clients as `randomRun`, but with an empty plan. */
export const healthyRun = (seed: number): Recording =>
  recorded({ ...expandScenario(drawn(seed).scenario, seed), plan: [] }, seed, drawn(seed).version);

/** Records a split vote: the primary dies while the sentinels are partitioned, so each of them votes for itself. */
export const splitVoteRun = (): Recording => {
  const topology = sentinelDeployment({ replicas: 1, sentinels: 3, quorum: 1, placement: 'apart' });
  const plan = [partition(at(5000), [['s1'], ['s2'], ['s3']], 8000), kill(at(5000), 'n1')];
  const scenario = withPlan('sentinel/primary-killed', plan, 50_000, 10_000);
  return recorded({ ...scenario, topology, workload: clientsOf(topology) }, 1, 'redis-7.0');
};

/**
 * Returns whether a fixed scenario can run on a single real binary, which rules out upgrades and engine-only settings.
 */
const isRunnable = (scenario: ResolvedScenario): boolean =>
  !scenario.name.endsWith('/random') &&
  unsupportedIn(expandScenario(scenario, 1)) === null &&
  !/"upgrade"|end-overtaken-failovers/.test(JSON.stringify(scenario));

/** Picks versions in rotation, but replaces Redis 6.2 if the scenario has listpack directives, which it rejects. */
const versionFor = (scenario: ResolvedScenario, index: number): VersionName => {
  const version = VERSIONS[index % VERSIONS.length] as VersionName;
  return version === 'redis-6.2' && JSON.stringify(scenario).includes('listpack') ? 'redis-7.0' : version;
};

/**
 * Returns runs of the built-in scenarios and of the `--why` test defects. Unlike random plans, they include scripts,
 * passwords and limits.
 */
export const fixedRuns = () =>
  [
    ...scenarios.map(({ name }) => [name, resolvedScenario(name)] as const),
    ...[...DEFECTS, ...LATER_DEFECTS].map((defect) => [defect.name, loaded(withDefect(defect, 1))] as const),
  ].flatMap(([name, scenario], index) => {
    const version = versionFor(scenario, index);
    const run = () => recorded({ ...scenario, topology: withVersions(scenario.topology, version) }, 1, version);
    return isRunnable(scenario) ? [[name, version, run] as const] : [];
  });
