/**
 * The environment of a service's containers: its own variables, and those from the files that it names.
 *
 * Source: compose-spec, "environment" and "env_file".
 */
import { said } from '../../../../engine/core/said.ts';
import { type Mount, mountedText, readOrRefuse, textOrNull } from '../images/mounts.ts';
import { type LocatedText, resolveFromFile } from '../sourceLocation.ts';
import { ASSUMED_PASSWORDS, type ReadText } from '../../../model/topology/topology.ts';
import { type YamlMap, flattenToText } from '../yamlTree.ts';
import type { ComposeReader } from './composeReader.ts';
import { readEnvFile } from './envFile.ts';
import { isSecretName } from '../../../model/secrets/secretNames.ts';
import { neededPasswords } from '../images/bitnamiVariables.ts';
import { omitted } from '../omitted.ts';

/** A container's image and mounts. They determine which password variables the container reads. */
interface Container {
  readonly image: LocatedText;
  readonly mounts: readonly Mount[];
}

/**
 * Reads a service's variables from `env_file` and `environment`. `environment` takes precedence, and an `env_file` may
 * refer to its values. A missing file is a warning if `container` is given, and otherwise an error.
 */
export const readEnvironment = (
  reader: ComposeReader,
  map: YamlMap,
  path: string,
  read: ReadText,
  container: Container | null = null,
): ReadonlyMap<string, LocatedText> => {
  const own = reader.pairs(map, 'environment', path);
  const all = new Map<string, LocatedText>();
  const key = `${path}.env_file`;
  let missing: LocatedText | null = null;
  for (const { file: named, line, isRequired } of environmentFiles(reader, map, key)) {
    const file = resolveFromFile(reader.file, named);
    const place = { line, key, text: named };
    const text = isRequired && container === null ? readOrRefuse(reader, file, read, place) : textOrNull(file, read);
    if (text === null) {
      reader.unknown.add(key);
      if (isRequired) missing = place;
      reader.warnAt(
        place,
        isRequired
          ? omitted('file', said`${named} cannot be read, so its variables are not set`)
          : said`${named} cannot be read, but is optional`,
      );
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
  if (missing === null || container === null) return all;
  const passwords = passwordsRead(reader, map, container, all, read).filter(
    (name) => !all.has(name) && !all.has(`${name}_FILE`),
  );
  for (const name of passwords) all.set(name, reader.locate({ ...missing, text: ASSUMED_PASSWORDS.ofSecret }));
  if (passwords.length > 0)
    reader.warnAt(missing, said`assuming that ${missing.text} has a password in ${passwords.join(', ')}`);
  return all;
};

/** Returns the names of the password variables that the command, a mounted script or the image needs. */
const passwordsRead = (
  reader: ComposeReader,
  map: YamlMap,
  container: Container,
  known: ReadonlyMap<string, LocatedText>,
  read: ReadText,
): readonly string[] => {
  const commands = ['entrypoint', 'command'].map((key) => flattenToText(map.entries.get(key)?.value)).join('\n');
  const files = container.mounts.map((mount) => mountedText(reader, mount, read) ?? '').join('\n');
  const used = [...commands.matchAll(/\$\$\{?(\w+)/g), ...files.matchAll(/\$\{?(\w+)/g)].map(([, name = '']) => name);
  return [...new Set([...used.filter(isSecretName), ...neededPasswords(container, [...known.keys()])])];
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
