/**
 * Conditions: `test`, `[ … ]` and `[[ … ]]`.
 *
 * Source: POSIX, "test"; Bash, "Conditional Constructs".
 */
import { expressionOf } from './shellExpressions.ts';
import { fits } from './shellPatterns.ts';
import { UnknownStatus } from './shellText.ts';
import type { ToolPlace } from './tool.ts';

const NUMBERS: Readonly<Record<string, (left: number, right: number) => boolean>> = {
  '-eq': (left, right) => left === right,
  '-ne': (left, right) => left !== right,
  '-lt': (left, right) => left < right,
  '-le': (left, right) => left <= right,
  '-gt': (left, right) => left > right,
  '-ge': (left, right) => left >= right,
};

const WORDS_MAX = 200;

/** Null: it is not understood. Throws `UnknownStatus`. */
export const isTrue = (words: readonly string[], hasPatterns: boolean, place: ToolPlace): boolean | null => {
  if (words.length > WORDS_MAX) return null;
  const either = splitAt(words, hasPatterns ? '||' : '-o');
  if (either !== null) return joined(either, (left, right) => left || right, hasPatterns, place);
  const both = splitAt(words, hasPatterns ? '&&' : '-a');
  if (both !== null) return joined(both, (left, right) => left && right, hasPatterns, place);
  const [first = '', second = '', third = ''] = words;
  if (first === '!' && words.length > 1) {
    const inner = isTrue(words.slice(1), hasPatterns, place);
    return inner === null ? null : !inner;
  }
  if (first === '(' && words.at(-1) === ')') return isTrue(words.slice(1, -1), hasPatterns, place);
  const unknown = words.length === 3 || place.isExact ? place.unknown.sourceIn(words.join('')) : null;
  if (unknown !== null) throw new UnknownStatus(unknown);
  if (words.length <= 1) return first !== '';
  // An unquoted variable that is empty or has several words makes the condition an error.
  const isMalformed = words.length === 2 ? !/^-[a-zA-Z]$/.test(first) : words.length > 3;
  if (isMalformed) return place.isExact && !hasPatterns && !words.includes('(') ? false : null;
  if (words.length === 2) return ofFile(first, second, place);
  if (second === '=~') return hasPatterns ? matches(first, third, place) : null;
  const compare = NUMBERS[second];
  if (compare !== undefined) {
    const isWrong = place.isExact && !hasPatterns && ![first, third].every((word) => /^[ \t]*[-+]?\d+\s*$/.test(word));
    return !isWrong && compare(Number(first), Number(third));
  }
  if (second === '<' || second === '>') return second === '<' ? first < third : first > third;
  const same = hasPatterns ? fits(first, third, place.work) : first === third;
  return second === '=' || second === '==' ? same : second === '!=' ? !same : null;
};

/** The groups are in BASH_REMATCH then. */
const matches = (text: string, pattern: string, { work, values }: ToolPlace): boolean | null => {
  const expression = expressionOf(pattern, true, false, work);
  const match = expression?.find(text) ?? null;
  values.setList('BASH_REMATCH', match?.texts ?? []);
  return expression === null ? null : match !== null;
};

const splitAt = (words: readonly string[], sign: string): readonly [readonly string[], readonly string[]] | null => {
  const at = words.indexOf(sign);
  return at <= 0 || at === words.length - 1 ? null : [words.slice(0, at), words.slice(at + 1)];
};

const joined = (
  [left, right]: readonly [readonly string[], readonly string[]],
  join: (left: boolean, right: boolean) => boolean,
  hasPatterns: boolean,
  place: ToolPlace,
): boolean | null => {
  const [one, other] = [isTrue(left, hasPatterns, place), isTrue(right, hasPatterns, place)];
  return one === null || other === null ? null : join(one, other);
};

const ofFile = (option: string, value: string, { files, isExact }: ToolPlace): boolean | null => {
  switch (option) {
    case '-z':
      return value === '';
    case '-n':
      return value !== '';
    case '-f':
      return files.at(value) !== null;
    case '-r':
    case '-w':
      return files.at(value) !== null || (isExact && files.isDirectory(value));
    case '-s':
      return (files.at(value)?.text ?? '') !== '';
    case '-e':
      return files.at(value) !== null || files.isDirectory(value);
    case '-d':
      return files.isDirectory(value);
    case '-x':
      return isExact ? null : false;
    case '-L':
    case '-h':
    case '-t':
      return false;
    default:
      return null;
  }
};
