/** Hashes what is simulated of a deployment, so that a check can tell whether it is the deployment of its baseline. */
import { createHash } from 'node:crypto';
import { proxiesWithoutOrigins } from '../../../sim/model/topology/proxies.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';

/** Returns a hash that does not depend on file names, or on the fields in `ignored` at any depth. */
export const fingerprintOf = (topology: Topology, ignored: readonly string[] = []): string => {
  const {
    warnings: _warnings,
    notes: _notes,
    phrases: _phrases,
    name: _name,
    substitutedImages: _images,
    exposure: _exposure,
    ...simulated
  } = topology;
  const model = {
    ...simulated,
    processes: topology.processes.map(({ origin: _origin, dataDirectory, ...process }) => ({
      ...process,
      isLostAtRestart: dataDirectory?.isLostAtRestart,
    })),
    ...proxiesWithoutOrigins(topology),
    omissions: topology.omissions?.map(({ name }) => name),
  };
  const json = JSON.stringify(model, (key, value: unknown) => (ignored.includes(key) ? undefined : value));
  return createHash('sha256').update(json).digest('hex');
};
