/** The recorded duration of each test file. It decides what the gate runs, and which files start first. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Seconds, by the path of a test file. */
export type Durations = ReadonlyMap<string, number>;

export const DURATIONS_FILE: string = join(import.meta.dirname, '../measurements/durations.txt');

/** Reads lines such as `1.5 s test/layout.test.ts`. */
export const parseDurations = (lines: readonly string[]): Durations =>
  new Map(
    lines.map((line) => {
      const [, seconds, file] = /^(\d+\.\d) s (.+)$/.exec(line) ?? [];
      if (file === undefined) throw new Error(`expected a line such as '1.5 s test/layout.test.ts', got '${line}'`);
      return [file, Number(seconds)];
    }),
  );

export const RECORDED: Durations = parseDurations(readFileSync(DURATIONS_FILE, 'utf8').trimEnd().split('\n'));

const sumOf = (durations: Durations, files: readonly string[]): number =>
  files.reduce((sum, file) => sum + (durations.get(file) ?? 0), 0);

/**
 * Returns `recorded` with the `measured` durations in it. They are scaled so that the unchanged files keep their sum,
 * since a faster machine would otherwise enlarge the gate's budget. Returns null if no unchanged file was measured.
 */
export const withMeasured = (
  recorded: Durations,
  measured: Durations,
  changed: readonly string[],
): Durations | null => {
  const unchanged = [...measured.keys()].filter((file) => recorded.has(file) && !changed.includes(file));
  const scale = sumOf(recorded, unchanged) / sumOf(measured, unchanged);
  if (!Number.isFinite(scale) || scale === 0) return null;
  return new Map([...recorded, ...[...measured].map(([file, seconds]) => [file, seconds * scale] as const)]);
};
