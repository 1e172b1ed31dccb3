/**
 * `sed`, as far as start scripts use it: addresses and ranges, and the commands `s`, `d`, `p`, `q`, `n`, `a`, `i` and
 * `c`, also in braces.
 *
 * Source: POSIX, "sed"; GNU sed for its usual options.
 */
import { type Match, expressionOf } from './shellExpressions.ts';
import { escaped, linesOf, textOf } from './shellText.ts';
import type { ShellWork } from './shellWork.ts';
import { DONE, Options, type Tool, printed, withText } from './tool.ts';

/** The editor at one line of its input. */
interface Cycle {
  readonly lines: readonly string[];
  readonly output: string[];
  readonly isQuiet: boolean;
  index: number;
  line: string;
  appended: string[];
  /** `deleted`: the line is not printed. `quit`: it is the last one. */
  end: 'deleted' | 'quit' | null;
}

type Edit = (cycle: Cycle) => void;
type IsChosen = (cycle: Cycle) => boolean;

const ADDRESS = /^\s*(\$|\d+|\/(?:\\.|[^/\\])*\/)/;
const SUBSTITUTION = /^s([^\w\s\\])((?:\\[^]|(?!\1)[^\\])*)\1((?:\\[^]|(?!\1)[^\\])*)\1([giIp]*)(?=[\s;}]|$)/s;
const BRACES_MAX = 8;

class SedReader {
  private left: string;
  private readonly isExtended: boolean;
  private readonly work: ShellWork;

  constructor(script: string, isExtended: boolean, work: ShellWork) {
    this.left = script;
    this.isExtended = isExtended;
    this.work = work;
  }

  /** The commands up to the end, or to a closing brace; null: one is not understood. */
  edits(depth: number = 0): Edit | null {
    const edits: Edit[] = [];
    for (this.take(/^[\s;]*/); depth > 0 ? this.take(/^\}/) === null : this.left !== ''; this.take(/^[\s;]*/)) {
      const isChosen = this.range();
      const isNegated = this.take(/^\s*(!?)\s*/)?.[1] === '!';
      const edit = isChosen === null ? null : this.command(depth);
      if (isChosen === null || edit === null) return null;
      edits.push((cycle) => {
        this.work.looked(1);
        if (cycle.end === null && isChosen(cycle) !== isNegated) edit(cycle);
      });
    }
    return (cycle) => {
      for (const edit of edits) edit(cycle);
    };
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    const match = pattern.exec(this.left);
    this.left = this.left.slice(match?.[0].length ?? 0);
    return match;
  }

  private range(): IsChosen | null {
    const [, from] = this.take(ADDRESS) ?? [];
    if (from === undefined) return () => true;
    const first = this.address(from);
    if (this.take(/^,/) === null) return first;
    const [, to = ''] = this.take(ADDRESS) ?? [];
    const last = to === '' ? null : this.address(to);
    if (first === null || last === null) return null;
    let isInside = false;
    return (cycle) => {
      const wasInside = isInside && cycle.index > 0;
      if (!wasInside && !first(cycle)) return (isInside = false);
      isInside = /^\d/.test(to) ? cycle.index + 1 < Number(to) : !wasInside || !last(cycle);
      return true;
    };
  }

  private address(text: string): IsChosen | null {
    if (text === '$') return ({ index, lines }) => index === lines.length - 1;
    if (/^\d+$/.test(text)) return ({ index }) => index === Number(text) - 1;
    const expression = expressionOf(text.slice(1, -1), this.isExtended, false, this.work);
    return expression === null ? null : ({ line }) => expression.find(line) !== null;
  }

  private command(depth: number): Edit | null {
    if (this.take(/^\{/) !== null) return depth < BRACES_MAX ? this.edits(depth + 1) : null;
    const substitution = this.take(SUBSTITUTION);
    if (substitution !== null) return this.substitution(substitution);
    const [, letter, added = ''] =
      this.take(/^([dpqn])(?=\s*(?:[;\n}]|$))/) ?? this.take(/^([aic])\s*\\?\s*([^\n]*)/) ?? [];
    if (letter === undefined) return null;
    return (cycle) => {
      this.work.made(added.length + 1);
      if (letter === 'a') cycle.appended.push(escaped(added));
      else if (letter === 'i' || letter === 'c') cycle.output.push(escaped(added));
      else if (letter === 'p') cycle.output.push(cycle.line);
      else if (letter === 'q' || (letter === 'n' && cycle.index + 1 === cycle.lines.length)) cycle.end = 'quit';
      else if (letter === 'n') {
        if (!cycle.isQuiet) cycle.output.push(cycle.line);
        cycle.line = cycle.lines[++cycle.index] ?? '';
      }
      if (letter === 'd' || letter === 'c') cycle.end = 'deleted';
    };
  }

  private substitution([, sign = '', from = '', to = '', flags = '']: RegExpExecArray): Edit | null {
    const { work } = this;
    const expression = expressionOf(from.replaceAll(`\\${sign}`, sign), this.isExtended, /i/i.test(flags), work);
    if (expression === null) return null;
    // A number is that of a group.
    const pieces = (to.match(/\\[^]|&|[^\\&]+/g) ?? []).map((piece) =>
      piece === '&'
        ? 0
        : /^\\\d$/.test(piece)
          ? Number(piece[1])
          : /^\\[ntr]$/.test(piece)
            ? escaped(piece)
            : piece.replace(/^\\/, ''),
    );
    return (cycle) => {
      let isFound = false;
      cycle.line = expression.replaced(cycle.line, flags.includes('g'), ({ texts }: Match) => {
        isFound = true;
        const text = pieces.map((piece) => (typeof piece === 'number' ? (texts[piece] ?? '') : piece));
        for (const one of text) work.looked(one.length + 1);
        return text.join('');
      });
      if (isFound && flags.includes('p')) cycle.output.push(cycle.line);
    };
  }
}

const edited = (text: string, edit: Edit, isQuiet: boolean): string => {
  const lines = linesOf(text);
  const cycle: Cycle = { lines, output: [], isQuiet, index: 0, line: '', appended: [], end: null };
  for (; cycle.index < lines.length && cycle.end !== 'quit'; cycle.index++) {
    Object.assign(cycle, { line: lines[cycle.index], appended: [], end: null });
    edit(cycle);
    if (!isQuiet && cycle.end !== 'deleted') cycle.output.push(cycle.line);
    for (const line of cycle.appended) cycle.output.push(line);
  }
  return textOf(cycle.output);
};

const LONG = { 'in-place': 'i', expression: 'e', quiet: 'n', 'regexp-extended': 'E', 'follow-symlinks': 'u' };

export const sed: Tool = (args, input, place) => {
  // A suffix after -i names a backup, which no server reads.
  const given = args.filter((word) => word !== '').map((word) => word.replace(/^-i[.~].*/, '-i'));
  const options = Options.of(given, 'nEriue:', LONG);
  if (options === null) return null;
  const script = options.has('e') ? options.values('e').join('\n') : (options.operands.shift() ?? '');
  const edit = new SedReader(script, options.has('Er'), place.work).edits();
  const { operands: paths } = options;
  if (edit === null) return null;
  if (!options.has('i')) return withText(paths, input, place, (text) => printed(edited(text, edit, options.has('n'))));
  for (const path of paths) {
    const file = place.files.at(path);
    if (file === null) return printed('', 2);
    place.work.looked(file.text.length);
    place.files.write(path, edited(file.text, edit, options.has('n')));
  }
  return paths.length === 0 ? null : DONE;
};
