/**
 * The sentences for decisions and their causes, in English; each other language has a table of its own.
 *
 * Always holds: each table has the same keys, with the same places for values.
 */
import { type Phrase, prefixed } from '../../engine/core/message.ts';

export const CAUSE_WORDS = {
  odown: '{node} found {name} to be objectively down: {agreeing} {agreeing|agrees|agree}, the quorum is {quorum}',
  vote: '{node} voted for {candidate} in epoch {epoch} of {name}',
  forced: '{node} was told to fail {name} over',
  elected: '{node} was elected in epoch {epoch} of {name} with {votes} of {known} {known|vote|votes}',
  selected: '{node} chose {replica} to be the primary of {name}',
  gaveUp: "{node} gave its primary's connection up: {detail}",
  lostReplica: '{node} lost its replica {replica}',
  serves: '{node} serves {count,} {count|slot|slots} from now on, with epoch {epoch}',
  pfail: '{node} had heard nothing of {other} for the node timeout',
  fail: '{node} found {other} to have failed: {detail} primaries say so',
  told: '{node} was told by {reporters} that {other} has failed',
  election: '{node} asked for votes in epoch {epoch} to replace {other}, {detail}',
  stopped: '{node} stopped serving: {detail}',
  sdown: '{node} had heard nothing valid of {other} for down-after-milliseconds',
  began: '{node} began a failover of {name}',
  switched: '{node} switched: {detail}',
  exit: '{node} ended with status {status}',
  struck: '{what}: {whom}',
  sentence: 'at {seconds} s {what} (#{id})',
  silence: '{sentence}, the last being #{last}',
  because: 'because {sentence}',

  // What notes say beside their names, as the engine says it: see `noteDetails.ts`.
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

/** The sentence as a phrase. */
export const causePhrase = (word: CauseWord, values: Phrase['values']): Phrase => ({ code: codeOf(word), values });

/** The table by the codes of these phrases. */
export const causeTable = (words: CauseWords): Readonly<Record<string, string>> => prefixed('why', words);
