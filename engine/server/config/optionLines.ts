/**
 * Converts a server's command-line options to configuration file lines.
 *
 * Source: server.c main of Redis 7.0, read for its behaviour; `test/interop/serverArguments.test.ts` compares versions.
 */
import { quote, utf8 } from '../../core/bytes.ts';
import { splitArguments } from '../../protocol/splitArguments.ts';

/** Directives whose value may be missing: `--save --port 7000` means `save ""`. */
const VALUE_WHEN_ALONE: ReadonlyMap<string, string> = new Map([
  ['--save', ' ""'],
  ['--sentinel', ''],
]);

/**
 * Converts arguments to directive lines. An argument that starts with `--` begins a new directive, unless the previous
 * one still needs a value. With `isOld` (up to Redis 7.0.0), it always begins one.
 */
export const optionLines = (words: readonly string[], isOld: boolean = false): string[] => {
  const lines: string[] = [];
  let mayBegin = true;
  for (let index = 0; index < words.length; index++) {
    const word = utf8(words[index] as string);
    if (!mayBegin || !word.startsWith('--')) {
      lines.push(`${lines.pop() ?? ''} ${quote(word)}`.trimStart());
      mayBegin = true;
      continue;
    }
    // An argument may contain both the name and the values: "--replicaof 10.0.0.1 6379".
    let line = word.slice(2);
    mayBegin = isOld || splitArguments(word)?.length !== 1;
    const next = words[index + 1];
    const alone = next === undefined || next.startsWith('--') ? VALUE_WHEN_ALONE.get(word.toLowerCase()) : undefined;
    if (alone !== undefined && !isOld) {
      line += alone;
      mayBegin = true;
    }
    lines.push(line);
  }
  return lines;
};
