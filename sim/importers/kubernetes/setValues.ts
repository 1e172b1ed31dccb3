/**
 * Single values by path, as `helm --set` takes them: `sentinel.enabled=true`.
 *
 * Source: Helm's documentation, "The Format and Limitations of --set".
 */
import type { YamlMap, YamlScalar, YamlValue } from '../yamlTree.ts';

/** The values with that one alone; null: the path names an item of a list, whose others nobody knows. */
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

/** A text as Helm takes it: numbers, `true`, `false` and `null` are what they look like. */
export const typed = (text: string): YamlScalar => {
  if (text === 'true' || text === 'false') return text === 'true';
  if (text === 'null') return null;
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
};
