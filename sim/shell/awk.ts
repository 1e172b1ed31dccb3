/**
 * Models the subset of `awk` that start scripts use to pick values from replies: patterns, comparisons, variables,
 * `if`, `print`, `getline`, `sub` and `gsub`. It has no loops, so its work is bounded by its input.
 *
 * Source: POSIX, "awk". Debian has mawk. Only in BusyBox does a carriage return separate fields like a blank.
 */
import { type Expression, expressionOf } from './shellExpressions.ts';
import { escaped, linesOf, textOf } from './shellText.ts';
import type { ShellWork } from './shellWork.ts';
import { Options, type Tool, type ToolPlace, printed, withText } from './tool.ts';

type Value = string | number;
type Term = () => Value;
type Action = () => void;

const SIGNS_MAX = 300;
const INTEGER_MAX = 2_147_483_647;
/** Matches one awk token. A slash begins a regular expression unless it follows a value. */
const SIGN = /"(?:\\.|[^"\\])*"|(?<![\w)"] *)\/(?:\\.|[^/\\\n])+\/|\w+|[=!<>+]=|!~|&&|\|\||\+\+|[^ \t]/g;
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

/** For each comparison operator, the signs of the operands' difference for which it is true. */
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
  private readonly left: string[];
  private readonly variables: Map<string, Value>;
  private readonly work: ShellWork;
  private readonly blanks: RegExp;
  private readonly output: string[] = [];
  private lines: readonly string[] = [];
  private count = 0;
  private line = '';
  private fields: string[] = [];
  private end: 'next' | 'exit' | null = null;

  constructor(program: string, variables: Map<string, Value>, { work, isBusyBox }: ToolPlace) {
    this.blanks = isBusyBox ? /[ \t\r]+/ : /[ \t]+/;
    this.left = [...(program.match(SIGN) ?? [])].reverse();
    this.variables = variables;
    this.work = work;
    if (this.left.length > SIGNS_MAX) throw new SyntaxError('too long');
  }

  run(text: string): string {
    const rules = { BEGIN: [] as Action[], line: [] as Action[], END: [] as Action[] };
    for (this.skip(); this.left.length > 0; this.skip()) {
      const when = this.takes('BEGIN') ? 'BEGIN' : this.takes('END') ? 'END' : 'line';
      const pattern = this.left.at(-1) === '{' ? () => 1 : this.either();
      const action = this.left.at(-1) === '{' ? this.statement() : () => this.print(this.line);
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
    this.work.looked(actions.length);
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
    this.work.looked(text.length);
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
    this.work.made(text.length + 1);
    this.output.push(text);
  }

  private takes(sign: string): boolean {
    return this.left.at(-1) === sign && this.left.pop() !== undefined;
  }

  private expect(sign: string): void {
    if (!this.takes(sign)) throw new SyntaxError(`${sign} is missing`);
  }

  private skip(): void {
    while (/^[;\n]$/.test(this.left.at(-1) ?? '')) this.left.pop();
  }

  private get isAtEnd(): boolean {
    return /^[;\n}]$/.test(this.left.at(-1) ?? ';');
  }

  private expression(pattern: string): Expression {
    const expression = expressionOf(pattern, { program: 'awk', isExtended: true }, this.work);
    if (expression === null) throw new SyntaxError('unsupported expression');
    return expression;
  }

  /** Parses a regular expression, written as `/text/` or `"text"`. */
  private pattern(): Expression {
    const sign = this.left.pop() ?? '';
    if (!/^["/]./.test(sign)) throw new SyntaxError('a pattern is missing');
    return this.expression(sign.startsWith('"') ? escaped(sign.slice(1, -1)) : sign.slice(1, -1));
  }

  private statement(): Action {
    this.skip();
    if (this.takes('{')) {
      const actions: Action[] = [];
      for (this.skip(); !this.takes('}'); this.skip()) actions.push(this.statement());
      return () => this.all(actions);
    }
    if (this.takes('if')) {
      const condition = this.single();
      const then = this.statement();
      this.skip();
      const otherwise = this.takes('else') ? this.statement() : () => {};
      return () => (isTrue(condition()) ? then() : otherwise());
    }
    const action = this.plain();
    if (!this.isAtEnd) throw new SyntaxError('the statement continues');
    return action;
  }

  private plain(): Action {
    const word = this.left.pop() ?? '';
    if (word === 'exit' || word === 'next') return () => void (this.end = word);
    if (word === 'getline') return () => void this.read();
    if (word === 'sub' || word === 'gsub') return this.substitution(word === 'gsub');
    if (word === 'print') {
      const terms = this.isAtEnd ? [() => this.line] : [this.joined()];
      while (this.takes(',')) terms.push(this.joined());
      return () => this.print(terms.map((term) => term()).join(this.separator));
    }
    const operator = this.left.pop() ?? '';
    if (!/^[A-Za-z_]/.test(word) || KEYWORDS.test(word) || !['=', '+=', '++'].includes(operator))
      throw new SyntaxError('unsupported statement');
    const term = operator === '++' ? () => 1 : this.either();
    return () => {
      const value = operator === '=' ? term() : exact(numberOf(this.variables.get(word) ?? 0) + numberOf(term()));
      this.work.kept(String(value).length);
      this.variables.set(word, value);
    };
  }

  private substitution(isGlobal: boolean): Action {
    this.expect('(');
    const pattern = this.pattern();
    this.expect(',');
    const put = this.joined();
    const hasTarget = this.takes(',');
    if (hasTarget) this.expect('$');
    const target = hasTarget ? this.single() : () => 0;
    this.expect(')');
    return () => {
      const index = numberOf(target());
      const text = pattern.replaced(this.field(index), isGlobal, ({ texts: [whole = ''] }) => {
        const piece = String(put()).replaceAll('&', () => whole);
        this.work.made(piece.length);
        return piece;
      });
      this.setField(index, text);
    };
  }

  private either(): Term {
    const left = this.both();
    if (!this.takes('||')) return left;
    const right = this.either();
    return () => Number(isTrue(left()) || isTrue(right()));
  }

  private both(): Term {
    const left = this.comparison();
    if (!this.takes('&&')) return left;
    const right = this.both();
    return () => Number(isTrue(left()) && isTrue(right()));
  }

  private comparison(): Term {
    const left = this.joined();
    const sign = this.left.at(-1) ?? '';
    const holds = COMPARISONS.get(sign);
    if (holds === undefined && sign !== '~' && sign !== '!~') return left;
    this.left.pop();
    if (holds === undefined) {
      const pattern = this.pattern();
      return () => Number((pattern.find(String(left())) !== null) === (sign === '~'));
    }
    const right = this.joined();
    return () => Number(holds.includes(difference(left(), right())));
  }

  /** Parses a concatenation of adjacent values. */
  private joined(): Term {
    const terms = [this.sum()];
    while (/^["$(\w]/.test(this.left.at(-1) ?? '')) terms.push(this.sum());
    return terms.length === 1 ? (terms[0] as Term) : () => terms.map((term) => term()).join('');
  }

  private sum(): Term {
    let term = this.remainder();
    while (/^[-+]$/.test(this.left.at(-1) ?? '')) {
      const [left, sign, right] = [term, this.left.pop(), this.remainder()];
      term = () => exact(numberOf(left()) + numberOf(right()) * (sign === '+' ? 1 : -1));
    }
    return term;
  }

  private remainder(): Term {
    const left = this.single();
    if (!this.takes('%')) return left;
    const right = this.single();
    return () => exact(numberOf(left()) % numberOf(right()));
  }

  private single(): Term {
    if (/^\/./.test(this.left.at(-1) ?? '')) {
      const pattern = this.pattern();
      return () => Number(pattern.find(this.line) !== null);
    }
    const sign = this.left.pop() ?? '';
    if (sign === '$' || sign === '!') {
      const inner = this.single();
      return sign === '$' ? () => this.field(numberOf(inner())) : () => Number(!isTrue(inner()));
    }
    if (sign === '(') {
      const inner = this.either();
      this.expect(')');
      return inner;
    }
    if (/^"./.test(sign)) return () => escaped(sign.slice(1, -1));
    if (/^\d+$/.test(sign)) return () => Number(sign);
    if (!/^[A-Za-z_]/.test(sign) || KEYWORDS.test(sign) || this.left.at(-1) === '(')
      throw new SyntaxError('unsupported value');
    return () => (sign === 'NR' ? this.count : sign === 'NF' ? this.fields.length : (this.variables.get(sign) ?? ''));
  }
}

export const awk: Tool = (args, input, place) => {
  const options = Options.of(args, 'F:v:');
  if (options === null) return null;
  const [program = '', ...paths] = options.operands;
  const variables = new Map<string, Value>(
    [...options.values('v'), ...options.values('F').map((value) => `FS=${value}`)].map((word) => [
      word.slice(0, word.indexOf('=')),
      escaped(word.slice(word.indexOf('=') + 1)),
    ]),
  );
  return withText(paths, input, place, (text) => {
    if (place.unknown.sourceIn(text) !== null) return printed(text);
    try {
      return printed(new Awk(program, variables, place).run(text));
    } catch (error) {
      if (error instanceof SyntaxError) return null;
      throw error;
    }
  });
};
