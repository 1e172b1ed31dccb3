/**
 * Earlier releases left HAProxy out, and had simpler scripts for the chart redis-ha. A search that one of them began
 * resumes with that deployment.
 */
import { said } from '../../../engine/core/said.ts';
import { phrasesOf } from '../../../sim/importers/warnings.ts';
import type { ProcessSpec, Topology } from '../../../sim/topology/topology.ts';
import { scenarioFor } from '../../check/importedScenario.ts';
import type { Input } from '../options/inputs.ts';

const NO_SIDECAR = said`redis-ha checks every minute that each Redis server and the sentinels report the same primary, and restarts the server if not: this is not modelled`;

/** The input itself, and as those releases imported it, if that differs. */
export const withoutProxies = (input: Input): readonly Input[] => {
  const { scenario } = input;
  const { proxies, processes } = scenario.topology;
  if (proxies === undefined && !processes.some(hasInit)) return [input];
  const topology = withoutScripts(withoutProxyMachines(scenario.topology));
  const workload = proxies === undefined ? scenario.workload : scenarioFor(topology).workload;
  return [input, { ...input, scenario: { ...scenario, topology, workload } }];
};

const hasInit = ({ entrypoint }: ProcessSpec): boolean => entrypoint?.ask?.forcesFailover === true;

const withoutProxyMachines = ({ proxies = [], ...topology }: Topology): Topology => {
  const isAdded = (name: string): boolean =>
    proxies.some(({ machine }) => machine === name) && topology.processes.every(({ machine }) => machine !== name);
  return { ...topology, machines: topology.machines.filter(({ name }) => !isAdded(name)) };
};

const withoutScripts = (topology: Topology): Topology => {
  const { processes, machines, notes = [], phrases } = topology;
  if (!processes.some(hasInit)) return topology;
  return {
    ...topology,
    processes: processes.map((process) =>
      asEarlier(
        process,
        machines.findIndex(({ name }) => name === process.machine),
      ),
    ),
    notes: [...notes, String(NO_SIDECAR)],
    phrases: { ...phrases, ...phrasesOf([NO_SIDECAR]) },
  };
};

/** It asked only the other pods, and only the data node had a hook. Fields keep their order, which the digest includes. */
const asEarlier = ({ sidecar: _sidecar, ...process }: ProcessSpec, pod: number): ProcessSpec => {
  const { entrypoint, preStop, kind } = process;
  if (entrypoint === undefined || entrypoint.ask === null) return process;
  const { forcesFailover: _forces, ...ask } = entrypoint.ask;
  const sentinels = ask.sentinels.filter((_, index) => index !== pod);
  const { awaitsDemotion: _awaits, ...handOver } = preStop?.handOver ?? {};
  const earlier = {
    ...process,
    entrypoint: sentinels.length === 0 ? undefined : { ...entrypoint, ask: { ...ask, sentinels } },
    preStop: kind === 'sentinel' ? undefined : preStop?.handOver === undefined ? preStop : { handOver },
  };
  return Object.fromEntries(
    Object.entries(earlier).filter(([, value]) => value !== undefined),
  ) as unknown as ProcessSpec;
};
