/** Tests finding the first effect of a plan step by comparing the nodes' logs with and without the step. */
import { expect, test } from 'vitest';
import { type NodeLogLine, consequencesOf } from '../../../../../scenarios/node/runner/consequences.ts';
import { expandScenario } from '../../../../../sim/fault/expandPlan.ts';
import type { ExpandedScenario } from '../../../../../sim/model/scenario.ts';
import type { TraceRecord, TraceSink } from '../../../../../sim/base/time/traceEvent.ts';
import { scenarioWith } from '../../../../support/sim/exploredReports.ts';

const [kill, clog, pause] = ['kill', 'clog', 'pause'].map((kind) => ({
  when: { atMs: 1000 },
  do: kind,
  target: 'n1',
})) as [never, never, never];
const said = (atMs: number, node: string, message: string): NodeLogLine => ({ atMs, node, message });

/** A fake run in which a kill adds a log line on n2, a pause delays a log line on n3, and `clog` changes no log. */
const run = ({ plan }: ExpandedScenario, sink: TraceSink): void => {
  const kinds = plan.map((entry) => entry.do);
  const log = [
    said(10, 'n1', 'ready'),
    ...(kinds.includes('kill') ? [said(1001, 'n2', 'lost n1')] : []),
    said(kinds.includes('pause') ? 2500 : 2000, 'n3', 'synced'),
    said(3000, 'n1', `${kinds.length}`.length === 1 ? 'done' : ''),
  ];
  for (const { atMs, node, message } of log) {
    sink.record({ kind: 'segment', at: atMs * 1000 + kinds.length, node, detail: null } as unknown as TraceRecord);
    sink.record({ kind: 'log', at: atMs * 1000, node, detail: { message } } as unknown as TraceRecord);
  }
  if (kinds.includes('pause')) throw new Error('which is the failure');
};

test('consequencesOf gives, for each plan step, the first log line that differs without the step', async () => {
  expect(await consequencesOf(expandScenario(scenarioWith([kill, clog, pause]), 1), run)).toEqual([
    { entry: kill, first: said(1001, 'n2', 'lost n1'), instead: said(2500, 'n3', 'synced') },
    { entry: clog, first: null, instead: null },
    { entry: pause, first: said(2500, 'n3', 'synced'), instead: said(2000, 'n3', 'synced') },
  ]);
});

test('consequencesOf starts no run if the time is up, or the plan is empty or too long', async () => {
  const five = [kill, clog, pause, kill, clog];
  expect(await consequencesOf(expandScenario(scenarioWith(five), 1), () => expect.fail('a run'))).toEqual([]);
  expect(
    await consequencesOf(
      expandScenario(scenarioWith([kill]), 1),
      () => expect.fail('a run'),
      () => true,
    ),
  ).toEqual([]);
  expect(await consequencesOf(expandScenario(scenarioWith([]), 1), () => expect.fail('a run'))).toEqual([]);
});
