/**
 * The names and addresses of all deployments that this process has simulated. A client may still use them after its
 * run.
 */
import type { World } from '../../../sim/run/world.ts';
import { isLoopback } from '../../../sim/model/topology/addresses.ts';
import { endpointsOf } from '../session/endpoints.ts';
import { ScenarioError } from '../../../engine/core/errors.ts';

const portsByHost = new Map<string, Set<number>>();

export const addSimulatedAddress = (host: string, port: number): void => {
  const name = host.toLowerCase();
  if (!isLoopback(name) && name !== 'localhost') portsByHost.set(name, (portsByHost.get(name) ?? new Set()).add(port));
};

/** Registers a deployment's addresses. Call it again after the run, since machines can get new addresses. */
export const addDeployment = (world: World): void => {
  const { topology } = world.scenario;
  for (const { kind, name, port } of endpointsOf(topology)) {
    const aliases = topology.processes.find((spec) => spec.name === name)?.aliases ?? [];
    const hosts = kind === 'nowhere' ? [] : [name, ...aliases, world.process(name)?.machine.address ?? name];
    for (const host of hosts) addSimulatedAddress(host, port);
  }
};

/** Returns whether the host and port are simulated. If `port` is omitted, any port matches. */
export const isSimulatedAddress = (host: string, port?: number): boolean => {
  const ports = portsByHost.get(host.toLowerCase());
  return ports !== undefined && (port === undefined || ports.has(port));
};

export const onlySimulated = (call: string, address: string): Error =>
  new ScenarioError(`${call}: ${address} is a simulated address; use it only inside the body of simulate()`);
