/** Makes changes in redis.conf and sentinel.conf: changes lines in place, or adds them at the end. */
import { type Mend, replaces } from './mend.ts';

/** The changed text; null: the change is impossible in this kind of file. */
export const editRedisConf = (text: string, mend: Mend): string | null => {
  if (mend.kind === 'directive') return withDirective(text, mend.words);
  if (mend.kind === 'appendOnly') return withDirective(text, ['appendonly', 'yes']);
  if (mend.kind === 'password')
    return withDirective(withDirective(text, ['requirepass', mend.password]), ['masterauth', mend.password]);
  const password = [...text.matchAll(/^[ \t]*requirepass[ \t]+(\S.*)$/gim)].at(-1)?.[1];
  return mend.kind === 'masterauth' && password !== undefined && !/^\s*masterauth\s/im.test(text)
    ? withDirective(text, ['masterauth', password])
    : null;
};

export const editSentinelConf = (text: string, mend: Mend): string | null => {
  if (mend.kind === 'quorum') return mapMonitors(text, (words) => [...words.slice(0, -1), String(mend.quorum)]);
  const option = optionOf(mend);
  return option === null
    ? null
    : namesOf(text).reduce((edited, name) => withSentinel(edited, [option[0], name], option[1]), text);
};

/** The option of each watched primary, with its value; null: the change is another. */
const optionOf = (mend: Mend): readonly [string, string] | null => {
  switch (mend.kind) {
    case 'downAfter':
      return ['down-after-milliseconds', String(mend.ms)];
    case 'failoverTimeout':
      return ['failover-timeout', String(mend.ms)];
    case 'password':
      return ['auth-pass', mend.password];
    default:
      return null;
  }
};

const wordsOf = (line: string): readonly string[] => line.trim().split(/\s+/);
const isMonitor = (words: readonly string[]): boolean =>
  words[0]?.toLowerCase() === 'sentinel' && words[1]?.toLowerCase() === 'monitor';

const namesOf = (text: string): readonly string[] =>
  text
    .split('\n')
    .map(wordsOf)
    .filter(isMonitor)
    .flatMap((words) => words.slice(2, 3));

const mapMonitors = (text: string, change: (words: readonly string[]) => readonly string[]): string =>
  text
    .split('\n')
    .map((line) => (isMonitor(wordsOf(line)) ? change(wordsOf(line)).join(' ') : line))
    .join('\n');

/** The last line with that name counts, so that one is changed. */
const withDirective = (text: string, words: readonly string[]): string =>
  withLine(text, (line) => replaces(words, line.join(' ')), words.join(' '));

const withSentinel = (text: string, what: readonly [string, string], value: string): string =>
  withLine(
    text,
    (line) => line[0]?.toLowerCase() === 'sentinel' && line[1]?.toLowerCase() === what[0] && line[2] === what[1],
    ['sentinel', ...what, value].join(' '),
  );

const withLine = (text: string, isIt: (words: readonly string[]) => boolean, line: string): string => {
  const lines = text.split('\n');
  const index = lines.findLastIndex((one) => isIt(wordsOf(one)));
  if (index >= 0) return lines.with(index, line).join('\n');
  return `${text.endsWith('\n') || text === '' ? text : `${text}\n`}${line}\n`;
};
