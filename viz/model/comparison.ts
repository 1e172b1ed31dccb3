/** Two runs side by side in a few figures and verdicts: what one change did. */
import { FIGURES } from '../../sim/outcome/figures.ts';
import type { ClientGroup, Downtime, Measurement } from '../../sim/outcome/outcome.ts';
import { compareSeverity, downtimeSeverity } from '../../sim/outcome/severity.ts';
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

/** The downtime of the deployment, or of one group of clients. Null: that run has no such group. */
export interface DowntimePair {
  readonly group: Pick<ClientGroup, 'kind' | 'name'> | null;
  readonly left: Measurement<Downtime> | null;
  readonly right: Measurement<Downtime> | null;
  readonly better: FigurePair['better'];
}

export interface Comparison {
  readonly downtimes: readonly DowntimePair[];
  readonly figures: readonly FigurePair[];
  readonly verdicts: readonly VerdictPair[];
}

/** What neither run has to show is left out. */
export const compareReports = (left: RunReport, right: RunReport): Comparison => {
  const figures = FIGURES.filter(({ name }) => name !== 'unavailableMs' && name !== 'downtimeMs')
    .map(({ name, what, of, isMs, isBad }): FigurePair => {
      // Writes that nobody could verify are not known to have survived.
      const known = (run: RunReport): number | null =>
        name === 'lost' && run.outcome?.data.measured === false ? null : of(run);
      const [one, other] = [known(left), known(right)];
      return { name, what, left: one, right: other, isMs, better: betterOf(one, other, isBad) };
    })
    .filter((pair) => pair.left !== null || pair.right !== null);
  const names = [...new Set([...left.verdicts, ...right.verdicts].map(({ name }) => name))];
  const verdicts = names
    .map((name): VerdictPair => ({ name, left: verdictOf(left, name), right: verdictOf(right, name) }))
    .filter((pair) => pair.left !== pair.right);
  return { downtimes: downtimesOf(left, right), figures, verdicts };
};

/** With several groups, the deployment's downtime alone could hide that others waited longer, so each has a row. */
const downtimesOf = (left: RunReport, right: RunReport): readonly DowntimePair[] => {
  const groupsOf = ({ outcome }: RunReport): readonly ClientGroup[] => outcome?.availability.groups ?? [];
  const groups = [...new Map([...groupsOf(left), ...groupsOf(right)].map((one) => [one.name, one])).values()];
  const pair = (group: ClientGroup | null): DowntimePair => {
    const downtimeOf = (run: RunReport): DowntimePair['left'] =>
      (group === null
        ? run.outcome?.availability
        : (groupsOf(run).find(({ name }) => name === group.name) ??
          groupsOf(run).find(({ members }) => members.includes(group.name)))
      )?.downtime ?? null;
    const [one, other] = [downtimeOf(left), downtimeOf(right)];
    const order =
      one?.measured === true && other?.measured === true
        ? compareSeverity(downtimeSeverity(one), downtimeSeverity(other))
        : 0;
    const better = order === 0 ? null : order < 0 ? 'left' : 'right';
    return { group: group === null ? null : { kind: group.kind, name: group.name }, left: one, right: other, better };
  };
  return groups.length > 1 ? groups.map(pair) : [pair(null)];
};

const betterOf = (left: number | null, right: number | null, isBad: boolean | null): FigurePair['better'] => {
  if (left === null || right === null || isBad === null || left === right) return null;
  return left < right === isBad ? 'left' : 'right';
};

const verdictOf = ({ verdicts }: RunReport, name: string): string =>
  verdicts.find((one) => one.name === name)?.verdict ?? '–';
