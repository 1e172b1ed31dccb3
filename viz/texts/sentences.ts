/**
 * The messages that describe records of a trace, a table for each language. The worker renders and searches them, so
 * they are apart from the tables of the web UI.
 */
import { type PhraseTable, prefixed } from '../../engine/core/message.ts';
import { causesKorean } from '../../scenarios/locale/ko/causes.ts';
import { marksKorean } from '../../scenarios/locale/ko/marks.ts';
import { causeTable } from '../../sim/base/text/causeWords.ts';
import type { Language } from './language.ts';
import { eventsEnglish, sentencesEnglish } from './sentencesEnglish.ts';
import { eventsKorean, sentencesKorean } from './sentencesKorean.ts';
import { STEP_NAMES } from './stepNames.ts';

export type SentenceKey = keyof typeof sentencesEnglish;

/**
 * The record descriptions for each language. The entries `event.NAME`, `step.KIND` and `mark.NAME` put those names
 * into words, so that users can search in their language.
 */
export const SENTENCES: Readonly<Record<Language, PhraseTable>> = {
  en: {
    ...prefixed('record', sentencesEnglish),
    ...prefixed('event', eventsEnglish),
    ...prefixed('step', STEP_NAMES.en),
  },
  ko: {
    ...prefixed('record', sentencesKorean),
    ...prefixed('event', eventsKorean),
    ...prefixed('step', STEP_NAMES.ko),
    ...prefixed('mark', marksKorean),
    ...causeTable(causesKorean),
  },
};
