/** Searches that builds without versions and memory limits had begun go on, with the deployment as those made it. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { asBegun } from '../../../../../scenarios/cli/explore/asBegun.ts';
import { choiceOf } from '../../../../../scenarios/cli/options/deploymentFlags.ts';
import { parseExploreFlags } from '../../../../../scenarios/cli/options/exploreOptions.ts';
import type { Input } from '../../../../../scenarios/cli/options/inputs.ts';
import { NOTHING_OWN } from '../../../../../scenarios/node/runner/ownModules.ts';
import { scenarioFor } from '../../../../../scenarios/index.ts';
import { CAMPAIGN_VERSION, NEW_CAMPAIGN } from '../../../../../sim/explore/campaignState.ts';
import {
  type DeploymentFile,
  importDeployment,
  noOtherFiles,
} from '../../../../../sim/importers/deployment/importDeployment.ts';

const seed = (name: string): string =>
  readFileSync(new URL(`../../../../../scenarios/seeds/${name}`, import.meta.url), 'utf8');

/** What such a build had written. */
const BEGUN: readonly (readonly [string, DeploymentFile, string])[] = [
  ['a Compose file', { file: 'sentinel.compose.yaml', text: seed('sentinel.compose.yaml') }, '44b1a81ce7bc34d9'],
  [
    'one with memory limits',
    {
      file: 'lim.yaml',
      text: seed('sentinel.compose.yaml').replaceAll(
        'image: bitnami/redis:',
        'mem_limit: 300m\n    image: bitnami/redis:',
      ),
    },
    '704a9ac817aca8a7',
  ],
  ['a chart', { file: 'kubernetes.values.yaml', text: seed('kubernetes.values.yaml') }, '7b2e31f37134c583'],
];

let directory = '';
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'faultline-begun-'));
});
afterAll(() => rmSync(directory, { recursive: true }));

const inputFor = (file: DeploymentFile, choice: Parameters<typeof importDeployment>[3]): Input => ({
  scenario: scenarioFor(importDeployment([file], noOtherFiles, [], choice)),
  argument: file.file,
  seed: null,
  planted: [],
  failure: null,
});

test.each(BEGUN)('%s', async (_, file, digest) => {
  const resume = join(directory, `${file.file}.json`);
  const input = inputFor(file, {});
  const state = (of: string): void =>
    writeFileSync(
      resume,
      JSON.stringify({
        explore: CAMPAIGN_VERSION,
        campaigns: [{ scenario: input.scenario.name, digest: of, state: NEW_CAMPAIGN }],
      }),
    );
  const search = { ...parseExploreFlags({ resume, mutate: false }), own: NOTHING_OWN };
  const begun = async (): Promise<Input | undefined> =>
    (await asBegun([input], search, async (choice) => [inputFor(file, choiceOf(choice))]))[0];
  expect(await begun()).toBe(input);
  state(digest);
  const processes = (await begun())?.scenario.topology.processes ?? [];
  expect(processes.length).toBeGreaterThan(0);
  expect(processes.filter((process) => 'version' in process || 'memoryBytesMax' in process)).toEqual([]);
  state('0'.repeat(16));
  expect(await begun()).toBe(input);
});

test('images of the newest Redis, when that was 8.2', async () => {
  const file = {
    file: 'images.yaml',
    text:
      "services:\n  a: { image: 'redis:8' }\n  b: { image: redis, command: redis-server --replicaof a 6379 }\n" +
      "  c: { image: 'redis:7.4', command: redis-server --replicaof a 6379 }\n",
  };
  const resume = join(directory, 'images.json');
  const input = inputFor(file, {});
  writeFileSync(
    resume,
    JSON.stringify({
      explore: CAMPAIGN_VERSION,
      campaigns: [{ scenario: input.scenario.name, digest: 'eb07c62d7cefee12', state: NEW_CAMPAIGN }],
    }),
  );
  const search = { ...parseExploreFlags({ resume, mutate: false }), own: NOTHING_OWN };
  const [begun] = await asBegun([input], search, async (choice) => [inputFor(file, choiceOf(choice))]);
  expect(begun?.scenario.topology.processes.map(({ version }) => version)).toEqual([
    'redis-8.2',
    'redis-8.2',
    'redis-7.4',
  ]);
});

test('a Deployment, when its pods were not evicted', async () => {
  const file = {
    file: 'dep.yaml',
    text: `apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  replicas: 1
  selector: { matchLabels: { app: store } }
  template:
    metadata:
      labels: { app: store }
    spec:
      containers:
        - { name: redis, image: 'redis:7.2' }
`,
  };
  const resume = join(directory, 'dep.json');
  const input = inputFor(file, {});
  const campaigns = [{ scenario: input.scenario.name, digest: 'e1a877091cc96e98', state: NEW_CAMPAIGN }];
  writeFileSync(resume, JSON.stringify({ explore: CAMPAIGN_VERSION, campaigns }));
  const search = { ...parseExploreFlags({ resume, mutate: false }), own: NOTHING_OWN };
  const [begun] = await asBegun([input], search, async (choice) => [inputFor(file, choiceOf(choice))]);
  expect([input, begun].map((one) => one?.scenario.topology.machines[0]?.pod?.inDeployment)).toEqual([true, undefined]);
});
