/**
 * Reads and writes `test/measurements/clients.jsonl`: one line per setting, fault and environment (simulated or real).
 */
import type { MeasuredClientCase } from './clientMetrics.ts';

export const readRecord = (text: string): readonly MeasuredClientCase[] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as MeasuredClientCase);

export const recordText = (cells: readonly MeasuredClientCase[]): string =>
  cells
    .map(({ world, library, way, settings, failure, runs }) =>
      JSON.stringify({ world, library, way, settings, failure, runs }),
    )
    .join('\n');
