/**
 * A matcher for the regular expressions of `sed`, `grep` and `awk`.
 *
 * Invariant: each character that a search examines counts towards the interpreter's work limit. JavaScript's own
 * matcher is unsuitable, since it can take unbounded time and cannot be interrupted.
 * Source: POSIX, "Regular Expressions"; GNU extensions such as `\s`, `\w` and `\<`.
 */
import type { ShellWork } from './shellWork.ts';

const LENGTH_MAX = 2000;
/** The maximum number of parts in an expression, counting each repetition of a group. Each part uses stack space. */
const PARTS_MAX = 2000;
/**
 * The fixed cost of starting a regex search or entering a group, counted as characters towards the interpreter's work
 * limit.
 */
const CHARACTERS_OF_CALL = 20;

/** Tests whether a character matches one token of a pattern. */
export type IsCharacter = (character: string) => boolean;

const CLASSES: Readonly<Record<string, string>> = {
  space: '\\s',
  digit: '\\d',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  blank: ' \\t',
  xdigit: '0-9A-Fa-f',
  print: ' -~',
  graph: '!-~',
  cntrl: '\\0-\\x1f\\x7f',
  punct: '!-\\/:-@\\[-`{-~',
};

/** The characters that each program accepts after a backslash: outside brackets, and inside brackets. */
const ESCAPES = {
  grep: ['sSwWb<>', ''],
  muslGrep: ['sSwWb<>dD', ''],
  sed: ['sSwWb<>nrt', 'nrt'],
  awk: ['nrt', 'nrt\\/.]-'],
  perl: ['sSwWbdDnrt', 'sSwWdDnrt\\/.]-'],
} as const;

interface Syntax {
  readonly program: keyof typeof ESCAPES;
  /** Whether the syntax is extended (ERE), in which `(){}+?|` are operators without a backslash. */
  readonly isExtended: boolean;
  readonly ignoresCase?: boolean;
}

/** Compiles a regular expression. Returns null if it is invalid or not supported. */
export const compileRegex = (pattern: string, syntax: Syntax, work: ShellWork): ShellRegex | null => {
  if (pattern.length > LENGTH_MAX) return null;
  const tokens = tokenizePattern(pattern, work);
  try {
    return new ShellRegex(
      tokens.map((token, index) => {
        // In basic syntax, `^` and `$` are anchors only at the ends of a branch, and a leading `*` is literal.
        const isFirst = /^\\[(|]$/.test(tokens[index - 1] ?? '\\(');
        const isLast = /^\\[)|]$/.test(tokens[index + 1] ?? '\\)');
        const isPlain = token === '$' ? !isLast : token === '^' ? !isFirst : token === '*' && isFirst;
        return isPlain && !syntax.isExtended ? `\\${token}` : translateToken(token, syntax);
      }),
      syntax,
      work,
    );
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
};

export const bracketOf = (token: string): string =>
  token
    .replace(/\[:(\w+):\]/g, (_whole, name: string) => CLASSES[name] ?? '')
    .replace(/^(\[\^?)\]/, '$1\\]')
    .replace(/(?!^)\[/g, '\\[');

/**
 * Compiles a token in JavaScript's notation into a character test. Returns null for an invalid token, such as `[z-a]`.
 */
export const characterOf = (token: string, ignoresCase: boolean): IsCharacter | null => {
  const [plain] = /^[^\\.]$|(?<=^\\)\W$/.exec(token) ?? [];
  if (plain !== undefined && !ignoresCase) return (character) => character === plain;
  try {
    const expression = new RegExp(`^${token}$`, ignoresCase ? 'is' : 's');
    return (character) => expression.test(character);
  } catch {
    return null;
  }
};

/** Tests whether the rest of the expression matches from this offset in the text. */
type Next = (at: number) => boolean;
type Part = (next: Next) => Next;

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The text of the whole match, followed by the text of each capture group. */
  readonly texts: readonly string[];
}

const REPEATS: Readonly<Record<string, readonly [number, number]>> = {
  '*': [0, Infinity],
  '+': [1, Infinity],
  '?': [0, 1],
};

export class ShellRegex {
  private readonly matchesAt: Next;
  private readonly ignoresCase: boolean;
  private readonly work: ShellWork;
  /** The start and end offsets of each capture group. Group 0 is the whole match. */
  private readonly groupSpans: (readonly [number, number] | undefined)[] = [];
  /** Whether the expression begins with `^` or `.*`, so that only the first start offset needs to be tried. */
  private readonly isAtBegin: boolean;
  private longest: ShellRegex['groupSpans'] = [];
  private text = '';
  private parts = 0;

  /**
   * Compiles tokens in JavaScript's notation. Throws `SyntaxError` for an invalid expression, and for a group with
   * unbounded repetition.
   */
  constructor(tokens: readonly string[], { program, ignoresCase = false }: Syntax, work: ShellWork) {
    this.ignoresCase = ignoresCase;
    this.work = work;
    this.isAtBegin = /^(?:\^|\.\*)/.test(tokens.slice(0, 2).join('')) && !tokens.includes('|');
    const left = [...tokens].reverse();
    // Among alternatives, POSIX takes the longest match and Perl the first.
    const triesAll = program !== 'perl' && tokens.includes('|');
    this.matchesAt = this.group(left, { count: 0 })((at) => {
      if (at > (this.longest[0]?.[1] ?? -1)) this.longest = [...this.groupSpans];
      return !triesAll || at === this.text.length;
    });
    if (left.length > 0) throw new SyntaxError('unmatched closing bracket');
  }

  /** Returns the first match that begins at or after `from`, or null if there is none. */
  find(text: string, from: number = 0): Match | null {
    this.text = text;
    this.groupSpans.fill(undefined);
    this.longest = [];
    this.work.chargeScan(CHARACTERS_OF_CALL);
    for (let start = from; start <= Math.min(this.isAtBegin ? from : Infinity, text.length); start++) {
      this.work.chargeScan(1);
      if (!this.matchesAt(start) && this.longest.length === 0) continue;
      return {
        start,
        end: this.longest[0]?.[1] ?? start,
        texts: Array.from(this.longest, (place) => (place === undefined ? '' : text.slice(...place))),
      };
    }
    return null;
  }

  /** Replaces the first match, or all matches if `isGlobal` is set, with the result of `put`. */
  replaced(text: string, isGlobal: boolean, put: (match: Match) => string): string {
    let [done, kept] = ['', 0];
    for (
      let match = this.find(text);
      match !== null;
      match = isGlobal ? this.find(text, match.end + Number(match.start === match.end)) : null
    ) {
      // Skip an empty match that directly follows another match.
      if (match.end === kept && kept > 0) continue;
      done += text.slice(kept, match.start) + put(match);
      kept = match.end;
    }
    return done + text.slice(kept);
  }

  /** Parses a group of alternatives separated by `|`. */
  private group(left: string[], groups: { count: number }): Part {
    const number = groups.count++;
    const choices = [this.sequence(left, groups)];
    while (left.at(-1) === '|') {
      left.pop();
      choices.push(this.sequence(left, groups));
    }
    return (next) => {
      let begin = 0;
      const close: Next = (at) => {
        const before = this.groupSpans[number];
        this.groupSpans[number] = [begin, at];
        if (next(at)) return true;
        this.groupSpans[number] = before;
        return false;
      };
      const all = choices.map((choice) => choice(close));
      return (at) => {
        begin = at;
        this.work.chargeScan(CHARACTERS_OF_CALL);
        return all.some((candidate) => candidate(at));
      };
    };
  }

  private sequence(left: string[], groups: { count: number }): Part {
    const parts: Part[] = [];
    for (let token = left.at(-1); token !== undefined && token !== '|' && token !== ')'; token = left.at(-1)) {
      left.pop();
      parts.push(this.part(token, left, groups));
    }
    return (next) => {
      this.parts += parts.length + 1;
      if (this.parts > PARTS_MAX) throw new SyntaxError('too many parts');
      return parts.reduceRight((rest, part) => part(rest), next);
    };
  }

  private part(token: string, left: string[], groups: { count: number }): Part {
    if (token === '(') {
      const group = this.group(left, groups);
      if (left.pop() !== ')') throw new SyntaxError('unclosed bracket');
      const repeat = repeatOf(left);
      if (repeat === null) return group;
      const [min, max] = repeat;
      if (max === Infinity) throw new SyntaxError('groups without a limit are not supported');
      return (next) => {
        let rest = next;
        for (let count = max; count > 0; count--) {
          const inside = group(rest);
          rest = count > min ? (at) => inside(at) || next(at) : inside;
        }
        return rest;
      };
    }
    if (token === '^') return (next) => (at) => at === 0 && next(at);
    if (token === '$') return (next) => (at) => at === this.text.length && next(at);
    if (token === '\\b')
      return (next) => (at) => isWordCharacter(this.text[at - 1]) !== isWordCharacter(this.text[at]) && next(at);
    if (token === '\\<')
      return (next) => (at) => !isWordCharacter(this.text[at - 1]) && isWordCharacter(this.text[at]) && next(at);
    if (token === '\\>')
      return (next) => (at) => isWordCharacter(this.text[at - 1]) && !isWordCharacter(this.text[at]) && next(at);
    if (token in REPEATS) throw new SyntaxError('nothing to repeat');
    const matches = characterOf(token === '{' ? '\\{' : token, this.ignoresCase);
    if (matches === null) throw new SyntaxError('unsupported character pattern');
    return this.repeated(matches, repeatOf(left) ?? [1, 1]);
  }

  /** Matches a repeated character greedily, and backtracks one character at a time. */
  private repeated(matches: IsCharacter, [min, max]: readonly [number, number]): Part {
    return (next) => (at) => {
      let end = at;
      while (end < this.text.length && end - at < max && matches(this.text[end] as string)) end++;
      this.work.chargeScan(end - at + 1);
      for (; end - at >= min; end--) if (next(end)) return true;
      return false;
    };
  }
}

/** Consumes a quantifier and returns its minimum and maximum. Returns null if there is none; a `{` is then literal. */
const repeatOf = (left: string[]): readonly [number, number] | null => {
  const [whole = '', token = '', least = '', comma = '', most = ''] =
    /^(?:([*+?])|\{(?=,?\d)(\d*)(,?)(\d*)\})/.exec(left.slice(-LONGEST_REPEAT).reverse().join('')) ?? [];
  if (whole === '') return null;
  left.length -= whole.length;
  return REPEATS[token] ?? [Number(least), comma === '' ? Number(least) : most === '' ? Infinity : Number(most)];
};

/** The length of the longest supported quantifier, `{1000,1000}`. */
const LONGEST_REPEAT = 11;

const isWordCharacter = (character: string | undefined): boolean => character !== undefined && /\w/.test(character);

/** Splits a pattern into tokens: bracket expressions such as `[a-z]`, escaped characters and single characters. */
export const tokenizePattern = (pattern: string, work: ShellWork): readonly string[] => {
  // Count the worst case towards the interpreter's work limit: each `[` may cause a scan to the end of the pattern.
  work.chargeScan(pattern.length * pattern.split('[').length);
  return pattern.match(/\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|\\[^]|[^]/g) ?? [];
};

/** Translates one token of a POSIX regular expression into JavaScript's notation. */
const translateToken = (token: string, { program, isExtended }: Syntax): string => {
  const [letters, inBrackets] = ESCAPES[program];
  if (token.startsWith('[') && token.length > 1)
    return bracketOf(
      token.replace(/\\(.?)/g, (whole, next: string) =>
        inBrackets.includes(next) ? whole : whole.replaceAll('\\', '\\\\'),
      ),
    );
  const isBare = token.length === 1;
  const character = isBare ? token : token.slice(1);
  if (/[(){}+?|]/.test(character)) return isBare === isExtended ? character : `\\${character}`;
  if (isBare) return /[/\]]/.test(character) ? `\\${character}` : character;
  if (/[\w<>]/.test(character) && !letters.includes(character)) throw new SyntaxError('unsupported escape');
  return token;
};
