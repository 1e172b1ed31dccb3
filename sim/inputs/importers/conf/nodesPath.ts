/**
 * Moves a `cluster-config-file` with a path into the data directory, the only directory that a simulated server has.
 */
import { said } from '../../../../engine/core/said.ts';
import { NODES_SETTING, withNodesFileInData } from '../../../model/topology/lostFiles.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import { withWarnings } from '../warnings.ts';

/** Matches the default data directories of the official and Bitnami images. */
const DATA_DIRECTORY = /^\/(?:data|bitnami\/(?:redis|valkey)\/data)\//;

/**
 * Whether a container's nodes.conf is outside its data directory, so that it is unknown whether the file survives as
 * long as the data. Always false outside containers, where every directory persists.
 */
const isElsewhere = (process: ProcessSpec): boolean => {
  const [path = ''] = directiveOf(process, NODES_SETTING) ?? [];
  const [directory = ''] = directiveOf(process, 'dir') ?? [];
  if (process.isContainer !== true || process.nodesFileLostAt !== undefined || !path.startsWith('/')) return false;
  return directory.startsWith('/') ? !path.startsWith(`${directory.replace(/\/$/, '')}/`) : !DATA_DIRECTORY.test(path);
};

const moved = (process: ProcessSpec): ProcessSpec => ({
  ...process,
  directives: withNodesFileInData(process.directives),
});

export const withNodesFilesInData = (topology: Topology): Topology =>
  withWarnings(
    { ...topology, processes: topology.processes.map(moved) },
    topology.processes.some(isElsewhere)
      ? [
          omitted(
            'setting',
            said`${topology.name}: cluster-config-file is outside the data directory; in the simulation, it lasts as long as the data`,
          ),
        ]
      : [],
  );
