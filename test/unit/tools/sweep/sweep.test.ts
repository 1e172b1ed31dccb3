import { appendFileSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sweepPage } from '../../../tools/sweep/sweepPage.ts';
import { rowResult } from '../../../tools/sweep/sweepRow.ts';
import type { SweepMetrics, SweepRun } from '../../../tools/sweep/sweepRun.ts';
import { SweepState } from '../../../tools/sweep/sweepState.ts';

const RUN: SweepMetrics = { lostPercent: 2, downtimeMs: 4000, promoted: ['n2'] };
const against = (...binaries: readonly (Partial<SweepMetrics> | SweepRun)[]) =>
  rowResult(binaries.map((binary) => ({ engine: RUN, binary: { ...RUN, ...binary } })));
const thrice = (binary: Partial<SweepMetrics>) => against(binary, binary, binary);

test.each([
  [{ downtimeMs: 4400, lostPercent: 2.9 }, []],
  [{ downtimeMs: 6000 }, ['downtime: engine 4.0 s, binary 6.0 s']],
  [{ downtimeMs: null }, ['downtime: engine 4.0 s, binary not measured']],
  [{ lostPercent: 5 }, ['loss: engine 2 %, binary 5 %']],
  [{ promoted: [] }, ['only the engine promotes a replica']],
  [{ promoted: ['n3'] }, ['only the engine promotes n2', 'only the binary promotes n3']],
])('a real binary with the metrics %j differs from the engine by %j', (binary, differences) => {
  expect(thrice(binary)).toEqual({ kind: 'compared', seeds: 3, differences });
});

test('comparing the simulator with a real binary needs three seeds, and tolerates one seed that differs', () => {
  expect(against({}, {}, { downtimeMs: 9000, promoted: ['n3'] })).toMatchObject({ differences: [] });
  expect(against({}, {})).toEqual({ kind: 'open' });
});

test('the simulator-versus-binary report excludes unsupported and pending scenarios from its match rate', () => {
  const results = [thrice({}), thrice({ lostPercent: 9 }), against({ refused: 'needs TLS' }), against()];
  const rows = results.map((result, index) => ({ scenario: `s${index}`, version: 'v', result }));
  const page = sweepPage(rows, ['Redis 7.0.15']);
  for (const part of [
    '**1 of 2** rows (50.0 %)',
    '| v | 1 | 1 | 1 | 1 |',
    '| needs TLS | `s2` |',
    '| not run yet | `s3` |',
  ])
    expect(page).toContain(part);
});

test('a sweep resumes from a state file whose last line is truncated', () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'sweep-'));
  const file = join(directory.path, 'runs.jsonl');
  new SweepState(file).add('row', 1, RUN);
  appendFileSync(file, '["row",2,{"lost');
  new SweepState(file).add('row', 3, RUN);
  const state = new SweepState(file);
  expect([1, 2, 3].map((seed) => state.get('row', seed))).toEqual([RUN, undefined, RUN]);
});
