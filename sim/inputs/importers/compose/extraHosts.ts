/**
 * `extra_hosts` of a Compose service: entries of its /etc/hosts. They resolve without DNS, and only in that container,
 * so the importer replaces each name with its address wherever the container connects to it.
 *
 * Source: compose-spec, "extra_hosts".
 */
import { said } from '../../../../engine/core/said.ts';
import { isAddress } from '../../../model/topology/addresses.ts';
import type { Directives } from '../images/containers.ts';
import type { LocatedText } from '../sourceLocation.ts';
import type { YamlMap } from '../yamlTree.ts';
import type { ClusterTool, ComposeNode } from './composeNode.ts';
import type { ComposeReader } from './composeReader.ts';

/** Reads `extra_hosts` as addresses by name. Entries without an IPv4 address, such as `host-gateway`, are ignored. */
export const readExtraHosts = (reader: ComposeReader, map: YamlMap, path: string): ReadonlyMap<string, string> => {
  const entry = map.entries.get('extra_hosts');
  if (entry === undefined) return new Map();
  const key = `${path}.extra_hosts`;
  const pairs =
    entry.value.kind === 'map'
      ? [...entry.value.entries].flatMap(([name, { line, value }]) =>
          (value.kind === 'list' ? value.items : [value]).map((item) => [name, reader.text(item, line, key, false)]),
        )
      : reader.list(entry, key).map((item) => {
          const text = reader.text(item, item.line, key, false);
          const pair = /^([^:=]*)[:=](.*)$/s.exec(text)?.slice(1);
          if (pair === undefined) throw reader.error(item.line, key, said`'${text}' is not in NAME=ADDRESS form`);
          return pair;
        });
  // Reverse the entries before building the map, so that the first address for a name wins.
  return new Map(
    pairs
      .map(([name = '', address = '']) => [name.trim().toLowerCase(), address.trim()] as const)
      .filter(([, address]) => isAddress(address))
      .reverse(),
  );
};

/** Returns the index of a directive's host argument, or -1 if it has none. */
const hostIndex = ([name = '', option = '']: readonly string[]): number => {
  if (name !== 'sentinel') return /^(?:replicaof|replica-announce-ip)$/.test(name) ? 1 : -1;
  return /^(?:monitor|known-\w+)$/i.test(option) ? 3 : /^announce-ip$/i.test(option) ? 2 : -1;
};

/** The node with addresses instead of the names in its `extra_hosts`. */
export const withExtraHosts = (node: ComposeNode | ClusterTool): ComposeNode | ClusterTool => {
  const { extraHosts = new Map<string, string>() } = node.service;
  if (extraHosts.size === 0) return node;
  const resolved = (name: string): string => extraHosts.get(name.toLowerCase()) ?? name;
  const inText = (placed: LocatedText): LocatedText => ({
    ...placed,
    text: placed.text.replace(/[^\s,:]+/g, resolved),
  });
  const inLines = (lines: Directives): Directives =>
    lines.map((words) => words.map((word, index) => (index === hostIndex(words) ? resolved(word) : word)));
  switch (node.kind) {
    case 'tool':
      return { ...node, order: { ...node.order, nodes: inText(node.order.nodes) } };
    case 'redis': {
      const { primaryHost, sentinel, directives } = node.redis;
      return {
        ...node,
        redis: {
          ...node.redis,
          primaryHost: primaryHost && inText(primaryHost),
          sentinel: sentinel && { ...sentinel, host: inText(sentinel.host) },
          directives: inLines(directives),
        },
      };
    }
    case 'sentinel':
      return {
        ...node,
        sentinel: {
          ...node.sentinel,
          watches: node.sentinel.watches.map((watch) => ({ ...watch, host: watch.host && inText(watch.host) })),
          configure: (host, port) => inLines(node.sentinel.configure(host, port)),
        },
      };
    case 'cluster': {
      const { creates, entrypoint } = node.cluster;
      const nodes = entrypoint?.nodes;
      return {
        ...node,
        cluster: {
          ...node.cluster,
          creates: creates && { ...creates, nodes: inText(creates.nodes) },
          entrypoint:
            entrypoint === null || nodes === undefined
              ? entrypoint
              : { ...entrypoint, nodes: { ...nodes, names: nodes.names.filter((name) => resolved(name) === name) } },
        },
      };
    }
  }
};
