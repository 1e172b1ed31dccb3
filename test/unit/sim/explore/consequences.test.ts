/** What an entry of a plan led to first: by what nodes say with it and without it. */
import { expect, test } from 'vitest';
import { type Said, consequencesOf } from '../../../../sim/explore/consequences.ts';
import { expandScenario } from '../../../../sim/fault/expandPlan.ts';
import type { ExpandedScenario } from '../../../../sim/scenario.ts';
import type { TraceRecord, TraceSink } from '../../../../sim/trace/traceEvent.ts';
import { scenarioWith } from './reports.ts';

const [kill, clog, pause] = ['kill', 'clog', 'pause'].map((kind) => ({
  when: { atMs: 1000 },
  do: kind,
  target: 'n1',
})) as [never, never, never];
const said = (atMs: number, node: string, message: string): Said => ({ atMs, node, message });

/** A kill is noticed by n2, a pause makes n3 say something later; a clog is heard of nowhere. */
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

test('each entry has the first thing that is said otherwise without it', () => {
  expect(consequencesOf(expandScenario(scenarioWith([kill, clog, pause]), 1), run)).toEqual([
    { entry: kill, first: said(1001, 'n2', 'lost n1'), instead: said(2500, 'n3', 'synced') },
    { entry: clog, first: null, instead: null },
    { entry: pause, first: said(2500, 'n3', 'synced'), instead: said(2000, 'n3', 'synced') },
  ]);
});

test('no run begins when the time is over, and none without a plan, or for a long one', () => {
  const five = [kill, clog, pause, kill, clog];
  expect(consequencesOf(expandScenario(scenarioWith(five), 1), () => expect.fail('a run'))).toEqual([]);
  expect(
    consequencesOf(
      expandScenario(scenarioWith([kill]), 1),
      () => expect.fail('a run'),
      () => true,
    ),
  ).toEqual([]);
  expect(consequencesOf(expandScenario(scenarioWith([]), 1), () => expect.fail('a run'))).toEqual([]);
});
