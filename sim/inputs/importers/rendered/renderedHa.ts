/**
 * Reads the hooks, the sidecar and the HAProxy of redis-ha back from the output of `helm template`.
 *
 * Source: DandyDeveloper/charts, redis-ha 4.39: its templates, read for their behaviour.
 */
import { type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { tagOf } from '../proxy/deployProxies.ts';
import type { ConfigObjectValue, KubernetesObjects } from '../kubernetes/kubernetesObjects.ts';
import type { RenderedValues } from './renderedValues.ts';

const CHART_HOOK = 'trigger-failover-if-';

/** Reconstructs the hook and sidecar values from the StatefulSet's containers and the sidecar's `script`. */
export const putHaHooks = (
  values: RenderedValues,
  [server, sentinel]: readonly YamlValue[],
  script: ConfigObjectValue | undefined,
): void => {
  const isOfChart = itemsAt(server, 'lifecycle', 'preStop', 'exec', 'command').some(
    (word) => word.kind === 'scalar' && String(word.value).includes(CHART_HOOK),
  );
  if (!isOfChart) values.putValue('redis.lifecycle', entryAt(server, 'lifecycle')?.value);
  values.putValue('sentinel.lifecycle', entryAt(sentinel, 'lifecycle')?.value);
  const loop = script?.text.slice(script.text.lastIndexOf('while true')) ?? '';
  const [interval, retryInterval] = [...loop.matchAll(/^\s*sleep (\d+)\s*$/gm)].map(([, seconds]) => Number(seconds));
  if (interval !== undefined) values.put('splitBrainDetection.interval', interval, script?.line);
  if (retryInterval !== undefined) values.put('splitBrainDetection.retryInterval', retryInterval, script?.line);
};

/** Reconstructs the HAProxy values. The rendered haproxy.cfg is used unchanged, as `haproxy.customConfig`. */
export const putHaProxy = (
  { manifests }: KubernetesObjects,
  values: RenderedValues,
  name: string,
  config: ConfigObjectValue | undefined,
): void => {
  const named = (kind: string, ending: string): YamlValue | undefined =>
    manifests.find((manifest) => manifest.kind === kind && manifest.name === `${name}-${ending}`)?.tree;
  const deployment = named('Deployment', 'haproxy');
  if (deployment === undefined) return;
  const pod = entryAt(deployment, 'spec', 'template', 'spec')?.value;
  const [container] = itemsAt(pod, 'containers');
  const budget = named('PodDisruptionBudget', 'haproxy-pdb');
  const apart = itemsAt(pod, 'affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution');
  values.put('haproxy.enabled', true, deployment.line);
  values.put('haproxy.image.tag', tagOf(textAt(container, 'image')), deployment.line);
  values.put('haproxy.hardAntiAffinity', apart.length > 0, deployment.line);
  values.putValue('haproxy.replicas', entryAt(deployment, 'spec', 'replicas')?.value);
  values.putValue('haproxy.deploymentStrategy', entryAt(deployment, 'spec', 'strategy')?.value);
  values.putValue('haproxy.lifecycle', entryAt(container, 'lifecycle')?.value);
  for (const key of ['maxUnavailable', 'minAvailable'])
    values.putValue(`haproxy.podDisruptionBudget.${key}`, entryAt(budget, 'spec', key)?.value);
  if (config !== undefined) values.put('haproxy.customConfig', config.text, config.line);
};
