/**
 * Models the subset of `awk` that start scripts use to pick values from replies: patterns, comparisons, variables,
 * `if`, `print`, `getline`, `sub` and `gsub`. It has no loops, so its work is bounded by its input.
 *
 * Source: POSIX, "awk". Debian's awk is mawk. BusyBox's awk also splits fields at a carriage return; mawk does not.
 */
import { type ShellRegex, compileRegex } from './shellRegex.ts';
import { decodeToolEscapes, linesOf, textOf } from './shellText.ts';
import type { ShellWork } from './shellWork.ts';
import { Options, type Tool, type ToolContext, printed, withText } from './tool.ts';

type Value = string | number;
type Term = () => Value;
type Action = () => void;

const TOKENS_MAX = 300;
const INTEGER_MAX = 2_147_483_647;
/** Matches one awk token. A slash begins a regular expression unless it follows a value. */
const TOKEN = /"(?:\\.|[^"\\])*"|(?<![\w)"] *)\/(?:\\.|[^/\\\n])+\/|\w+|[=!<>+]=|!~|&&|\|\||\+\+|[^ \t]/g;
const KEYWORDS =
  /^(?:BEGIN|END|if|else|print|printf|exit|next|getline|g?sub|for|while|do|in|function|delete|length|RS|ORS|FNR|FILENAME|ENVIRON|IGNORECASE)$/;

const isNumber = (value: Value): boolean => /^[ \t]*-?\d+(?:\.\d+)?[ \t]*$/.test(String(value));
const numberOf = (value: Value): number => Number.parseFloat(String(value)) || 0;
/**
 * Throws unless a result is a 32-bit integer, since awk implementations print fractions and large numbers differently.
 */
const exact = (number: number): number => {
  if (!Number.isInteger(number) || Math.abs(number) > INTEGER_MAX) throw new SyntaxError('unsupported number');
  return number;
};
const isTrue = (value: Value): boolean => (isNumber(value) ? numberOf(value) !== 0 : value !== '');

/** For each comparison operator, the signs of `left - right` that make it true. For example, `<=` has -1 and 0. */
const COMPARISONS: ReadonlyMap<string, readonly number[]> = new Map([
  ['==', [0]],
  ['!=', [-1, 1]],
  ['<', [-1]],
  ['<=', [-1, 0]],
  ['>', [1]],
  ['>=', [0, 1]],
]);

const difference = (left: Value, right: Value): number =>
  isNumber(left) && isNumber(right)
    ? Math.sign(numberOf(left) - numberOf(right))
    : Number(String(left) > String(right)) - Number(String(left) < String(right));

/** Compiles an awk program into closures and runs it. Throws `SyntaxError` for unsupported constructs. */
class Awk {
  private readonly tokens: string[];
  private readonly variables: Map<string, Value>;
  private readonly work: ShellWork;
  private readonly blanks: RegExp;
  private readonly output: string[] = [];
  private lines: readonly string[] = [];
  private count = 0;
  private line = '';
  private fields: string[] = [];
  private end: 'next' | 'exit' | null = null;

  constructor(program: string, variables: Map<string, Value>, { work, isBusyBox }: ToolContext) {
    this.blanks = isBusyBox ? /[ \t\r]+/ : /[ \t]+/;
    this.tokens = [...(program.match(TOKEN) ?? [])].reverse();
    this.variables = variables;
    this.work = work;
    if (this.tokens.length > TOKENS_MAX) throw new SyntaxError('too long');
  }

  run(text: string): string {
    const rules = { BEGIN: [] as Action[], line: [] as Action[], END: [] as Action[] };
    for (this.skip(); this.tokens.length > 0; this.skip()) {
      const when = this.accept('BEGIN') ? 'BEGIN' : this.accept('END') ? 'END' : 'line';
      const pattern = this.tokens.at(-1) === '{' ? () => 1 : this.parseOr();
      const action = this.tokens.at(-1) === '{' ? this.statement() : () => this.print(this.line);
      rules[when].push(() => isTrue(pattern()) && action());
    }
    this.lines = linesOf(text);
    this.all(rules.BEGIN);
    while (this.end !== 'exit' && this.read()) {
      this.end = null;
      this.all(rules.line);
    }
    this.end = null;
    this.all(rules.END);
    return textOf(this.output);
  }

  private all(actions: readonly Action[]): void {
    this.work.chargeScan(actions.length);
    for (const action of actions) if (this.end === null) action();
  }

  private read(): boolean {
    const line = this.lines[this.count];
    if (line === undefined) return false;
    this.count++;
    this.setField(0, line);
    return true;
  }

  private setField(index: number, text: string): void {
    this.work.chargeScan(text.length);
    if (index > 0) {
      this.fields.splice(index - 1, 1, text);
      this.line = this.fields.join(this.separator);
      return;
    }
    const separator = String(this.variables.get('FS') ?? ' ');
    this.line = text;
    if (separator === ' ') this.fields = text.split(this.blanks).filter((field) => field !== '');
    else if (separator.length === 1) this.fields = text === '' ? [] : text.split(separator);
    else
      this.fields = this.expression(separator)
        .replaced(text, true, () => '\n')
        .split('\n');
  }

  private field(index: number): string {
    return index === 0 ? this.line : (this.fields[index - 1] ?? '');
  }

  private get separator(): string {
    return String(this.variables.get('OFS') ?? ' ');
  }

  private print(text: string): void {
    this.work.chargeText(text.length + 1);
    this.output.push(text);
  }

  private accept(token: string): boolean {
    return this.tokens.at(-1) === token && this.tokens.pop() !== undefined;
  }

  private expect(token: string): void {
    if (!this.accept(token)) throw new SyntaxError(`${token} is missing`);
  }

  private skip(): void {
    while (/^[;\n]$/.test(this.tokens.at(-1) ?? '')) this.tokens.pop();
  }

  private get isAtEnd(): boolean {
    return /^[;\n}]$/.test(this.tokens.at(-1) ?? ';');
  }

  private expression(pattern: string): ShellRegex {
    const expression = compileRegex(pattern, { program: 'awk', isExtended: true }, this.work);
    if (expression === null) throw new SyntaxError('unsupported expression');
    return expression;
  }

  /** Parses a regular expression, written as `/text/` or `"text"`. */
  private pattern(): ShellRegex {
    const token = this.tokens.pop() ?? '';
    if (!/^["/]./.test(token)) throw new SyntaxError('a pattern is missing');
    return this.expression(token.startsWith('"') ? decodeToolEscapes(token.slice(1, -1)) : token.slice(1, -1));
  }

  private statement(): Action {
    this.skip();
    if (this.accept('{')) {
      const actions: Action[] = [];
      for (this.skip(); !this.accept('}'); this.skip()) actions.push(this.statement());
      return () => this.all(actions);
    }
    if (this.accept('if')) {
      const condition = this.parsePrimary();
      const then = this.statement();
      this.skip();
      const otherwise = this.accept('else') ? this.statement() : () => {};
      return () => (isTrue(condition()) ? then() : otherwise());
    }
    const action = this.parseSimpleStatement();
    if (!this.isAtEnd) throw new SyntaxError('the statement continues');
    return action;
  }

  private parseSimpleStatement(): Action {
    const word = this.tokens.pop() ?? '';
    if (word === 'exit' || word === 'next') return () => void (this.end = word);
    if (word === 'getline') return () => void this.read();
    if (word === 'sub' || word === 'gsub') return this.substitution(word === 'gsub');
    if (word === 'print') {
      const terms = this.isAtEnd ? [() => this.line] : [this.parseConcatenation()];
      while (this.accept(',')) terms.push(this.parseConcatenation());
      return () => this.print(terms.map((term) => term()).join(this.separator));
    }
    const operator = this.tokens.pop() ?? '';
    if (!/^[A-Za-z_]/.test(word) || KEYWORDS.test(word) || !['=', '+=', '++'].includes(operator))
      throw new SyntaxError('unsupported statement');
    const term = operator === '++' ? () => 1 : this.parseOr();
    return () => {
      const value = operator === '=' ? term() : exact(numberOf(this.variables.get(word) ?? 0) + numberOf(term()));
      this.work.checkSize(String(value).length);
      this.variables.set(word, value);
    };
  }

  private substitution(isGlobal: boolean): Action {
    this.expect('(');
    const pattern = this.pattern();
    this.expect(',');
    const put = this.parseConcatenation();
    const hasTarget = this.accept(',');
    if (hasTarget) this.expect('$');
    const target = hasTarget ? this.parsePrimary() : () => 0;
    this.expect(')');
    return () => {
      const index = numberOf(target());
      const text = pattern.replaced(this.field(index), isGlobal, ({ texts: [whole = ''] }) => {
        const piece = String(put()).replaceAll('&', () => whole);
        this.work.chargeText(piece.length);
        return piece;
      });
      this.setField(index, text);
    };
  }

  private parseOr(): Term {
    const left = this.parseAnd();
    if (!this.accept('||')) return left;
    const right = this.parseOr();
    return () => Number(isTrue(left()) || isTrue(right()));
  }

  private parseAnd(): Term {
    const left = this.comparison();
    if (!this.accept('&&')) return left;
    const right = this.parseAnd();
    return () => Number(isTrue(left()) && isTrue(right()));
  }

  private comparison(): Term {
    const left = this.parseConcatenation();
    const token = this.tokens.at(-1) ?? '';
    const holds = COMPARISONS.get(token);
    if (holds === undefined && token !== '~' && token !== '!~') return left;
    this.tokens.pop();
    if (holds === undefined) {
      const pattern = this.pattern();
      return () => Number((pattern.find(String(left())) !== null) === (token === '~'));
    }
    const right = this.parseConcatenation();
    return () => Number(holds.includes(difference(left(), right())));
  }

  /** Parses a concatenation of adjacent values. */
  private parseConcatenation(): Term {
    const terms = [this.sum()];
    while (/^["$(\w]/.test(this.tokens.at(-1) ?? '')) terms.push(this.sum());
    return terms.length === 1 ? (terms[0] as Term) : () => terms.map((term) => term()).join('');
  }

  private sum(): Term {
    let term = this.remainder();
    while (/^[-+]$/.test(this.tokens.at(-1) ?? '')) {
      const [left, token, right] = [term, this.tokens.pop(), this.remainder()];
      term = () => exact(numberOf(left()) + numberOf(right()) * (token === '+' ? 1 : -1));
    }
    return term;
  }

  private remainder(): Term {
    const left = this.parsePrimary();
    if (!this.accept('%')) return left;
    const right = this.parsePrimary();
    return () => exact(numberOf(left()) % numberOf(right()));
  }

  private parsePrimary(): Term {
    if (/^\/./.test(this.tokens.at(-1) ?? '')) {
      const pattern = this.pattern();
      return () => Number(pattern.find(this.line) !== null);
    }
    const token = this.tokens.pop() ?? '';
    if (token === '$' || token === '!') {
      const inner = this.parsePrimary();
      return token === '$' ? () => this.field(numberOf(inner())) : () => Number(!isTrue(inner()));
    }
    if (token === '(') {
      const inner = this.parseOr();
      this.expect(')');
      return inner;
    }
    if (/^"./.test(token)) return () => decodeToolEscapes(token.slice(1, -1));
    if (/^\d+$/.test(token)) return () => Number(token);
    if (!/^[A-Za-z_]/.test(token) || KEYWORDS.test(token) || this.tokens.at(-1) === '(')
      throw new SyntaxError('unsupported value');
    return () =>
      token === 'NR' ? this.count : token === 'NF' ? this.fields.length : (this.variables.get(token) ?? '');
  }
}

export const awk: Tool = (args, input, context) => {
  const options = Options.of(args, 'F:v:');
  if (options === null) return null;
  const [program = '', ...paths] = options.operands;
  const variables = new Map<string, Value>(
    [...options.values('v'), ...options.values('F').map((value) => `FS=${value}`)].map((word) => [
      word.slice(0, word.indexOf('=')),
      decodeToolEscapes(word.slice(word.indexOf('=') + 1)),
    ]),
  );
  return withText(paths, input, context, (text) => {
    if (context.unknown.sourceIn(text) !== null) return printed(text);
    try {
      return printed(new Awk(program, variables, context).run(text));
    } catch (error) {
      if (error instanceof SyntaxError) return null;
      throw error;
    }
  });
};
