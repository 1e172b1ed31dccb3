/**
 * Merges groups of clients whose downtime differs by less than a second. Such a merged set is called a cohort. The web
 * UI shows each cohort once, with the metrics of its first group.
 */
import { DOWNTIME_PARTS, downtimeParts } from '../../sim/analysis/outcome/downtimeParts.ts';
import type { ClientGroup, Downtime } from '../../sim/model/results/outcome.ts';
import { compareSeverity, downtimeSeverity } from '../../sim/analysis/outcome/severity.ts';
import { LATE_MS } from '../../sim/analysis/outcome/spans.ts';
import type { RunReport } from '../../sim/model/report.ts';
import type { Wording } from '../../sim/base/text/phrase.ts';
import { listPhrase } from '../../sim/base/text/formatValues.ts';

export type Grouped = Pick<RunReport, 'outcome' | 'clients' | 'apps'>;

export type Cohort = readonly [ClientGroup, ...ClientGroup[]];

const NAMES_MAX = 3;

/** Returns how a client group recovered, or null if its downtime was not measured. */
export const recoveryOf = ({ downtime }: ClientGroup): Downtime['recovery'] | null =>
  downtime.measured ? downtime.value.recovery : null;

/**
 * Merges client groups with similar downtime into cohorts, and sorts them: most affected first, but partitioned clients
 * last. The first group of the first cohort thus has the downtime that is reported for the whole deployment.
 */
export const cohortsOf = ({ outcome }: Grouped): readonly Cohort[] => {
  const { groups = [], endMs = 0 } = outcome?.availability ?? {};
  const isLike = (one: ClientGroup, other: ClientGroup): boolean => {
    const [own, its] = [downtimeParts(one, 0, endMs), downtimeParts(other, 0, endMs)];
    return (
      recoveryOf(one) === recoveryOf(other) && DOWNTIME_PARTS.every((part) => Math.abs(own[part] - its[part]) < LATE_MS)
    );
  };
  const sorted = groups.toSorted(
    (left, right) =>
      Number(left.isCutOff) - Number(right.isCutOff) ||
      compareSeverity(downtimeSeverity(right.downtime), downtimeSeverity(left.downtime)),
  );
  const cohorts: [ClientGroup, ...ClientGroup[]][] = [];
  for (const group of sorted) {
    const known = cohorts.find(([first]) => isLike(first, group));
    if (known === undefined) cohorts.push([group]);
    else known.push(group);
  }
  return cohorts;
};

/**
 * Returns a phrase that lists the clients among `members`. If `members` has only availability probes (Faultline's own
 * test clients), the phrase lists their zones.
 */
export const membersPhrase = ({ outcome, clients = [], apps = [] }: Grouped, members: readonly string[]): Wording => {
  const names = [...clients, ...apps].map(({ name }) => name).filter((name) => members.includes(name));
  if (names.length > 0) return listPhrase(names, NAMES_MAX);
  const zones = (outcome?.availability.groups ?? []).filter(
    (group) => group.kind === 'zone' && group.members.some((member) => members.includes(member)),
  );
  return zones.length === 0
    ? listPhrase(members, NAMES_MAX)
    : {
        code: 'bands.probes',
        values: {
          name: listPhrase(
            zones.map(({ name }) => name),
            NAMES_MAX,
          ),
        },
      };
};
