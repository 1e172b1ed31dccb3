/** Phrases from a file of unknown origin. What they say is only ever shown; their size and depth are bounded. */
import { said } from '../../engine/core/said.ts';
import type { Phrase } from '../text/phrase.ts';
import { TEXT_MAX, checkText, readObject, readRecord, reject, valueOf } from '../schema/fields.ts';

const PHRASES_MAX = 512;
const VALUES_MAX = 16;
const DEPTH_MAX = 8;

/** By their English words. */
export const readPhrases = (value: unknown, path: string): Readonly<Record<string, Phrase>> => {
  const fields = readRecord(value, path);
  const lines = Object.keys(fields.values);
  if (lines.length > PHRASES_MAX) throw reject(fields, '', said`must have at most ${PHRASES_MAX} entries`);
  return Object.fromEntries(lines.map((line, index) => [line.slice(0, TEXT_MAX), readPhrase(valueOf(fields, line), `${path}[${index}]`, 0)]));
};

const readPhrase = (value: unknown, path: string, depth: number): Phrase => {
  const fields = readObject(value, path, ['code', 'values']);
  const values = readRecord(valueOf(fields, 'values'), `${path}.values`);
  const names = Object.keys(values.values);
  if (names.length > VALUES_MAX || depth > DEPTH_MAX) throw reject(fields, 'values', said`must have at most ${VALUES_MAX} entries`);
  return {
    code: checkText(valueOf(fields, 'code'), `${path}.code`),
    values: Object.fromEntries(names.map((name) => {
      const one = valueOf(values, name);
      return [name, typeof one === 'number' ? one : typeof one === 'object' ? readPhrase(one, `${path}.values`, depth + 1) : checkText(one, `${path}.values`)];
    })),
  };
};
