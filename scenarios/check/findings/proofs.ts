/** Builds the runs that prove findings, and evaluates and describes their outcomes. */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import type { Fix } from '../../../sim/inputs/importers/fix/fix.ts';
import { renderMessage } from '../../../sim/base/text/phrase.ts';
import { type ProcessSpec, type Topology, hostOf } from '../../../sim/model/topology/topology.ts';
import { describeMeasurement, extentPhrase } from '../../../sim/model/results/outcomeText.ts';
import { at } from '../../authoring/plan.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { FAULT_MS, caseScenario, recoveryWindowMs } from '../caseScenario.ts';
import {
  type FailureFault,
  type FaultCase,
  isMaintenance,
  operatorFailures,
  pairedFailures,
  singleFailures,
} from '../failures.ts';
import type { Proof, Prover, Suspicion } from './finding.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';
import { directiveName } from '../../../sim/inputs/importers/versionNotes.ts';
import { primariesOf } from '../../../sim/inputs/importers/roles.ts';
import { HARM, downtimeHarm } from '../summary/harms.ts';

/** Builds the run of the first fault case that `isWanted` accepts. Pairs are many, so they are listed only if needed. */
const proofWhere = (
  topology: Topology,
  isWanted: (faultCase: FaultCase) => boolean,
  mayBePair: boolean,
): Proof | null => {
  const faultCase =
    [...singleFailures(topology), ...operatorFailures(topology)].find(isWanted) ??
    (mayBePair ? pairedFailures(topology).find(isWanted) : undefined);
  return faultCase === undefined
    ? null
    : { name: faultCase.name, scenario: caseScenario(topology, faultCase, recoveryWindowMs(topology)) };
};

/** Builds the run of the fault case with this name, or returns null if the topology has none. */
export const namedCaseProof = (topology: Topology, name: string): Proof | null =>
  proofWhere(topology, (faultCase) => faultCase.name === name, true);

/**
 * Returns a function that builds, for a topology, the run of a fault, or of a pair of faults in either order. That
 * function returns null if the topology has no such fault.
 */
export const caseProof =
  (...wanted: readonly { readonly component: string | undefined; readonly fault: FailureFault }[]) =>
  (topology: Topology): Proof | null =>
    proofWhere(
      topology,
      ({ failures }) =>
        failures.length === wanted.length &&
        failures.every(({ component, fault }) =>
          wanted.some((one) => one.component === component.name && one.fault === fault),
        ),
      wanted.length > 1,
    );

/**
 * Like `caseProof`, for a loss of power on the hosts that `hostsOf` picks from the topology. Fixed names would not work
 * after a fix that scales a service, since that renames its containers.
 */
export const powerOffProof =
  (hostsOf: (topology: Topology) => readonly string[]) =>
  (topology: Topology): Proof | null =>
    caseProof(...hostsOf(topology).map((component) => ({ component, fault: 'power' as const })))(topology);

/** Builds a run that cuts power to the first primary's machine, even if a fix has renamed that machine. */
export const primaryOff: Prover = powerOffProof((topology) =>
  primariesOf(topology)
    .slice(0, 1)
    .map((primary) => hostOf(topology, primary)),
);

/** Returns a function that builds, for a topology, a run that injects the given steps at `FAULT_MS`. */
export const planProof =
  (name: Sentence, entries: (topology: Topology) => readonly Omit<PlanEntry, 'when'>[]) =>
  (topology: Topology): Proof | null => {
    const faultCase = singleFailures(topology).find(({ failures }) => !failures.some(isMaintenance));
    if (faultCase === undefined) return null;
    const scenario = caseScenario(topology, faultCase, recoveryWindowMs(topology));
    return {
      name,
      scenario: {
        ...scenario,
        name: `${topology.name}: ${renderMessage(name)}`,
        plan: entries(topology).map((entry) => ({ when: at(FAULT_MS), ...entry })),
      },
    };
  };

export const isDown = ({ availability }: CaseOutcome): boolean =>
  availability === 'when repaired' || availability === 'not even repaired';

/** How rules demonstrate that a deployment has no failover: power off the primary, and check that writes stay down. */
export const WITHOUT_FAILOVER: Pick<Suspicion, 'proof' | 'isBad' | 'mayCause'> = {
  proof: primaryOff,
  isBad: (run) => isDown(run) || (run.switches === 0 && downtimeHarm(run) > HARM.small),
  mayCause: ({ kind, level }) => kind === 'downtime' && level < HARM.endless,
};

const AVAILABILITY_MESSAGES: Readonly<Record<Exclude<CaseOutcome['availability'], 'recovers'>, Said>> = {
  'serves on': said`writes continue`,
  'when repaired': said`writes fail until the fault is cleared`,
  'not even repaired': said`writes still fail after the fault is cleared`,
};

/** Describes a run's write downtime, and the number of lost writes if there are any. */
export const describeOutage = ({ availability, writeOutageMs, lost }: CaseOutcome): Said => {
  const outage =
    availability === 'recovers'
      ? said`writes recover automatically after ${msAsSeconds(writeOutageMs, 1)} s`
      : AVAILABILITY_MESSAGES[availability];
  return lost === 0 ? outage : said`${outage}, and ${lost} acknowledged {1|write is|writes are} lost`;
};

/** Describes a run's data loss. */
export const describeLoss = ({ lost, outcome: { data } }: CaseOutcome): Said =>
  lost === 0 && data.measured
    ? said`no data is lost`
    : said`${lost} acknowledged {0|write|writes} lost: ${describeMeasurement(data, extentPhrase)}`;

export const describeFailovers = ({ switches, lost, writeOutageMs }: CaseOutcome): Said =>
  said`${switches === 0 ? said`no failover` : switches === 1 ? said`1 failover` : said`${switches} failovers`}, ${msAsSeconds(writeOutageMs, 1)} s of write downtime, ${lost} {2|write|writes} lost`;

/** Returns a placement fix that gives each process in `moved` its own host, and moves no other process. */
export const separateHostsFix = (topology: Topology, moved: readonly ProcessSpec[]): Fix =>
  placementFix(topology, (process) => ({
    host: moved.includes(process) ? process.name : hostOf(topology, process),
    zone: zoneOf(topology, process),
  }));

/** Returns a placement fix that assigns every process to a host and zone. */
export const placementFix = (
  { processes }: Topology,
  locationOf: (process: ProcessSpec) => { readonly host: string; readonly zone: string },
): Fix => {
  const machines: Record<string, string[]> = {};
  const zones: Record<string, string[]> = {};
  for (const process of processes) {
    const { host, zone } = locationOf(process);
    (machines[host] ??= []).push(process.name);
    const hosts = (zones[zone] ??= []);
    if (!hosts.includes(host)) hosts.push(host);
  }
  return { kind: 'place', machines, zones };
};

export const zoneOf = ({ machines }: Topology, { machine }: ProcessSpec): string =>
  machines.find(({ name }) => name === machine)?.zone ?? '';

export const originsOf = (processes: readonly ProcessSpec[]): readonly string[] => [
  ...new Set(processes.map(({ origin }) => origin)),
];

/** Returns a fix that sets a directive. It uses the legacy name if an image may be too old for the current name. */
export const directiveFix = (topology: Topology, name: string, value: string): Fix => ({
  kind: 'directive',
  words: [directiveName(name, topology), value],
});
