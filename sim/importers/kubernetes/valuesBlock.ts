/**
 * The values that stand within a manifest, as a file of their own, and back into their place: below their key,
 * indented, as a map or as a text.
 */

export interface ValuesBlock {
  /** As a file of values would be. */
  readonly text: string;
  /** The manifest with other values in their place. */
  withValues(text: string): string;
}

/** `line`: that of their key, from 1. Null: they stand on that line themselves. */
export const valuesBlock = (manifest: string, line: number): ValuesBlock | null => {
  const lines = manifest.split('\n');
  const [, before = '', rest] = /^([\s-]*["']?)[\w.-]+["']?\s*:(.*)$/.exec(lines[line - 1] ?? '') ?? [];
  if (rest === undefined || !/^\s*(?:[|>][-+\d]*)?\s*(?:#.*)?$/.test(rest)) return null;
  const indentOf = (text: string): number => /^ */.exec(text)?.[0].length ?? 0;
  const ends = lines.findIndex(
    (text, index) => index >= line && text.trim() !== '' && indentOf(text) <= before.replace(/["']$/, '').length,
  );
  let end = ends < 0 ? lines.length : ends;
  while (end > line && lines[end - 1]?.trim() === '') end--;
  const own = lines.slice(line, end);
  const indent = Math.min(...own.filter((text) => text.trim() !== '').map(indentOf));
  if (own.length === 0) return null;
  return {
    text: `${own.map((text) => text.slice(indent)).join('\n')}\n`,
    withValues: (text) =>
      [
        ...lines.slice(0, line),
        ...text
          .replace(/\n+$/, '')
          .split('\n')
          .map((one) => (one.trim() === '' ? one : `${' '.repeat(indent)}${one}`)),
        ...lines.slice(end),
      ].join('\n'),
  };
};
