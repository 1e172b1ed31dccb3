/**
 * The settings of a deployment that a run has not used. A deployment that differs only in these has the same run, event
 * for event: a volume changes nothing until a container is replaced.
 */
import { without } from '../topology/editProcess.ts';
import type { ProcessSpec, Topology } from '../topology/topology.ts';
import type { World } from './world.ts';

/** `volumes`: no server was replaced. `exits`: none was even stopped, so restart policies and signals are unused too. */
export type UnusedSettings = 'volumes' | 'exits';

export const UNUSED_SETTINGS: readonly UnusedSettings[] = ['volumes', 'exits'];

/** Undefined if all may have been used. */
export const unusedIn = ({ servers }: World): UnusedSettings | undefined => {
  if (servers.some(({ replacements, isStopping }) => replacements > 0 || isStopping)) return undefined;
  return servers.every(({ lastEnd, state }) => lastEnd === null && state === 'running') ? 'exits' : 'volumes';
};

/** What is left of the topology without these settings, and without its texts for people. It only serves as a key. */
export const usedPartOf = (
  { warnings: _warnings, notes: _notes, phrases: _phrases, ...topology }: Topology,
  unused: UnusedSettings,
): object => {
  const used = ({ origin: _origin, persistentData, dataDirectory, ...process }: ProcessSpec): object =>
    unused === 'exits'
      ? { ...without(process, 'wrapper'), restart: null }
      : { ...process, isLostAtRestart: !persistentData && dataDirectory?.isLostAtRestart === true };
  return { ...topology, processes: topology.processes.map(used), proxies: topology.proxies?.map(used) };
};
