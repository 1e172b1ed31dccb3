/** Finds the process at a `host:port` from an instrumentation event. Host names resolve by the current DNS records. */
import type { Bytes } from '../../../engine/index.ts';
import { parseServerName } from '../../world/client/redisClient.ts';
import type { DnsServer } from '../../world/net/dnsServer.ts';
import type { SimProcess } from '../../world/machine/simProcess.ts';
import type { NodeView } from './nodeView.ts';
import type { SentinelView } from './sentinelView.ts';

export class EndpointLookup {
  private readonly names: DnsServer;
  private readonly nodes: readonly NodeView[];
  private readonly sentinels: readonly SentinelView[];

  constructor(names: DnsServer, nodes: readonly NodeView[], sentinels: readonly SentinelView[]) {
    this.names = names;
    this.nodes = nodes;
    this.sentinels = sentinels;
  }

  node(endpoint: Bytes): NodeView | null {
    return this.find(this.nodes, endpoint);
  }

  process(endpoint: Bytes): SimProcess | null {
    return (this.find(this.nodes, endpoint) ?? this.find(this.sentinels, endpoint))?.process ?? null;
  }

  private find<View extends NodeView | SentinelView>(views: readonly View[], endpoint: Bytes): View | null {
    const { host, port } = parseServerName(endpoint);
    const addresses = this.names.find(host)?.addresses ?? [host];
    return views.find((view) => view.port === port && addresses.includes(view.process.machine.address)) ?? null;
  }
}
