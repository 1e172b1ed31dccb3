/**
 * The messages that describe records of a trace, a table for each language. The worker renders and searches them, so
 * they are apart from the tables of the web UI.
 */
import { type PhraseTable, prefixed } from '../../engine/core/message.ts';
import { causesKorean } from '../../scenarios/locale/ko/causes.ts';
import { causeTable } from '../../sim/base/text/causeWords.ts';
import type { Language } from './language.ts';
import { sentencesEnglish } from './sentencesEnglish.ts';
import { eventsKorean, sentencesKorean } from './sentencesKorean.ts';

export type SentenceKey = keyof typeof sentencesEnglish;

/**
 * The record descriptions for each language. An `event.NAME` entry is appended to that event's name, so that users can
 * search in their language.
 */
export const SENTENCES: Readonly<Record<Language, PhraseTable>> = {
  en: prefixed('record', sentencesEnglish),
  ko: { ...prefixed('record', sentencesKorean), ...prefixed('event', eventsKorean), ...causeTable(causesKorean) },
};
