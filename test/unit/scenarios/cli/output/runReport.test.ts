/** Tests the lines of a run's report that appear only when they are relevant. */
import { describe, expect, test } from 'vitest';
import { styleFor } from '../../../../../scenarios/node/io/tables.ts';
import { runReportText } from '../../../../../scenarios/cli/output/runReport.ts';
import { runScenario } from '../../../../../sim/index.ts';
import { resolvedScenario } from '../../../../simulation/resolvedScenario.ts';

const textOf = (name: string): string => {
  const scenario = resolvedScenario(name);
  return runReportText(styleFor({ isTTY: false, columns: 140 }), scenario, runScenario(scenario, 1), { verbose: true });
};

describe('runReportText', () => {
  test('the run report shows the WAIT arguments, the writes WAIT confirmed and how many were lost', () => {
    const text = textOf('replication/wait-and-still-lost');
    expect(text).toContain('client: setAdd, 10 ops/s, WAIT 1 50');
    expect(text).toMatch(/\d+ also confirmed by WAIT, 1\d\d of which were lost/);
    expect(text).toMatch(/acknowledged at \d+\.\d+ s, confirmed by WAIT on 1 replica/);
    expect(text).toMatch(/Replica syncs started\n {2}\d full, \d partial, \d requests? for a partial resync refused/);
    expect(text).not.toContain('Stale reads');
  });

  test('the run report shows which server a reader uses and how stale its reads were', () => {
    const text = textOf('replication/stale-replica-reads');
    expect(text).toContain('client: reader, 20 ops/s, reads from redis-replica-1:6379');
    expect(text).toMatch(/Stale reads\n {2}\d+ of 1,\d\d\d reads returned stale data: max [12]\.\d\d\d s, median 1\./);
    expect(text).toContain('fresh-reads');
    expect(text).not.toContain('WAIT');
  });

  test("the run report shows the plan's commands in full, and large values by their size", () => {
    const text = textOf('replication/slow-replica-resumes');
    expect(text).toContain('CONFIG SET repl-backlog-size 64mb');
    expect(text).toContain('49,152-byte values');
    expect(text).toContain('2 full, 1 partial, 0 requests for a partial resync refused');
  });
});
