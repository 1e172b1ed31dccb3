import { describe, expect, test } from 'vitest';
import { readerIn } from '../../../../scenarios/node/io/files.ts';
import { runScenario } from '../../../../sim/run/run.ts';
import type { ResolvedScenario } from '../../../../sim/model/scenario.ts';
import { readSource } from '../../../../viz/model/files/source.ts';
import { type RunView, RunStore } from '../../../../viz/model/runStore.ts';
import {
  type TraceFile,
  differenceFromFile,
  playedFromTrace,
  readTraceHeader,
} from '../../../../viz/model/files/traceFile.ts';
import { resolvedScenario } from '../../resolvedScenario.ts';
import { finished } from '../../../support/finished.ts';

const traceOf = (scenario: ResolvedScenario): string[] => {
  const lines: string[] = [];
  runScenario(scenario, 2, { writeTrace: (line) => lines.push(line) });
  return lines;
};

const headerOf = (lines: readonly string[]): TraceFile => readTraceHeader(lines.join('\n'), 'run.jsonl') as TraceFile;

const open = (lines: readonly string[]): RunView =>
  finished(new RunStore().openSource(readSource(`${lines.join('\n')}\n`, 'run.jsonl', 1, readerIn(null))));

describe('trace files', () => {
  const ours = resolvedScenario('replication/primary-killed');
  const lines = traceOf(ours);

  test('opening the trace of a built-in scenario reruns it, and every record matches', () => {
    const view = open(lines);
    expect(view.origin).toEqual({ kind: 'trace', differsAt: null });
    expect([view.records, view.report.seed]).toEqual([lines.length - 1, 2]);
  });

  test('differenceFromFile returns the first trace record that differs or is missing', () => {
    const { recording } = playedFromTrace(headerOf(lines));
    const changed = lines.with(500, (lines[500] as string).replace(/"b":\d+/, '"b":123456'));
    expect(differenceFromFile(recording, headerOf(lines))).toBeNull();
    expect(differenceFromFile(recording, headerOf(changed))).toBe(500);
    expect(differenceFromFile(recording, headerOf(lines.slice(0, 800)))).toBe(800);
    const oneMore = (lines.at(-1) as string).replace(/"id":(\d+)/, (_, id: string) => `"id":${Number(id) + 1}`);
    expect(differenceFromFile(recording, headerOf([...lines, oneMore]))).toBe(lines.length);
  });

  test('the trace of an unknown scenario is displayed, but not verified or rerun', () => {
    const strange = traceOf({
      ...resolvedScenario('sentinel/primary-killed'),
      name: 'mine',
      durationMs: 27_000,
      settlingMs: 0,
    });
    const runStore = new RunStore();
    const view = finished(runStore.openSource(readSource(strange.join('\n'), 'run.jsonl', 1, readerIn(null))));
    expect(view.origin).toEqual({ kind: 'traceAlone' });
    expect(view.records).toBe(strange.length - 1);
    const kindOf = (name: string): string | undefined => view.lanes.find((lane) => lane.name === name)?.kind;
    expect([kindOf('redis-main'), kindOf('redis-sentinel-1'), kindOf('C1')]).toEqual(['data', 'sentinel', 'client']);
    expect(view.moments.map(({ kind }) => kind)).toContain('promotion');
    expect(view.faults.map(({ kind, names }) => [kind, names])).toContainEqual(['kill', ['redis-main']]);
    expect(view.report).toMatchObject({ ok: false, verdicts: [], ledger: { lost: 0 } });
    expect(view.report.ledger.unknown).toBe(view.report.ledger.acknowledged);
    expect(() => runStore.ask(view.id, 1, 'redis-main', [['PING']])).toThrow('only the trace of this run is available');
    expect(() => finished(runStore.fork(view.id, { kind: 'plan', entries: [] }))).toThrow(
      'only the trace of this run is available',
    );
    expect(view.board.story.map(({ code }) => code).join(' ')).toMatch(/kill .*promoted .*ends\.unjudged$/);
    expect(runStore.record(view.id, 0).why).not.toHaveLength(0);
  });

  test('a truncated trace file is reported as truncated', () => {
    const whole = lines.join('\n');
    const cut = readTraceHeader(whole.slice(0, whole.length / 2), 'run.jsonl') as TraceFile;
    expect(() => playedFromTrace(cut)).toThrow(/^run\.jsonl: line \d+: incomplete line; the file is truncated$/);
  });

  test.each([
    [7, 'run.jsonl: line 1: run: must be an object'],
    [{ scenario: ours }, 'run.jsonl: line 1: run.report: is required'],
  ])('a header with an invalid run is rejected with its place (%#)', (run, message) => {
    const header = JSON.stringify({ trace: 'faultline', version: 1, seed: 1, scenario: 'mine', run });
    expect(() => open([header, ...lines.slice(1)])).toThrow(message);
  });

  test.each([
    ['{"id":2', 'line 3: not a JSON object'],
    ['{"id":7,"at":0,"parent":0,"kind":"log","node":"","a":0,"b":0}', 'expected record 2, found record 7'],
    ['{"id":2,"at":0,"parent":2,"kind":"log","node":"","a":0,"b":0}', 'a parent must come before its child'],
    ['{"id":2,"at":0,"parent":0,"kind":"toString","node":"","a":0,"b":0}', "unknown record kind 'toString'"],
    ['{"id":2,"at":0,"parent":0,"kind":"note","node":"","a":0,"b":0,"x":1}', 'note is missing its kind'],
  ])('an invalid trace line is rejected with a specific error: %s', (line, message) => {
    const header = '{"trace":"faultline","version":1,"seed":1,"scenario":"mine"}';
    expect(() => open([header, '{"id":1,"at":0,"parent":0,"kind":"log","node":"a","a":0,"b":0}', line])).toThrow(
      message,
    );
  });
});
