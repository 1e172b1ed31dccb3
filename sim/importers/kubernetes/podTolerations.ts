/**
 * How long a pod stays on a node that the control plane has lost.
 *
 * Source: Kubernetes, "Taints and Tolerations": a toleration without seconds holds for ever, and the default of 300 s is
 * added only to pods that have none for the taint.
 */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';
import type { Pod } from '../../topology/platform.ts';
import { TOLERATES_MS_MAX } from '../../topology/platformFields.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type YamlMap, itemsAt, textAt } from '../yamlTree.ts';

const TAINT = 'node.kubernetes.io/unreachable';

/** No field if the pod has the default. */
export const toleranceOf = (reader: ComposeReader, pod: YamlMap): Pick<Pod, 'toleratesMs'> => {
  const toleration = itemsAt(pod, 'tolerations').find(
    (item) =>
      ['', 'NoExecute'].includes(textAt(item, 'effect')) &&
      (textAt(item, 'key') === TAINT || (textAt(item, 'key') === '' && textAt(item, 'operator') === 'Exists')),
  );
  if (toleration === undefined) return {};
  const text = textAt(toleration, 'tolerationSeconds');
  const at = { line: toleration.line, key: 'tolerations.tolerationSeconds', text };
  const seconds = text === '' ? Infinity : reader.integer(at, 0, Number.MAX_SAFE_INTEGER);
  return { toleratesMs: Math.min(TOLERATES_MS_MAX, seconds * MS_PER_SECOND) };
};
