/** Reads a server's `save` directives, which set when it takes snapshots automatically. */
import type { ProcessSpec } from './topology.ts';

/** Redis's default save points, as pairs of seconds and changes. */
const SAVE_DEFAULT: readonly number[] = [3600, 1, 300, 100, 60, 10_000];

export const savePointsOf = ({
  directives,
}: Pick<ProcessSpec, 'directives'>): readonly { readonly seconds: number; readonly changes: number }[] => {
  const lines = directives.filter(([name]) => name === 'save').map((words) => words.slice(1).join(' ').trim());
  const numbers =
    lines.length === 0
      ? SAVE_DEFAULT
      : lines.slice(lines.lastIndexOf('') + 1).flatMap((line) => line.split(/\s+/).map(Number));
  return numbers.flatMap((seconds, index) => (index % 2 === 1 ? [] : { seconds, changes: numbers[index + 1] ?? 0 }));
};
