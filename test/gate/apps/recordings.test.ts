/** The reports of recorded runs under `up` agree with what the programs counted themselves. */
import { expect, test } from 'vitest';
import { COUNTED, type CountedRun, expectOwnCounts, judgeGenerated, replay } from './recordings.ts';

test('generated programs get their true downtime', () =>
  expect(judgeGenerated(replay('generated'))).toEqual({ wrong: [], healthy: Array(4).fill('figure'), stopped: 2 }));

test('a program that has stopped does not pass when its library delivers its last calls', () =>
  expect(judgeGenerated(replay('stopped'))).toMatchObject({ wrong: [], stopped: 4 }));

test.each(COUNTED)('the counts of %s %s are those of the program', (library, pattern) => {
  const runs = replay<CountedRun>(`${library} ${pattern}`);
  expect(runs.map(({ fault }) => fault.do)).toEqual(['reset', 'pause', 'kill']);
  for (const run of runs) expectOwnCounts(pattern, run);
});
