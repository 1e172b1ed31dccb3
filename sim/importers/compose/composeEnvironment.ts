/**
 * The environment of a service's containers: its own variables, and those from the files that it names.
 *
 * Source: compose-spec, "environment" and "env_file".
 */
import { said } from '../../../engine/core/said.ts';
import { readOrRefuse } from '../images/mounts.ts';
import { type Placed, besideFile } from '../placed.ts';
import type { ReadText } from '../../topology/topology.ts';
import type { YamlMap } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';
import { readEnvFile } from './envFile.ts';

/** `env_file`, then `environment`, which has precedence and whose values may be used in an `env_file`. */
export const readEnvironment = (
  reader: ComposeReader,
  map: YamlMap,
  path: string,
  read: ReadText,
): ReadonlyMap<string, Placed> => {
  const own = reader.pairs(map, 'environment', path);
  const all = new Map<string, Placed>();
  const key = `${path}.env_file`;
  for (const { file: named, line, isRequired } of environmentFiles(reader, map, key)) {
    const file = besideFile(reader.file, named);
    const place = { line, key, text: named };
    let text: string;
    try {
      text = readOrRefuse(reader, file, read, place);
    } catch (error) {
      if (isRequired) throw error;
      reader.warnAt(place, said`${named} cannot be read, but is optional`);
      continue;
    }
    const variables = readEnvFile(
      text,
      (name) => reader.valueOf(name) ?? own.get(name)?.text ?? all.get(name)?.text,
      (at, name, message) => reader.warnAt({ file, line: at, key: name }, message),
    );
    for (const { name, value, line: at } of variables) all.set(name, { file, line: at, key: name, text: value });
  }
  for (const [name, placed] of own) all.set(name, placed);
  return all;
};

interface EnvironmentFile {
  readonly file: string;
  readonly line: number;
  readonly isRequired: boolean;
}

const environmentFiles = (reader: ComposeReader, map: YamlMap, key: string): readonly EnvironmentFile[] => {
  const entry = map.entries.get('env_file');
  if (entry === undefined) return [];
  const items = entry.value.kind === 'list' ? entry.value.items : [entry.value];
  return items.map((item) => {
    if (item.kind !== 'map') return { file: reader.text(item, item.line, key), line: item.line, isRequired: true };
    const named = reader.optionalText(item, 'path', key);
    if (named === null) throw reader.error(item.line, key, said`has no path`);
    return {
      file: named.text,
      line: item.line,
      isRequired: reader.optionalText(item, 'required', key)?.text !== 'false',
    };
  });
};
