/**
 * How one word becomes several: by braces before it is expanded, and at the characters of `IFS` afterwards.
 *
 * Source: POSIX shell command language, "Field Splitting"; Bash, "Brace Expansion".
 */
import { literalPattern } from './shellPatterns.ts';
import type { Part, Word } from './shellTree.ts';
import { BLANKS } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';

/** A piece of an expanded word. Only what is `expanded` is split. A `gap` separates the members of `$@` or an array. */
export interface Piece {
  readonly kind: 'literal' | 'quoted' | 'expanded' | 'gap';
  readonly text: string;
}

export interface Field {
  text: string;
  /** The text with backslashes before what is quoted. */
  pattern: string;
  /** Its place in the text of the pieces. */
  readonly start: number;
}

const FIELDS_MAX = 1000;

export const patternOfPiece = ({ kind, text }: Piece): string => (kind === 'quoted' ? literalPattern(text) : text);

export const splitFields = (pieces: readonly Piece[], separators: string): readonly Field[] => {
  const fields: Field[] = [];
  const signs = separators.replace(/[\\\]^-]/g, '\\$&');
  const runs = new RegExp(`[${signs}]|[^${signs}]+`, 'g');
  // Blanks that have ended a field belong to a separator that follows them.
  let state: 'between' | 'inside' | 'after blanks' = 'between';
  let start = 0;
  for (const { kind, text: whole } of pieces)
    for (const text of kind === 'expanded' ? (whole.match(runs) ?? []) : [whole]) {
      if (kind === 'gap') state = 'between';
      else if (kind !== 'expanded' || !separators.includes(text)) {
        if (state !== 'inside') fields.push({ text: '', pattern: '', start });
        const field = fields.at(-1) as Field;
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
type Atom = string | Part;

const atomsOf = (word: Word): readonly Atom[] =>
  word.flatMap((part): Atom[] => (part.kind === 'text' && !part.isQuoted ? [...part.text] : [part]));

const wordOf = (atoms: readonly Atom[]): Word => {
  const parts: Part[] = [];
  for (const atom of atoms) {
    const last = parts.at(-1);
    if (typeof atom !== 'string') parts.push(atom);
    else if (last?.kind === 'text' && !last.isQuoted) parts.splice(-1, 1, { ...last, text: last.text + atom });
    else parts.push({ kind: 'text', text: atom, isQuoted: false });
  }
  return parts;
};

/** The parts before and after the first `sign` that is not quoted; null: there is none. */
export const splitWord = (word: Word, sign: string): readonly [Word, Word] | null => {
  const atoms = atomsOf(word);
  const at = atoms.indexOf(sign);
  return at < 0 ? null : [wordOf(atoms.slice(0, at)), wordOf(atoms.slice(at + 1))];
};

/** The members of `{1..3}` or `{a..c}`; none if it is no range. Null: it is not supported. */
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

/** The results of the first braces that have any; none if there are no such braces. Null: they are not supported. */
const expandedOnce = (atoms: readonly Atom[], work: ShellWork): readonly (readonly Atom[])[] | null => {
  for (let open = atoms.indexOf('{'); open >= 0; open = atoms.indexOf('{', open + 1)) {
    work.looked(atoms.length);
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
    // In `$a{1,2}`, the members continue the name.
    const before = atoms[open - 1];
    if (all === undefined || (typeof before === 'object' && before.kind === 'variable' && !before.isQuoted))
      return null;
    work.looked(all.length * atoms.length);
    return all.map((member) => [...atoms.slice(0, open), ...member, ...atoms.slice(close + 1)]);
  }
  return [];
};

/** `a{1..3}b` and `a{x,y}b`. Null: it is not supported. */
export const braced = (word: Word, work: ShellWork): readonly Word[] | null => {
  if (!word.some((part) => part.kind === 'text' && !part.isQuoted && part.text.includes('{'))) return [word];
  const words: Word[] = [];
  const left = [atomsOf(word)];
  for (let atoms = left.pop(); atoms !== undefined; atoms = left.pop()) {
    const results = expandedOnce(atoms, work);
    if (results === null || words.length + left.length + results.length > FIELDS_MAX) return null;
    if (results.length === 0) words.push(wordOf(atoms));
    left.push(...results.toReversed());
  }
  return words;
};
