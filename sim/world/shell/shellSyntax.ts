/**
 * Parses shell scripts into a tree: lists, pipes, conditions, loops, functions, here-documents and expansions.
 *
 * Invariant: the tree's size is bounded by the script's length. A construct that the parser does not know, or that the
 * script's shell lacks, throws `ShellProblem`.
 * Source: POSIX shell command language; the Bash extensions that start scripts use (`[[`, `((`, `function`, `<<<`,
 * arrays).
 */

import { type Sentence, said } from '../../../engine/core/said.ts';
import type { Dialect } from './dialects.ts';
import { type InvalidSyntax, type SyntaxMistake, invalidSyntax } from './processes/failures.ts';
import { decodeShellEscapes } from './shellText.ts';
import type { Assignment, Pipeline, Redirection, ShellCommand, ShellScript, ShellWord, WordPart } from './shellTree.ts';
import { isLiteralWord } from './shellWords.ts';

/** An error that prevents a script from being interpreted. `line` counts within the script, from 1. */
export class ShellProblem extends Error {
  readonly said: Sentence;
  readonly line: number;
  readonly syntax: InvalidSyntax | null;

  constructor(message: Sentence, line: number, syntax: InvalidSyntax | null = null) {
    super(String(message));
    this.said = message;
    this.line = line;
    this.syntax = syntax;
  }
}

/** Creates the error for a Bash extension that the script's shell lacks. */
export const notInDialect = (construct: string, { name }: Dialect, line: number): ShellProblem =>
  new ShellProblem(said`'${construct}' needs Bash, but the script runs in ${name}`, line);

/** The maximum length of a script in characters, and the maximum nesting depth of its constructs. */
const LENGTH_MAX = 100_000;
const DEPTH_MAX = 40;

const CLOSING: ReadonlySet<string> = new Set(['then', 'elif', 'else', 'fi', 'do', 'done', 'esac', '}']);
/** The builtins whose arguments are parsed as assignments. */
export const DECLARING: readonly string[] = ['export', 'local', 'readonly', 'declare', 'typeset'];
const NAME = /[A-Za-z_]\w*/y;
const BLANK = /(?:[ \t]|\\\n)+/y;
const OPERATOR = /&&|\|\||;;&?|;&|[;&|()\n]/y;
const REDIRECTION = /(\d*)(&>>?|<<<|<<-?|>>|>\||[<>]&|[<>])/y;
const EXPANSION = /:?[-=?+]|##?|%%?|\/[/#%]?|,,?|\^\^?|[:@*]/y;
const EMPTY: WordPart = { kind: 'text', text: '', isQuoted: true };
const ERRORS_TO_OUTPUT: Redirection = {
  operator: '>&',
  descriptor: 2,
  target: [{ kind: 'text', text: '1', isQuoted: true }],
};

export const readScript = (text: string, dialect: Dialect): ShellScript => {
  if (text.length > LENGTH_MAX) throw new ShellProblem(said`script is longer than ${LENGTH_MAX} characters`, 1);
  return new ShellReader(text, dialect, 1, 0).whole();
};

/** A here-document whose text begins on the next line. */
interface PendingHereDoc {
  readonly end: string;
  readonly isLiteral: boolean;
  readonly isIndented: boolean;
  readonly redirection: { target: ShellWord };
}

class ShellReader {
  private readonly text: string;
  private readonly dialect: Dialect;
  private readonly firstLine: number;
  private depth: number;
  private at = 0;
  private outermostStart = 0;
  private counted: { readonly at: number; readonly line: number };
  private pendingHereDocs: PendingHereDoc[] = [];

  constructor(text: string, dialect: Dialect, firstLine: number, depth: number) {
    this.dialect = dialect;
    this.text = text;
    this.firstLine = firstLine;
    this.depth = depth;
    this.counted = { at: 0, line: firstLine };
  }

  whole(): ShellScript {
    const script = this.script();
    if (this.at < this.text.length) throw this.unexpected();
    return script;
  }

  private unexpected(): ShellProblem {
    const found = this.text.slice(this.at, this.at + 20).trim();
    return this.problem(said`unexpected '${found}': a command cannot start here`, 'token');
  }

  /** The current line number, counted incrementally from the last queried offset. */
  private get line(): number {
    if (this.at < this.counted.at) this.counted = { at: 0, line: this.firstLine };
    let { at, line } = this.counted;
    for (; at < this.at; at++) if (this.text[at] === '\n') line++;
    this.counted = { at, line };
    return line;
  }

  private problem(message: Sentence, mistake?: SyntaxMistake): ShellProblem {
    const syntax = mistake && invalidSyntax(mistake, this.dialect, this.text, this.outermostStart, this.at);
    return new ShellProblem(message, this.line, syntax);
  }

  private needs(kind: 'isBash' | 'isExtended', construct: string): void {
    if (!this.dialect[kind]) throw notInDialect(construct, this.dialect, this.line);
  }

  /** Whether a redirection starts here. In dash, `a &> f` is a background job followed by a redirection. */
  private get isAtRedirection(): boolean {
    return this.peek(REDIRECTION) !== null && (this.dialect.isExtended || this.text[this.at] !== '&');
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const match = pattern.exec(this.text);
    if (match !== null) this.at = pattern.lastIndex;
    return match;
  }

  private peek(pattern: RegExp): string | null {
    const before = this.at;
    const match = this.take(pattern);
    this.at = before;
    return match?.[0] ?? null;
  }

  private blanks(): void {
    this.take(BLANK);
    if (this.text[this.at] !== '#') return;
    const end = this.text.indexOf('\n', this.at);
    this.at = end < 0 ? this.text.length : end;
  }

  /** Consumes a newline, and the bodies of any here-documents that follow it. */
  private newline(): void {
    this.at++;
    for (const { end, isLiteral, isIndented, redirection } of this.pendingHereDocs) {
      const lines: string[] = [];
      for (;;) {
        const stop = this.text.indexOf('\n', this.at);
        const whole = this.text.slice(this.at, stop < 0 ? this.text.length : stop);
        const line = isIndented ? whole.replace(/^\t+/, '') : whole;
        if (stop < 0 && line !== end) throw this.problem(said`here-document is not terminated by '${end}'`, 'document');
        this.at = stop < 0 ? this.text.length : stop + 1;
        if (line === end) break;
        lines.push(`${line}\n`);
      }
      const text = lines.join('');
      redirection.target = isLiteral
        ? [{ kind: 'text', text, isQuoted: true }]
        : this.document(text, this.line - lines.length);
    }
    this.pendingHereDocs = [];
  }

  /** Parses the body of a here-document, like text in double quotes but without a closing quote. */
  private document(text: string, line: number = this.line): ShellWord {
    return this.inner(() => new ShellReader(text, this.dialect, line, this.depth).quoted(null));
  }

  /** Parses a nested construct with `read`, enforcing the depth limit. */
  private inner<T>(read: () => T): T {
    if (++this.depth > DEPTH_MAX) throw this.problem(said`constructs are nested more than ${DEPTH_MAX} deep`);
    const found = read();
    this.depth--;
    return found;
  }

  private script(): ShellScript {
    return this.inner(() => this.steps());
  }

  /** Parses commands up to a closing keyword or operator, such as `fi` or `)`. */
  private steps(): ShellScript {
    const steps: Pipeline[] = [];
    let operator: Pipeline['operator'] = ';';
    for (;;) {
      this.separators();
      if (this.depth === 1 && operator === ';') this.outermostStart = this.at;
      if (this.at >= this.text.length || this.peek(/\)|;;|;&/y) !== null || this.isClosing()) break;
      const start = this.at;
      const isNegated = this.accept(/!(?=\s)/y);
      const commands = [this.command()];
      this.blanks();
      while (this.peek(/\|(?!\|)/y) !== null) {
        const last = this.take(/\|&?/y)?.[0] === '|&' ? commands.pop() : undefined;
        if (last !== undefined) this.needs('isBash', '|&');
        if (last !== undefined) commands.push({ ...last, redirections: [...last.redirections, ERRORS_TO_OUTPUT] });
        this.separators();
        commands.push(this.command());
        this.blanks();
      }
      const token = this.peek(OPERATOR);
      const isBackground = token === '&';
      steps.push({ operator, isNegated, commands, isBackground, start, end: this.at });
      operator = token === '&&' || token === '||' ? token : ';';
      if (token === '&&' || token === '||' || token === ';' || isBackground) this.at += token.length;
    }
    if (operator !== ';') throw this.problem(said`expected a command after '${operator}'`, 'token');
    return steps;
  }

  /** Skips blanks, comments and newlines. */
  private separators(): void {
    for (this.blanks(); this.text[this.at] === '\n'; this.blanks()) this.newline();
  }

  private isClosing(): boolean {
    const word = this.peek(/[a-z]+(?![^\s;&|()<>])|\}/y);
    return word !== null && CLOSING.has(word);
  }

  /** Consumes a keyword and the blanks after it, if it comes next. Returns whether it did. */
  private accept(pattern: RegExp): boolean {
    const found = this.take(pattern) !== null;
    if (found) this.blanks();
    return found;
  }

  private expect(word: string): void {
    this.separators();
    if (this.take(new RegExp(`${word}(?![^\\s;&|()<>])`, 'y')) === null)
      throw this.problem(said`'${word}' is missing`, 'token');
  }

  private command(): ShellCommand {
    this.blanks();
    const { line } = this;
    const found = this.compound(line);
    if (found === null) return this.simple(line);
    const redirections: Redirection[] = [];
    for (this.blanks(); this.isAtRedirection; this.blanks()) redirections.push(this.redirection());
    if (this.peek(NAME) !== null && !this.isClosing()) throw this.unexpected();
    return { ...found, redirections };
  }

  private compound(line: number): ShellCommand | null {
    const common = { line, redirections: [] };
    if (this.peek(/\(\([^\n]*\)\)/y) !== null && this.isAtCalculation) {
      this.needs('isBash', '((');
      return { ...common, kind: 'calculation', word: this.calculation() };
    }
    const word = this.peek(/(?:if|while|until|for|case|function)(?=\s)|for(?=\(\()|\{(?=\s)|\(|[\w-]+\s*\(\s*\)/y);
    if (word === null) return null;
    if (word.endsWith(')') || word === 'function') {
      if (this.take(/function\s+/y) !== null) this.needs('isExtended', 'function');
      const [, name = ''] = this.take(/([\w-]+)\s*(?:\(\s*\))?/y) ?? [];
      if (name.includes('-')) this.needs('isBash', `${name}()`);
      this.separators();
      const [start, commands] = [this.at, [this.inner(() => this.command())]];
      const step: Pipeline = { operator: ';', isNegated: false, commands, isBackground: false, start, end: this.at };
      return { ...common, kind: 'function', name, body: [step] };
    }
    this.at += word.length;
    switch (word) {
      case 'if':
        return { ...common, ...this.branches() };
      case 'for':
        this.blanks();
        return { ...common, ...(this.peek(/\(\(/y) === null ? this.loop() : this.counting()) };
      case 'case':
        return { ...common, ...this.cases() };
      case '{':
      case '(': {
        const body = this.script();
        if (word === '{') this.expect('\\}');
        else this.close(')');
        return { ...common, kind: 'group', body, isSubshell: word === '(' };
      }
      default: {
        const condition = this.script();
        this.expect('do');
        const body = this.script();
        this.expect('done');
        return { ...common, kind: 'while', isUntil: word === 'until', condition, body };
      }
    }
  }

  private branches(): Pick<Extract<ShellCommand, { kind: 'if' }>, 'kind' | 'branches' | 'otherwise'> {
    const branches: (readonly [ShellScript, ShellScript])[] = [];
    do {
      const condition = this.script();
      this.expect('then');
      branches.push([condition, this.script()]);
      this.separators();
    } while (this.accept(/elif(?=\s)/y));
    const otherwise = this.take(/else(?=\s)/y) === null ? [] : this.script();
    this.expect('fi');
    return { kind: 'if', branches, otherwise };
  }

  private loop(): Pick<Extract<ShellCommand, { kind: 'for' }>, 'kind' | 'name' | 'words' | 'body'> {
    const [name] = this.take(NAME) ?? [];
    if (name === undefined) throw this.problem(said`'for' without a variable`);
    this.separators();
    let words: ShellWord[] | null = null;
    if (this.accept(/in(?=[\s;])/y)) {
      words = [];
      for (this.blanks(); this.peek(OPERATOR) === null && this.at < this.text.length; this.blanks())
        words.push(this.nextWord());
    }
    return { kind: 'for', name, words, body: this.body() };
  }

  private counting(): Pick<
    Extract<ShellCommand, { kind: 'counting' }>,
    'kind' | 'first' | 'condition' | 'next' | 'body'
  > {
    this.needs('isBash', 'for ((');
    const [first = [], condition = [], next = []] = this.parenthesised()
      .split(';')
      .map((text) => this.document(text));
    return { kind: 'counting', first, condition, next, body: this.body() };
  }

  private body(): ShellScript {
    this.blanks();
    this.take(/;/y);
    this.expect('do');
    const body = this.script();
    this.expect('done');
    return body;
  }

  /** Whether the `((` here is closed by `))`, and so is arithmetic. Otherwise it opens two subshells. */
  private get isAtCalculation(): boolean {
    let [at, open] = [this.at + 2, 1];
    for (; open > 0 && at < this.text.length; at++)
      open += Number(this.text[at] === '(') - Number(this.text[at] === ')');
    return this.text[at] === ')';
  }

  private calculation(): ShellWord {
    return this.document(this.parenthesised());
  }

  /** Consumes `(( … ))`, and returns the text inside. */
  private parenthesised(): string {
    const begin = this.at;
    let open = 0;
    do {
      const character = this.text[this.at++];
      if (character === undefined) throw this.problem(said`'${')'}' is missing`);
      open += character === '(' ? 1 : character === ')' ? -1 : 0;
    } while (open > 0);
    return this.text.slice(begin + 2, this.at - 2);
  }

  private cases(): Pick<Extract<ShellCommand, { kind: 'case' }>, 'kind' | 'word' | 'branches'> {
    this.blanks();
    const word = this.readWord();
    this.expect('in');
    const branches: { patterns: readonly ShellWord[]; body: ShellScript }[] = [];
    for (this.separators(); this.peek(/esac(?![^\s;&|()<>])/y) === null; this.separators()) {
      this.take(/\(/y);
      const patterns: ShellWord[] = [];
      do {
        this.blanks();
        patterns.push(this.readWord());
        this.blanks();
      } while (this.take(/\|/y) !== null);
      this.close(')');
      branches.push({ patterns, body: this.script() });
      if (this.peek(/;&|;;&/y) !== null) throw this.problem(said`case fall-through (';&') is not supported`);
      this.take(/;;/y);
    }
    this.expect('esac');
    return { kind: 'case', word, branches };
  }

  private close(token: string): void {
    this.separators();
    if (this.text[this.at] !== token) throw this.problem(said`'${token}' is missing`);
    this.at++;
  }

  private simple(line: number): ShellCommand {
    const assignments: Assignment[] = [];
    const words: ShellWord[] = [];
    const redirections: Redirection[] = [];
    let wordsStart = this.at;
    // Inside `[[ … ]]`, shell operators are parsed as words.
    const isTest = this.dialect.isExtended && this.peek(/\[\[(?=\s)/y) !== null;
    for (this.blanks(); this.at < this.text.length; this.blanks()) {
      if (words.length === 0) wordsStart = this.at;
      const mayAssign = words.length === 0 || DECLARING.some((name) => isLiteralWord(words[0], name));
      const assigned = mayAssign ? this.take(/([A-Za-z_]\w*)(?:\[([^\]\s]+)\])?(\+?)=/y) : null;
      const inTest = isTest && !words.some((word) => isLiteralWord(word, ']]')) ? this.testWord(words.at(-1)) : null;
      if (assigned !== null) assignments.push(this.assignment(assigned));
      else if (inTest !== null) words.push(inTest);
      else if (this.isAtRedirection) redirections.push(this.redirection());
      else if (this.text[this.at] === '(' && isLiteralWord(words[0], '[[') && !this.dialect.isBash)
        this.needs('isBash', '[[ (');
      else if (this.peek(/[;&|)\n]/y) !== null) break;
      else words.push(this.nextWord());
    }
    if (words.length + assignments.length + redirections.length === 0)
      throw this.problem(said`expected a command, found '${this.text.slice(this.at, this.at + 20).trim()}'`, 'token');
    return { kind: 'simple', line, assignments, words, wordsStart, redirections };
  }

  /** Parses an operator or a regular expression in `[[ … ]]`. Returns null if an ordinary word follows. */
  private testWord(before: ShellWord | undefined): ShellWord | null {
    if (this.dialect.isBash) this.separators();
    if (this.dialect.isBash && isLiteralWord(before, '=~')) {
      let open = 0;
      return this.readWord((character) => {
        open += Number(character === '(') - Number(character === ')');
        return open < 0 || (open === 0 && /[ \t\n;&<>]/.test(character));
      });
    }
    if (!this.dialect.isBash && this.peek(/[(<>]/y) !== null) this.needs('isBash', `[[ ${this.text[this.at]}`);
    const [token] = this.take(/&&|\|\||[()<>]/y) ?? [];
    return token === undefined ? null : [{ kind: 'text', text: token, isQuoted: false }];
  }

  private assignment([whole, name = '', index, plus]: RegExpExecArray): Assignment {
    if (whole !== `${name}=` || this.text[this.at] === '(') this.needs('isBash', `${whole}${this.peek(/\(/y) ?? ''}`);
    const target = { name, index: index === undefined ? null : this.document(index), isAppended: plus === '+' };
    if (this.take(/\(/y) === null) return { ...target, isList: false, words: [this.readWord()] };
    const words: ShellWord[] = [];
    for (this.separators(); /[^;&|<>()]/.test(this.text[this.at] ?? ')'); this.separators())
      words.push(this.nextWord());
    this.close(')');
    return { ...target, isList: true, words };
  }

  /** Parses a word, and throws if there is none. */
  private nextWord(): ShellWord {
    const { at } = this;
    const word = this.readWord();
    if (this.at === at) throw this.problem(said`expected a command, found '${this.text.slice(at, at + 20).trim()}'`);
    return word;
  }

  private redirection(): Redirection {
    const [, number = '', operator = ''] = this.take(REDIRECTION) ?? [];
    this.blanks();
    const isPiped = this.take(/<\(/y) !== null;
    const redirection = {
      operator: operator.replace('>|', '>').replace('&>', '>'),
      descriptor: operator.startsWith('&') ? ('both' as const) : Number(number || Number(!operator.startsWith('<'))),
      target: [] as ShellWord,
    };
    if (operator === '<<' || operator === '<<-') {
      const [, mark, end = ''] = this.take(/(["'\\]?)([\w.-]+)["']?/y) ?? [];
      if (mark === undefined) throw this.problem(said`'<<' without a delimiter`);
      redirection.operator = '<<';
      this.pendingHereDocs.push({ end, isLiteral: mark !== '', isIndented: operator === '<<-', redirection });
    } else if (operator === '<' && isPiped) {
      this.needs('isExtended', '<(');
      redirection.operator = '<(';
      redirection.target = [{ kind: 'command', script: this.script(), isQuoted: true }];
      this.close(')');
    } else redirection.target = this.readWord();
    if (operator === '<<<') {
      this.needs('isBash', operator);
      redirection.operator = '<<';
      redirection.target = [...redirection.target, { kind: 'text', text: '\n', isQuoted: true }];
    }
    return redirection;
  }

  /** Parses one word, up to the first unquoted character for which `isEnd` is true. */
  private readWord(isEnd: (character: string) => boolean = (character) => /[ \t\n;&|<>()]/.test(character)): ShellWord {
    const parts: WordPart[] = [];
    let text = '';
    const flush = (): void => {
      if (text !== '') parts.push({ kind: 'text', text, isQuoted: false });
      text = '';
    };
    for (; this.at < this.text.length;) {
      const character = this.text[this.at] as string;
      if (isEnd(character)) break;
      if (character === '\\') {
        flush();
        const next = this.text.slice(this.at + 1, this.at + 2);
        if (next !== '\n') parts.push({ kind: 'text', text: next, isQuoted: true });
        this.at += 2;
      } else if (character === "'") {
        flush();
        const end = this.text.indexOf("'", this.at + 1);
        if (end < 0) throw this.problem(said`unterminated quote`, 'quote');
        parts.push({ kind: 'text', text: this.text.slice(this.at + 1, end), isQuoted: true });
        this.at = end + 1;
      } else if (character === '"') {
        flush();
        this.at++;
        const inside = this.quoted('"');
        // An empty text between quotes is a word too.
        for (const part of inside.length > 0 ? inside : [EMPTY]) parts.push(part);
      } else if (character === '$' || character === '`') {
        flush();
        parts.push(this.expansion(false));
      } else {
        text += character;
        this.at++;
      }
    }
    flush();
    return parts;
  }

  /** Parses double-quoted text up to and including `end`, or to the end of the input if `end` is null. */
  private quoted(end: '"' | '}' | null): ShellWord {
    const parts: WordPart[] = [];
    let text = '';
    const flush = (): void => {
      if (text !== '') parts.push({ kind: 'text', text, isQuoted: true });
      text = '';
    };
    for (;;) {
      const character = this.text[this.at];
      if (character === undefined && end !== null) throw this.problem(said`unterminated quote`, 'quote');
      if (character === undefined || character === end) {
        this.at++;
        flush();
        return parts;
      }
      const [, next] =
        this.take(end === null ? /\\([$`\\\n])/y : end === '}' ? /\\(["$`\\\n}])/y : /\\(["$`\\\n])/y) ?? [];
      if (next !== undefined) text += next === '\n' ? '' : next;
      else if (end === '}' && this.take(/"/y) !== null) {
        flush();
        for (const part of this.quoted('"')) parts.push(part);
      } else if (character === '$' || character === '`') {
        flush();
        parts.push(this.expansion(true));
      } else {
        text += character;
        this.at++;
      }
    }
  }

  /** Parses an expansion that starts with `$` or a backquote. */
  private expansion(isQuoted: boolean): WordPart {
    if (this.text[this.at] === '`') {
      const [, inside] = this.take(/`((?:\\[^]|[^`\\])*)`/y) ?? [];
      if (inside === undefined) throw this.problem(said`unterminated backquote`);
      return {
        kind: 'command',
        script: new ShellReader(
          inside.replace(isQuoted ? /\\([$`\\"])/g : /\\([$`\\])/g, '$1'),
          this.dialect,
          this.line,
          this.depth + 1,
        ).whole(),
        isQuoted,
      };
    }
    const [, literal] = (isQuoted || !this.dialect.isExtended ? null : this.take(/\$'((?:\\[^]|[^'\\])*)'/y)) ?? [];
    const text = literal === undefined ? undefined : decodeShellEscapes(literal, 'quotes', this.dialect);
    if (text === null) throw this.problem(said`unsupported escape in '${literal ?? ''}'`);
    if (text !== undefined) return { kind: 'text', text, isQuoted: true };
    if (!isQuoted && this.dialect.isBash && this.take(/\$(?=")/y) !== null) return EMPTY;
    if (this.take(/\$(?=\(\()/y) !== null) return { kind: 'arithmetic', word: this.calculation(), isQuoted };
    if (this.take(/\$\(/y) !== null) {
      const script = this.script();
      this.close(')');
      return { kind: 'command', script, isQuoted };
    }
    const [, plain] = this.take(/\$([A-Za-z_]\w*|[@*#?$!\d-])/y) ?? [];
    if (plain !== undefined)
      return { kind: 'variable', prefix: '', name: plain, index: null, operator: '', word: [], isQuoted };
    if (this.take(/\$\{/y) === null) {
      this.at++;
      return { kind: 'text', text: '$', isQuoted };
    }
    return this.parameter(isQuoted);
  }

  /** Parses the rest of a parameter expansion after `${`. */
  private parameter(isQuoted: boolean): WordPart {
    const [prefix = ''] = this.take(/[#!](?=[\w@*])/y) ?? [];
    const [, name, subscript] = this.take(/([A-Za-z_]\w*|[@*#?$!]|\d+)(?:\[([^\]]+)\])?/y) ?? [];
    if (name === undefined) throw this.problem(said`'\${' without a name`);
    const [operator = ''] = this.take(EXPANSION) ?? [];
    // Inside double quotes, a default value is parsed as quoted text, but a pattern has its own quoting.
    const isInQuotes = isQuoted && /[-=?+]/.test(operator);
    const word =
      operator === ''
        ? []
        : this.inner(() => (isInQuotes ? this.quoted('}') : this.readWord((token) => token === '}')));
    if (!isInQuotes && this.take(/\}/y) === null)
      throw this.problem(said`unsupported parameter expansion starting with '\${${name}'`);
    const index =
      subscript === undefined ? null : subscript === '@' || subscript === '*' ? subscript : this.document(subscript);
    return { kind: 'variable', prefix, name, index, operator, word, isQuoted };
  }
}
