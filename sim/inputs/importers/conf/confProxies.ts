/**
 * Imports haproxy.cfg files that are passed together with redis.conf files. Each becomes a proxy on its own machine,
 * unless it reaches its servers over the loopback interface.
 *
 * Invariant: if haproxy.cfg has an address that no redis.conf declares, the importer guesses the server and warns. It
 * picks the first server that has the same port and that no other address in haproxy.cfg refers to.
 */
import { type Sentence, said } from '../../../../engine/core/said.ts';
import { readProxyConfig } from '../../../model/proxy/readConfig.ts';
import { isLoopback } from '../../../model/topology/addresses.ts';
import { serversAt } from '../../../model/topology/proxies.ts';
import type { ProcessSpec, Topology } from '../../../model/topology/topology.ts';
import type { DeploymentChoice, DeploymentFile } from '../deployment/deploymentFile.ts';
import { formatLocation } from '../sourceLocation.ts';
import { type ProxyGroup, deployProxies, locatedAt } from '../proxy/deployProxies.ts';
import { type ProxyLine, proxyLines } from '../proxy/proxyFile.ts';
import { Warnings, withWarnings } from '../warnings.ts';
import type { ServerConfig } from '../../../model/proxy/proxyConfig.ts';

/** Adds a proxy to the topology for each haproxy.cfg in `files`. Throws `ScenarioError`. */
export const withConfProxies = (
  topology: Topology,
  files: readonly DeploymentFile[],
  { variables = {} }: DeploymentChoice,
): Topology => {
  if (files.length === 0) return topology;
  const warnings = new Warnings();
  const warn = (warning: Sentence): void => warnings.add(warning);
  const groups = files.map(({ file, text }, index): ProxyGroup => {
    const given = proxyLines(file, text, (name) => (Object.hasOwn(variables, name) ? variables[name] : undefined));
    const hosts = inferredHosts(topology, given, warn);
    const name = files.length === 1 ? 'haproxy' : `haproxy-${index + 1}`;
    const [{ name: only = name, zone = 'zone-a' } = {}, second] = topology.machines;
    const isLocal = second === undefined && serversIn(given).some(({ host }) => isLoopback(host));
    const addressOf = (host: string): string | undefined => {
      const node = [...hosts].find(([place, { kind }]) => kind === 'redis' && place.startsWith(`${host}:`))?.[1];
      return topology.machines.find((machine) => machine.name === node?.machine)?.address;
    };
    return {
      at: { file, line: 1, key: 'file' },
      // A `tcp-check expect` may look for a server's address in a sentinel's reply, so substitute the simulated
      // address.
      lines: given.map((line) => ({
        ...line,
        words: line.words[1] === 'expect' ? line.words.map((word) => addressOf(word) ?? word) : line.words,
      })),
      tag: null,
      probedPorts: [],
      instances: [{ name, machine: { name: isLocal ? only : name, zone }, aliases: [], restart: 'no', origin: file }],
      locate: ({ host, port }) => locatedAt(topology, hosts.get(`${host}:${port}`)),
    };
  });
  const deployed = deployProxies(topology, groups, warn);
  return withWarnings({ ...topology, ...deployed }, warnings.all);
};

const serversIn = (lines: readonly ProxyLine[]): readonly ServerConfig[] =>
  readProxyConfig(lines.map(({ words }) => words)).backends.flatMap(({ isHttp, servers }) => (isHttp ? [] : servers));

/** Infers the server for each `host:port` in haproxy.cfg that no redis.conf declares. */
const inferredHosts = (
  topology: Topology,
  lines: readonly ProxyLine[],
  warn: (warning: Sentence) => void,
): ReadonlyMap<string, ProcessSpec> => {
  const servers = serversIn(lines);
  const listed = new Set(servers.flatMap((server) => serversAt(topology, server)));
  const hosts = new Map<string, ProcessSpec>();
  for (const server of servers) {
    const { host, port, line } = server;
    const at = lines[line];
    if (at === undefined || hosts.has(`${host}:${port}`) || isLoopback(host) || serversAt(topology, server).length > 0)
      continue;
    const meant = topology.processes.find((process) => process.port === port && !listed.has(process));
    if (meant === undefined) continue;
    listed.add(meant);
    hosts.set(`${host}:${port}`, meant);
    warn(
      said`${formatLocation(at, at.file)}: assuming that ${host}:${port} is ${meant.name} (${meant.origin}), which does not specify its address`,
    );
  }
  return hosts;
};
