/**
 * Models the shell builtins `echo` and `printf`.
 *
 * Source: POSIX, "printf". dash's `echo` always interprets backslashes, and its only option is `-n`. The other shells
 * interpret backslashes only with `-e`.
 */
import type { Dialect } from './dialects.ts';
import { integerOf } from './shellArithmetic.ts';
import { decodeShellEscapes, isAscii } from './shellText.ts';
import { type ToolContext, type ToolResult, printed } from './tool.ts';

/** Runs `echo`. Returns null for an unsupported escape sequence. */
export const echo = (args: readonly string[], dialect: Dialect, context: ToolContext): ToolResult | null => {
  const isDash = dialect.name === 'dash';
  const first = args.findIndex((word, index) => (isDash ? index > 0 || word !== '-n' : !/^-[neE]+$/.test(word)));
  const count = first < 0 ? args.length : first;
  const letters = args.slice(0, count).join('');
  const given = args.slice(count).join(' ');
  const isInterpreted = isDash || /e[^E]*$/.test(letters);
  const text = isInterpreted ? decodeShellEscapes(given, 'argument', dialect) : given;
  if (text === null) return null;
  const output = `${text}${letters.includes('n') ? '' : '\n'}`;
  const dependsOnShell =
    dialect.name === 'sh' && !isInterpreted && decodeShellEscapes(given, 'argument', dialect) !== given;
  return printed(dependsOnShell ? `${context.unknown.mark(`echo ${given}`)}\n` : output);
};

const CONVERSION = /^%(-?)(0?)(\d{0,3})(?:\.(\d{1,3}))?([sbdiuxo])$/;

/** Formats a value with one `printf` conversion, such as `%5s`. Returns null if the conversion is not supported. */
const applyConversion = (
  conversion: string,
  value: string,
  dialect: Dialect,
  { unknown }: ToolContext,
): string | null => {
  const [, left, zero, width, precision, letter = ''] = CONVERSION.exec(conversion) ?? [];
  if (letter === '') return null;
  if (unknown.sourceIn(value) !== null) return value;
  const isText = letter === 's' || letter === 'b';
  const number = isText ? 0n : integerOf(dialect.name === 'ash' ? value : value || '0');
  const isPlain = isText ? zero === '' && (conversion.length === 2 || isAscii(value)) : precision === undefined;
  if (!isPlain || number === null || (number < 0n && (zero !== '' || !/[di]/.test(letter)))) return null;
  const whole = !isText
    ? number.toString(letter === 'x' ? 16 : letter === 'o' ? 8 : 10)
    : letter === 'b'
      ? decodeShellEscapes(value, 'argument', dialect)
      : value;
  const text = whole?.slice(0, Number(precision ?? Infinity));
  return (left === '-' ? text?.padEnd(Number(width)) : text?.padStart(Number(width), zero || ' ')) ?? null;
};

/** Returns the output of `printf`, or null if the call is not supported. */
export const printfOutput = (args: readonly string[], dialect: Dialect, context: ToolContext): string | null => {
  const [format, ...values] = args[0] === '--' ? args.slice(1) : args;
  if (format === undefined || /^-[^-]|^--./s.test(args[0] ?? '')) return null;
  const pieces = format.match(/%[-\d.]*[^]?|[^%]+/g) ?? [];
  let [output, next] = ['', 0];
  do
    for (const piece of pieces) {
      const text = !piece.startsWith('%')
        ? decodeShellEscapes(piece, 'format', dialect)
        : piece === '%%'
          ? '%'
          : applyConversion(piece, values[next++] ?? '', dialect, context);
      if (text === null) return null;
      context.work.chargeScan(1);
      context.work.checkSize(output.length + text.length);
      output += text;
    }
  while (next > 0 && next < values.length);
  return output;
};
