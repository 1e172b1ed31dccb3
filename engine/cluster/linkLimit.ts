/**
 * Enforces `cluster-link-sendbuf-limit`. If a peer does not read, its link's send buffer grows without bound, mainly
 * through PUBLISH. The next tick closes the link, which is then reopened. Its queued messages are lost.
 * Source: clusterNodeCleanupReconnect's freeClusterLinkOnBufferLimitReached in cluster.c of Redis 7.0.
 */
import type { BusLink } from './busLink.ts';
import type { ClusterNode } from './clusterNode.ts';
import type { ClusterState } from './clusterState.ts';

/** Closes every inbound and outbound link whose send buffer exceeds the limit. */
export const closeFullLinks = (state: ClusterState): void => {
  const limit = state.services.settings.number('cluster-link-sendbuf-limit');
  if (limit === 0) return;
  for (const node of state.nodes.values()) {
    if (closeIfOverLimit(state, node, node.link, limit)) node.link = null;
    if (closeIfOverLimit(state, node, node.inboundLink, limit)) node.inboundLink = null;
  }
};

/** Closes the link if its send buffer exceeds the limit. Returns true if it was closed. */
const closeIfOverLimit = (state: ClusterState, node: ClusterNode, link: BusLink | null, limit: number): boolean => {
  if (link === null || link.queuedBytes <= limit) return false;
  state.services.host.log(
    'warning',
    `Freeing cluster link(${link.isInbound ? 'from' : 'to'} node ${node.name}, used memory: ` +
      `${link.queuedBytes}) due to exceeding send buffer memory limit.`,
  );
  link.close();
  state.linksOverLimit++;
  return true;
};
