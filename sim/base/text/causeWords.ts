/**
 * The English messages for servers' decisions and their causes. Each other language has its own table.
 *
 * Invariant: every language's table has the same keys, with the same placeholders.
 */
import { type Phrase, prefixed } from '../../../engine/core/message.ts';

export const CAUSE_WORDS = {
  odown: '{node} marked {name} ODOWN: {agreeing} {agreeing|sentinel agrees|sentinels agree}, quorum {quorum}',
  vote: '{node} voted for {candidate} in epoch {epoch} of {name}',
  forced: '{node} was asked to force a failover of {name}',
  elected: '{node} was elected in epoch {epoch} of {name} with {votes} of {known} {known|vote|votes}',
  selected: '{node} selected {replica} as the new primary of {name}',
  gaveUp: '{node} dropped the connection to its primary: {detail}',
  lostReplica: '{node} lost the connection to its replica {replica}',
  serves: '{node} started serving {count,} {count|slot|slots} with epoch {epoch}',
  pfail: '{node} marked {other} PFAIL: no reply within the node timeout',
  fail: '{node} marked {other} FAIL: {detail} primaries agree',
  failReplaced: '{node} marked {other} FAIL: another node answers at its address',
  told: '{node} learned from {reporters} that {other} had failed',
  election: '{node} requested votes in epoch {epoch} to replace {other}, {detail}',
  stopped: '{node} stopped serving: {detail}',
  sdown: '{node} marked {other} SDOWN: no valid reply within down-after-milliseconds',
  began: '{node} started a failover of {name}',
  switched: '{node} switched primary: {detail}',
  exit: '{node} exited with status {status}',
  struck: '{what}: {whom}',
  sentence: 'at {seconds} s {what} (#{id})',
  silence: '{sentence}, last message received: #{last}',
  because: 'because {sentence}',

  // The details that a server reports with an internal event, in the engine's exact wording. See `noteDetails.ts`.
  'detail.share': '{part} of {all}',
  'detail.reachable': '{part} of {all} primaries reachable',
  'detail.rank': 'rank {rank}',
  'detail.byHand': 'by hand',
  'detail.doubted': 'it was not found to have failed',
  'detail.silent': 'primary timed out',
  'detail.silentIn': 'timeout in {state}',
  'detail.lost': 'connection lost',
  'detail.closed': 'closed by primary',
  'detail.nameless': 'name not found',
} as const;

export type CauseWord = keyof typeof CAUSE_WORDS;

export type CauseWords = Readonly<Record<CauseWord, string>>;

const codeOf = (word: string): string => `why.${word}`;

/** Returns the localisable message for a key of `CAUSE_WORDS`. */
export const causePhrase = (word: CauseWord, values: Phrase['values']): Phrase => ({ code: codeOf(word), values });

/** Converts a language's cause messages to a table keyed by their full message codes. */
export const causeTable = (words: CauseWords): Readonly<Record<string, string>> => prefixed('why', words);
