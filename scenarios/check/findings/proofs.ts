/** The runs that findings are proved by, and what in their outcomes counts. */
import { type Said, type Sentence, said } from '../../../engine/core/said.ts';
import type { PlanEntry } from '../../../sim/scenario.ts';
import type { Fix } from '../../../sim/importers/fix/fix.ts';
import { inWords } from '../../../sim/text/phrase.ts';
import { type ProcessSpec, type Topology, hostOf } from '../../../sim/topology/topology.ts';
import { described, extentPhrase } from '../../../sim/text/wording.ts';
import { at } from '../../authoring/plan.ts';
import type { CaseOutcome } from '../caseRun.ts';
import { FAULT_MS, caseScenario, withinOf } from '../caseScenario.ts';
import { isUpkeep, operatorFailures, pairedFailures, singleFailures } from '../failures.ts';
import type { Proof, Prover, Suspicion } from './finding.ts';
import { msAsSeconds } from '../../../engine/core/units.ts';
import { directiveName } from '../../../sim/importers/versionNotes.ts';
import { primariesOf } from '../../../sim/importers/roles.ts';
import { HARM, downtimeHarm } from '../summary/harms.ts';

/** The run of that fault case; null where the deployment has no such thing. */
export const caseProof =
  (...names: readonly string[]) =>
  (topology: Topology): Proof | null => {
    const faultCases = [
      ...(names.length === 1 ? singleFailures : pairedFailures)(topology),
      ...operatorFailures(topology),
    ];
    const faultCase = faultCases.find(
      ({ failures }) =>
        failures.length === names.length &&
        failures.every(({ component, fault }) => names.includes(`${component.name}/${fault.replaceAll(' ', '-')}`)),
    );
    return faultCase === undefined
      ? null
      : { name: faultCase.name, scenario: caseScenario(topology, faultCase, withinOf(topology)) };
  };

/** The same where the names depend on the deployment: a service that is given more replicas names them anew. */
export const caseProofOf =
  (namesOf: (topology: Topology) => readonly (string | undefined)[]) =>
  (topology: Topology): Proof | null => {
    const names = namesOf(topology).filter((name) => name !== undefined);
    return names.length === 0 ? null : caseProof(...names)(topology);
  };

/** The machine of the first primary loses power, whatever a fix has named it. */
export const primaryOff: Prover = caseProofOf((topology) =>
  primariesOf(topology)
    .slice(0, 1)
    .map((primary) => `${hostOf(topology, primary)}/power`),
);

/** A run with a plan of the rule's own, which strikes when a fault case's would. */
export const planProof =
  (name: Sentence, entries: (topology: Topology) => readonly Omit<PlanEntry, 'when'>[]) =>
  (topology: Topology): Proof | null => {
    const faultCase = singleFailures(topology).find(({ failures }) => !failures.some(isUpkeep));
    if (faultCase === undefined) return null;
    const scenario = caseScenario(topology, faultCase, withinOf(topology));
    return {
      name,
      scenario: {
        ...scenario,
        name: `${topology.name}: ${inWords(name)}`,
        plan: entries(topology).map((entry) => ({ when: at(FAULT_MS), ...entry })),
      },
    };
  };

export const isDown = ({ availability }: CaseOutcome): boolean =>
  availability === 'when repaired' || availability === 'not even repaired';

/** For a rule about a deployment in which nothing takes over from a primary. */
export const WITHOUT_FAILOVER: Pick<Suspicion, 'proof' | 'isBad' | 'mayCause'> = {
  proof: primaryOff,
  isBad: (run) => isDown(run) || (run.switches === 0 && downtimeHarm(run) > HARM.small),
  mayCause: ({ kind, level }) => kind === 'downtime' && level < HARM.endless,
};

const AVAILABILITY_WORDS: Readonly<Record<Exclude<CaseOutcome['availability'], 'recovers'>, Said>> = {
  'serves on': said`writes continue`,
  'when repaired': said`writes fail until the fault is cleared`,
  'not even repaired': said`writes still fail after the fault is cleared`,
};

/** How writes fared, in words. */
export const showsOutage = ({ availability, writeOutageMs, lost }: CaseOutcome): Said => {
  const outage =
    availability === 'recovers'
      ? said`writes recover automatically after ${msAsSeconds(writeOutageMs, 1)} s`
      : AVAILABILITY_WORDS[availability];
  return lost === 0 ? outage : said`${outage}, and ${lost} acknowledged {1|write is|writes are} lost`;
};

/** What was lost, in words. */
export const showsLoss = ({ lost, outcome: { data } }: CaseOutcome): Said =>
  lost === 0 && data.measured
    ? said`no data is lost`
    : said`${lost} acknowledged {0|write|writes} lost: ${described(data, extentPhrase)}`;

export const showsSwitches = ({ switches, lost, writeOutageMs }: CaseOutcome): Said =>
  said`${switches === 0 ? said`no failover` : switches === 1 ? said`1 failover` : said`${switches} failovers`}, ${msAsSeconds(writeOutageMs, 1)} s of write downtime, ${lost} {2|write|writes} lost`;

/** A placement in which each of `moved` has a computer of its own, and everybody else stays where they are. */
export const placedApart = (topology: Topology, moved: readonly ProcessSpec[]): Fix =>
  placed(topology, (process) => ({
    host: moved.includes(process) ? process.name : hostOf(topology, process),
    zone: zoneOf(topology, process),
  }));

/** A placement that says of every process where it is. */
export const placed = (
  { processes }: Topology,
  placeOf: (process: ProcessSpec) => { readonly host: string; readonly zone: string },
): Fix => {
  const machines: Record<string, string[]> = {};
  const zones: Record<string, string[]> = {};
  for (const process of processes) {
    const { host, zone } = placeOf(process);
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

/** A fix that sets a directive, under its earlier name if an image may be too old to know this one. */
export const directiveFix = (topology: Topology, name: string, value: string): Fix => ({
  kind: 'directive',
  words: [directiveName(name, topology), value],
});
