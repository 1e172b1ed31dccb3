/**
 * Conditions: `test`, `[ … ]` and `[[ … ]]`.
 *
 * Source: POSIX, "test"; Bash, "Conditional Constructs".
 */
import { expressionOf } from './shellExpressions.ts';
import { fits } from './shellPatterns.ts';
import { type ToolPlace, UnknownStatus } from './shellTools.ts';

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
  if (first === '!') {
    const inner = isTrue(words.slice(1), hasPatterns, place);
    return inner === null ? null : !inner;
  }
  if (first === '(' && words.at(-1) === ')') return isTrue(words.slice(1, -1), hasPatterns, place);
  if (words.length <= 1) return first !== '';
  if (words.length === 2) return ofFile(first, second, place);
  if (words.length > 3) return null;
  const unknown = place.unknown.sourceIn(first + third);
  if (unknown !== null) throw new UnknownStatus(unknown);
  if (second === '=~') return hasPatterns ? matches(first, third, place) : null;
  const compare = NUMBERS[second];
  if (compare !== undefined) return compare(Number(first), Number(third));
  const same = hasPatterns ? fits(first, third, place.work) : first === third;
  return second === '=' || second === '==' ? same : second === '!=' ? !same : null;
};

/** The groups are in BASH_REMATCH then. */
const matches = (text: string, pattern: string, { work, remember }: ToolPlace): boolean | null => {
  const expression = expressionOf(pattern, true, false, work);
  const match = expression?.find(text) ?? null;
  for (const [index, group] of match?.texts.entries() ?? []) remember(`BASH_REMATCH[${index}]`, group);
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

const ofFile = (option: string, value: string, { files }: ToolPlace): boolean | null => {
  switch (option) {
    case '-z':
      return value === '';
    case '-n':
      return value !== '';
    case '-f':
    case '-r':
    case '-w':
      return files.at(value) !== null;
    case '-s':
      return (files.at(value)?.text ?? '') !== '';
    case '-e':
      return files.at(value) !== null || files.isDirectory(value);
    case '-d':
      return files.isDirectory(value);
    case '-x':
    case '-L':
    case '-h':
    case '-t':
      return false;
    default:
      return null;
  }
};
