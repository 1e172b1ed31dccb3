/**
 * Searches of the files in `begun` resume with the deployment that they began with. The digests are those that commits
 * 212005d8 and fa176cb wrote for `explore FILE --no-mutate --resume STATE`.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { asBegun, withoutDockerDns } from '../../../../../scenarios/cli/explore/asBegun.ts';
import { isOfSearch, setupOf } from '../../../../../scenarios/cli/explore/exploreRun.ts';
import type { DeploymentFlags } from '../../../../../scenarios/cli/options/deploymentFlags.ts';
import { parseExploreFlags } from '../../../../../scenarios/cli/options/exploreOptions.ts';
import { type Input, loadInput, loadInputs } from '../../../../../scenarios/cli/options/inputs.ts';
import { scenarios } from '../../../../../scenarios/index.ts';
import { NOTHING_OWN } from '../../../../../scenarios/node/runner/ownModules.ts';
import { CAMPAIGN_VERSION, NEW_CAMPAIGN, setupDigest } from '../../../../../sim/explore/campaignState.ts';
import type { Topology } from '../../../../../sim/topology/topology.ts';

const directory = mkdtempSync(join(tmpdir(), 'faultline-earlier-'));
afterAll(() => rmSync(directory, { recursive: true }));

const resume = join(directory, 'state.json');
const search = { ...parseExploreFlags({ resume, mutate: false }), own: NOTHING_OWN };
const begun = (name: string): string => fileURLToPath(new URL(`begun/${name}`, import.meta.url));

const written = (name: string, text: string): string => {
  writeFileSync(join(directory, name), text);
  return join(directory, name);
};

/** The digest that a new search of the file has. */
const digestOf = async (path: string): Promise<string> => {
  const [{ scenario }] = (await loadInputs([path])) as [Input];
  return setupDigest(setupOf(scenario, search), []);
};

/** The topology with which the search resumes; null: it is refused. */
const resumed = async (path: string, digest: string, as?: string): Promise<Topology | null> => {
  const load = (flags: DeploymentFlags): Promise<readonly Input[]> => loadInputs([path], NOTHING_OWN, flags);
  const inputs = await load(as === undefined ? {} : { as });
  const campaigns = [{ scenario: inputs[0]?.scenario.name, digest, state: NEW_CAMPAIGN }];
  writeFileSync(resume, JSON.stringify({ explore: CAMPAIGN_VERSION, campaigns }));
  const [{ scenario }] = (await asBegun(inputs, search, load, as)) as [Input];
  return isOfSearch(digest, setupOf(scenario, search), search) ? scenario.topology : null;
};

test.each([
  ['failover.yaml', '81f7d3c64d35e5fa', '286ae390e2eec4c5'],
  ['failoverOwn.yaml', '9da74135e80aad7b', '1e26da964ce0bf02'],
  ['replication.yaml', 'b53be62d3d38a367', '27d650528a5d6534'],
  ['embedded.yaml', '0fc3f368bcb9bf4c', '37be5703f51388a9'],
  ['sentinel.yaml', '69b695f156c6ed4d', '094afca6a5837305'],
  ['cluster.yaml', '753124ae149b65ac', '31d4715c7794740d'],
  ['clusterOwn.yaml', 'cb12b6dc4838b4a9', '79a318e010227cd2'],
  ['single.yaml', '06e10aeb2aa9791d', '2317a91c55e9d14e'],
  ['own.json', '0bc43bd9559fc46e', '5ea678e48d05e902'],
])('%s, before operators were modelled', async (name, ...digests) => {
  for (const digest of digests) {
    const topology = await resumed(begun(name), digest);
    expect(topology?.omissions?.map((omission) => omission.name)).toEqual(['operator']);
    expect(topology?.operator).toBeUndefined();
    expect(topology?.processes.filter(({ preStop, probes }) => preStop ?? probes?.readiness)).toEqual([]);
  }
});

test.each(['4c94f59618df3bbf', '237cef76265e7184'])('a resource with --as: %s', async (digest) => {
  const topology = await resumed(begun('failover.yaml'), digest, 'redis-7.2');
  expect(new Set(topology?.processes.map(({ version }) => version))).toEqual(new Set(['redis-7.2']));
  expect(await resumed(begun('failover.yaml'), digest, 'redis-7.4')).toBeNull();
});

test('a new search keeps its operator, and a changed resource is refused', async () => {
  const path = begun('failover.yaml');
  expect((await resumed(path, await digestOf(path)))?.operator?.resource).toBe('RedisFailover');
  const changed = written('failover.yaml', readFileSync(path, 'utf8').replace('replicas: 2', 'replicas: 3'));
  expect(await resumed(changed, '81f7d3c64d35e5fa')).toBeNull();
});

test.each([
  ['docker.yaml', 'b6b2cee73efdbb8f', 'c8e6f03ce2453b1f'],
  ['onFailure.yaml', '6a4c9a5972c8e003', '486433d3346e7875'],
])("%s, before Docker's DNS was modelled", async (name, ...digests) => {
  for (const digest of digests)
    expect((await resumed(begun(name), digest))?.processes.some((process) => 'dockerDns' in process)).toBe(false);
});

test('a Deployment, before its update strategy was read', async () => {
  const updateOf = async (digest: string): Promise<unknown> =>
    (await resumed(begun('deployment.yaml'), digest))?.machines.map(({ pod }) => pod?.update);
  expect(await updateOf('8bd5603c4c2921ec')).toEqual([{ strategy: 'rolling', surgeMax: 1 }]);
  expect(await updateOf('4ee86c581eef5502')).toEqual([undefined]);
});

test("a change of Docker's DNS makes a different search", async () => {
  const compose = (more: string): string => written('dns.yaml', `services:\n  a: { image: 'redis:7.4'${more} }\n`);
  const digest = await digestOf(compose(''));
  expect((await resumed(compose(''), digest))?.processes[0]?.dockerDns).toEqual({});
  expect(await resumed(compose(", extra_hosts: ['b:10.0.0.9']"), digest)).toBeNull();
  const scenario = (more: object): string =>
    written('dns.json', JSON.stringify({ name: 'dns', topology: { processes: [{ name: 'a', ...more }] } }));
  const plain = await digestOf(scenario({}));
  expect(await resumed(scenario({}), plain)).not.toBeNull();
  expect(await resumed(scenario({ dockerDns: {} }), plain)).toBeNull();
});

test("every built-in scenario has a form without Docker's DNS", () => {
  const earliest = scenarios.map(({ name }) => withoutDockerDns(loadInput(name)).at(-1)?.scenario);
  expect(earliest.filter((one) => JSON.stringify(one).includes('dockerDns')).map((one) => one?.name)).toEqual([]);
});
