/**
 * The settings of a deployment that a run has not used. A deployment that differs only in these has the same run, event
 * for event: a volume changes nothing until a container is replaced.
 */
import { without } from '../topology/editProcess.ts';
import type { ProcessSpec, Topology } from '../topology/topology.ts';
import type { World } from './world.ts';

/**
 * The settings that had no effect on a run. `volumes` applies if no container was replaced. `exits` applies if no
 * server even stopped, and adds restart policies and signal handling.
 */
export type UnusedSettings = 'volumes' | 'exits';

export const UNUSED_SETTINGS: readonly UnusedSettings[] = ['volumes', 'exits'];

/** Returns the group of settings that the run did not use, or undefined if it may have used them all. */
export const unusedIn = ({ servers }: World): UnusedSettings | undefined => {
  if (servers.some(({ replacements, isStopping }) => replacements > 0 || isStopping)) return undefined;
  return servers.every(({ lastEnd, state }) => lastEnd === null && state === 'running') ? 'exits' : 'volumes';
};

/** Returns the topology without the unused settings and human-readable texts, for use only as a cache key. */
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
