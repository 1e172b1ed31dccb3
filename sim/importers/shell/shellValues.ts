/**
 * Variables and arguments of a script, and what words come to with them.
 *
 * Source: POSIX shell command language, "Word Expansions".
 */
import { fits, without } from './shellPatterns.ts';
import type { Part, Script, Word } from './shellSyntax.ts';
import { withoutLineEnds } from './shellText.ts';
import type { ShellWork } from './shellWork.ts';

const isArguments = (part: Part): boolean => part.kind === 'variable' && part.name === '@' && part.operator === '';

export class ShellValues {
  private readonly variables: Map<string, string>;
  /** What a script prints, for `$(…)`. */
  private readonly outputOf: (script: Script) => string;
  private readonly work: ShellWork;
  args: readonly string[] = [];
  /** Of the last command. */
  status = 0;
  /** Counts what changed: a loop that changes nothing waits for others. */
  changes = 0;

  constructor(variables: ReadonlyMap<string, string>, outputOf: (script: Script) => string, work: ShellWork) {
    this.variables = new Map(variables);
    this.outputOf = outputOf;
    this.work = work;
  }

  get(name: string): string | undefined {
    if (name === '@' || name === '*') {
      this.work.looked(this.args.length);
      return this.args.join(' ');
    }
    if (name === '#') return String(this.args.length);
    if (name === '?') return String(this.status);
    if (name === '0') return 'sh';
    if (/^\d+$/.test(name)) return this.args[Number(name) - 1];
    return /^\W$/.test(name) ? '1' : this.variables.get(name);
  }

  get all(): ReadonlyMap<string, string> {
    return this.variables;
  }

  /** Undefined: it has no value from now on. */
  set(name: string, value: string | undefined): void {
    if (this.variables.get(name) !== value) this.changes++;
    if (value === undefined) this.variables.delete(name);
    else this.variables.set(name, value);
  }

  /** `NAME=value` words, as `export` and `env` have them; others are left out. */
  setAll(words: readonly string[]): void {
    for (const word of words)
      if (word.includes('=')) this.set(word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1));
  }

  /** The word as one text. */
  textOf(word: Word): string {
    const text = word.map((part) => this.valueOf(part)).join('');
    this.work.made(text.length);
    return text;
  }

  /** What is quoted stands for itself. */
  isMatch(text: string, pattern: Word): boolean {
    return fits(text, this.patternOf(pattern), this.work);
  }

  /** What is not quoted is split at blanks, and `"$@"` has as many words as there are arguments. */
  fieldsOf(word: Word): readonly string[] {
    // Without arguments, "$@" is no field at all.
    if (
      this.args.length === 0 &&
      word.some(isArguments) &&
      word.every((part) => isArguments(part) || (part.kind === 'text' && part.text === ''))
    )
      return [];
    const fields: string[] = [];
    let current: string | null = null;
    for (const part of word) {
      const isAll = isArguments(part);
      const pieces = isAll
        ? this.args
        : part.isQuoted || part.kind === 'text'
          ? [this.valueOf(part)]
          : this.valueOf(part).split(/[ \t\n]+/);
      for (const [index, piece] of pieces.entries()) {
        if (index > 0 && current !== null) fields.push(current);
        if (index > 0) current = null;
        if (piece !== '' || (part.isQuoted && !isAll)) current = (current ?? '') + piece;
      }
    }
    if (current !== null) fields.push(current);
    const all = word.some(({ isQuoted }) => isQuoted) ? fields : fields.flatMap(braced);
    this.work.made(all.reduce((length, field) => length + field.length, 0));
    return all;
  }

  private patternOf(word: Word): string {
    return word
      .map((part) => (part.isQuoted ? this.valueOf(part).replace(/[*?[\]\\]/g, '\\$&') : this.valueOf(part)))
      .join('');
  }

  private valueOf(part: Part): string {
    switch (part.kind) {
      case 'text':
        return part.text;
      case 'command':
        return withoutLineEnds(this.outputOf(part.script));
      case 'arithmetic':
        return this.calculated(this.textOf(part.word));
      case 'variable':
        return this.expanded(part);
    }
  }

  private expanded({ name, operator, word }: Extract<Part, { kind: 'variable' }>): string {
    const value = this.get(name) ?? '';
    const isMissing = value === '' && (operator.startsWith(':') || this.get(name) === undefined);
    switch (operator.replace(':', '')) {
      case '':
      case '?':
        return value;
      case 'length':
        return String(value.length);
      case '-':
        return isMissing ? this.textOf(word) : value;
      case '+':
        return isMissing ? '' : this.textOf(word);
      case '=':
        if (isMissing) this.set(name, this.textOf(word));
        return this.get(name) ?? '';
      case '/':
      case '//': {
        const [wanted = '', ...rest] = this.textOf(word).split('/');
        const put = rest.join('/');
        const pieces = value.split(wanted, operator === '//' ? undefined : 2);
        this.work.made((pieces.length - 1) * put.length);
        return operator === '//' ? pieces.join(put) : value.replace(wanted, () => put);
      }
      default:
        return without(value, operator, this.patternOf(word), this.work);
    }
  }

  /** One operation on whole numbers; anything else is 0, as a shell has it for what it cannot read. */
  private calculated(text: string): string {
    const named = text.replace(/[A-Za-z_]\w*/g, (name) => {
      const value = this.get(name) ?? '0';
      this.work.made(value.length);
      return value;
    });
    const [, left = '0', sign, right = '0'] = /^\s*(-?\d+)\s*(?:([-+*/%])\s*(-?\d+)\s*)?$/.exec(named) ?? [];
    const [one, other] = [Number(left), Number(right)];
    switch (sign) {
      case '+':
        return String(one + other);
      case '-':
        return String(one - other);
      case '*':
        return String(one * other);
      case '/':
        return String(other === 0 ? 0 : Math.trunc(one / other));
      case '%':
        return String(other === 0 ? 0 : one % other);
      default:
        return String(one);
    }
  }
}

/** `a{1..3}b` and `a{x,y}b`. */
const braced = (word: string): readonly string[] => {
  const [, before = '', inside = '', after = ''] = /^([^{}]*)\{([^{}]+)\}([^{}]*)$/.exec(word) ?? [];
  const [, from = '', to = ''] = /^(\d{1,6})\.\.(\d{1,6})$/.exec(inside) ?? [];
  const count = Math.min(RANGE_MAX, Math.abs(Number(to) - Number(from)) + 1);
  const values =
    from === ''
      ? inside.split(',')
      : Array.from({ length: count }, (_, index) =>
          String(Number(from) + Math.sign(Number(to) - Number(from)) * index),
        );
  return values.length < 2 ? [word] : values.map((value) => `${before}${value}${after}`);
};

const RANGE_MAX = 1000;
