/** Collects a run's harms (data loss, downtime, violations, lost redundancy), and the faults that caused each. */
import { worstGroup } from '../outcome/availability.ts';
import { independentViolations } from '../outcome/violations.ts';
import type { VerdictReport } from '../../model/report.ts';
import { type Phrase, phrase } from '../../base/text/phrase.ts';
import type { RunHistory } from './runHistory.ts';
import { anomaliesOf } from './dataSteps.ts';
import { type DowntimeExplanation, explainDowntime } from './downtimeAccount.ts';
import { isAfterFault } from './outageSteps.ts';
import { type Results, unsyncedStep } from './serviceSteps.ts';
import type { DraftStep } from './step.ts';
import { sentenceOf, sentences } from './stepWords.ts';
import { type Fault, causesOfExit, faultsOf, withCauses } from './symptoms.ts';
import type { HarmName } from '../../model/results/explanation.ts';

export interface RunHarms extends Results {
  readonly faults: Readonly<Record<HarmName, readonly Fault[]>>;
  /** The explanation steps that report damage, such as data loss or downtime, and all steps that led to them. */
  readonly steps: ReadonlySet<DraftStep>;
  readonly downtime: DowntimeExplanation | undefined;
  /**
   * Why a running replica is out of sync at the end. Null if the reason is unknown, and undefined if there is no such
   * replica to explain.
   */
  readonly unsynced: Phrase | null | undefined;
  readonly violated: VerdictReport | undefined;
}

export const harmsOf = (runHistory: RunHistory, results: Results): RunHarms => {
  const { losses, anomalies, outages } = results;
  const worst = worstGroup(runHistory.report.outcome?.availability.groups ?? []);
  const own = outages.filter(({ group }) => group === worst);
  const violations = independentViolations(runHistory.report);
  const stuck = unsyncedStep(runHistory, ['loop', 'unsynced', 'newId', 'followsItself', 'orderRefused']);
  const down = runHistory.missing.flatMap((node) =>
    runHistory.isUp(node, runHistory.endMs) ? [] : causesOfExit(runHistory, node, runHistory.endMs),
  );
  // Explain the outages of the most affected client group. If that group had none, explain those of the other groups.
  // If that group's worst outage never ends, explain only that outage.
  const ends = (own[0]?.span.toMs === null ? own.slice(0, 1) : own.length > 0 ? own : outages)
    .filter((outage) => isAfterFault(runHistory, outage))
    .map(({ step }) => step);
  return {
    ...results,
    faults: {
      loss: faultsOf(runHistory, losses),
      downtime: faultsOf(runHistory, ends, ['orders', 'failsOver']),
      violation: faultsOf(runHistory, anomalies.slice(0, 1)),
      redundancy: faultsOf(runHistory, [stuck, ...down]),
    },
    steps: withCauses([...losses, anomalies[0], ...outages.map(({ step }) => step), stuck, ...down]),
    downtime: own[0] && explainDowntime(runHistory, own[0]),
    // Without a primary, no replica can be in sync.
    unsynced: own[0]?.span.toMs === null ? undefined : unsyncedCause(runHistory, stuck),
    violated: [...anomaliesOf(violations), ...violations][0],
  };
};

/** Returns why a running replica is out of sync: null if unknown, and undefined if all missing replicas are down. */
const unsyncedCause = (runHistory: RunHistory, step: DraftStep | undefined): Phrase | null | undefined => {
  const excuse = runHistory.report.verdicts.find(
    ({ name, excusePhrase }) =>
      excusePhrase !== undefined && (name === 'convergence' || name === 'one-writable-primary'),
  )?.excusePhrase;
  const overflows = step?.causes.filter(({ code }) => code === 'overflowed') ?? [];
  if (step !== undefined && (step.code !== 'unsynced' || excuse === undefined || overflows.length > 0))
    return sentences([...overflows, step].map(sentenceOf)) as Phrase;
  // Ignore nodes that have left a cluster, which appear as primaries.
  const isMeant = (node: string): boolean =>
    runHistory.isUp(node, runHistory.endMs) &&
    !(runHistory.isCluster && runHistory.roleAt(node, runHistory.endMs)?.isPrimary === true);
  if (!runHistory.missing.some(isMeant)) return undefined;
  return excuse === undefined ? null : phrase('why.blocked', { why: excuse });
};
