/**
 * Localises messages from the engine, importers and checks, which are written inline in English. The Korean comes from
 * the CLI's tables, which are loaded on first use.
 */
import type { Sentence } from '../../engine/core/said.ts';
import { type PhraseTable, type Wording, renderMessage } from '../../sim/base/text/phrase.ts';
import type { Language } from './language.ts';

export type Localize = (said: Wording) => string;

/** Renders a message in English, including a message that arrived as plain data from a file or a worker. */
export const inEnglish: Localize = (said) => renderMessage(said);

export const loadLocalizer = async (language: Language): Promise<Localize> => {
  if (language !== 'ko') return inEnglish;
  const table: PhraseTable = (await import('../../scenarios/locale/ko/index.ts')).korean;
  // A plain string from a fixed set, such as a fault's name, is its own translation key.
  return (said) => (typeof said === 'string' ? (table[said] ?? said) : renderMessage(said, table));
};

/** Returns an error's text, localised if the error carries a structured message. */
export const errorText = (error: unknown, localize: Localize): string =>
  localize(error instanceof Error ? ('said' in error ? (error.said as Sentence) : error.message) : String(error));
