/**
 * Single values by path, as `helm --set` takes them: `sentinel.enabled=true`.
 *
 * Source: Helm's documentation, "The Format and Limitations of --set".
 */
import type { YamlMap, YamlScalar, YamlValue } from '../yamlTree.ts';

/**
 * Builds a values tree with only `value` at `path`. Returns null if the path indexes a list, whose other items are
 * unknown.
 */
export const valuesWith = (path: string, value: YamlValue): YamlMap | null => {
  const names = (path.match(/(?:\\.|[^.\\])+/g) ?? []).map((name) => name.replace(/\\(.)/g, '$1'));
  const [first] = names;
  if (first === undefined || names.some((name) => /\[\d+\]/.test(name))) return null;
  const { line } = value;
  const inner = names
    .slice(1)
    .reduceRight<YamlValue>(
      (below, name) => ({ kind: 'map', line, entries: new Map([[name, { line, value: below }]]) }),
      value,
    );
  return { kind: 'map', line, entries: new Map([[first, { line, value: inner }]]) };
};

/**
 * Parses a `--set` value as Helm does: integers, `true`, `false` and `null` get their types, and the rest are strings.
 */
export const parseSetValue = (text: string): YamlScalar => {
  if (text === 'true' || text === 'false') return text === 'true';
  if (text === 'null') return null;
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
};
