/**
 * Tests each rule of `faultline check` on a deployment with that problem. A run must show the problem, and a run of the
 * fixed files must not.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { CaseOutcome } from '../../scenarios/check/caseRun.ts';
import { runFaultCase } from '../../scenarios/check/caseRun.ts';
import { FINDING_RULES, findingOf, suspectsOf, verificationOf } from '../../scenarios/check/findings/findingRules.ts';
import { editFiles } from '../../sim/inputs/importers/fix/editFiles.ts';
import {
  type DeploymentFile,
  importDeployment,
  noOtherFiles,
} from '../../sim/inputs/importers/deployment/importDeployment.ts';
import { applyPlacement } from '../../sim/inputs/importers/deployment/placement.ts';
import type { Topology } from '../../sim/model/topology/topology.ts';
import { placementText } from '../../sim/inputs/importers/fix/fix.ts';

const seedFile = (file: string): string =>
  readFileSync(new URL(`../../scenarios/seeds/${file}`, import.meta.url), 'utf8');
const SENTINELS = seedFile('sentinel.compose.yaml');
const CLUSTER = seedFile('cluster.compose.yaml');
const HELM = seedFile('kubernetes.values.yaml');
/** Sets an environment variable in the Compose text. A missing variable is added after `REDIS_MASTER_SET`. */
const variable = (text: string, name: string, value: string): string => {
  const known = new RegExp(`${name}=.*`);
  return known.test(text)
    ? text.replace(known, `${name}=${value}`)
    : text.replace('REDIS_MASTER_SET=mymain', `REDIS_MASTER_SET=mymain\n      - ${name}=${value}`);
};

interface Fixture {
  readonly file: string;
  readonly text: string;
  readonly place?: string;
  /** Whether the finding has no fix that edits the files. */
  readonly isHopeless?: true;
}

const compose = (text: string, place?: string): Fixture => ({
  file: 'compose.yaml',
  text,
  ...(place === undefined ? {} : { place }),
});
const oneByOne = (names: readonly string[]): string => names.map((name) => `  ${name}: [${name}]\n`).join('');
const CLUSTER_NODES = [0, 1, 2, 3, 4, 5].map((index) => `redis-node-${index}`);

const FIXTURES: Readonly<Record<string, Fixture>> = {
  'erased-at-deployment': {
    ...compose(
      'services:\n  db: { image: "redis:7.4" }\n  setup: { image: "redis:7.4", command: redis-cli -h db FLUSHALL }\n',
    ),
    isHopeless: true,
  },
  'no-sentinels': compose(seedFile('replication.compose.yaml')),
  'too-few-sentinels': compose(SENTINELS.replace(/replicas: 3/, 'replicas: 2')),
  'sentinels-share-a-machine': compose(
    SENTINELS,
    'machines:\n  m1: [redis-main, redis-sentinel-1, redis-sentinel-2]\n',
  ),
  'quorum-too-high': compose(variable(SENTINELS, 'REDIS_SENTINEL_QUORUM', '3')),
  'quorum-too-low': compose(variable(SENTINELS, 'REDIS_SENTINEL_QUORUM', '1')),
  'only-replicas-of-priority-0': compose(
    SENTINELS.replace(
      'REDIS_MASTER_HOST=redis-main',
      'REDIS_MASTER_HOST=redis-main\n      - REDIS_EXTRA_FLAGS=--replica-priority 0',
    ),
  ),
  'renamed-command': {
    ...compose(
      SENTINELS.replace(
        'REDIS_MASTER_HOST=redis-main',
        'REDIS_MASTER_HOST=redis-main\n      - REDIS_EXTRA_FLAGS=--rename-command CONFIG hidden',
      ),
    ),
    isHopeless: true,
  },
  'down-after-too-short': compose(variable(SENTINELS, 'REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS', '1000')),
  'down-after-too-long': { file: 'values.yaml', text: HELM },
  'pods-may-share-a-node': {
    file: 'values.yaml',
    text: HELM.replace('replicaCount: 3', 'replicaCount: 3\n    podAntiAffinityPreset: ""'),
  },
  'pods-pinned-to-one-node': {
    file: 'values.yaml',
    text: HELM.replace('replicaCount: 3', 'replicaCount: 3\n    nodeSelector: { kubernetes.io/hostname: node-1 }'),
    isHopeless: true,
  },
  // This chart creates no disruption budget by default, and its hook runs after the pod's sentinel has stopped.
  'disruption-budget-too-wide': { file: 'values.yaml', text: 'replicas: 3\nredis: { masterGroupName: mymaster }\n' },
  'probe-ends-slow-nodes': {
    file: 'values.yaml',
    text: HELM.replace(
      'replicaCount: 3',
      'replicaCount: 3\n    livenessProbe: { periodSeconds: 3, timeoutSeconds: 1, failureThreshold: 2 }',
    ),
  },
  'forgotten-sentinels': { file: 'values.yaml', text: HELM, isHopeless: true },
  'failover-timeout-too-long': compose(variable(SENTINELS, 'REDIS_SENTINEL_FAILOVER_TIMEOUT', '180000')),
  'slow-dns-blocks-failover': compose(SENTINELS),
  'memory-limit-kills': compose(SENTINELS.replaceAll('image:', 'mem_limit: 256m\n    image:')),
  'single-node': { ...compose(seedFile('standalone.compose.yaml')), isHopeless: true },
  'restarts-empty': compose(
    seedFile('replication.compose.yaml')
      .replaceAll('ALLOW_EMPTY_PASSWORD=yes', 'ALLOW_EMPTY_PASSWORD=yes\n      - REDIS_AOF_ENABLED=no')
      .replace('hostname: redis-main', 'hostname: redis-main\n    restart: always'),
  ),
  'no-volume': compose(seedFile('replication.compose.yaml')),
  'no-restart-policy': compose(seedFile('replication.compose.yaml')),
  'min-replicas-unset': compose(SENTINELS),
  'min-replicas-needs-every-replica': compose(
    SENTINELS.replace('replicas: 2', 'replicas: 1').replaceAll(
      'ALLOW_EMPTY_PASSWORD=yes',
      'ALLOW_EMPTY_PASSWORD=yes\n      - REDIS_EXTRA_FLAGS=--min-replicas-to-write 1',
    ),
  ),
  'primary-cannot-rejoin': compose(
    readFileSync(new URL('../gate/cases/no-masterauth.compose.yaml', import.meta.url), 'utf8'),
  ),
  'empty-password': compose(SENTINELS),
  'cluster-without-replicas': {
    ...compose(CLUSTER.replaceAll(/REDIS_CLUSTER_REPLICAS=\d/g, 'REDIS_CLUSTER_REPLICAS=0')),
    isHopeless: true,
  },
  'primaries-share-a-machine': compose(
    CLUSTER,
    `machines:\n  m1: [${CLUSTER_NODES.slice(0, 2).join(', ')}]\n${oneByOne(CLUSTER_NODES.slice(2))}`,
  ),
  'primaries-in-one-zone': compose(
    CLUSTER,
    `machines:\n${oneByOne(CLUSTER_NODES)}zones:\n  zone-a: [${CLUSTER_NODES.slice(0, 3).join(', ')}]\n  zone-b: [${CLUSTER_NODES.slice(
      3,
      5,
    ).join(', ')}]\n  zone-c: [${CLUSTER_NODES.slice(5).join(', ')}]\n`,
  ),
};

/** Rules that no file can trigger: importers model redis-cli, which needs at least three primaries for a cluster. */
const NO_FILE_SAYS_IT: readonly string[] = ['cluster-without-spare-majority'];
/** Matches the rules that have no dedicated run. They are tested in test/gate/findings. */
const OF_TABLE =
  /^(?:unexplained-|update-overlaps|aof-not-synced|max-lag-too-long|node-timeout-too-long|server-is-not-process-1)/;

const load = (files: readonly DeploymentFile[], place: string | null): Topology => {
  const topology = importDeployment(files, noOtherFiles, [], { variables: { REDIS_PASSWORD: 'example' } });
  return place === null ? topology : applyPlacement(topology, place, 'place.yaml');
};

describe('findings', () => {
  test('the tests have a sample deployment for each faultline check rule that runs its own simulation', () => {
    expect(Object.keys(FIXTURES).sort()).toEqual(
      // Rules that need a data size are tested in sizeFindings.test.ts.
      FINDING_RULES.filter(({ dependsOnSpeeds }) => dependsOnSpeeds !== true)
        .map(({ id }) => id)
        .filter((id) => !NO_FILE_SAYS_IT.includes(id) && !OF_TABLE.test(id))
        .sort(),
    );
  });

  test.each(Object.entries(FIXTURES))(
    'a run demonstrates the finding %s, and verifies its fix if it has one',
    (id, { file, text, place = null, isHopeless }) => {
      const files = [{ file, text }];
      const suspect = suspectsOf(load(files, place)).find((one) => one.id === id);
      if (suspect === undefined) throw new Error(`nothing suspects ${id}`);
      const run = (scenario: typeof suspect.proof.scenario): readonly CaseOutcome[] => [runFaultCase(scenario, 1)];
      const shown = run(suspect.proof.scenario);
      expect(shown.flatMap(({ problems }) => problems)).toEqual([]);
      expect(findingOf(suspect, shown), String(suspect.suspicion.shows(shown[0] as CaseOutcome))).not.toBeNull();
      const { mend, proof } = suspect.suspicion;
      expect(mend === null).toBe(isHopeless === true);
      if (mend === null) return;
      const fixedFiles = mend.kind === 'place' ? files : editFiles(files, mend);
      const again =
        fixedFiles === null ? null : proof(load(fixedFiles, mend.kind === 'place' ? placementText(mend) : place));
      expect(again).not.toBeNull();
      if (again === null) return;
      const outcomes = run(again.scenario);
      expect(outcomes.flatMap(({ problems }) => problems)).toEqual([]);
      expect(verificationOf(suspect, shown, outcomes)).toMatchObject({ verified: true });
    },
  );

  test.for([
    ['192mb', false],
    ['193mb', true],
  ] as const)('a maxmemory of %s is suspected only above three quarters of the limit', ([maxmemory, isSuspected]) => {
    const text = `services:\n  db: { image: 'redis:7.4', mem_limit: 256m, command: redis-server --maxmemory ${maxmemory} }\n`;
    const ids = suspectsOf(load([{ file: 'compose.yaml', text }], null)).map(({ id }) => id);
    expect(ids.includes('memory-limit-kills')).toBe(isSuspected);
  });

  test('a long failover-timeout is not blamed for an outage that min-replicas-to-write causes', () => {
    const text = HELM.replace('quorum: 2', 'quorum: 2\n    downAfterMilliseconds: 5000').replace(
      'save ""',
      'save ""\n    min-replicas-to-write 1',
    );
    const suspect = suspectsOf(load([{ file: 'values.yaml', text }], null)).find(
      ({ id }) => id === 'failover-timeout-too-long',
    );
    if (suspect === undefined) throw new Error('nothing suspects it');
    const outcome = runFaultCase(suspect.proof.scenario, 1);
    expect(outcome.writeOutageMs).toBeGreaterThan(40_000);
    expect(findingOf(suspect, [outcome])).toBeNull();
  });
});
