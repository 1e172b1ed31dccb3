/**
 * Validates translatable messages (`Phrase`) from an untrusted file. They are only ever displayed, and their size and
 * depth are bounded.
 */
import type { Phrase } from '../../base/text/phrase.ts';
import { ANYTHING, TEXT, entries, record } from '../../base/schema/stored.ts';
import { readAs } from '../../base/schema/readField.ts';
import { type Field, either } from '../../base/schema/field.ts';
import { TEXT_MAX } from '../../base/schema/parameters.ts';

const PHRASES_MAX = 512;
const VALUES_MAX = 16;
const DEPTH_MAX = 8;

const phraseAt = (depth: number): Field => {
  const inner = depth < DEPTH_MAX ? phraseAt(depth + 1) : TEXT;
  const value = either('', [TEXT, inner], (one) =>
    typeof one === 'number' ? ANYTHING : typeof one === 'object' ? inner : TEXT,
  );
  return record({ code: TEXT, values: entries(VALUES_MAX, value) });
};

const PHRASES = entries(PHRASES_MAX, phraseAt(0));

/** Validates a table of messages that is keyed by their English text. */
export const readPhrases = (value: unknown, path: string): Readonly<Record<string, Phrase>> =>
  Object.fromEntries(
    Object.entries(readAs<Record<string, Phrase>>(PHRASES, value, path)).map(([line, phrase]) => [
      line.slice(0, TEXT_MAX),
      phrase,
    ]),
  );
