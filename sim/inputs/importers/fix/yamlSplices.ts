/**
 * Computes the smallest text edits that replace, add or remove one YAML node. New nodes are formatted like their
 * neighbours.
 *
 * Invariant: the text outside the node is kept. A result may be wrong, so the caller must parse it to verify it.
 */
import {
  type Node,
  type Pair,
  Scalar,
  type YAMLMap,
  type YAMLSeq,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
} from 'yaml';
import { blockText, flowText, patchedScalar } from './yamlScalars.ts';

export type Collection = YAMLMap | YAMLSeq;

const startOf = (item: unknown): number =>
  isPair(item) ? startOf(item.key) : isNode(item) ? (item.range?.[0] ?? 0) : 0;

const isEmpty = (node: unknown): boolean => !isNode(node) || node.range?.[0] === node.range?.[1];

/** Returns the offset just after a node's last character, ignoring trailing white space and comments. */
const endOf = (text: string, item: unknown): number => {
  if (isPair(item)) return isEmpty(item.value) ? afterKey(text, item) : endOf(text, item.value);
  if (isCollection(item) && item.flow !== true) return endOf(text, item.items.at(-1));
  return text.slice(0, isNode(item) ? item.range?.[1] : 0).trimEnd().length;
};

const afterKey = (text: string, { key }: Pair): number => {
  const end = endOf(text, key);
  return end + (/^[ \t]*:(?:[ \t]+[&!][^\s,}]*)*/.exec(text.slice(end))?.[0].length ?? 0);
};

const lineStart = (text: string, at: number): number => text.slice(0, at).lastIndexOf('\n') + 1;

const lineEnd = (text: string, at: number): number => (text.includes('\n', at) ? text.indexOf('\n', at) : text.length);

const spliced = (text: string, from: number, to: number, added: string): string =>
  text.slice(0, from) + added + text.slice(to);

/** The column of the keys or dashes of a block collection. */
const columnOf = (text: string, collection: Collection): number => {
  const start = startOf(collection);
  const before = text.slice(lineStart(text, start), start);
  return (isMap(collection) ? (/^[ -]*/.exec(before)?.[0] ?? '') : before).length;
};

/** `value` in block style, indented like the rest of the text; every line starts at `column`. */
export const blockLines = (text: string, value: unknown, column: number): readonly string[] => {
  const step = /^( *)[^\s#-].*:[ \t]*\n\1( +)[^\s#-]/m.exec(text)?.[2]?.length ?? 2;
  const isFlush = /^( *)[^\s#-].*:[ \t]*\n\1- /m.test(text);
  return blockText(value, { indent: Math.max(2, step), indentSeq: !isFlush })
    .slice(0, -1)
    .split('\n')
    .map((line) => (line === '' ? '' : ' '.repeat(column) + line));
};

/** Replaces a scalar, an alias or an empty collection. `item` is its pair in a map, or the node itself in a list. */
export const replacements = (text: string, parent: Collection, item: unknown, value: unknown): readonly string[] => {
  const node = isPair(item) ? item.value : item;
  const end = endOf(text, item);
  const start = isEmpty(node) ? end : startOf(node);
  const gap = isEmpty(node) ? ' ' : '';
  const isJson = isPair(item) && isScalar(item.key) && item.key.type === Scalar.QUOTE_DOUBLE;
  const style = isScalar(node) && node.type !== Scalar.PLAIN ? node.type : isJson ? Scalar.QUOTE_DOUBLE : undefined;
  const inline = spliced(text, start, end, gap + flowText(value, style));
  const patched =
    isScalar(node) && typeof value === 'string' ? patchedScalar(node, text.slice(start, end), value) : null;
  const first = patched === null ? [] : [spliced(text, start, end, patched)];
  const isQuoted = style === Scalar.QUOTE_DOUBLE || style === Scalar.QUOTE_SINGLE;
  if (parent.flow === true || (isQuoted && typeof value === 'string' && !value.includes('\n')))
    return [...first, inline];
  const column = columnOf(text, parent);
  const [head = '', ...body] = blockLines(text, isPair(item) ? { k: value } : [value], column);
  // Keep a trailing comment on its original line.
  const rest = lineEnd(text, end);
  const comment = /^[|>]\S*([ \t]+#.*)/.exec(text.slice(start, end))?.[1];
  const block = [
    head.slice(column + (isPair(item) ? 'k:' : '-').length) + (comment ?? text.slice(end, rest)),
    ...body,
  ].join('\n');
  return [...first, spliced(text, text.slice(0, start).trimEnd().length, rest, block), inline];
};

/** Returns candidate texts with an entry added to a map or, if `key` is null, an item added to a list. */
export const additions = (text: string, parent: Collection, key: string | null, value: unknown): readonly string[] => {
  const last = parent.items.at(-1);
  const beside = isPair(last) ? last.key : last;
  const style = isScalar(beside) ? beside.type : undefined;
  const inline = key === null ? flowText(value, style) : `${flowText(key, style)}: ${flowText(value, style)}`;
  if (parent.flow === true) return [addedToFlow(text, parent, inline)];
  const column = columnOf(text, parent);
  const isQuoted =
    key === null && typeof value === 'string' && (style === Scalar.QUOTE_DOUBLE || style === Scalar.QUOTE_SINGLE);
  const lines = isQuoted
    ? [`${' '.repeat(column)}- ${inline}`]
    : blockLines(text, key === null ? [value] : { [key]: value }, column);
  const end = lineEnd(text, endOf(text, last));
  // Insert after any comments indented under the last item, or after blank lines that are part of its block scalar.
  const comments = new RegExp(`^(?:(?:\\n[ \\t]*)*\\n {${column + 1},}#.*)*`).exec(text.slice(end))?.[0].length ?? 0;
  const at = end + (keepsBlankLines(text, last) ? blankLinesAt(text, end) : comments);
  return [spliced(text, at, at, `\n${lines.join('\n')}`)];
};

const blankLinesAt = (text: string, end: number): number =>
  /^(?:\n[ \t]*(?=\n))*/.exec(text.slice(end))?.[0].length ?? 0;

const keepsBlankLines = (text: string, item: unknown): boolean =>
  isPair(item)
    ? keepsBlankLines(text, item.value)
    : isCollection(item)
      ? keepsBlankLines(text, item.items.at(-1))
      : isScalar(item) && /^[|>]\d?\+/.test(text.slice(startOf(item), startOf(item) + 3));

const addedToFlow = (text: string, parent: Collection, added: string): string => {
  const last = parent.items.at(-1);
  if (last === undefined) return spliced(text, startOf(parent) + 1, startOf(parent) + 1, added);
  const [start, end] = [startOf(last), endOf(text, last)];
  const indent = text.slice(lineStart(text, start), start);
  const rest = text.slice(end, lineEnd(text, end));
  if (indent.trim() !== '' || !/^\s*,?\s*(?:#.*)?$/.test(rest)) return spliced(text, end, end, `, ${added}`);
  const hasComma = rest.trimStart().startsWith(',');
  return spliced(
    text,
    end,
    end + rest.length,
    hasComma ? `${rest}\n${indent}${added},` : `,${rest}\n${indent}${added}`,
  );
};

/** Removes a map entry or list item. Removing the only one leaves `{}` or `[]`. */
export const removal = (text: string, parent: Collection, item: Pair | Node): string => {
  const items: readonly unknown[] = parent.items;
  const index = items.indexOf(item);
  const [previous, next] = [items[index - 1], items[index + 1]];
  const [start, end] = [startOf(item), endOf(text, item)];
  const [from, to] = [lineStart(text, start), lineEnd(text, end)];
  const before = text.slice(from, start);
  if (parent.flow === true) {
    if (before.trim() === '' && /^\s*,\s*(?:#.*)?$/.test(text.slice(end, to))) return spliced(text, from, to + 1, '');
    if (next !== undefined) return spliced(text, start, startOf(next), '');
    if (previous !== undefined) return spliced(text, endOf(text, previous), end, '');
    return spliced(text, start, end + (/^\s*,/.exec(text.slice(end))?.[0].length ?? 0), '');
  }
  if (items.length === 1) return spliced(text, startOf(parent), end, isMap(parent) ? '{}' : '  []');
  const blanks = keepsBlankLines(text, previous) ? blankLinesAt(text, to) : 0;
  if ((isMap(parent) ? /^ *$/ : /^ *- +$/).test(before)) return spliced(text, from, to + blanks + 1, '');
  // The removed item shares its line with an outer list's dash, as in `- a: 1`. Move the next item up to that dash,
  // unless a comment precedes the next item.
  const gap = /^[^\n]*\s*/.exec(text.slice(end))?.[0] ?? '';
  if (text[end + gap.length] === '#') return spliced(text, text.slice(0, startOf(parent)).trimEnd().length, to, '');
  return spliced(text, startOf(parent), end + gap.length, '');
};
