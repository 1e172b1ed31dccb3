/** Collects a run's harms (data loss, downtime, violations, lost redundancy), and the faults that caused each. */
import { worstGroup } from '../outcome/availability.ts';
import { independentViolations } from '../outcome/violations.ts';
import type { VerdictReport } from '../report.ts';
import { type Phrase, phrase } from '../text/phrase.ts';
import type { Course } from './course.ts';
import { anomaliesOf } from './dataSteps.ts';
import { type Downtime, downtimeOf } from './downtimeAccount.ts';
import { isAfterFault } from './outageSteps.ts';
import { type Results, unsyncedStep } from './serviceSteps.ts';
import type { Draft } from './step.ts';
import { sentenceOf, sentences } from './stepWords.ts';
import { type Fault, behindEnd, faultsOf, withCauses } from './symptoms.ts';
import type { HarmName } from '../results/explanation.ts';

export interface Harms extends Results {
  readonly faults: Readonly<Record<HarmName, readonly Fault[]>>;
  /** The explanation steps that report a harm, and all steps that led to them. */
  readonly steps: ReadonlySet<Draft>;
  readonly downtime: Downtime | undefined;
  /** Why a running replica is not in sync at the end; null if that was not determined. */
  readonly unsynced: Phrase | null | undefined;
  readonly violated: VerdictReport | undefined;
}

export const harmsOf = (course: Course, results: Results): Harms => {
  const { losses, anomalies, outages } = results;
  const worst = worstGroup(course.report.outcome?.availability.groups ?? []);
  const own = outages.filter(({ group }) => group === worst);
  const violations = independentViolations(course.report);
  const stuck = unsyncedStep(course, ['loop', 'unsynced', 'newId', 'followsItself', 'orderRefused']);
  const down = course.missing.flatMap((node) =>
    course.isUp(node, course.endMs) ? [] : behindEnd(course, node, course.endMs),
  );
  // Isolated clients may be the only clients with an outage. An endless outage is reported without the others.
  const ends = (own[0]?.span.toMs === null ? own.slice(0, 1) : own.length > 0 ? own : outages)
    .filter((outage) => isAfterFault(course, outage))
    .map(({ step }) => step);
  return {
    ...results,
    faults: {
      loss: faultsOf(course, losses),
      downtime: faultsOf(course, ends, ['orders', 'failsOver']),
      violation: faultsOf(course, anomalies.slice(0, 1)),
      redundancy: faultsOf(course, [stuck, ...down]),
    },
    steps: withCauses([...losses, anomalies[0], ...outages.map(({ step }) => step), stuck, ...down]),
    downtime: own[0] && downtimeOf(course, own[0]),
    // Without a primary, no replica can be in sync.
    unsynced: own[0]?.span.toMs === null ? undefined : unsyncedCause(course, stuck),
    violated: [...anomaliesOf(violations), ...violations][0],
  };
};

/** Returns why a running replica is out of sync: null if unknown, and undefined if all missing replicas are down. */
const unsyncedCause = (course: Course, step: Draft | undefined): Phrase | null | undefined => {
  const excuse = course.report.verdicts.find(
    ({ name, excusePhrase }) =>
      excusePhrase !== undefined && (name === 'convergence' || name === 'one-writable-primary'),
  )?.excusePhrase;
  const overflows = step?.causes.filter(({ code }) => code === 'overflowed') ?? [];
  if (step !== undefined && (step.code !== 'unsynced' || excuse === undefined || overflows.length > 0))
    return sentences([...overflows, step].map(sentenceOf)) as Phrase;
  // Ignore nodes that have left a cluster, which appear as primaries.
  const isMeant = (node: string): boolean =>
    course.isUp(node, course.endMs) && !(course.isCluster && course.roleAt(node, course.endMs)?.isPrimary === true);
  if (!course.missing.some(isMeant)) return undefined;
  return excuse === undefined ? null : phrase('why.blocked', { why: excuse });
};
