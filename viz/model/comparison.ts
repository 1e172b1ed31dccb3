/** Two runs side by side in a few figures and verdicts: what one change did. */
import { FIGURES } from '../../sim/outcome/figures.ts';
import type { RunReport } from '../../sim/report.ts';

export interface FigurePair {
  /** In `figures.ts`; `what`: the same in English. */
  readonly name: string;
  readonly what: string;
  /** Null: there was nothing to measure. */
  readonly left: number | null;
  readonly right: number | null;
  readonly isMs: boolean;
  /** Which of the two did better; null: they are equal, or it cannot be said. */
  readonly better: 'left' | 'right' | null;
}

/** A check whose verdicts differ. */
export interface VerdictPair {
  readonly name: string;
  readonly left: string;
  readonly right: string;
}

export interface Comparison {
  readonly figures: readonly FigurePair[];
  readonly verdicts: readonly VerdictPair[];
}

/** What neither run has to show is left out. */
export const compareReports = (left: RunReport, right: RunReport): Comparison => {
  const figures = FIGURES.filter(({ name }) => name !== 'unavailableMs')
    .map(({ name, what, of, isMs, isBad }): FigurePair => {
      const [one, other] = [of(left), of(right)];
      return { name, what, left: one, right: other, isMs, better: betterOf(one, other, isBad) };
    })
    .filter((pair) => pair.left !== null || pair.right !== null);
  const names = [...new Set([...left.verdicts, ...right.verdicts].map(({ name }) => name))];
  const verdicts = names
    .map((name): VerdictPair => ({ name, left: verdictOf(left, name), right: verdictOf(right, name) }))
    .filter((pair) => pair.left !== pair.right);
  return { figures, verdicts };
};

const betterOf = (left: number | null, right: number | null, isBad: boolean | null): FigurePair['better'] => {
  if (left === null || right === null || isBad === null || left === right) return null;
  return left < right === isBad ? 'left' : 'right';
};

const verdictOf = ({ verdicts }: RunReport, name: string): string =>
  verdicts.find((one) => one.name === name)?.verdict ?? '–';
