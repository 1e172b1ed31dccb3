/**
 * Tests that all text from runs is translated into Korean: verdict details, causes of loss, fault outcomes, failures,
 * timeline labels, and trace records with their causes. Names, commands and server replies stay untranslated.
 */
import { describe, expect, test } from 'vitest';
import { type Wording, phrase, renderMessage } from '../../../../sim/base/text/phrase.ts';
import type { RunReport } from '../../../../sim/model/report.ts';
import { decisionsOf, describe as described, why } from '../../../../viz/model/story/why.ts';
import { buildMoments } from '../../../../viz/model/moments.ts';
import { phrasesKorean } from '../../../../scenarios/locale/ko/phrases.ts';
import { SENTENCES } from '../../../../viz/texts/sentences.ts';
import { cachedRun } from '../../../support/cachedRun.ts';

/** Scenarios that produce a wide range of messages: sentinels, a cluster, losses, disks and consistency checks. */
const RUNS: readonly string[] = [
  'lessons/split-brain',
  'lessons/lost-majority',
  'lessons/wait-is-not-consensus',
  'sentinel/queue-loses-jobs',
  'cluster/removing-a-node',
];
/** Patterns of Redis replies and names, which are not translated. */
const OWN_WORDS: readonly RegExp[] = [/^OK$/, /^ERR /, /^[+-]/, /^[\w-]+$/];

interface Said {
  readonly english: string;
  readonly said: Wording;
}

/** Returns the English texts of a report, each with its translatable phrase. */
const saidIn = ({ verdicts, ledger, strikes, failures, failurePhrases = [] }: RunReport): readonly Said[] => [
  ...verdicts.map((one) => ({ english: one.detail, said: one.phrase ?? one.detail })),
  ...ledger.lostWrites.map((one) => ({ english: one.cause, said: one.phrase ?? one.cause })),
  ...strikes.map((one) => ({ english: one.outcome, said: one.phrase ?? one.outcome })),
  ...failures.map((english, index) => ({ english, said: failurePhrases[index] ?? english })),
];

describe.each(RUNS)('the Korean translation of %s', (name) => {
  const run = cachedRun(name);
  const { recording, report } = run;

  test('every message of the report is translated into Korean', () => {
    // Coverage points have no marker on the lanes. Only the exports, which are in English, use their labels.
    const marks = buildMoments(recording, report)
      .filter(({ kind }) => kind !== 'mark')
      .map((one) => ({ english: one.label, said: one.phrase ?? one.label }));
    const all = [...saidIn(report), ...marks];
    expect(all.filter(({ english, said }) => renderMessage(said).trim() !== english)).toEqual([]);
    const korean = all.map(({ said }) => renderMessage(said, phrasesKorean));
    expect(
      [...new Set(korean)].filter((said) => !/[가-힣]/.test(said) && !OWN_WORDS.some((own) => own.test(said))),
    ).toEqual([]);
  });

  test('the descriptions and causes of trace records are translated into Korean', () => {
    const ko = SENTENCES.ko;
    const decisions = decisionsOf(recording);
    const mute = new Set<string>();
    for (let row = 0; row < recording.count; row += row < 2000 ? 1 : 7) {
      const said = described(recording, row, ko);
      if (!/[가-힣]/.test(said)) mute.add(said);
    }
    for (const [row] of recording.detailed())
      for (const line of why(recording, decisions, row, ko)) if (!/[가-힣]/.test(line)) mute.add(line);
    expect([...mute]).toEqual([]);
  });
});

test('nested phrases are translated, and server errors inside them stay unchanged', () => {
  const found = phrase('found.none', { what: phrase('compared.votes') });
  const failure = phrase('failure.unexpected', {
    check: 'one-vote-per-epoch',
    verdict: phrase('verdict.not exercised'),
    expected: phrase('verdict.holds'),
    detail: found,
  });
  expect(renderMessage(failure)).toBe('one-vote-per-epoch: not exercised, expected holds (no votes)');
  expect(renderMessage(failure, phrasesKorean)).toBe('one-vote-per-epoch: 시험되지 않음, 예상은 성립(투표 없음)');
  expect(renderMessage(phrase('strike.failed', { why: 'ERR no such node' }), phrasesKorean)).toBe(
    '실패: ERR no such node',
  );
});
