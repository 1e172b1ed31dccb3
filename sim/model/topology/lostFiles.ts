/**
 * Determines which files of a server are lost when its container exits. A simulated server keeps all its files in one
 * directory, regardless of their real paths.
 *
 * Source: Kubernetes, "Volumes": a container restarts with the files of its image, and an `emptyDir` lasts as long as
 * its pod.
 */
import { type ProcessSpec, directiveOf } from './topology.ts';

export const NODES_SETTING = 'cluster-config-file';

/** Strips the directory from `cluster-config-file`, so that nodes.conf is in the data directory. */
export const withNodesFileInData = (directives: ProcessSpec['directives']): ProcessSpec['directives'] =>
  directives.map((words) =>
    words[0] === NODES_SETTING ? words.map((word) => word.slice(word.lastIndexOf('/') + 1)) : words,
  );

export interface LostFiles {
  readonly hasData: boolean;
  readonly has: (path: string) => boolean;
}

/**
 * Returns the files lost in a restart or replacement, or null if all are kept. `keepsData` is true if the data is on a
 * persistent volume. It may differ from `spec.persistentData`, because an update can add or remove the volume.
 */
export const lostFiles = (
  spec: ProcessSpec | null,
  event: 'restart' | 'replacement',
  keepsData: boolean,
): LostFiles | null => {
  const hasData = !keepsData && (event === 'replacement' || spec?.dataDirectory?.isLostAtRestart === true);
  const lostAt = spec?.nodesFileLostAt;
  const hasNodes = lostAt === undefined ? hasData : lostAt === 'restart' || lostAt === event;
  if (!hasData && !hasNodes) return null;
  const [nodesFile = 'nodes.conf'] = (spec && directiveOf(spec, NODES_SETTING)) ?? [];
  // Exclude redis.conf on a restart: the process's `configFile` setting decides whether that file survives.
  const isConfiguration = (path: string): boolean => event === 'restart' && path === 'redis.conf';
  return { hasData, has: (path) => (path === nodesFile ? hasNodes : hasData && !isConfiguration(path)) };
};
