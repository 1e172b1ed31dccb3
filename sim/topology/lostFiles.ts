/**
 * Which files of a server are lost when its container ends. A simulated server has them all in one directory, wherever
 * they really are.
 *
 * Source: Kubernetes, "Volumes": a container restarts with the files of its image, and an `emptyDir` lasts as its pod.
 */
import { type ProcessSpec, directiveOf } from './topology.ts';

export const NODES_SETTING = 'cluster-config-file';

/** The directives with nodes.conf in the data directory. */
export const withNodesFileInData = (directives: ProcessSpec['directives']): ProcessSpec['directives'] =>
  directives.map((words) =>
    words[0] === NODES_SETTING ? words.map((word) => word.slice(word.lastIndexOf('/') + 1)) : words,
  );

export interface LostFiles {
  readonly hasData: boolean;
  readonly has: (path: string) => boolean;
}

/** Null: all files are kept. `keepsData`: whether the data is on a lasting volume, which a revision may have changed. */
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
  // What a restart does to the configuration is decided by `configFile`.
  const isConfiguration = (path: string): boolean => event === 'restart' && path === 'redis.conf';
  return { hasData, has: (path) => (path === nodesFile ? hasNodes : hasData && !isConfiguration(path)) };
};
