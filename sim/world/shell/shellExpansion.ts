/**
 * Expands the words of a shell script: variables, command substitution, arithmetic, field splitting and globs.
 *
 * Invariant: an expansion that is not supported is reported, and its result is unknown. Any value computed from an
 * unknown text is also unknown.
 * Source: POSIX shell command language, "Word Expansions"; Bash, "Shell Parameter Expansion" and "Arrays".
 */
import { evaluateArithmetic, integerOf } from './shellArithmetic.ts';
import { type Piece, expandBraces, patternOfPiece, splitFields, splitWord } from './shellFields.ts';
import { hasWildcard, replacePattern, trimPattern } from './shellPatterns.ts';
import { notInDialect } from './shellSyntax.ts';
import { UnknownStatus, isAscii, withoutLineEnds } from './shellText.ts';
import type { Assignment, ShellScript, ShellWord, WordPart } from './shellTree.ts';
import type { Coroutine } from './scriptEnvironment.ts';
import type { ToolContext } from './tool.ts';

type Parameter = Extract<WordPart, { kind: 'variable' }>;

/** The interpreter functions that word expansion calls. */
export interface Expander {
  /** Runs a script and returns its output, for `$(…)`. */
  outputOf(script: ShellScript): Coroutine<string>;
  /** Aborts the script because a required variable is not set. */
  missing(): never;
}

const HOME: WordPart = {
  kind: 'variable',
  prefix: '',
  name: 'HOME',
  index: null,
  operator: '',
  word: [],
  isQuoted: true,
};

const isAll = ({ name, index }: Parameter): boolean => typeof index === 'string' || name === '@' || name === '*';
const joined = (pieces: readonly Piece[]): string => pieces.map(({ text }) => text).join('');

const hasArguments = (part: WordPart): boolean =>
  part.kind === 'variable' && (part.name === '@' || part.word.some(hasArguments));

/** Returns whether an unquoted expansion follows `"$@"` in a word. dash splits such words incorrectly. */
const splitsAfterArguments = (word: ShellWord): boolean => {
  const at = word.findIndex(hasArguments);
  return at >= 0 && word.slice(at + 1).some((part) => part.kind !== 'text' && !part.isQuoted);
};

/** Formats a parameter expansion for messages. */
const parameterText = ({ prefix, name, index, operator }: Parameter): string =>
  `\${${prefix}${name}${index === null ? '' : `[${typeof index === 'string' ? index : '…'}]`}${operator && `${operator}…`}}`;

const withHome = (word: ShellWord): ShellWord => {
  const [first, ...rest] = word;
  const isTilde =
    first?.kind === 'text' && !first.isQuoted && (rest.length === 0 ? /^~(?:\/|$)/ : /^~\//).test(first.text);
  return isTilde ? [HOME, { ...first, text: first.text.slice(1) }, ...rest] : word;
};

export class ShellExpansion {
  private readonly context: ToolContext;
  private readonly shell: Expander;

  constructor(place: ToolContext, shell: Expander) {
    this.context = place;
    this.shell = shell;
  }

  /** Expands a word to a single string, without field splitting. */
  *textOf(word: ShellWord): Coroutine<string> {
    return joined(yield* this.piecesOf(word));
  }

  /** Expands a word to a glob pattern, in which quoted characters match literally. */
  *patternOf(word: ShellWord): Coroutine<string> {
    const pattern = (yield* this.piecesOf(word)).map(patternOfPiece).join('');
    return this.isPortable(pattern) ? pattern : this.context.skip('[^');
  }

  *piecesOf(word: ShellWord): Coroutine<readonly Piece[]> {
    const pieces: Piece[] = [];
    let length = 0;
    for (const part of withHome(word))
      for (const piece of yield* this.piecesOfPart(part)) {
        this.context.work.chargeText(piece.text.length);
        // Limit the length, since a wait loop may keep growing a variable.
        this.context.work.checkSize((length += piece.text.length));
        pieces.push(piece);
      }
    return pieces;
  }

  /** Expands words to the arguments of a command, with brace expansion, field splitting and globbing. */
  *fieldsOf(words: readonly ShellWord[]): Coroutine<readonly string[]> {
    const { values, work } = this.context;
    const all: (readonly string[])[] = [];
    for (const word of words) {
      if (!values.dialect.isExtended && splitsAfterArguments(word)) this.context.skip('"$@"$…');
      const results = values.dialect.isBash ? expandBraces(word, work) : [word];
      if (results === null) all.push([this.context.skip('{…}')]);
      for (const one of results ?? [])
        for (const { text, pattern } of splitFields(yield* this.piecesOf(one), values.separators))
          all.push(hasWildcard(pattern) && !values.options.has('noglob') ? this.filesOf(text, pattern) : [text]);
    }
    return all.flat();
  }

  *assign({ name, index, isAppended, isList, words }: Assignment): Coroutine<void> {
    const { values, work } = this.context;
    if (isList) return yield* this.assignList(name, words, isAppended);
    const text = yield* this.textOf(words[0] ?? []);
    const key = index === null ? '0' : yield* this.keyOf(name, index);
    if (key === null) return;
    const { members, isInteger } = values.variable(name);
    const before = isAppended ? (members.get(key) ?? '') : '';
    const value = isInteger === true ? this.calculate(`${before || 0} + (${text || 0})`) : before + text;
    work.checkSize(value.length);
    work.chargeScan(members.size);
    values.setMembers(name, new Map(members).set(key, value), index !== null);
  }

  *numberOf(word: ShellWord): Coroutine<string> {
    return this.calculate(yield* this.textOf(word));
  }

  /**
   * Evaluates an arithmetic expression. Returns a decimal integer, or a placeholder if the value cannot be determined.
   */
  calculate(text: string): string {
    const { values, work, unknown } = this.context;
    const construct = `$((${text}))`;
    const variables = {
      isExtended: values.dialect.isExtended,
      get: (name: string): string => {
        const value =
          values.get(name) ?? (values.options.has('nounset') && values.dialect.isBash ? this.shell.missing() : '');
        work.chargeText(value.length);
        return unknown.known(value);
      },
      set: (name: string, value: string): void => values.set(name, value),
    };
    const assigns = /\+\+|--|(?<![=!<>])=(?!=)|<<=|>>=/.test(text);
    // Older versions of ash also evaluate the branch that is not taken, and may read a variable after a later
    // assignment.
    const isNumber = (name: string): boolean => integerOf(values.get(name) || '0') !== null;
    const isUnordered = values.dialect.name === 'ash' && /\?|&&|\|\||\w.*\(/.test(text);
    if (isUnordered && (assigns || text.match(/\b[A-Za-z_]\w*/g)?.every(isNumber) === false))
      return this.context.skip(construct);
    try {
      return String(evaluateArithmetic(unknown.known(text), variables) ?? this.context.skip(construct));
    } catch (error) {
      if (!(error instanceof UnknownStatus)) throw error;
      return assigns ? this.context.skip(construct) : unknown.mark(error.message);
    }
  }

  /** Evaluates an array subscript. If its value is unknown, reports it as unsupported and returns null. */
  key(name: string, index: string): string | null {
    const { isKeyed, members } = this.context.values.variable(name);
    const key = isKeyed === true ? index : this.calculate(index);
    const place = isKeyed !== true && key.startsWith('-') ? String(endOf(members) + Number(key)) : key;
    if (this.context.unknown.sourceIn(key) === null && (isKeyed === true || !place.startsWith('-'))) return place;
    this.context.skip(`${name}[…]`);
    return null;
  }

  private *keyOf(name: string, index: ShellWord): Coroutine<string | null> {
    const text = yield* this.textOf(index);
    return this.key(name, text.replace(/^(["'])(.*)\1$/s, '$2'));
  }

  /** Performs an array assignment: `name=(a b)` or `name=([key]=a)`. */
  private *assignList(name: string, words: readonly ShellWord[], isAppended: boolean): Coroutine<void> {
    const { values, work, unknown } = this.context;
    const members = new Map(isAppended ? values.variable(name).members : []);
    let next = endOf(members);
    for (const word of words) {
      const [before, inside = []] = splitWord(word, '[') ?? [];
      const [index = [], rest = []] = splitWord(inside, ']') ?? [];
      const [between, value] = splitWord(rest, '=') ?? [];
      if (before?.length === 0 && between?.length === 0 && value !== undefined) {
        const key = (yield* this.keyOf(name, index)) ?? '';
        members.set(key, yield* this.textOf(value));
        next = Number(key) + 1;
      } else if (values.variable(name).isKeyed === true) this.context.skip(`${name}=(…)`);
      else for (const field of yield* this.fieldsOf([word])) members.set(String(next++), field);
    }
    work.chargeScan(members.size);
    const doubt = unknown.unboundedSourceIn([...members.values()].join(''));
    if (doubt !== null) this.context.skip(doubt);
    values.setMembers(name, members, true);
  }

  /**
   * Returns whether all versions of the shell read a pattern alike. Only some versions of dash treat `[^a]` as `[!a]`.
   */
  private isPortable(pattern: string): boolean {
    return this.context.values.dialect.isExtended || !/(?<!\\)\[\^/.test(pattern);
  }

  private filesOf(text: string, pattern: string): readonly string[] {
    const { files, values, unknown } = this.context;
    const found = files.matching(pattern, values.options.has('dotglob'));
    if (found?.length !== 0 && !this.isPortable(pattern)) return [this.context.skip('[^')];
    if (found === null) return [unknown.mark(`ls ${text}`)];
    return found.length > 0 || values.options.has('nullglob') ? found : [text];
  }

  private *piecesOfPart(part: WordPart): Coroutine<readonly Piece[]> {
    const kind = part.isQuoted ? 'quoted' : 'expanded';
    switch (part.kind) {
      case 'text':
        return [{ kind: part.isQuoted ? 'quoted' : 'literal', text: part.text }];
      case 'command':
        return [{ kind, text: withoutLineEnds(yield* this.shell.outputOf(part.script)) }];
      case 'arithmetic':
        return [{ kind, text: yield* this.numberOf(part.word) }];
      case 'variable':
        return yield* this.expandParameter(part);
    }
  }

  private *expandParameter(part: Parameter): Coroutine<readonly Piece[]> {
    const { values, work } = this.context;
    const { prefix, index, operator } = part;
    const { dialect } = values;
    const needsBash = prefix === '!' || index !== null || /^[,^@*]/.test(operator);
    if (needsBash ? !dialect.isBash : /^(?:\/|:$)/.test(operator) && !dialect.isExtended)
      throw notInDialect(parameterText(part), dialect, work.line);
    const given = /^[@*]/.test(operator) ? null : yield* this.membersOf(part);
    if (given === null) return this.spread(part, [this.context.skip(parameterText(part))]);
    if (/[-=?+]/.test(operator)) return yield* this.applyDefault(part, given);
    if (given.length === 0 && !isAll(part) && values.options.has('nounset')) this.shell.missing();
    const result = yield* this.applyOperator(part, given);
    return this.spread(part, result ?? [this.context.skip(parameterText(part))]);
  }

  /**
   * Returns a parameter's values: several for `$@` or an array, and none if it is unset. Returns null if unsupported.
   */
  private *membersOf(part: Parameter): Coroutine<readonly string[] | null> {
    const { values, work } = this.context;
    const { prefix, name, index } = part;
    const { members, isKeyed } = values.variable(name);
    if (isAll(part)) {
      work.chargeScan(members.size + values.args.length);
      // Bash lists the members of an associative array in hash order, which is not modelled.
      if (isKeyed === true && members.size > 1 && prefix !== '#') this.context.skip(parameterText(part));
      return index === null ? values.args : [...(prefix === '!' ? members.keys() : members.values())];
    }
    const key = index === null ? '0' : yield* this.keyOf(name, index as ShellWord);
    const value = key === '0' ? values.get(name) : members.get(key ?? '');
    if (key === null || (prefix === '!' && !/^\w+$/.test(value ?? ''))) return null;
    const found = prefix === '!' ? values.get(value ?? '') : value;
    return found === undefined ? [] : [found];
  }

  private spread(part: Parameter, members: readonly string[]): readonly Piece[] {
    const { separators, dialect } = this.context.values;
    const kind = part.isQuoted ? 'quoted' : 'expanded';
    const isStar = part.name === '*' || part.index === '*';
    const gap = isStar || !dialect.isBash ? separators.slice(0, 1) : ' ';
    if (!isAll(part) || (isStar && part.isQuoted)) return [{ kind, text: members.join(gap) }];
    return members.flatMap((text, index): readonly Piece[] => [
      ...(index === 0 ? [] : [{ kind: 'gap', text: gap } as const]),
      { kind, text },
    ]);
  }

  /** Expands `${a:-word}`, and its variants with `+`, `=` and `?`. */
  private *applyDefault(part: Parameter, members: readonly string[]): Coroutine<readonly Piece[]> {
    const { values, unknown } = this.context;
    const { name, operator, word, isQuoted } = part;
    const doubt = operator.startsWith(':') ? unknown.unboundedSourceIn(members.join('')) : null;
    if (doubt !== null) return this.spread(part, [unknown.mark(doubt)]);
    const isMissing = operator.startsWith(':') ? members.join(' ') === '' : members.length === 0;
    if (isMissing === operator.endsWith('+')) return this.spread(part, isMissing ? [] : members);
    if (operator.endsWith('?')) this.shell.missing();
    if (operator.endsWith('=')) {
      if (part.index !== null || !/^[A-Za-z_]/.test(name))
        return this.spread(part, [this.context.skip(parameterText(part))]);
      values.set(name, yield* this.textOf(word));
      const value = values.get(name) ?? '';
      // dash does not split the quoted parts of the default value.
      const isUnclear =
        !values.dialect.isExtended &&
        !isQuoted &&
        word.some((candidate) => candidate.isQuoted) &&
        !/^[\w./]+$/.test(value);
      return this.spread(part, [isUnclear ? unknown.mark(parameterText(part)) : value]);
    }
    const pieces = yield* this.piecesOf(word);
    if (isQuoted) return [{ kind: 'quoted', text: '' }, ...pieces];
    return pieces.map((piece) => (piece.kind === 'literal' ? { ...piece, kind: 'expanded' } : piece));
  }

  /** Applies a length, slice, case, trim or replace operator to a parameter's values. Returns null if unsupported. */
  private *applyOperator(part: Parameter, members: readonly string[]): Coroutine<readonly string[] | null> {
    const { values, work, unknown } = this.context;
    const { prefix, operator, word } = part;
    if (isAll(part) && !values.dialect.isBash && prefix + operator !== '') return null;
    if (isAll(part) && prefix === '#') return [String(members.length)];
    if (prefix !== '#' && operator === '') return members;
    const [pattern, put = []] = (operator.startsWith('/') ? splitWord(word, '/') : null) ?? [word];
    const [given, pieces] = [yield* this.patternOf(pattern), yield* this.piecesOf(put)];
    const source = unknown.sourceIn(given + members.join(''));
    if (source !== null) return [unknown.mark(source)];
    if (prefix === '#' || /^[:,^]/.test(operator)) {
      if (!isAll(part) && !isAscii(members.join(''))) return null;
      if (prefix === '#') return [String(members.join('').length)];
      if (operator === ':') return this.sliced(part, members, given);
      const change = (text: string): string => (operator.startsWith('^') ? text.toUpperCase() : text.toLowerCase());
      return given === '' ? members.map((text) => text.replace(operator.length > 1 ? /.+/s : /./s, change)) : null;
    }
    if (!operator.startsWith('/')) return members.map((text) => trimPattern(text, operator, given, work));
    // Since Bash 5.2, `&` in a replacement inserts the match. In ash, `#` and `%` are part of the pattern.
    const hasMatch = pieces.some(({ kind, text }) => kind !== 'quoted' && /[&\\]/.test(text));
    if (hasMatch || (!values.dialect.isBash && /[#%]/.test(operator))) return null;
    return members.map((text) =>
      replacePattern(text, operator, given, joined(pieces), work, values.options.has('nocasematch')),
    );
  }

  /** Expands `${a:from:count}`, which slices a string or an array. */
  private sliced(part: Parameter, members: readonly string[], range: string): readonly string[] | null {
    const { values } = this.context;
    const [from = 0, count = Infinity, other] = range.split(':').map((text) => Number(this.calculate(text)));
    const all = !isAll(part) ? [...members.join('')] : part.index === null ? [values.name, ...members] : members;
    const start = from < 0 ? all.length + from : from;
    const end = count < 0 ? all.length + count : start + count;
    const isSparse = part.index !== null && endOf(values.variable(part.name).members) !== members.length;
    if (Number.isNaN(end + start) || other !== undefined || (isAll(part) && (count < 0 || isSparse))) return null;
    if (start < 0 || (members.length === 0 && !isAll(part))) return [];
    if (end < start && start <= all.length) return null;
    return isAll(part) ? all.slice(start, end) : [all.slice(start, end).join('')];
  }
}

/** The index after the last member of an array. */
const endOf = (members: ReadonlyMap<string, string>): number => Number([...members.keys()].at(-1) ?? -1) + 1;
