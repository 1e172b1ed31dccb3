/**
 * Merges two services: the one that is extended, and the one that extends it.
 *
 * Source: compose-spec, "extends" and "Merge". Maps are merged, lists are joined, and the extending service's values
 * take precedence. `command` and `entrypoint` are replaced as a whole. `!reset` removes a value, and `!override`
 * replaces it.
 */
import type { YamlEntry, YamlMap, YamlValue } from '../yamlTree.ts';

const REPLACED: readonly string[] = ['command', 'entrypoint'];
/** Keys whose value may be either a map or a list of `NAME` or `NAME=value` items. */
const NAMED: readonly string[] = ['environment', 'labels', 'networks', 'depends_on'];
/** Keys whose value may be either a list or a single item. */
const SEQUENCES: readonly string[] = ['env_file', 'tmpfs'];

export const mergeMaps = (base: YamlMap, own: YamlMap): YamlMap => {
  const entries = new Map(base.entries);
  for (const [name, entry] of own.entries) {
    const other = base.entries.get(name);
    if (entry.tag === '!reset') entries.delete(name);
    else
      entries.set(
        name,
        other === undefined || entry.tag === '!override' || REPLACED.includes(name)
          ? entry
          : mergeEntries(name, other, entry),
      );
  }
  return { kind: 'map', line: own.line, entries };
};

const mergeEntries = (name: string, base: YamlEntry, own: YamlEntry): YamlEntry => {
  const asOne = NAMED.includes(name)
    ? asMap
    : SEQUENCES.includes(name)
      ? asList
      : (value: YamlValue): YamlValue => value;
  const [one, other] = [asOne(base.value), asOne(own.value)];
  if (one.kind === 'map' && other.kind === 'map') return { line: own.line, value: mergeMaps(one, other) };
  if (one.kind === 'list' && other.kind === 'list') {
    return { line: own.line, value: { ...other, items: [...one.items, ...other.items] } };
  }
  return own;
};

const asList = (value: YamlValue): YamlValue =>
  value.kind === 'list' ? value : { kind: 'list', line: value.line, items: [value] };

/** Converts a list of `NAME=value` items to the equivalent map. */
const asMap = (value: YamlValue): YamlValue => {
  if (value.kind !== 'list') return value;
  const entries = new Map<string, YamlEntry>();
  for (const item of value.items) {
    const text = item.kind === 'scalar' ? String(item.value) : '';
    const equals = text.indexOf('=');
    entries.set(equals < 0 ? text : text.slice(0, equals), {
      line: item.line,
      value: { kind: 'scalar', line: item.line, value: equals < 0 ? null : text.slice(equals + 1) },
    });
  }
  return { kind: 'map', line: value.line, entries };
};
