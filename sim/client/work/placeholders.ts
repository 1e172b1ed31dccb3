/** Fills the placeholders in the commands of a `commands` client. `sim/validate/workFields.ts` documents them. */
import { MS_PER_SECOND } from '../../../engine/core/units.ts';

/** The inputs from which one operation fills its placeholders. */
export interface Filling {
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

const pick = <Item>(filling: Filling, items: readonly Item[]): Item => items[filling.below(items.length)] as Item;

/** Returns a random absolute expiry time, which may be in the past. */
const expiryMs = (filling: Filling): number => filling.nowMs + pick(filling, [-MS_PER_SECOND, ...TTLS_MS]);

type Filler = (filling: Filling, argument: string) => string | number | readonly number[];

/** The value generator of each placeholder. The first match applies. Sizes have few digits, to limit allocations. */
const FILLERS: readonly (readonly [RegExp, Filler])[] = [
  [/^<value>$/, ({ value, valueBytes }) => value.padEnd(valueBytes, '.')],
  [/^<member>$/, (filling) => `m${filling.below(MEMBERS)}`],
  [/^<number>$/, (filling) => 1 + filling.below(MEMBERS)],
  [/^<ms>$/, (filling) => pick(filling, TTLS_MS)],
  [/^<seconds>$/, (filling) => pick(filling, TTLS_SECONDS)],
  [/^<([a-z]+)>$/, (filling, name) => filling.key(name)],
  [/^<at-ms>$/, expiryMs],
  [/^<at-seconds>$/, (filling) => Math.ceil(expiryMs(filling) / MS_PER_SECOND)],
  [/^<bytes:(\d{1,6})>$/, ({ value }, length) => value.padEnd(Number(length), '.').slice(0, Number(length))],
  [/^<numbers:(\d{1,4})>$/, (_, count) => Array.from({ length: Number(count) }, (_one, index) => index + 1)],
  [/^<reply:(.+)>$/, (filling, name) => pick(filling, filling.replies.get(name.replace('-', ' ')) ?? [NO_REPLY])],
  [/^<lua-library>$/, ({ value }) => `#!lua name=lib\nredis.register_function('f', function() return '${value}' end)`],
  [/^<(.*\|.*)>$/, (filling, words) => pick(filling, words.split('|'))],
];

/** Expands one argument of a command. A placeholder may yield several arguments, and other text is unchanged. */
export const fillWord = (word: string, filling: Filling): readonly string[] => {
  for (const [pattern, fill] of word.startsWith('<') ? FILLERS : []) {
    const match = pattern.exec(word);
    if (match !== null) return [fill(filling, match[1] ?? '')].flat().map(String);
  }
  return [word];
};
