/**
 * A recognisable test password, and a search for leaks of it. The search shares no code with the redaction: it decodes
 * the output instead of encoding the secret.
 */
import { inflateRawSync } from 'node:zlib';

/** The text that every test secret contains. */
export const MARKER = 'Zq7marker4711';

const inflated = (data: Buffer): string => {
  try {
    return inflateRawSync(data).toString('latin1');
  } catch {
    return '';
  }
};

const decodings = (text: string): readonly string[] => [
  text.replace(/%([0-9a-f]{2})|\\x([0-9a-f]{2})|\\u00([0-9a-f]{2})/gi, (_, ...digits: (string | undefined)[]) =>
    String.fromCharCode(parseInt(digits[0] ?? digits[1] ?? digits[2] ?? '', 16)),
  ),
  // Terminal reports wrap their lines.
  text.replace(/\s+/g, ''),
  (text.match(/[\w+/-]{16,}/g) ?? [])
    .flatMap((run) => [
      ...[0, 1, 2, 3].map((skip) => Buffer.from(run.slice(skip), 'base64').toString('latin1')),
      ...(run.length > 200 ? [inflated(Buffer.from(run, 'base64'))] : []),
    ])
    .join('\n'),
  (text.match(/[0-9a-f]{20,}/gi) ?? [])
    .flatMap((run) => [0, 1].map((skip) => Buffer.from(run.slice(skip), 'hex').toString('latin1')))
    .join('\n'),
];

/** Searches the output for `MARKER` through up to `depth` layers of encoding. Returns the surrounding text, or null. */
export const leakIn = (output: string, depth: number = 2): string | null => {
  const at = output.indexOf(MARKER);
  if (at >= 0) return output.slice(Math.max(0, at - 80), at + 80);
  return depth === 0
    ? null
    : decodings(output).reduce<string | null>(
        (found, text) => found ?? (text === output ? null : leakIn(text, depth - 1)),
        null,
      );
};
