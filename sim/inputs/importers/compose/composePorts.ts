/**
 * `ports` of a Compose service: what is published on the host, as `address:port/protocol`.
 *
 * Source: compose-spec, "ports", short and long form.
 */
import { said } from '../../../../engine/core/said.ts';
import type { LocatedText, SourceLocation } from '../sourceLocation.ts';
import { type YamlMap, type YamlValue, textAt } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';

/** A published host port, and the container port to which it is forwarded. */
export interface HostPort extends LocatedText {
  readonly port: number;
  readonly target: number;
}

export const readHostPorts = (reader: ComposeReader, map: YamlMap, path: string): readonly HostPort[] =>
  mappingsOf(reader, map, path).flatMap(({ address, host, container, protocol, line, key }) =>
    portsOf(host, container).map((port, index): HostPort => ({
      port,
      target: Number.parseInt(container, 10) + index,
      line,
      key,
      text: `${address ?? '0.0.0.0'}:${port}/${protocol ?? 'tcp'}`,
    })),
  );

/** Returns the container ports published on a non-loopback address, including those whose host port Docker chooses. */
export const readOpenPorts = (reader: ComposeReader, map: YamlMap, path: string): readonly number[] =>
  mappingsOf(reader, map, path)
    .filter(({ address = '' }) => !/^(?:127\.|\[?::1\b|localhost)/.test(address))
    .flatMap(({ container }) => portsOf(container, container));

const mappingsOf = (reader: ComposeReader, map: YamlMap, path: string): readonly (PortMapping & SourceLocation)[] => {
  const entry = map.entries.get('ports');
  const key = `${path}.ports`;
  return (entry === undefined ? [] : reader.list(entry, key)).map((item) => ({
    ...(item.kind === 'map' ? longPort(reader, item, key) : shortPort(reader, item, key)),
    line: item.line,
    key,
  }));
};

/** Ports of the host and of the container; each may be a range: `7001-7006`. */
interface PortMapping {
  readonly address: string | undefined;
  readonly host: string | undefined;
  readonly container: string;
  readonly protocol: string | undefined;
}

const shortPort = (reader: ComposeReader, item: YamlValue, key: string): PortMapping => {
  // The host's side does not decide what runs, so its variables may be unset. Docker then chooses a port.
  const text = reader.text(item, item.line, key, !/:\d[\d-]*(?:\/\w+)?$/.test(textAt(item)));
  const match = /^(?:(?:([^:]*|\[[^\]]*\]):)?(\d+(?:-\d+)?)?:)?(\d+(?:-\d+)?)(?:\/(tcp|udp))?$/.exec(text);
  if (match === null) throw reader.error(item.line, key, said`'${text}' is not a valid port mapping`);
  const [, address, host, container = '', protocol] = match;
  return { address: address || undefined, host, container, protocol };
};

const longPort = (reader: ComposeReader, item: YamlMap, key: string): PortMapping => {
  const textOf = (name: string): string | undefined => reader.optionalText(item, name, key)?.text;
  const ofHost = (name: string): string | undefined => {
    const entry = item.entries.get(name);
    return (entry && reader.text(entry.value, entry.line, `${key}.${name}`, false)) || undefined;
  };
  return {
    address: ofHost('host_ip'),
    host: ofHost('published'),
    container: textOf('target') ?? '',
    protocol: textOf('protocol'),
  };
};

/**
 * Expands a host port range. Returns no ports if its size differs from the container's range, since Docker then picks a
 * port.
 */
const portsOf = (host: string | undefined, container: string): readonly number[] => {
  const [first = 0, last = first] = (host ?? '').split('-').map(Number);
  const [from = 0, to = from] = container.split('-').map(Number);
  return host === undefined || host === '' || last - first !== to - from || last - first > RANGE_MAX
    ? []
    : Array.from({ length: last - first + 1 }, (_, index) => first + index);
};

const RANGE_MAX = 1000;
