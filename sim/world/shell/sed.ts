/**
 * Models the subset of `sed` that start scripts use: addresses and ranges, and the commands `s`, `d`, `p`, `q`, `n`,
 * `a`, `i` and `c`, also in braces.
 *
 * Source: POSIX, "sed"; GNU sed for its usual options.
 */
import { type Match, type ShellRegex, compileRegex } from './shellRegex.ts';
import { decodeToolEscapes, linesOf } from './shellText.ts';
import type { ShellWork } from './shellWork.ts';
import { DONE, Options, type Tool, type ToolContext, failure, printed, withText } from './tool.ts';

/** The state of sed while it processes one input line. */
interface Cycle {
  readonly lines: readonly string[];
  /** The output lines so far, each with its line ending. */
  readonly output: string[];
  /** The line ending of the last input line, or '' if it has none. */
  lastEnd: string;
  readonly isQuiet: boolean;
  index: number;
  line: string;
  appended: string[];
  /**
   * Why sed stopped processing the current line early: `deleted` suppresses the line, and `quit` makes it the last
   * line.
   */
  end: 'deleted' | 'quit' | null;
}

type Edit = (cycle: Cycle) => void;
type IsChosen = (cycle: Cycle) => boolean;

const ADDRESS = /^\s*(\$|\d+|\/(?:\\.|[^/\\])*\/)/;
const SUBSTITUTION = /^s([^\w\s\\])((?:\\[^]|(?!\1)[^\\])*)\1((?:\\[^]|(?!\1)[^\\])*)\1([giIp]*|[1-9]\d?)(?=[\s;}]|$)/s;
const BRACES_MAX = 8;

/** Prints the current line. `isEnded` adds a line ending even if the input has none. */
const print = ({ output, line, lines, index, lastEnd }: Cycle, isEnded: boolean = false): void =>
  void output.push(line + (index === lines.length - 1 && !isEnded ? lastEnd : '\n'));

class SedReader {
  private remaining: string;
  private readonly isExtended: boolean;
  private readonly isBusyBox: boolean;
  private readonly work: ShellWork;
  /** Whether the command that is being read has two addresses. */
  private hasRange = false;

  constructor(script: string, isExtended: boolean, { work, isBusyBox }: ToolContext) {
    this.isBusyBox = isBusyBox;
    this.remaining = script;
    this.isExtended = isExtended;
    this.work = work;
  }

  /** Parses commands up to the script's end or a closing brace. Returns null if any command is not supported. */
  edits(depth: number = 0): Edit | null {
    const edits: Edit[] = [];
    for (this.take(/^[\s;]*/); depth > 0 ? this.take(/^\}/) === null : this.remaining !== ''; this.take(/^[\s;]*/)) {
      const isChosen = this.range();
      const isNegated = this.take(/^\s*(!?)\s*/)?.[1] === '!';
      const edit = isChosen === null ? null : this.command(depth);
      if (isChosen === null || edit === null) return null;
      edits.push((cycle) => {
        this.work.chargeScan(1);
        if (cycle.end === null && isChosen(cycle) !== isNegated) edit(cycle);
      });
    }
    return (cycle) => {
      for (const edit of edits) edit(cycle);
    };
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    const match = pattern.exec(this.remaining);
    this.remaining = this.remaining.slice(match?.[0].length ?? 0);
    return match;
  }

  private range(): IsChosen | null {
    const [, from] = this.take(ADDRESS) ?? [];
    this.hasRange = this.remaining.startsWith(',');
    if (from === undefined) return () => true;
    const first = this.address(from);
    if (this.take(/^,/) === null) return from === '0' ? null : first;
    const [, to = ''] = this.take(ADDRESS) ?? [];
    const last = to === '' ? null : this.address(to);
    if (first === null || last === null) return null;
    // In GNU's `0,/a/`, the range has begun before the first line.
    if (from === '0' && (this.isBusyBox || !to.startsWith('/'))) return null;
    let isInside = false;
    return (cycle) => {
      const wasInside = cycle.index > 0 ? isInside : from === '0';
      // `n` may have skipped the last line of the range. Only BusyBox then includes one more line.
      const isPast = !this.isBusyBox && wasInside && /^\d/.test(to) && cycle.index + 1 > Number(to);
      if (isPast || (!wasInside && !first(cycle))) return (isInside = false);
      isInside = /^\d/.test(to) ? cycle.index + 1 < Number(to) : !wasInside || !last(cycle);
      return true;
    };
  }

  private address(text: string): IsChosen | null {
    if (text === '$') return ({ index, lines }) => index === lines.length - 1;
    if (/^\d+$/.test(text)) return ({ index }) => index === Number(text) - 1;
    const expression = this.expression(text.slice(1, -1), false);
    return expression === null ? null : ({ line }) => expression.find(line) !== null;
  }

  /** Compiles a regular expression. An empty pattern, which would reuse the previous expression, is not supported. */
  private expression(pattern: string, ignoresCase: boolean): ShellRegex | null {
    const { isExtended, work } = this;
    return pattern === '' ? null : compileRegex(pattern, { program: 'sed', isExtended, ignoresCase }, work);
  }

  private command(depth: number): Edit | null {
    if (this.take(/^\{/) !== null) return depth < BRACES_MAX ? this.edits(depth + 1) : null;
    const substitution = this.take(SUBSTITUTION);
    if (substitution !== null) return this.substitution(substitution);
    const [, letter, added = ''] =
      this.take(/^([dpqn])(?=\s*(?:[;\n}]|$))/) ?? this.take(/^([aic])[ \t]*(?:\\\n?)?((?:\\[^]|[^\n\\])+)/) ?? [];
    if (
      letter === undefined ||
      (this.hasRange && (this.isBusyBox ? /[aicq]/ : /[cq]/).test(letter)) ||
      /\\[^ntr\\\n]/.test(added)
    )
      return null;
    const text = `${decodeToolEscapes(added.replaceAll('\\\n', '\n'))}\n`;
    return (cycle) => {
      this.work.chargeText(added.length + 1);
      if (letter === 'a') cycle.appended.push(text);
      else if (letter === 'i' || letter === 'c') cycle.output.push(text);
      else if (letter === 'p') print(cycle, this.isBusyBox);
      else if (letter === 'q' || (letter === 'n' && cycle.index + 1 === cycle.lines.length)) cycle.end = 'quit';
      else if (letter === 'n') {
        if (!cycle.isQuiet) print(cycle);
        for (const line of cycle.appended.splice(0)) cycle.output.push(line);
        cycle.line = cycle.lines[++cycle.index] ?? '';
      }
      if (letter === 'q' && !this.isBusyBox) cycle.lastEnd = '\n';
      if (letter === 'd' || letter === 'c') cycle.end = 'deleted';
    };
  }

  private substitution([, sign = '', from = '', to = '', flags = '']: RegExpExecArray): Edit | null {
    const { work } = this;
    const expression = this.expression(from.replaceAll(`\\${sign}`, sign), /i/i.test(flags));
    // Implementations differ in whether an escaped delimiter keeps its special meaning.
    if (from.includes(`\\${sign}`) && (this.isExtended ? /[.*^$[+?|]/ : /[.*^$[]/).test(sign)) return null;
    const groups = from.match(this.isExtended ? /(?<!\\)\(/g : /\\\(/g)?.length ?? 0;
    const isSupported = ([, sign = '']: string): boolean =>
      /\d/.test(sign) ? Number(sign) <= groups : !/[^\Wntr]/.test(sign);
    if (expression === null || !(to.match(/\\[^]/g) ?? []).every(isSupported)) return null;
    const ordinal = Number.parseInt(flags) || null;
    // For `s/a/b/2`, BusyBox counts empty matches and matches at the start of a line differently from GNU sed.
    if (ordinal !== null && this.isBusyBox && /[*^$?<]/.test(from)) return null;
    // Split the replacement into literal strings and numbers of capture groups.
    const pieces = (to.match(/\\[^]|&|[^\\&]+/g) ?? []).map((piece) =>
      piece === '&'
        ? 0
        : /^\\\d$/.test(piece)
          ? Number(piece[1])
          : /^\\[ntr]$/.test(piece)
            ? decodeToolEscapes(piece)
            : piece.replace(/^\\/, ''),
    );
    return (cycle) => {
      let count = 0;
      cycle.line = expression.replaced(cycle.line, flags.includes('g') || ordinal !== null, ({ texts }: Match) => {
        if (++count !== (ordinal ?? count)) return texts[0] ?? '';
        const text = pieces.map((piece) => (typeof piece === 'number' ? (texts[piece] ?? '') : piece));
        for (const one of text) work.chargeScan(one.length + 1);
        return text.join('');
      });
      if (count > 0 && flags.includes('p')) print(cycle);
    };
  }
}

/**
 * Applies a sed script to a text. A text that contains placeholders for values known only at run time is returned
 * unchanged. The placeholder for the container's own address does not prevent editing.
 */
const applyScript = (text: string, edit: Edit, isQuiet: boolean, { unknown }: ToolContext): string => {
  if (unknown.sourceIn(text) !== null && !unknown.isOwnAddress(text)) return text;
  const lines = linesOf(text);
  const lastEnd = text.endsWith('\n') ? '\n' : '';
  const cycle: Cycle = { lines, lastEnd, output: [], isQuiet, index: 0, line: '', appended: [], end: null };
  for (; cycle.index < lines.length && cycle.end !== 'quit'; cycle.index++) {
    Object.assign(cycle, { line: lines[cycle.index], appended: [], end: null });
    edit(cycle);
    if (!isQuiet && cycle.end !== 'deleted') print(cycle);
    for (const line of cycle.appended) cycle.output.push(line);
  }
  const { output } = cycle;
  return output
    .map((line, index) => (index === output.length - 1 || line.endsWith('\n') ? line : `${line}\n`))
    .join('');
};

const LONG = { 'in-place': 'i', expression: 'e', quiet: 'n', 'regexp-extended': 'E', 'follow-symlinks': 'u' };

export const sed: Tool = (args, input, context) => {
  // Text attached to `-i` is the suffix of a backup file.
  const inPlace = /^(-[nEr]*i)(.+)$/;
  const suffix = args.map((word) => inPlace.exec(word)?.[2]).find((found) => found !== undefined);
  const options = Options.of(
    args.map((word) => word.replace(inPlace, '$1')),
    'nEriue:',
    LONG,
  );
  if (options === null) return null;
  const script = options.has('e') ? options.values('e').join('\n') : (options.operands.shift() ?? '');
  const edit = new SedReader(script, options.has('Er'), context).edits();
  const { operands: paths } = options;
  if (edit === null || (context.isBusyBox && options.has('i') && /q\s*(?:[;}]|$)/m.test(script))) return null;
  const result = (text: string): string => applyScript(text, edit, options.has('n'), context);
  if (!options.has('i'))
    return withText(paths, input, context, (text) => printed(result(text)), context.isBusyBox ? 1 : 2);
  if (paths.length === 0 || paths.some((path) => context.files.isDirectory(path))) return null;
  let done = DONE;
  for (const path of paths) {
    const file = context.files.at(path);
    if (file === null && !context.files.isComplete(path) && !context.isLive) return null;
    if (file === null) done = failure(context.isBusyBox ? 1 : 2);
    if (file === null) continue;
    context.work.chargeScan(file.text.length);
    if (suffix !== undefined) context.files.copy(path, path + suffix);
    context.files.write(path, result(file.text));
  }
  return done;
};
