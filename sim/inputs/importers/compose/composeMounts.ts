/**
 * Files in a Compose service's containers that are not from the image: volumes, `configs` and `secrets`.
 *
 * Source: compose-spec, "volumes", "configs" and "secrets" of services, and the top-level elements of these names.
 */
import { said } from '../../../../engine/core/said.ts';
import type { Mount } from '../images/mounts.ts';
import { type LocatedText, padToLine } from '../sourceLocation.ts';
import { type YamlEntry, type YamlMap, type YamlValue, entryAt, itemsAt, textAt } from '../yamlTree.ts';
import { unreadIn, warnOfUnread } from '../unread/unreadKeys.ts';
import type { ComposeReader } from './composeReader.ts';

const MOUNTED_SECRETS = '/run/secrets';

/**
 * Reads a service's mounts. The last mount for a target wins, and the service's own mounts come after those from
 * `extends`.
 */
export const readMounts = (reader: ComposeReader, tree: YamlMap, map: YamlMap, path: string): readonly Mount[] => {
  const mounts = [
    ...readVolumes(reader, map, path).map((mount) =>
      isTmpfs(tree, mount.volume) ? { ...mount, isTemporary: true, isInMemory: true } : mount,
    ),
    ...readTemporary(reader, map, path),
    ...readReferences(reader, tree, map, path, 'configs'),
    ...readReferences(reader, tree, map, path, 'secrets'),
  ];
  return [
    ...new Map(
      mounts.map((mount) => [cleanPath(mount.target), { ...mount, target: cleanPath(mount.target) }]),
    ).values(),
  ];
};

/** Warns about the unread keys of the top-level volumes, configs and secrets that a server's service refers to. */
export const warnOfUnreadDeclarations = (reader: ComposeReader, tree: YamlMap, service: string): void => {
  for (const section of ['volumes', 'configs', 'secrets'])
    for (const item of itemsAt(tree, 'services', service, section)) {
      const name = (textAt(item, 'source') || textAt(item)).replace(/:.*/s, '');
      const declared = entryAt(tree, section, name)?.value;
      if (declared?.kind !== 'map' || (section === 'volumes' && isTmpfs(tree, name))) continue;
      warnOfUnread(unreadIn(declared, 'declaration'), false, ({ line, key }, message) =>
        reader.warn(line, `${section}.${name}.${key}`, message),
      );
    }
};

const isTmpfs = (tree: YamlMap, volume: string | null): boolean =>
  volume !== null && textAt(tree, 'volumes', volume, 'driver_opts', 'type') === 'tmpfs';

const cleanPath = (path: string): string => path.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');

const NONE = {
  volume: null,
  hostPath: null,
  content: null,
  isReadOnly: false,
  isTemporary: false,
  isOfImage: false,
} as const;

const readVolumes = (reader: ComposeReader, map: YamlMap, path: string): readonly Mount[] => {
  const entry = map.entries.get('volumes');
  if (entry === undefined) return [];
  const key = `${path}.volumes`;
  return reader
    .list(entry, key)
    .map((item): Mount => (item.kind === 'map' ? longVolume(reader, item, key) : shortVolume(reader, item, key)));
};

const longVolume = (reader: ComposeReader, item: YamlMap, key: string): Mount => {
  const target = reader.optionalText(item, 'target', key);
  if (target === null) throw reader.error(item.line, key, said`volume has no target`);
  const type = reader.optionalText(item, 'type', key)?.text ?? 'volume';
  const source = reader.optionalText(item, 'source', key)?.text ?? null;
  return {
    ...NONE,
    target: target.text,
    line: item.line,
    key,
    volume: type === 'volume' ? source : null,
    hostPath: type === 'bind' ? source : null,
    isReadOnly: reader.optionalText(item, 'read_only', key)?.text === 'true',
    isTemporary: type === 'tmpfs',
    isInMemory: type === 'tmpfs',
  };
};

const shortVolume = (reader: ComposeReader, item: YamlValue, key: string): Mount => {
  const [, drive = '', rest = ''] = /^([A-Za-z]:(?=[\\/]))?(.*)$/s.exec(reader.text(item, item.line, key)) ?? [];
  const [first = '', target, mode = ''] = rest.split(':');
  if (target === undefined) return { ...NONE, target: first, line: item.line, key };
  // A path is a bind mount; a name is a volume that the file must declare.
  const isName = drive === '' && /^[A-Za-z0-9]/.test(first);
  return {
    ...NONE,
    target,
    line: item.line,
    key,
    volume: isName ? first : null,
    hostPath: isName ? null : (drive + first).replaceAll('\\', '/'),
    isReadOnly: mode.split(',').includes('ro'),
  };
};

const readTemporary = (reader: ComposeReader, map: YamlMap, path: string): readonly Mount[] => {
  const entry = map.entries.get('tmpfs');
  if (entry === undefined) return [];
  const key = `${path}.tmpfs`;
  const items = entry.value.kind === 'list' ? entry.value.items : [entry.value];
  return items.map((item): Mount => ({
    ...NONE,
    target: reader.text(item, item.line, key).split(':', 1)[0] ?? '',
    isTemporary: true,
    isInMemory: true,
    line: item.line,
    key,
  }));
};

/** Reads a service's `configs` or `secrets` as mounts, resolving their references to the top-level section. */
const readReferences = (
  reader: ComposeReader,
  tree: YamlMap,
  map: YamlMap,
  path: string,
  section: 'configs' | 'secrets',
): readonly Mount[] => {
  const entry = map.entries.get(section);
  if (entry === undefined) return [];
  const key = `${path}.${section}`;
  return reader.list(entry, key).map((item): Mount => {
    const source =
      item.kind === 'map' ? reader.optionalText(item, 'source', key)?.text : reader.text(item, item.line, key);
    if (source === undefined) throw reader.error(item.line, key, said`has no source`);
    const given = item.kind === 'map' ? reader.optionalText(item, 'target', key)?.text : undefined;
    const directory = section === 'secrets' ? MOUNTED_SECRETS : '';
    const target =
      given === undefined ? `${directory}/${source}` : given.startsWith('/') ? given : `${directory}/${given}`;
    const declared = declaredIn(reader, tree, section, source, { line: item.line, key, text: source });
    return {
      ...NONE,
      target,
      line: item.line,
      key,
      isReadOnly: true,
      hostPath: reader.optionalText(declared, 'file', `${section}.${source}`)?.text ?? null,
      content: contentOf(reader, declared, `${section}.${source}`),
      ...(textAt(declared, 'template_driver') === 'golang' && { isTemplate: true }),
    };
  });
};

/**
 * Returns the content of a config or secret, from a variable or inline. Inline text keeps its line numbers, for
 * messages.
 */
const contentOf = (reader: ComposeReader, declared: YamlMap, path: string): string | null => {
  const variable = reader.optionalText(declared, 'environment', path);
  if (variable !== null) return reader.valueOf(variable.text) ?? null;
  const placed = reader.optionalText(declared, 'content', path);
  return placed === null ? null : padToLine(placed.text, reader.locate(placed).line);
};

const declaredIn = (
  reader: ComposeReader,
  tree: YamlMap,
  section: string,
  name: string,
  place: LocatedText,
): YamlMap => {
  const all = tree.entries.get(section)?.value;
  const declared: YamlEntry | undefined = all?.kind === 'map' ? all.entries.get(name) : undefined;
  if (declared === undefined)
    throw reader.errorAt(place, said`'${name}' is not declared in the file's top-level ${section}`);
  return reader.map(declared, `${section}.${name}`);
};
