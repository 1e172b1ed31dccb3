/**
 * Reads and writes `test/measurements/clients.jsonl`: one line per setting, fault and environment (simulated or real).
 */
import type { MeasuredCell } from './clientFigures.ts';

export const readRecord = (text: string): readonly MeasuredCell[] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as MeasuredCell);

export const recordText = (cells: readonly MeasuredCell[]): string =>
  cells
    .map(({ world, library, way, settings, failure, runs }) =>
      JSON.stringify({ world, library, way, settings, failure, runs }),
    )
    .join('\n');
