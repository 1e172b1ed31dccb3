/**
 * How a Compose service looks names up: `extra_hosts`, `dns_opt`, `dns_search` and internal networks.
 *
 * Source: compose-spec, "Services" and "Networks". What Docker does with them is in `sim/model/topology/dns.ts`.
 */
import { type DockerDns, HOSTS_MAX } from '../../../model/topology/dns.ts';
import type { YamlMap, YamlValue } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';

/**
 * Reads a service's DNS settings. Returns null for a container on the host's network, which does not use Docker's DNS.
 */
export const readDockerDns = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): DockerDns | null => {
  if (reader.optionalText(map, 'network_mode', path)?.text === 'host') return null;
  const texts = (key: string): readonly string[] => {
    const value = map.entries.get(key)?.value;
    return value?.kind === 'scalar' && value.value !== null
      ? [reader.text(value, value.line, `${path}.${key}`)]
      : reader.names(map, key, path).map(({ text }) => text);
  };
  const hosts = texts('extra_hosts')
    .map((entry) => entry.split(/[:=]/, 1).join('').trim())
    .slice(0, HOSTS_MAX);
  const networks = texts('networks');
  const isInternal =
    !map.entries.has('network_mode') &&
    (networks.length === 0 ? ['default'] : networks).every((name) => {
      const value = valueAt(tree, 'networks', name, 'internal');
      return value?.kind === 'scalar' && String(value.value) === 'true';
    });
  // Names without a dot stay in Docker's DNS only with `ndots` above 0 and `dns_search: .`. A search domain would turn
  // them into dotted names, which are forwarded.
  const keepsShortNames =
    texts('dns_opt').some((option) => /^ndots:0*[1-9]/.test(option)) && texts('dns_search').join() === '.';
  return {
    ...(hosts.length === 0 ? {} : { hosts }),
    ...(isInternal ? { forwards: 'none' } : keepsShortNames ? { forwards: 'dotted' } : {}),
  };
};

const valueAt = (tree: YamlMap, ...path: readonly string[]): YamlValue | undefined =>
  path.reduce<YamlValue | undefined>(
    (value, key) => (value?.kind === 'map' ? value.entries.get(key)?.value : undefined),
    tree,
  );
