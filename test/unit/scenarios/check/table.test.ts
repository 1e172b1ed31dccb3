import { describe, expect, test } from 'vitest';
import { shownVerdict } from '../../../../scenarios/check/rowLabels.ts';
import { korean } from '../../../../scenarios/locale/ko/index.ts';
import { phrase, renderMessage } from '../../../../sim/base/text/phrase.ts';
import { down, losing, recovering, row, run, unverified } from './checkFixtures.ts';

describe('a row of the fault table', () => {
  test("a fault's row reports the outcome and the seed of its worst run", () => {
    expect(row('a/power', recovering(4000, 1), recovering(6000, 2), recovering(5000, 3))).toMatchObject({
      verdict: 'recovers',
      recovered: 3,
      runs: 3,
      seed: 2,
      outageMs: { median: 5000, p99: 6000, max: 6000 },
      outcome: { downtime: { value: { totalMs: 6000 } } },
    });
  });

  test("a fault's row ranks data loss above an outage, but still reports the outage", () => {
    expect(row('a/power', down(1), losing('recent', 300, 10, 2))).toMatchObject({
      verdict: 'loses data',
      availability: 'not even repaired',
      recovered: 1,
      seed: 2,
      lostShare: { median: 0, max: 0.01 },
      outcome: { data: { value: { rpoMs: 300 } }, downtime: { value: { recovery: 'never' } } },
    });
  });

  test("a fault's verdict is manual recovery if any of its runs does not recover", () => {
    expect(row('a/power', recovering(4000), down(2))).toMatchObject({ verdict: 'needs a hand', recovered: 1 });
    expect(row('a/power', run())).toMatchObject({ verdict: 'serves on' });
  });

  test('one run with unverified writes makes the data loss of the whole row unmeasured', () => {
    const made = row('a/power', run(), unverified());
    expect(made.outcome.data.measured).toBe(false);
    expect(shownVerdict(made)).toBe('not measured');
    expect(row('a/power', losing('recent', 300), unverified()).outcome.data.measured).toBe(false);
  });

  test("a fault's row keeps the problems of its runs, in English and as translatable messages", () => {
    const { problems, problemPhrases = [] } = row(
      'a/power',
      run({
        seed: 7,
        problems: [phrase('failure.property', { check: 'mine', wrong: phrase('stall.tilt', { node: 's1' }) })],
      }),
    );
    expect(problems).toEqual(['seed 7: mine: s1 is in TILT mode']);
    expect(problemPhrases.map((said) => renderMessage(said, korean))).toEqual(['시드 7: mine: s1이 TILT 상태임']);
  });
});
