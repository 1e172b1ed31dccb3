/** The reports of recorded runs under `up` agree with what the programs counted themselves. */
import { expect, test } from 'vitest';
import { COUNTED, type CountedRun, expectOwnCounts, judgeGenerated, replay } from './recordings.ts';

test('recorded runs of generated applications report their true downtime', () =>
  expect(judgeGenerated(replay('generated'))).toEqual({ wrong: [], healthy: Array(4).fill('figure'), stopped: 2 }));

test('a stopped application does not count as recovered when its library sends its queued calls', () =>
  expect(judgeGenerated(replay('stopped'))).toMatchObject({ wrong: [], stopped: 4 }));

test.each(COUNTED)("the reported counts for %s %s match the application's own counts", (library, pattern) => {
  const runs = replay<CountedRun>(`${library} ${pattern}`);
  expect(runs.map(({ fault }) => fault.do)).toEqual(['reset', 'pause', 'kill']);
  for (const run of runs) expectOwnCounts(pattern, run);
});
