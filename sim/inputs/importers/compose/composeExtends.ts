/**
 * `extends` of Compose services: merges the extended service into the one that extends it.
 *
 * Invariant: the result contains no `extends`. Values from another file get the line number of the `extends` key,
 * because messages refer to the imported file.
 * Source: compose-spec, "extends": paths are relative to the file that they are in. If several mounts have the same
 * target, the last mount wins, whichever of the two services declares it (`composeMounts.ts`).
 */
import { said } from '../../../../engine/core/said.ts';
import { type LocatedText, resolveFromFile } from '../sourceLocation.ts';
import type { ReadText } from '../../../model/topology/topology.ts';
import type { YamlEntry, YamlMap } from '../yamlTree.ts';
import { mergeMaps } from './composeMerge.ts';
import type { ComposeReader } from './composeReader.ts';
import { treeOf, withLineNumber, withRebasedPaths } from './otherFile.ts';

const EXTENDS_MAX = 16;

/**
 * Returns a service definition with `extends` resolved. `tree` is the parsed file that declares it, and `file` is that
 * file's name.
 */
export const withExtended = (
  reader: ComposeReader,
  tree: YamlMap,
  file: string,
  name: string,
  entry: YamlEntry,
  read: ReadText,
  chain: readonly string[] = [],
): YamlMap => {
  const path = `services.${name}`;
  const map = reader.map(entry, path);
  const extended = map.entries.get('extends');
  if (extended === undefined) return map;
  const key = `${path}.extends`;
  const link = `${file}#${name}`;
  if (chain.includes(link)) throw reader.error(extended.line, key, said`circular extends between services`);
  if (chain.length === EXTENDS_MAX)
    throw reader.error(extended.line, key, said`extends chain is longer than ${EXTENDS_MAX} services`);
  const isMap = extended.value.kind === 'map';
  const service = isMap
    ? reader.optionalText(reader.map(extended, key), 'service', key)?.text
    : reader.text(extended.value, extended.line, key);
  if (service === undefined) throw reader.error(extended.line, `${key}.service`, said`is missing`);
  const from = isMap ? reader.optionalText(reader.map(extended, key), 'file', key) : null;
  const baseFile = from === null ? file : resolveFromFile(file, from.text);
  const place: LocatedText = { line: extended.line, key, text: service };
  const baseTree = baseFile === file ? tree : treeOf(reader, baseFile, read, place);
  const found = servicesOf(baseTree)?.entries.get(service);
  if (found === undefined)
    throw reader.errorAt(
      place,
      said`'${service}' is not a service in ${baseFile === file ? said`this file` : baseFile}`,
    );
  const moved = withLineNumber(found, baseFile === reader.file ? null : extended.line);
  const base = withRebasedPaths(
    withExtended(reader, baseTree, baseFile, service, moved, read, [...chain, link]),
    baseFile,
    file,
  );
  const own = new Map([...map.entries].filter(([word]) => word !== 'extends'));
  return mergeMaps(base, { ...map, entries: own });
};

const servicesOf = (tree: YamlMap): YamlMap | null => {
  const services = tree.entries.get('services')?.value;
  return services?.kind === 'map' ? services : null;
};
