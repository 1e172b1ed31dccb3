/**
 * Splits one shell word into several: by brace expansion before other expansions, and at `IFS` characters after them.
 *
 * Source: POSIX shell command language, "Field Splitting"; Bash, "Brace Expansion".
 */
import { literalPattern } from './shellPatterns.ts';
import type { ShellWord, WordPart } from './shellTree.ts';
import { BLANKS } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';

/** A piece of an expanded word. Only `expanded` pieces are split. A `gap` separates the members of `$@` or an array. */
export interface Piece {
  readonly kind: 'literal' | 'quoted' | 'expanded' | 'gap';
  readonly text: string;
}

export interface ShellField {
  text: string;
  /** The field as a glob pattern, with quoted wildcards escaped. */
  pattern: string;
  /** The field's offset in the concatenated text of the pieces. */
  readonly start: number;
}

const FIELDS_MAX = 1000;

export const patternOfPiece = ({ kind, text }: Piece): string => (kind === 'quoted' ? literalPattern(text) : text);

export const splitFields = (pieces: readonly Piece[], separators: string): readonly ShellField[] => {
  const fields: ShellField[] = [];
  const signs = separators.replace(/[\\\]^-]/g, '\\$&');
  const runs = new RegExp(`[${signs}]|[^${signs}]+`, 'g');
  // Blanks followed by another `IFS` character count as one separator, so `a ,b` has no empty field.
  let state: 'between' | 'inside' | 'after blanks' = 'between';
  let start = 0;
  for (const { kind, text: whole } of pieces)
    for (const text of kind === 'expanded' ? (whole.match(runs) ?? []) : [whole]) {
      if (kind === 'gap') state = 'between';
      else if (kind !== 'expanded' || !separators.includes(text)) {
        if (state !== 'inside') fields.push({ text: '', pattern: '', start });
        const field = fields.at(-1) as ShellField;
        field.text += text;
        field.pattern += patternOfPiece({ kind, text });
        state = 'inside';
      } else if (BLANKS.includes(text)) state = state === 'inside' ? 'after blanks' : state;
      else {
        if (state === 'between') fields.push({ text: '', pattern: '', start });
        state = 'between';
      }
      start += text.length;
    }
  return fields;
};

/** A character that is not quoted, or any other part of a word. */
type Atom = string | WordPart;

const atomsOf = (word: ShellWord): readonly Atom[] =>
  word.flatMap((part): Atom[] => (part.kind === 'text' && !part.isQuoted ? [...part.text] : [part]));

const wordOf = (atoms: readonly Atom[]): ShellWord => {
  const parts: WordPart[] = [];
  for (const atom of atoms) {
    const last = parts.at(-1);
    if (typeof atom !== 'string') parts.push(atom);
    else if (last?.kind === 'text' && !last.isQuoted) parts.splice(-1, 1, { ...last, text: last.text + atom });
    else parts.push({ kind: 'text', text: atom, isQuoted: false });
  }
  return parts;
};

/** Splits a word at the first unquoted `sign`. Returns null if there is none. */
export const splitWord = (word: ShellWord, sign: string): readonly [ShellWord, ShellWord] | null => {
  const atoms = atomsOf(word);
  const at = atoms.indexOf(sign);
  return at < 0 ? null : [wordOf(atoms.slice(0, at)), wordOf(atoms.slice(at + 1))];
};

/**
 * Expands a range such as `{1..3}` or `{a..c}`. Returns an empty list if the text is no range, and null if unsupported.
 */
const rangeOf = (text: string): readonly string[] | null => {
  const [, from = '', to = '', step = '1'] =
    /^(\d{1,9}|[a-z])\.\.(\d{1,9}|[a-z])(?:\.\.([1-9]\d{0,8}))?$/.exec(text) ?? [];
  const isNumeric = /\d/.test(from);
  if (from === '' || isNumeric !== /\d/.test(to)) return /^-?\w+\.\.-?\w+(?:\.\.-?\d+)?$/.test(text) ? null : [];
  const [first = 0, last = 0] = [from, to].map((end) => (isNumeric ? Number(end) : end.charCodeAt(0)));
  const length = Math.floor(Math.abs(last - first) / Number(step)) + 1;
  const width = /^0\d/.test(from) || /^0\d/.test(to) ? Math.max(from.length, to.length) : 0;
  if (length > FIELDS_MAX) return null;
  return Array.from({ length }, (_, index) => {
    const value = first + Math.sign(last - first) * index * Number(step);
    return isNumeric ? String(value).padStart(width, '0') : String.fromCharCode(value);
  });
};

/**
 * Expands the first expandable pair of braces. Returns an empty list if there is none, and null if it is unsupported.
 */
const expandedOnce = (atoms: readonly Atom[], work: ShellWork): readonly (readonly Atom[])[] | null => {
  for (let open = atoms.indexOf('{'); open >= 0; open = atoms.indexOf('{', open + 1)) {
    work.chargeScan(atoms.length);
    const members: Atom[][] = [[]];
    let [close, depth] = [open + 1, 0];
    for (; close < atoms.length && (depth > 0 || atoms[close] !== '}'); close++) {
      const atom = atoms[close] as Atom;
      depth += Number(atom === '{') - Number(atom === '}');
      if (atom === ',' && depth === 0) members.push([]);
      else members.at(-1)?.push(atom);
    }
    if (close === atoms.length) continue;
    const text = (members[0] ?? []).map((atom) => (typeof atom === 'string' ? atom : '$')).join('');
    const all = members.length > 1 ? members : rangeOf(text)?.map((member) => [...member]);
    if (all?.length === 0) continue;
    // `$a{1,2}` is not supported, because the expanded members would become part of the variable's name.
    const before = atoms[open - 1];
    if (all === undefined || (typeof before === 'object' && before.kind === 'variable' && !before.isQuoted))
      return null;
    work.chargeScan(all.length * atoms.length);
    return all.map((member) => [...atoms.slice(0, open), ...member, ...atoms.slice(close + 1)]);
  }
  return [];
};

/** Performs brace expansion, as in `a{1..3}b` and `a{x,y}b`. Returns null for unsupported forms. */
export const expandBraces = (word: ShellWord, work: ShellWork): readonly ShellWord[] | null => {
  if (!word.some((part) => part.kind === 'text' && !part.isQuoted && part.text.includes('{'))) return [word];
  const words: ShellWord[] = [];
  const left = [atomsOf(word)];
  for (let atoms = left.pop(); atoms !== undefined; atoms = left.pop()) {
    const results = expandedOnce(atoms, work);
    if (results === null || words.length + left.length + results.length > FIELDS_MAX) return null;
    if (results.length === 0) words.push(wordOf(atoms));
    left.push(...results.toReversed());
  }
  return words;
};
