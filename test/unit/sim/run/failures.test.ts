/** Tests how failures are classified: by their message codes, or by their text in version 1 reports. */
import { expect, test } from 'vitest';
import { type ClassifiedFailure, failuresOf } from '../../../../sim/run/failures.ts';
import { untestedOf } from '../../../../sim/run/judge.ts';
import { type Phrase, phrase, renderMessage } from '../../../../sim/base/text/phrase.ts';
import type { VerdictReport } from '../../../../sim/model/report.ts';
import { reportWith } from '../../../support/sim/exploredReports.ts';

const verdicts: readonly VerdictReport[] = [
  { name: 'convergence', verdict: 'violated', expected: 'holds', detail: 'apart' },
];

const CASES: readonly (readonly [Phrase, Omit<ClassifiedFailure, 'text'>])[] = [
  [
    phrase('failure.unexpected', {
      check: 'convergence',
      verdict: phrase('verdict.violated'),
      expected: phrase('verdict.holds'),
      detail: 'apart',
    }),
    { kind: 'check', about: 'convergence' },
  ],
  [phrase('failure.violated', { check: 'convergence', detail: 'apart' }), { kind: 'check', about: 'convergence' }],
  [
    phrase('failure.bound', { what: 'lost writes', value: 3, min: 0, max: 2 }),
    { kind: 'figure', about: 'lost writes', isBelow: false, figure: 'lost' },
  ],
  [
    phrase('failure.bound', { what: 'failovers', value: 0, min: 1, max: phrase('failure.any') }),
    { kind: 'figure', about: 'failovers', isBelow: true, figure: 'failovers' },
  ],
  [
    phrase('failure.notExercised', { entry: 'cut', outcome: phrase('strike.noTarget') }),
    { kind: 'entry', about: 'cut' },
  ],
  [phrase('failure.refused', { entry: 'command', node: 'n1', outcome: 'ERR' }), { kind: 'entry', about: 'command' }],
  [
    phrase('failure.notDone', { entry: 'drift', why: "all processes share the kernel's clock" }),
    { kind: 'entry', about: 'drift' },
  ],
  [phrase('failure.noFailover', { node: 'n1', bound: '0' }), { kind: 'entry', about: 'kill' }],
  [phrase('failure.property', { check: 'property', wrong: 'too slow' }), { kind: 'property', about: 'too slow' }],
];

/** The text of failures in version 1 reports, by message code, where the wording has since changed. */
const VERSION_1_LINES: Readonly<Record<string, string>> = {
  'failure.notExercised': "plan entry 'cut' was not exercised: not exercised: the target was nobody",
  'failure.refused': "plan entry 'command' came to nothing: n1 answered: ERR",
  'failure.notDone': "plan entry 'drift' was not done: processes of one kernel share its clock",
  'failure.noFailover':
    "plan entry 'kill' tested no failover: the restart policy of n1 had it back before anybody missed it",
};

test.each(CASES)(
  'the failure $code is classified the same from its code and from its version 1 text',
  (failure, meaning) => {
    const text = renderMessage(failure);
    expect(failuresOf(reportWith([text], { verdicts, failurePhrases: [failure] }))).toEqual([{ text, ...meaning }]);
    const line = VERSION_1_LINES[failure.code] ?? text;
    expect(failuresOf(reportWith([line], { verdicts }))).toEqual([{ text: line, ...meaning }]);
  },
);

test('a plain-text failure is classified as other, even if it starts like a known message', () => {
  const text = "plan entry 'x' is what I call it";
  expect(failuresOf(reportWith([text], { failurePhrases: [text] }))).toEqual([{ text, kind: 'other', about: text }]);
});

test('a plan step that had no effect is listed as not tested, but a violated invariant is not', () => {
  const [violated, missed] = [CASES[1]?.[0], CASES[4]?.[0]] as [Phrase, Phrase];
  const report = reportWith(
    [violated, missed].map((one) => renderMessage(one)),
    { verdicts, failurePhrases: [violated, missed] },
  );
  expect(untestedOf(report)).toEqual([
    "NOT TESTED: plan step 'cut' was not exercised: not exercised: the target matched nothing",
  ]);
});
