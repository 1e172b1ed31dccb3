/**
 * Tests failure classes. Two runs fail in the same way if their invariant and cause match, ignoring names, positions
 * and numbers.
 */
import { describe, expect, test } from 'vitest';
import { type FailureClass, failureClasses, sameFailure } from '../../../../../sim/search/explore/failureClass.ts';
import { type Phrase, phrase, renderMessage } from '../../../../../sim/base/text/phrase.ts';
import type { LostWrite, VerdictReport } from '../../../../../sim/model/report.ts';
import { reportWith } from '../../../../support/sim/exploredReports.ts';

const violated = (name: string, detail: string, event?: number): VerdictReport => ({
  name,
  verdict: 'violated',
  expected: null,
  detail,
  ...(event === undefined ? {} : { event }),
});

const classesOf = (
  verdicts: readonly VerdictReport[],
  more: Parameters<typeof reportWith>[1] = {},
): ReturnType<typeof failureClasses> =>
  failureClasses(
    reportWith(
      verdicts.map(({ name, detail }) => `${name}: violated (${detail})`),
      { verdicts, ...more },
    ),
  );

describe('failureClasses', () => {
  test('a failure class ignores node names, offsets, IDs and the count of further violations', () => {
    const first = classesOf([
      violated('history-prefix', 'n1 applied 80f0b629:4348, which its primary never produced', 7),
    ]);
    const second = classesOf([
      violated('history-prefix', 'n3 applied fc1fdc9d:1, which its primary never produced (and 2 more)', 9),
    ]);
    expect(first).toEqual([{ check: 'history-prefix', cause: '* applied *, which its primary never produced' }]);
    expect(second).toEqual(first);
  });

  test('a failure class ignores the length of a list of node names', () => {
    const cause = (detail: string): string | undefined => classesOf([violated('convergence', detail)])[0]?.cause;
    expect(cause('n1, n2 and n3 differ; n1 is dead')).toBe('* differ');
    expect(cause('n1 differ')).toBe('* differ');
    expect(cause('redis-main and nobody differ')).not.toBe('* differ');
  });

  test("a run's failures are listed in the order they occurred, with unexecuted plan steps last", () => {
    const report = reportWith(
      [
        "plan entry 'kill' was not exercised: its time never came",
        'convergence: violated (apart)',
        'late: violated (x)',
        'early: violated (y)',
      ],
      { verdicts: [violated('convergence', 'apart'), violated('late', 'x', 90), violated('early', 'y', 12)] },
    );
    expect(failureClasses(report).map(({ check }) => check)).toEqual(['early', 'late', 'convergence', 'plan']);
  });

  test('unexpected write losses are grouped into one failure per cause', () => {
    const lost = (cause: string, permitted: boolean): LostWrite => ({
      client: 'C1',
      operation: 'x',
      invokedMs: 0,
      acknowledgedMs: 0,
      position: null,
      acknowledgedBy: null,
      permitted,
      cause,
      chain: [],
    });
    const ledger = {
      ...reportWith([]).ledger,
      bugs: 2,
      lost: 3,
      lostWrites: [lost('b', false), lost('a', false), lost('c', true)],
    };
    expect(classesOf([violated('ledger-no-bugs', '2 lost')], { ledger })).toEqual([
      { check: 'ledger-no-bugs', cause: 'bug: a' },
      { check: 'ledger-no-bugs', cause: 'bug: b' },
    ]);
    const bound = failureClasses(
      reportWith(['lost writes: 9, expected 0 to 3'], { ledger: { ...ledger, lostWrites: [lost('c', true)] } }),
    );
    expect(bound).toEqual([{ check: 'lost writes', cause: 'more than expected: mostly c, permitted' }]);
  });

  test('a metric outside its expected range is classified as either too low or too high', () => {
    expect(
      failureClasses(reportWith(['unavailable ms: 9, expected 10 to any', 'failovers: 3, expected 0 to 1'])),
    ).toEqual([
      { check: 'unavailable ms', cause: 'fewer than expected', code: 'below' },
      { check: 'failovers', cause: 'more than expected', code: 'above' },
    ]);
  });
});

describe('codes of failure classes', () => {
  const classOf = (message: Phrase): FailureClass =>
    classesOf([{ ...violated('some-check', renderMessage(message)), phrase: message }])[0] as FailureClass;
  const voted = (node: string, name: string): Phrase =>
    phrase('election.votedForTwoOf', { node, epoch: 3, name, first: 'a1', second: 'b2' });

  test('a failure code keeps run-independent values such as the service name, but not node names', () => {
    expect(classOf(voted('n1', 'cart'))).toEqual({
      check: 'some-check',
      cause: '* voted in epoch * of cart for * and for *',
      label: '* voted in epoch * of cart for * and also for *',
      code: 'election.votedForTwoOf(cart)',
    });
    expect(sameFailure(classOf(voted('n1', 'cart')), classOf(voted('n2', 'cart')))).toBe(true);
    expect(sameFailure(classOf(voted('n1', 'cart')), classOf(voted('n1', 'shop')))).toBe(false);
  });

  test('only the first statement of a compound message determines the failure class', () => {
    const first = voted('n1', 'cart');
    expect(classOf(phrase('found.more', { first, count: 2 }))).toEqual(classOf(first));
    expect(classOf(phrase('both', { first, second: phrase('primary.none') }))).toEqual(classOf(first));
    expect(classOf(phrase('primary.agreeDead', { count: 2, nodes: 'n3' }))).toEqual(
      classOf(phrase('primary.agree', { count: 3 })),
    );
  });

  test('a failure with a newly added message matches a saved failure by message code, ignoring the text', () => {
    const saved = { check: 'some-check', cause: 'an earlier wording', code: 'strike.podsReplaced' };
    expect(sameFailure(classOf(phrase('strike.podsReplaced', { count: 2, seconds: 9 })), saved)).toBe(true);
    expect(sameFailure(classOf(phrase('strike.reset', { count: 2 })), saved)).toBe(false);
  });

  test('two failures are compared by invariant and cause text if either has no message code', () => {
    const found = classOf(voted('n1', 'cart'));
    expect(sameFailure(found, { check: found.check, cause: found.cause })).toBe(true);
    expect(sameFailure({ check: found.check, cause: 'another' }, found)).toBe(false);
    expect(sameFailure(found, { ...found, check: 'another' })).toBe(false);
  });
});
