/**
 * What engine, importers and checks say is written in English where it is said. Its Korean comes with the command
 * line's tables, which are loaded when the first such sentence is needed.
 */
import type { Sentence } from '../../engine/core/said.ts';
import { type PhraseTable, type Wording, inWords } from '../../sim/text/phrase.ts';
import type { Language } from './language.ts';

export type Speak = (said: Wording) => string;

/** Also of a sentence that came from a file or a worker, and is plain data. */
export const inEnglish: Speak = (said) => inWords(said);

export const speaker = async (language: Language): Promise<Speak> => {
  if (language !== 'ko') return inEnglish;
  const table: PhraseTable = (await import('../../scenarios/locale/ko/index.ts')).korean;
  // Words of a closed set, such as the name of a fault, are their own code.
  return (said) => (typeof said === 'string' ? (table[said] ?? said) : inWords(said, table));
};

/** An error that keeps its values apart, or any other as it is. */
export const errorText = (error: unknown, speak: Speak): string =>
  speak(error instanceof Error ? ('said' in error ? (error.said as Sentence) : error.message) : String(error));
