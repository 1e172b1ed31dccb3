/**
 * A search resumes with the deployment as it was imported at its start. Earlier builds had neither Redis 6.2 nor Valkey
 * 8.1, and only the settings of Redis 7.0. Before that, Redis 8.2 was their newest version; and before that they ran everything as Redis 7.0, without memory
 * limits or the health checks of a swarm.
 */
import { existsSync } from 'node:fs';
import { type CampaignFile } from '../../../sim/explore/campaignState.ts';
import { type ProcessSpec, VERSION_DEFAULT } from '../../../sim/topology/topology.ts';
import type { DeploymentFlags } from '../options/deploymentFlags.ts';
import type { Search } from '../options/exploreOptions.ts';
import { isOfSearch, setupOf } from './exploreRun.ts';
import { readTextFile } from '../../node/io/files.ts';
import type { Input } from '../options/inputs.ts';
import { isDeploymentFile } from '../../node/io/files.ts';
import { parseJson } from '../../node/io/parseJson.ts';
import { readCampaignFile } from '../../../sim/explore/campaignFile.ts';
import { withoutWarnings } from '../../../sim/importers/warnings.ts';
import { scenarioFor } from '../../check/importedScenario.ts';
import { withoutOperator } from './withoutOperator.ts';
import { withoutProxies } from './withoutProxies.ts';

const without = ['redis-6.2', 'valkey-8.1'] as const;
const EARLIER: readonly DeploymentFlags[] = [
  { without },
  { without, newest: 'redis-8.2' },
  { without, as: VERSION_DEFAULT },
];

/** `load`: the same inputs with other versions. `as`: the value of `--as`. Rejects with what is wrong with the file of the state. */
export const asBegun = async (
  inputs: readonly Input[],
  search: Search,
  load: (choice: DeploymentFlags) => Promise<readonly Input[]>,
  as?: string,
): Promise<readonly Input[]> => {
  const { resume } = search;
  if (resume === null || !existsSync(resume)) return inputs;
  const saved = readCampaignFile(parseJson(readTextFile(resume), resume), resume);
  const isBegun = (input: Input): boolean => isOf(saved, input, search);
  if (inputs.every(isBegun)) return inputs;
  const earlier = await Promise.all((as === undefined ? EARLIER : [{ without, as }]).map(load));
  return inputs.map(
    (input, place) =>
      [input, ...earlier.map((those) => those[place] ?? input)]
        .flatMap(withoutOperator)
        .flatMap(withoutProxies)
        .flatMap(withoutDockerDns)
        .flatMap(withManualStart)
        .flatMap((one) => [one, withoutEviction(one)])
        .flatMap(withoutUpdates)
        .flatMap(withoutStorage)
        .flatMap((one) => [one, withoutLimits(one)])
        .find(isBegun) ?? input,
  );
};

const isOf = ({ campaigns }: CampaignFile, { scenario }: Input, search: Search): boolean =>
  campaigns.some(
    (saved) => saved.scenario === scenario.name && isOfSearch(saved.digest, setupOf(scenario, search), search),
  );

/**
 * The input itself, and as importers had it that did not warn of data directories, and kept those of pods without a
 * volume.
 */
const withoutStorage = (input: Input): readonly Input[] => {
  const { topology } = input.scenario;
  const silent = withoutWarnings(topology, (text) => text.includes(': the data directory is '));
  if (silent === topology) return [input];
  const kept = {
    ...silent,
    processes: topology.processes.map((process) =>
      process.kind === 'redis' ? { ...process, persistentData: true } : process,
    ),
  };
  return [
    input,
    ...[silent, kept].map((earlier) => ({ ...input, scenario: { ...input.scenario, topology: earlier } })),
  ];
};

/**
 * The input itself, and as importers had it that did not model Docker's DNS. Only importers write notes: in another
 * topology, the user has added `dockerDns`, which makes it a different search.
 */
export const withoutDockerDns = (input: Input): readonly Input[] => {
  const { topology } = input.scenario;
  if (topology.notes === undefined || topology.processes.every(({ dockerDns }) => dockerDns === undefined))
    return [input];
  const processes = topology.processes.map(({ dockerDns: _dockerDns, ...process }) => process);
  return [input, { ...input, scenario: { ...input.scenario, topology: { ...topology, processes } } }];
};

/** The input itself, and with the default plan of releases in which `restart: on-failure` did not survive a reboot. */
const withManualStart = (input: Input): readonly Input[] => {
  const { topology } = input.scenario;
  if (!isDeploymentFile(input.argument) || topology.processes.every(({ restart }) => restart !== 'on-failure'))
    return [input];
  const processes = topology.processes.map((process): ProcessSpec =>
    process.restart === 'on-failure' ? { ...process, restart: 'no' } : process,
  );
  return [input, { ...input, scenario: { ...input.scenario, plan: scenarioFor({ ...topology, processes }).plan } }];
};

/** As importers had it that told neither the pods of a Deployment nor their tolerations. */
const withoutEviction = (input: Input): Input => {
  const { topology } = input.scenario;
  const machines = topology.machines.map((machine) => {
    if (machine.pod === undefined) return machine;
    const { inDeployment: _inDeployment, toleratesMs: _tolerates, ...pod } = machine.pod;
    return { ...machine, pod };
  });
  return { ...input, scenario: { ...input.scenario, topology: { ...topology, machines } } };
};

/** The keys in the place of a warning about how pods are replaced. */
const OF_UPDATES = /(?:strategy[\w.]*|minReadySeconds|partition): /i;

/** The input itself, and as importers had it that did not read update strategies. */
const withoutUpdates = (input: Input): readonly Input[] => {
  const { topology } = input.scenario;
  const silent = withoutWarnings(topology, (text) => OF_UPDATES.test(text));
  if (silent === topology && topology.machines.every(({ pod }) => pod?.update === undefined)) return [input];
  const machines = topology.machines.map((machine) => {
    if (machine.pod === undefined) return machine;
    const { update: _update, ...pod } = machine.pod;
    return { ...machine, pod };
  });
  return [input, { ...input, scenario: { ...input.scenario, topology: { ...silent, machines } } }];
};

const withoutLimits = (input: Input): Input => {
  const { topology } = input.scenario;
  const hasPods = topology.machines.some(({ pod }) => pod !== undefined);
  const processes = topology.processes.map(({ memoryBytesMax: _memory, ...process }): ProcessSpec =>
    hasPods ? process : withoutCare(process),
  );
  return { ...input, scenario: { ...input.scenario, topology: { ...topology, processes } } };
};

const withoutCare = ({ probes: _probes, restartDelays: _delays, ...process }: ProcessSpec): ProcessSpec => process;
