/** A simulated server has only its data directory, so a `cluster-config-file` with a path is moved there. */
import { said } from '../../../engine/core/said.ts';
import { type ProcessSpec, type Topology, directiveOf } from '../../topology/topology.ts';
import { omitted } from '../omitted.ts';
import { withWarnings } from '../warnings.ts';

const SETTING = 'cluster-config-file';
/** Those of the images. */
const DATA_DIRECTORY = /^\/(?:data|bitnami\/(?:redis|valkey)\/data)\//;

/** Outside a container every directory lasts. In one, a file elsewhere may not outlive what the data outlive. */
const isElsewhere = (process: ProcessSpec): boolean => {
  const [path = ''] = directiveOf(process, SETTING) ?? [];
  const [directory = ''] = directiveOf(process, 'dir') ?? [];
  if (process.isContainer !== true || !path.startsWith('/')) return false;
  return directory.startsWith('/') ? !path.startsWith(`${directory.replace(/\/$/, '')}/`) : !DATA_DIRECTORY.test(path);
};

const moved = (process: ProcessSpec): ProcessSpec => ({
  ...process,
  directives: process.directives.map((words) =>
    words[0] === SETTING ? words.map((word) => word.slice(word.lastIndexOf('/') + 1)) : words,
  ),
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
