/**
 * What the words of a script come to: variables, outputs of commands, arithmetic, and the split into fields.
 *
 * Source: POSIX shell command language, "Word Expansions"; Bash, "Shell Parameter Expansion" and "Arrays".
 */
import { calculated } from './shellArithmetic.ts';
import { fits, replaced, without } from './shellPatterns.ts';
import { withoutLineEnds } from './shellText.ts';
import type { Assignment, Part, Script, Word } from './shellTree.ts';
import type { ShellValues } from './shellValues.ts';
import type { ShellWork } from './shellWork.ts';
import type { Running } from './surroundings.ts';

type Variable = Extract<Part, { kind: 'variable' }>;

/** What an expansion needs of its shell. */
export interface Expander {
  /** What a script prints, for `$(…)`. */
  outputOf(script: Script): Running<string>;
  /** A variable that must have a value has none. */
  missing(): void;
  /** The text that stands for the result of a calculation that is not understood. */
  uncalculated(): string;
}

const BLANKS = ' \t\n';
const RANGE_MAX = 1000;

/** `"$@"` and `"${name[@]}"`, which have a field for each member. */
const isSpread = (part: Part): boolean =>
  part.kind === 'variable' && part.isQuoted && (part.name === '@' || part.index === '@') && part.operator === '';

export class ShellExpansion {
  private readonly values: ShellValues;
  private readonly work: ShellWork;
  private readonly shell: Expander;

  constructor(values: ShellValues, work: ShellWork, shell: Expander) {
    this.values = values;
    this.work = work;
    this.shell = shell;
  }

  /** The word as one text. */
  *textOf(word: Word): Running<string> {
    let text = '';
    for (const part of word) {
      const value = yield* this.valueOf(part);
      this.work.made(value.length);
      text += value;
    }
    // A loop that waits may let a variable grow.
    this.work.kept(text.length);
    return text;
  }

  /** What is quoted stands for itself. */
  *patternOf(word: Word): Running<string> {
    let pattern = '';
    for (const part of word) {
      const value = yield* this.valueOf(part);
      pattern += part.isQuoted ? value.replace(/[*?[\]\\]/g, '\\$&') : value;
    }
    return pattern;
  }

  *isMatch(text: string, pattern: Word): Running<boolean> {
    return fits(text, yield* this.patternOf(pattern), this.work);
  }

  /** What is not quoted is split at blanks, and `"$@"` has as many words as there are arguments. */
  *fieldsOf(words: readonly Word[]): Running<readonly string[]> {
    const all: (readonly string[])[] = [];
    for (const word of words) all.push(yield* this.fieldsOfWord(word));
    return all.flat();
  }

  /** The text in pieces, at the characters of `IFS`. A piece is empty where the text begins or ends with one. */
  split(text: string): readonly string[] {
    const separators = (this.values.get('IFS') ?? BLANKS).replace(/[\\\]^-]/g, '\\$&');
    const blanks = separators.replace(/[^ \t\n]/g, '');
    return text.split(new RegExp(`[${separators}][${blanks}]*`));
  }

  *assign({ name, index, isAppended, isList, words }: Assignment): Running<void> {
    const { values } = this;
    if (isList) {
      const members = [...(isAppended ? values.listOf(name) : []), ...(yield* this.fieldsOf(words))];
      this.work.looked(members.length);
      return values.setList(name, members);
    }
    const at = index === null ? 0 : Number(yield* this.numberOf(index));
    const text = yield* this.textOf(words[0] ?? []);
    const members = [...values.listOf(name)];
    const value = `${isAppended ? (members[at] ?? '') : ''}${text}`;
    this.work.kept(value.length);
    members.splice(at, 1, value);
    values.setList(name, members);
  }

  *numberOf(word: Word): Running<string> {
    return this.calculate(yield* this.textOf(word));
  }

  calculate(text: string): string {
    const variables = {
      get: (name: string): string | undefined => {
        const value = this.values.get(name);
        this.work.made(value?.length ?? 0);
        return value;
      },
      set: (name: string, value: string): void => this.values.set(name, value),
    };
    return String(calculated(text, variables) ?? this.shell.uncalculated());
  }

  private *fieldsOfWord(word: Word): Running<readonly string[]> {
    const fields: string[] = [];
    // Without members, "$@" is no field at all.
    const mayVanish = word.some(isSpread);
    let current: string | null = null;
    for (const part of word) {
      const isSplit = !part.isQuoted && part.kind !== 'text';
      const pieces =
        part.kind === 'variable' && isSpread(part)
          ? this.membersOf(part)
          : isSplit
            ? this.split(yield* this.valueOf(part))
            : [yield* this.valueOf(part)];
      for (const [index, piece] of pieces.entries()) {
        if (index > 0 && current !== null) fields.push(current);
        if (index > 0) current = null;
        if (piece !== '' || isSpread(part) || (part.isQuoted && !mayVanish)) current = (current ?? '') + piece;
      }
    }
    if (current !== null) fields.push(current);
    const all = word.some(({ isQuoted }) => isQuoted) ? fields : fields.flatMap(braced);
    this.work.made(all.reduce((length, field) => length + field.length, 0));
    return all;
  }

  private *valueOf(part: Part): Running<string> {
    switch (part.kind) {
      case 'text':
        return part.text;
      case 'command':
        return withoutLineEnds(yield* this.shell.outputOf(part.script));
      case 'arithmetic':
        return yield* this.numberOf(part.word);
      case 'variable':
        return yield* this.expanded(part);
    }
  }

  private membersOf({ name, index }: Variable): readonly string[] {
    const members = index === null ? this.values.args : this.values.listOf(name);
    this.work.looked(members.length);
    return members;
  }

  private *expanded(part: Variable): Running<string> {
    const { name, index, operator, word } = part;
    const isAll = typeof index === 'string' || name === '@' || name === '*';
    if (isAll && operator === 'length') return String(this.membersOf(part).length);
    if (isAll && operator === ':') return this.shell.uncalculated();
    const given = isAll
      ? this.membersOf(part).join(' ')
      : index === null
        ? this.values.get(name)
        : this.values.listOf(name).at(Number(yield* this.numberOf(index)));
    const value = given ?? '';
    const isMissing = value === '' && (operator.startsWith(':') || given === undefined);
    switch (operator.replace(/^:(?=.)/, '')) {
      case '':
        if (isMissing && this.values.options.refusesUnset) this.shell.missing();
        return value;
      case '?':
        if (isMissing) this.shell.missing();
        return value;
      case '-':
        return isMissing ? yield* this.textOf(word) : value;
      case '+':
        return isMissing ? '' : yield* this.textOf(word);
      case '=':
        if (isMissing) this.values.set(name, yield* this.textOf(word));
        return this.values.get(name) ?? '';
      default:
        return yield* this.changed(value, operator, word);
    }
  }

  private *changed(value: string, operator: string, word: Word): Running<string> {
    if (operator === 'length') return String(value.length);
    if (operator === ',,' || operator === '^^') return operator === ',,' ? value.toLowerCase() : value.toUpperCase();
    if (operator === ':') {
      const [from = 0, count] = (yield* this.textOf(word)).split(':').map((text) => Number(this.calculate(text)));
      return value.slice(from).slice(0, count);
    }
    if (!operator.startsWith('/')) return without(value, operator, yield* this.patternOf(word), this.work);
    const [pattern, put] = atSlash(word);
    return replaced(value, operator, yield* this.patternOf(pattern), yield* this.textOf(put), this.work);
  }
}

/** The parts before and after the first slash that is not quoted. */
const atSlash = (word: Word): readonly [Word, Word] => {
  const at = word.findIndex((part) => part.kind === 'text' && !part.isQuoted && part.text.includes('/'));
  const part = word[at];
  if (part?.kind !== 'text') return [word, []];
  const slash = part.text.indexOf('/');
  return [
    [...word.slice(0, at), { ...part, text: part.text.slice(0, slash) }],
    [{ ...part, text: part.text.slice(slash + 1) }, ...word.slice(at + 1)],
  ];
};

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
