/** Fills the placeholders in the commands of a `commands` client. `sim/run/validate/workloadFields.ts` documents them. */
import { MS_PER_SECOND } from '../../../../engine/core/units.ts';

/** The inputs from which one operation fills its placeholders. */
export interface PlaceholderContext {
  /** Returns a random integer from 0 to `count - 1`. */
  below(count: number): number;
  key(name: string): string;
  /** A value that is unique to the operation. */
  readonly value: string;
  readonly valueBytes: number;
  readonly nowMs: number;
  /** The latest replies that were strings, by command. */
  readonly replies: ReadonlyMap<string, readonly string[]>;
}

const MEMBERS = 8;
const TTLS_MS: readonly number[] = [1, 50, 300, 1000, 3000, 600_000, 600_000];
const TTLS_SECONDS: readonly number[] = [1, 3, 600];
/** The value of a `<reply:…>` placeholder before any reply has arrived. It is a valid stream ID. */
const NO_REPLY = '0-1';

const pick = <Item>(context: PlaceholderContext, items: readonly Item[]): Item =>
  items[context.below(items.length)] as Item;

/** Returns a random absolute expiry time, which may be in the past. */
const expiryMs = (context: PlaceholderContext): number => context.nowMs + pick(context, [-MS_PER_SECOND, ...TTLS_MS]);

type Filler = (context: PlaceholderContext, argument: string) => string | number | readonly number[];

/**
 * The value generator of each command placeholder, such as `<member>`. The first matching pattern applies. Patterns
 * limit the digits of a size, so that a command cannot allocate a huge value.
 */
const FILLERS: readonly (readonly [RegExp, Filler])[] = [
  [/^<value>$/, ({ value, valueBytes }) => value.padEnd(valueBytes, '.')],
  [/^<member>$/, (context) => `m${context.below(MEMBERS)}`],
  [/^<number>$/, (context) => 1 + context.below(MEMBERS)],
  [/^<ms>$/, (context) => pick(context, TTLS_MS)],
  [/^<seconds>$/, (context) => pick(context, TTLS_SECONDS)],
  [/^<([a-z]+)>$/, (context, name) => context.key(name)],
  [/^<at-ms>$/, expiryMs],
  [/^<at-seconds>$/, (context) => Math.ceil(expiryMs(context) / MS_PER_SECOND)],
  [/^<bytes:(\d{1,6})>$/, ({ value }, length) => value.padEnd(Number(length), '.').slice(0, Number(length))],
  [/^<numbers:(\d{1,4})>$/, (_, count) => Array.from({ length: Number(count) }, (_one, index) => index + 1)],
  [/^<reply:(.+)>$/, (context, name) => pick(context, context.replies.get(name.replace('-', ' ')) ?? [NO_REPLY])],
  [/^<lua-library>$/, ({ value }) => `#!lua name=lib\nredis.register_function('f', function() return '${value}' end)`],
  [/^<(.*\|.*)>$/, (context, words) => pick(context, words.split('|'))],
];

/** Expands one argument of a command. A placeholder may yield several arguments, and other text is unchanged. */
export const expandPlaceholder = (word: string, context: PlaceholderContext): readonly string[] => {
  for (const [pattern, fill] of word.startsWith('<') ? FILLERS : []) {
    const match = pattern.exec(word);
    if (match !== null) return [fill(context, match[1] ?? '')].flat().map(String);
  }
  return [word];
};
