/** The sides of the first partition of a run: who was on each when it struck. */
import type { BoardSource } from './story/boardState.ts';

export interface PartitionSide {
  /** The primary of that time stood here. */
  readonly hadPrimary: boolean;
  readonly replicas: number;
}

export const partitionSides = ({ faults, lanes }: Pick<BoardSource, 'faults' | 'lanes'>): readonly PartitionSide[] => {
  const cut = faults.find(({ groups }) => groups.length > 1);
  return (
    cut?.groups.map((names) => {
      const states = lanes
        .filter(({ kind, name, machine }) => kind === 'data' && (names.includes(name) || names.includes(machine)))
        .map(({ spans }) => spans.find(({ from, to }) => from < cut.from && cut.from <= to)?.state);
      return { hadPrimary: states.includes('primary'), replicas: states.filter((state) => state === 'replica').length };
    }) ?? []
  );
};
