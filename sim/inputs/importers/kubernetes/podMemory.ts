/**
 * The memory that a container of a pod may take: `resources.limits.memory`. Source: Kubernetes, "Resource Management
 * for Pods and Containers".
 */
import type { ComposeReader } from '../compose/composeReader.ts';
import { checkMemory, quantityBytes } from '../../../model/topology/memorySizes.ts';
import type { ProcessSpec } from '../../../model/topology/topology.ts';
import { type YamlValue, entryAt, textAt } from '../yamlTree.ts';

/** Reads a container's memory limit. `path` is the path of its `resources` in `tree`. */
export const memoryMaxOf = (
  reader: ComposeReader,
  tree: YamlValue,
  path: readonly string[] = ['resources'],
): Pick<ProcessSpec, 'memoryBytesMax'> => {
  const at = [...path, 'limits', 'memory'];
  const text = textAt(tree, ...at);
  if (text === '' || text === '0') return {};
  return {
    memoryBytesMax: checkMemory(text, quantityBytes(text), (message) =>
      reader.error(entryAt(tree, ...at)?.line ?? 0, at.join('.'), message),
    ),
  };
};
