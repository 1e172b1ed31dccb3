/**
 * Writes YAML scalars in the style of those that they replace.
 *
 * Source: YAML 1.2, "Flow Scalar Styles" and "Block Scalar Styles".
 */
import { Scalar, type ToStringOptions, stringify } from 'yaml';
import { pairLines } from './pairLines.ts';

/**
 * Serialises a value as block YAML. Strings that are ambiguous in YAML 1.1 are quoted, as Helm and Kubernetes read
 * `yes` as true.
 */
export const blockText = (value: unknown, layout: ToStringOptions = {}): string =>
  stringify(value, {
    compat: 'yaml-1.1',
    lineWidth: 0,
    doubleQuotedAsJSON: true,
    aliasDuplicateObjects: false,
    ...layout,
  });

/**
 * Serialises a value on one line, in a form that is valid in a flow collection. `style` is the quoting of a
 * neighbouring scalar.
 */
export const flowText = (value: unknown, style?: Scalar.Type): string => {
  if (Array.isArray(value)) return `[${value.map((item) => flowText(item, style)).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const pairs = Object.entries(value).map(([key, item]) => `${flowText(key, style)}: ${flowText(item, style)}`);
    return pairs.length === 0 ? '{}' : `{ ${pairs.join(', ')} }`;
  }
  if (typeof value !== 'string' || style === Scalar.QUOTE_DOUBLE || /\p{Cc}/u.test(value)) return JSON.stringify(value);
  if (style === Scalar.QUOTE_SINGLE) return `'${value.replaceAll("'", "''")}'`;
  return !/[,[\]{}]/.test(value) && blockText(value) === `${value}\n` ? value : JSON.stringify(value);
};

/**
 * Rewrites the source of a multi-line scalar to hold `value`, preserving unchanged lines, or returns null. `source` has
 * no trailing white space. The caller must parse the result to verify it.
 */
export const patchedScalar = ({ type, value: old }: Scalar, source: string, value: string): string | null => {
  if (typeof old !== 'string' || old.trim() === '' || !source.includes('\n')) return null;
  // Do not patch an unquoted YAML scalar into a single word, since a word such as `yes` would need quotes.
  if (type === Scalar.PLAIN && !value.includes(' ')) return null;
  if (type === Scalar.BLOCK_LITERAL) return patchedLines(source, old, value);
  const [, open = '', body = '', close = ''] = FRAMES[type ?? Scalar.PLAIN].exec(source) ?? [];
  // YAML line folding changes only white space, so the words of the source text line up with those of the parsed value.
  const [written, before, after] = [tokensOf(body), tokensOf(old), tokensOf(value)];
  if (written.length !== before.length) return null;
  const indent = /\n( *)\S/.exec(source)?.[1] ?? '';
  const spelled = (token: string): string =>
    token.includes('\n')
      ? `\n${token}${indent}`
      : type === Scalar.QUOTE_DOUBLE || type === Scalar.QUOTE_SINGLE
        ? flowText(token, type).slice(1, -1)
        : token;
  const pairs = pairLines(before, after);
  return `${open}${after.map((token, index) => written[pairs[index] ?? -1] ?? spelled(token)).join('')}${close}`;
};

/** For each scalar style, a pattern that captures the opening delimiter, the content and the closing delimiter. */
const FRAMES: Readonly<Record<Scalar.Type, RegExp>> = {
  PLAIN: /^()(.*)()$/s,
  QUOTE_SINGLE: /^('\s*)(.*\S)(\s*')$/s,
  QUOTE_DOUBLE: /^("\s*)(.*\S)(\s*")$/s,
  BLOCK_FOLDED: /^([^\n]*\s*)(.*)()$/s,
  BLOCK_LITERAL: /^([^\n]*\s*)(.*)()$/s,
};

const tokensOf = (text: string): readonly string[] => text.trim().split(/(\s+)/);

const patchedLines = (source: string, old: string, value: string): string => {
  const [header = '', ...written] = source.split('\n');
  const [before, after] = [old.trimEnd().split('\n'), value.trimEnd().split('\n')];
  const first = before.findIndex((line) => line.trim() !== '');
  const indent = ' '.repeat(Math.max(0, (written[first]?.length ?? 0) - (before[first]?.length ?? 0)));
  const pairs = pairLines(before, after);
  const lines = after.map((line, index) => written[pairs[index] ?? -1] ?? (line === '' ? '' : `${indent}${line}`));
  return [header, ...lines].join('\n');
};
