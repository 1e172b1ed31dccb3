/**
 * Evaluates 64-bit integer shell arithmetic: `$(( … ))`, `(( … ))` and `let`.
 *
 * Source: POSIX, "Arithmetic Expansion"; Bash, "Shell Arithmetic".
 */

export interface ArithmeticVariables {
  /** Whether the shell has `**`, `++`, `--`, the comma operator and `base#digits`. */
  readonly isExtended: boolean;
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

const TOKENS_MAX = 200;
const TOKEN = /\d+#\w+|\w+|\+\+|--|&&|\|\||\*\*|(?:<<|>>|[-+*/%<>=!&|^])=?|\S/g;
const BITS = 64;

type Term = () => bigint;
type Operation = (left: bigint, right: Term) => bigint | boolean;

const shiftOf = (right: Term): bigint => BigInt.asUintN(6, right());

/** The binary operators, from the lowest precedence to the highest. A division by zero throws `RangeError`. */
const LEVELS: readonly ReadonlyMap<string, Operation>[] = (
  [
    { '||': (left, right) => left !== 0n || right() !== 0n },
    { '&&': (left, right) => left !== 0n && right() !== 0n },
    { '|': (left, right) => left | right() },
    { '^': (left, right) => left ^ right() },
    { '&': (left, right) => left & right() },
    { '==': (left, right) => left === right(), '!=': (left, right) => left !== right() },
    {
      '<': (left, right) => left < right(),
      '<=': (left, right) => left <= right(),
      '>': (left, right) => left > right(),
      '>=': (left, right) => left >= right(),
    },
    { '<<': (left, right) => left << shiftOf(right), '>>': (left, right) => left >> shiftOf(right) },
    { '+': (left, right) => left + right(), '-': (left, right) => left - right() },
    {
      '*': (left, right) => left * right(),
      '/': (left, right) => left / right(),
      '%': (left, right) => left % right(),
    },
  ] as readonly Record<string, Operation>[]
).map((level) => new Map(Object.entries(level)));

const wrapped = (value: bigint | boolean): bigint => BigInt.asIntN(BITS, BigInt(value));
const isName = (sign: string = ''): boolean => /^[A-Za-z_]\w*$/.test(sign);

/** Parses a decimal, octal or hexadecimal integer in C syntax. Returns null if the text is invalid or out of range. */
export const integerOf = (text: string): bigint | null => {
  const [, sign, digits] = /^[ \t\n]*([-+]?)(0[xX][\da-fA-F]{1,15}|0[0-7]{0,20}|[1-9]\d{0,18})$/.exec(text) ?? [];
  if (digits === undefined) return null;
  const value = BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n);
  return wrapped(value) === value ? value : null;
};

/** Compiles an expression into closures, so that a branch that is not taken has no effect. Throws `SyntaxError`. */
class Calculation {
  private readonly tokens: string[];
  private readonly variables: ArithmeticVariables;

  constructor(text: string, variables: ArithmeticVariables) {
    this.tokens = [...(text.match(TOKEN) ?? [])].reverse();
    this.variables = variables;
    const isExtension = (sign: string): boolean => /^(?:\*\*|\+\+|--|,)$|#/.test(sign);
    if (this.tokens.length > TOKENS_MAX || (!variables.isExtended && this.tokens.some(isExtension)))
      throw new SyntaxError();
  }

  value(): bigint {
    const term = this.tokens.length === 0 && this.variables.isExtended ? () => 0n : this.list();
    if (this.tokens.length > 0) throw new SyntaxError();
    return term();
  }

  private accept(sign: string): boolean {
    return this.tokens.at(-1) === sign && this.tokens.pop() !== undefined;
  }

  private valueOf(name: string): bigint {
    const value = integerOf(this.variables.get(name)?.replace(/[ \t\n]$/, '') || '0');
    if (value === null) throw new SyntaxError();
    return value;
  }

  private assign(name: string, value: bigint | boolean): bigint {
    this.variables.set(name, String(wrapped(value)));
    return wrapped(value);
  }

  private list(): Term {
    const terms = [this.assignment()];
    while (this.accept(',')) terms.push(this.assignment());
    return () => terms.reduce((_last, term) => term(), 0n);
  }

  private assignment(): Term {
    const [, operator] =
      (isName(this.tokens.at(-1)) ? /^([-+*/%&|^]?|<<|>>)=$/.exec(this.tokens.at(-2) ?? '') : null) ?? [];
    if (operator !== undefined) {
      const [, name = ''] = this.tokens.splice(-2);
      const operation = LEVELS.find((level) => level.has(operator))?.get(operator);
      const term = this.assignment();
      return () => this.assign(name, operation?.(this.valueOf(name), term) ?? term());
    }
    const condition = this.parseBinary(0);
    if (!this.accept('?')) return condition;
    const one = this.list();
    if (!this.accept(':')) throw new SyntaxError();
    const other = this.assignment();
    return () => (condition() === 0n ? other() : one());
  }

  private parseBinary(rank: number): Term {
    const level = LEVELS[rank];
    if (level === undefined) return this.power();
    let term = this.parseBinary(rank + 1);
    while (level.has(this.tokens.at(-1) ?? '')) {
      const [left, operation, right] = [
        term,
        level.get(this.tokens.pop() ?? '') as Operation,
        this.parseBinary(rank + 1),
      ];
      term = () => wrapped(operation(left(), right));
    }
    return term;
  }

  private power(): Term {
    const base = this.parseUnary();
    if (!this.accept('**')) return base;
    const exponent = this.power();
    return () => {
      const [factor, count] = [base(), exponent()];
      if (count < 0n || count > BITS) throw new RangeError();
      return Array.from({ length: Number(count) }).reduce<bigint>((product) => wrapped(product * factor), 1n);
    };
  }

  private parseUnary(): Term {
    const sign = this.tokens.pop() ?? '';
    if (/^[-+!~]$/.test(sign)) {
      const term = this.parseUnary();
      return () => wrapped(sign === '-' ? -term() : sign === '+' ? term() : sign === '~' ? ~term() : term() === 0n);
    }
    if ((sign === '++' || sign === '--') && isName(this.tokens.at(-1))) {
      const name = this.tokens.pop() ?? '';
      return () => this.assign(name, this.valueOf(name) + (sign === '++' ? 1n : -1n));
    }
    if (sign === '(') {
      const term = this.list();
      if (!this.accept(')')) throw new SyntaxError();
      return term;
    }
    if (isName(sign)) {
      const step = this.accept('++') ? 1n : this.accept('--') ? -1n : 0n;
      return () => (step === 0n ? this.valueOf(sign) : this.assign(sign, this.valueOf(sign) + step) - step);
    }
    const value = integerOf(sign.replace(/^10#0*(?=\d+$)/, '').replace(/^16#/, '0x'));
    if (value === null) throw new SyntaxError();
    return () => value;
  }
}

/** Evaluates an arithmetic expression. Returns null if it is unsupported or fails, as on a division by zero. */
export const evaluateArithmetic = (text: string, variables: ArithmeticVariables): bigint | null => {
  try {
    return new Calculation(text, variables).value();
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof RangeError) return null;
    throw error;
  }
};
