/**
 * Finds the settings of a deployment that a run has not used. For example, a volume has no effect until a container is
 * replaced. A deployment that differs only in unused settings would have the same run, event for event.
 */
import { without } from '../model/topology/editProcess.ts';
import type { ProcessSpec, Topology } from '../model/topology/topology.ts';
import type { World } from './world.ts';

/**
 * A group of settings that had no effect on a run. `volumes` means that no container was replaced, so the volume
 * settings were unused. `exits` means that no server stopped at all, so restart policies and signal handling were
 * unused too.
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
