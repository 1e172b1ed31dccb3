/**
 * Tests how violations that a failure class does not capture are compared with a run of the base version.
 * `test/binary/against.test.ts` tests whole searches.
 */
import { expect, test } from 'vitest';
import { compareWithBase } from '../../../../../scenarios/node/runner/againstBase.ts';
import { failureClasses } from '../../../../../sim/search/explore/failureClass.ts';
import type { RunReport } from '../../../../../sim/model/report.ts';
import { EXCUSE_CHECK, judge } from '../../../../../sim/run/judge.ts';
import { renderMessage } from '../../../../../sim/base/text/phrase.ts';
import { violated } from '../../../../../sim/verify/check.ts';

/** Returns a run with the given number of violations of each invariant. Only the first invariant fails the run. */
const runWith = (counts: Readonly<Record<string, number>>): RunReport => {
  const verdicts = Object.entries(counts).map(([name, count], index) => ({
    name,
    isSafety: index === 0,
    ...violated({ code: 'service.noPrimary', values: {} }, count, count),
  }));
  const failurePhrases = judge(verdicts, {}, { acknowledged: 0, unknown: 0 });
  const failures = failurePhrases.map((one) => renderMessage(one));
  return { seed: 7, nodes: [], strikes: [], verdicts, failures, failurePhrases } as unknown as RunReport;
};

test.each<[Record<string, number>, Record<string, number>, string | undefined]>([
  [{ own: 2 }, { own: 2 }, undefined],
  [{ own: 1 }, { own: 3 }, undefined],
  [{ own: 2 }, { own: 1 }, 'not compared'],
  [{ 'no-crash': 9 }, { 'no-crash': 8 }, undefined],
  [{ [EXCUSE_CHECK]: 1, convergence: 1 }, { [EXCUSE_CHECK]: 1 }, 'new'],
])(
  "the invariant violation counts %j are checked for regressions against the base version's %j",
  async (own, base, result) => {
    const run = runWith(own);
    const seeds: number[] = [];
    const { failures, comparison } = await compareWithBase(run, failureClasses(run), async (seed) => {
      seeds.push(seed);
      return runWith(base);
    });
    expect(comparison?.result).toBe(result);
    expect([failures.length, seeds]).toEqual(result === undefined ? [0, [7]] : [1, [7, 8, 9, 10, 11, 12]]);
  },
);
