/**
 * Reads how long a pod stays bound to a node that is unreachable from the control plane.
 *
 * Source: Kubernetes, "Taints and Tolerations": a toleration without `tolerationSeconds` never expires. The default of
 * 300 s applies only to pods that have no toleration for the unreachable taint.
 */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';
import type { Pod } from '../../../model/topology/platform.ts';
import { TOLERATES_MS_MAX } from '../../../model/topology/platformFields.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import { type YamlMap, itemsAt, textAt } from '../yamlTree.ts';

const TAINT = 'node.kubernetes.io/unreachable';

/** Reads the pod's toleration of an unreachable node as `toleratesMs`. The field is omitted if the default applies. */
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
