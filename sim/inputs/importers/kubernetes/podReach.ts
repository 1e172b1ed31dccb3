/**
 * Checks that the host names which pods use for their primary can be resolved.
 *
 * Source: Kubernetes, "DNS for Services and Pods". A pod has a DNS name only under its headless Service, and a Service
 * resolves to any of its pods.
 */
import { said } from '../../../../engine/core/said.ts';
import type { ComposeNode } from '../compose/composeNode.ts';
import type { ComposeReader } from '../compose/composeReader.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { WorkloadPod } from './workloads.ts';

/**
 * Throws `ScenarioError` if a primary's host name resolves to several pods, or is a bare pod name that DNS cannot
 * resolve.
 */
export const checkPrimaryHostNames = (
  reader: ComposeReader,
  nodes: readonly ComposeNode[],
  pods: readonly WorkloadPod[],
): void => {
  for (const host of nodes.flatMap(hostsOf)) {
    const named = pods.filter(
      ({ ownNames, sharedNames }) => ownNames.includes(host.text) || sharedNames.includes(host.text),
    );
    if (named.length > 1)
      throw reader.errorAt(
        host,
        said`'${host.text}' resolves to any of ${named.length} pods: specify one, such as ${named[0]?.ownNames[0] ?? named[0]?.name ?? ''}`,
      );
    const pod = pods.find(({ name }) => name === host.text);
    if (named.length > 0 || pod === undefined) continue;
    const [own] = pod.ownNames;
    throw reader.errorAt(
      host,
      own === undefined
        ? said`'${host.text}' is a pod without a DNS name: it needs a Service`
        : said`'${host.text}' is a pod, which other pods can only resolve as ${own}`,
    );
  }
};

/** Returns the host of a replica's primary, or the hosts that a sentinel monitors. */
const hostsOf = (node: ComposeNode): readonly LocatedText[] => {
  if (node.kind === 'cluster') return [];
  const hosts = node.kind === 'redis' ? [node.redis.primaryHost] : node.sentinel.watches.map(({ host }) => host);
  return hosts.filter((host) => host !== null);
};
