/** The sides of the first partition of a run. */
import type { RunReport } from '../../sim/report.ts';

/** How many replicas were on the side of a primary when the partition began; 0 if there was no partition. */
export const replicasBesidePrimary = ({ explanation, nodeHistories = [] }: RunReport): number => {
  const partition = explanation?.steps.find(({ code }) => code.startsWith('partition'));
  const cut = partition?.facts.find((fact) => fact.is === 'cut');
  if (partition === undefined || cut?.is !== 'cut') return 0;
  const statesOf = (side: readonly string[]): readonly (string | undefined)[] =>
    nodeHistories
      .filter(({ name }) => side.includes(name))
      .map(({ states }) => states.findLast(({ fromMs }) => fromMs < partition.atMs)?.state);
  const side = [cut.left, cut.right].map(statesOf).find((states) => states.includes('primary')) ?? [];
  return side.filter((state) => state === 'replica').length;
};
