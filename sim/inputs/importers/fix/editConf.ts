/** Applies fixes to redis.conf and sentinel.conf, and to other text that contains their lines. */
import { type Fix, directiveOfFix, replaces, sentinelOptionOf } from './fix.ts';

/** Returns the redis.conf text with the fix applied, or null if the fix cannot be made in such a file. */
export const editRedisConf = (text: string, fix: Fix): string | null => {
  const words = directiveOfFix(fix);
  if (words !== null) return withDirective(text, words);
  if (fix.kind === 'password')
    return withDirective(withDirective(text, ['requirepass', fix.password]), ['masterauth', fix.password]);
  const password = [...text.matchAll(/^[ \t]*requirepass[ \t]+(\S.*)$/gim)].at(-1)?.[1];
  return fix.kind === 'masterauth' && password !== undefined && !/^\s*masterauth\s/im.test(text)
    ? withDirective(text, ['masterauth', password])
    : null;
};

export const hasDirective = (text: string, words: readonly string[]): boolean =>
  text.split('\n').some((line) => replaces(words, line));

/**
 * Sets a directive by replacing its last occurrence. Appends a line instead if there is none, or if an `include`
 * follows it.
 */
export const withDirective = (text: string, words: readonly string[]): string => {
  const lines = text.split('\n');
  const index = lines.findLastIndex((line) => replaces(words, line) || /^\s*include\s/i.test(line));
  const known = lines[index] ?? '';
  if (replaces(words, known)) return lines.with(index, `${/^\s*/.exec(known)?.[0]}${words.join(' ')}`).join('\n');
  if (text === '') return `${words.join(' ')}\n`;
  return lines.toSpliced(lines.findLastIndex((line) => line.trim() !== '') + 1, 0, words.join(' ')).join('\n');
};

export const isSentinelConf = (text: string): boolean => /^\s*sentinel\s/im.test(text);

export const editSentinelConf = (text: string, fix: Fix): string => {
  const changed = withSentinelValues(text, fix);
  const option = sentinelOptionOf(fix);
  const known = option === null ? [] : sentinelNames(changed, option.name);
  return sentinelNames(text, 'monitor')
    .filter((name) => !known.includes(name))
    .reduce((before, name) => withSentinelLine(before, name, fix), changed);
};

/** Matches a numeric argument in a sentinel directive, or a variable in its place, such as `${QUORUM}`. */
const NUMBER = String.raw`(?:\d+|\$+\{[^}]*\}|\$+\(\w+\)|\$+\w+|[A-Z_]{2,})`;

const outsideComments = (text: string, change: (line: string) => string): string =>
  text.replace(/^(?![ \t]*#).+$/gm, change);

/** Applies a fix to the existing `sentinel` lines in `text`, which may be a script. */
export const withSentinelValues = (text: string, fix: Fix): string => {
  const option =
    fix.kind === 'quorum'
      ? { name: String.raw`monitor\s+\S+\s+\S+`, value: String(fix.quorum) }
      : sentinelOptionOf(fix);
  if (option === null) return text;
  const pattern = new RegExp(
    String.raw`(\bsentinel\s+${option.name}\s+\S+\s+)${fix.kind === 'password' ? String.raw`\S+$` : NUMBER}`,
    'gi',
  );
  return outsideComments(text, (line) => line.replace(pattern, (_, head: string) => head + option.value));
};

const unquoted = (name: string): string => name.replace(/\\?["']/g, '');

/** Returns the primary names in the `sentinel <option>` lines of `text`, as written but without quotes. */
export const sentinelNames = (text: string, option: string): readonly string[] =>
  [...text.replace(/^[ \t]*#.*$/gm, '').matchAll(new RegExp(String.raw`sentinel[ \t]+${option}[ \t]+(\S+)`, 'gi'))].map(
    ([, name = '']) => unquoted(name),
  );

/**
 * Adds the option that a fix sets, such as `down-after-milliseconds`, below the `sentinel monitor` directive of the
 * primary `name`. Does nothing unless that directive is alone on its line.
 */
export const withSentinelLine = (text: string, name: string, fix: Fix): string => {
  const option = sentinelOptionOf(fix);
  return text.replace(
    new RegExp(String.raw`^([ \t]*)sentinel[ \t]+monitor[ \t]+(\S+)[ \t].*[ \t]${NUMBER}[ \t]*$`, 'gim'),
    (line, indent: string, written: string) =>
      option === null || unquoted(written) !== name
        ? line
        : `${line}\n${indent}sentinel ${option.name} ${written} ${option.value}`,
  );
};
