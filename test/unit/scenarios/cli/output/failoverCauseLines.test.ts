import { expect, test } from 'vitest';
import { failoverCauseLines } from '../../../../../scenarios/cli/output/failoverCauseLines.ts';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { cachedRuns } from '../../../../simulation/everyScenario.ts';

const style = { ...styleFor({}), width: 400 };
const run = cachedRuns();

const attempts = (name: string): readonly (readonly string[])[] =>
  run(name, 1).failovers?.map((failover) => failoverCauseLines(style, run(name, 1), failover)) ?? [];

test('the causal chain of a failover ends with the promotion, or with the event that prevented it', () => {
  expect(attempts('lessons/split-brain')[0]?.at(-1)).toContain('is promoted');
  expect(attempts('lessons/two-sentinels')[0]?.at(-1)).toContain('An election to replace');
  expect(attempts('lessons/two-sentinels')[0]?.[0]).toContain('n1 loses power');
});
