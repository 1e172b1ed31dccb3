/**
 * Warns about two Kubernetes settings that are not simulated: service mesh sidecars, and TCP probes of a port on which
 * no server listens.
 */
import { type Said, said } from '../../../../engine/core/said.ts';
import { type ProcessSpec, directiveOf, isClusterNode } from '../../../model/topology/topology.ts';
import { omitted } from '../omitted.ts';
import type { SourceLocation } from '../sourceLocation.ts';
import { type YamlValue, entryAt, isUnread, itemsAt, peek, textAt } from '../yamlTree.ts';

const BUS_PORT_OFFSET = 10_000;
const INJECTION =
  /(?:abels|nnotations)\.(?:sidecar\.istio\.io\/inject|istio-injection|linkerd\.io\/inject|consul\.hashicorp\.com\/connect-inject|kuma\.io\/sidecar-injection)$/;
/** Matches the sections of a chart or an operator's resource that describe non-Redis containers. */
const OTHER_CONTAINER_SECTION =
  /^(?:metrics|\w*xporter|haproxy|sidecars|extraContainers|extraDeploy|extraObjects|updateJob)$/;

interface Found extends SourceLocation {
  readonly value: YamlValue;
}

const valuesIn = (value: YamlValue, key = '', line = value.line): readonly Found[] => [
  { value, key, line },
  ...(value.kind === 'list' ? value.items.flatMap((item) => valuesIn(item, key)) : []),
  ...(value.kind === 'map' ? [...value.entries] : [])
    .filter(([name]) => !OTHER_CONTAINER_SECTION.test(name))
    .flatMap(([name, entry]) => valuesIn(entry.value, key === '' ? name : `${key}.${name}`, entry.line)),
];

type Warn = (at: SourceLocation, message: Said) => void;

/**
 * Warns if a label or annotation enables a service mesh's sidecar. Returns whether injection is set at all, on or off.
 */
export const warnOfMesh = (tree: YamlValue, warn: Warn): boolean => {
  const switches = valuesIn(tree).filter(({ key }) => INJECTION.test(key));
  for (const { value, ...at } of switches)
    if (value.kind === 'scalar' && /^(?:true|enabled)$/.test(String(peek(value))))
      warn(at, omitted('proxy', said`adds the proxy of a service mesh to each pod, which is not modelled`));
  return switches.length > 0;
};

const portsOf = (server: ProcessSpec): readonly number[] => [
  server.port,
  ...['port', 'tls-port', 'cluster-port'].map((name) => Number(directiveOf(server, name)?.[0])),
  ...(isClusterNode(server) ? [server.port + BUS_PORT_OFFSET] : []),
];

/**
 * Warns about TCP probes in `tree` whose port none of `servers` listens on. A named port in Helm values or an
 * operator's resource is assumed to be correct.
 */
export const warnOfProbePorts = (tree: YamlValue, servers: readonly ProcessSpec[], warn: Warn): void => {
  const listening = servers.flatMap(portsOf).filter((port) => port > 0);
  for (const { value: owner, key } of valuesIn(tree))
    for (const [name, probe] of owner.kind === 'map' ? owner.entries : []) {
      const port = entryAt(probe.value, 'tcpSocket', 'port');
      // Skip ports that the importer has marked as read, which include those of containers without a Redis server.
      if (port?.value.kind !== 'scalar' || !isUnread(port.value)) continue;
      const given = String(peek(port.value));
      if (!/^\d+$/.test(given) && !key.endsWith('containers')) continue;
      const named = itemsAt(owner, 'ports').find((value) => textAt(value, 'name') === given);
      const number = named === undefined ? given : textAt(named, 'containerPort');
      if (!listening.includes(Number(number)))
        warn(
          { line: port.line, key: `${key}.${name}.tcpSocket.port`.replace(/^\./, '') },
          omitted(
            'setting',
            said`no server listens on port ${number}, so this probe may always fail; in the simulation, it succeeds`,
          ),
        );
    }
};
