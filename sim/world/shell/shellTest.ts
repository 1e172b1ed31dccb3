/**
 * Evaluates shell conditions: `test`, `[ … ]` and `[[ … ]]`.
 *
 * Source: POSIX, "test"; Bash, "Conditional Constructs".
 */
import type { ShellExpansion } from './shellExpansion.ts';
import { compileRegex } from './shellRegex.ts';
import { matchesGlob } from './shellPatterns.ts';
import { isLiteralWord } from './shellWords.ts';
import { UnknownStatus } from './shellText.ts';
import type { ShellWord } from './shellTree.ts';
import type { Coroutine } from './scriptEnvironment.ts';
import { DONE, FAILED, type ToolContext, type ToolResult, failure } from './tool.ts';

/** For each numeric operator, the signs of `left - right` that make it true. For example, `-le` has -1 and 0. */
const NUMBERS: ReadonlyMap<string, readonly number[]> = new Map([
  ['-eq', [0]],
  ['-ne', [-1, 1]],
  ['-lt', [-1]],
  ['-le', [-1, 0]],
  ['-gt', [1]],
  ['-ge', [0, 1]],
]);

const WORDS_MAX = 200;
const UNARY = /^-[abcdefghknoprstuvwxzGLNORS]$/;
const BINARY = /^(?:==?|!=|=~|[<>]|-(?:eq|ne|[lg][te]|[no]t|ef))$/;
const PROGRAM = /\/s?bin\//;

class Unsupported extends Error {}
/** Thrown for a condition that the shell rejects, as when an unquoted variable is empty or has several words. */
class Malformed extends Error {}

type Condition = () => Coroutine<boolean>;

/** The words of a condition. Inside Bash's `[[ … ]]`, a word is expanded only when its value is needed. */
interface Operands {
  /** The literal text of each word, used to recognise operators. Null for a word that cannot be an operator. */
  readonly signs: readonly (string | null)[];
  readonly form: '[' | '[[' | 'ash';
  text(index: number, use: 'text' | 'pattern' | 'expression' | 'number'): Coroutine<string>;
}

class ConditionReader {
  private readonly operands: Operands;
  private readonly context: ToolContext;
  private at = 0;

  constructor(operands: Operands, context: ToolContext) {
    this.operands = operands;
    this.context = context;
  }

  /** Evaluates the condition. Returns null if it is unsupported, and throws `UnknownStatus` for unknown values. */
  *result(): Coroutine<ToolResult | null> {
    const { signs, form } = this.operands;
    try {
      if (signs.length > WORDS_MAX) return null;
      if (signs.length === 0) return FAILED;
      const condition = this.parseOr();
      if (this.at < signs.length) throw new Malformed();
      return (yield* condition()) ? DONE : FAILED;
    } catch (error) {
      // Shells differ in how they treat an operator where an operand is expected.
      const isClear = form === '[' && !signs.some((sign) => /^(?:-[ao]|[()!])$/.test(sign ?? ''));
      if (error instanceof Malformed) return isClear ? failure(2) : null;
      if (error instanceof Unsupported) return null;
      throw error;
    }
  }

  private accept(sign: string): boolean {
    return this.operands.signs[this.at] === sign && ++this.at > 0;
  }

  /** Whether this is `test` or `[`, which evaluates both sides of an operator, and so rejects a bad operand on either. */
  private get isPlain(): boolean {
    return this.operands.form === '[';
  }

  private parseOr(): Condition {
    const { isPlain } = this;
    const left = this.parseAnd();
    if (!this.accept(isPlain ? '-o' : '||')) return left;
    const right = this.parseOr();
    return function* () {
      const first = yield* left();
      if (first && !isPlain) return true;
      return (yield* right()) || first;
    };
  }

  private parseAnd(): Condition {
    const { isPlain } = this;
    const left = this.parsePrimary();
    if (!this.accept(isPlain ? '-a' : '&&')) return left;
    const right = this.parseAnd();
    return function* () {
      const first = yield* left();
      if (!first && !isPlain) return false;
      return (yield* right()) && first;
    };
  }

  private parsePrimary(): Condition {
    const { signs } = this.operands;
    const { at } = this;
    const [first, second] = [signs[at] ?? '', signs[at + 1] ?? ''];
    if (at >= signs.length) throw new Malformed();
    if (at + 2 < signs.length && BINARY.test(second)) {
      this.at += 3;
      return () => this.binary(at, second);
    }
    if (at + 1 < signs.length && this.accept('!')) {
      const inner = this.parsePrimary();
      return function* () {
        return !(yield* inner());
      };
    }
    if (at + 1 < signs.length && this.accept('(')) {
      const inner = this.parseOr();
      if (!this.accept(')')) throw new Malformed();
      return inner;
    }
    const isUnary = at + 1 < signs.length && UNARY.test(first);
    this.at += isUnary ? 2 : 1;
    return () => (isUnary ? this.unary(first, at + 1) : this.unary('-n', at));
  }

  private *unary(option: string, index: number): Coroutine<boolean> {
    const { files, unknown, values } = this.context;
    const text = yield* this.operands.text(index, 'text');
    const doubt = unknown.unboundedSourceIn(text);
    if (doubt !== null) throw new UnknownStatus(doubt);
    if (option === '-z' || option === '-n') return (text === '') === (option === '-z');
    if (option === '-v' && values.dialect.isBash && /^\w+$/.test(text)) return values.get(text) !== undefined;
    if (option === '-t') return false;
    if (option === '-L' || option === '-h') return files.isLink(text);
    if (!/^-[defrswx]$/.test(option)) throw new Unsupported();
    unknown.assumptions++;
    if (option !== '-f' && option !== '-s' && files.isDirectory(text)) return true;
    const file = option === '-d' || text === '' ? null : files.at(text);
    // The result is unknown for `-x`, since permissions are not modelled, and for an unmodelled system file.
    if (file === null ? files.isSystemPath(text) || PROGRAM.test(text) : option === '-x')
      throw new UnknownStatus(`[ ${option} ${text} ]`, true);
    return file === null ? option === '-s' && files.isDirectory(text) : option !== '-s' || file.text !== '';
  }

  private *binary(index: number, operator: string): Coroutine<boolean> {
    const { unknown, values, work } = this.context;
    const { form, text } = this.operands;
    const holds = NUMBERS.get(operator);
    const use =
      holds !== undefined ? 'number' : operator === '=~' ? 'expression' : /=/.test(operator) ? 'pattern' : 'text';
    const left = unknown.known(yield* text(index, use === 'number' ? use : 'text'));
    const right = unknown.known(yield* text(index + 2, use));
    const ignoresCase = values.options.has('nocasematch');
    if (holds !== undefined) {
      if (![left, right].every((word) => /^[ \t]*[-+]?\d{1,18}[ \t]*$/.test(word))) throw new Malformed();
      return holds.includes(Math.sign(Number(BigInt(left) - BigInt(right))));
    }
    if (operator === '<' || operator === '>') return operator === '<' ? left < right : left > right;
    if (operator === '==' && !values.dialect.isExtended) throw new Malformed();
    if (use === 'pattern')
      return (form === '[' ? left === right : matchesGlob(left, right, work, ignoresCase)) !== (operator === '!=');
    const syntax = { program: 'grep', isExtended: true, ignoresCase } as const;
    const expression = use === 'expression' && form !== '[' ? compileRegex(right, syntax, work) : null;
    if (expression === null) throw new Unsupported();
    const match = expression.find(left);
    if (form === '[[') values.setList('BASH_REMATCH', match?.texts ?? []);
    return match !== null;
  }
}

/** Evaluates `test`, `[` or ash's `[[`, whose arguments are already expanded. May throw `UnknownStatus`. */
export function* evaluateTest([name, ...args]: readonly string[], context: ToolContext): Coroutine<ToolResult | null> {
  const signs = name === 'test' ? args : args.slice(0, -1);
  if (name !== 'test' && args.at(-1) !== (name === '[' ? ']' : ']]')) return failure(2);
  // oxlint-disable-next-line require-yield
  const text = function* (index: number): Coroutine<string> {
    return signs[index] ?? '';
  };
  return yield* new ConditionReader({ signs, form: name === '[[' ? 'ash' : '[', text }, context).result();
}

/** Evaluates Bash's `[[`, in which words are not split and quoted text is literal. May throw `UnknownStatus`. */
export function* evaluateBashTest(
  all: readonly ShellWord[],
  expansion: ShellExpansion,
  context: ToolContext,
): Coroutine<ToolResult | null> {
  if (!isLiteralWord(all.at(-1), ']]')) return null;
  const words = all.slice(1, -1);
  const signs = words.map(([part, other]) => (part?.kind === 'text' && !part.isQuoted && !other ? part.text : null));
  const text: Operands['text'] = function* (index, use) {
    const word = words[index] ?? [];
    if (use === 'number') return yield* expansion.numberOf(word);
    if (use !== 'expression') return yield* use === 'text' ? expansion.textOf(word) : expansion.patternOf(word);
    return (yield* expansion.piecesOf(word))
      .map((piece) => (piece.kind === 'quoted' ? piece.text.replace(/[.*+?|^$(){}[\\]/g, '\\$&') : piece.text))
      .join('');
  };
  return yield* new ConditionReader({ signs, form: '[[', text }, context).result();
}
