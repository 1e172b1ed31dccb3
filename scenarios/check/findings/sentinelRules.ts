/** Finding rules for sentinels: their number, placement and configuration. */
import { said } from '../../../engine/core/said.ts';
import { renamesUnknownToSentinels } from '../../../sim/model/topology/renamedCommands.ts';
import { type ProcessSpec, directiveOf, downAfterMsOf, hostOf } from '../../../sim/model/topology/topology.ts';
import type { FindingRule, Suspicion } from './finding.ts';
import {
  WITHOUT_FAILOVER,
  caseProof,
  powerOffProof,
  describeFailovers,
  originsOf,
  planProof,
  primaryOff,
  separateHostsFix,
} from './proofs.ts';
import { primaryOf, quorumOf, replicasOf, sentinelsOf } from '../../../sim/inputs/importers/roles.ts';
import { HARM, downtimeHarm } from '../summary/harms.ts';

const SENTINELS_WANTED = 3;
const THREE_SENTINELS = { kind: 'sentinels', count: SENTINELS_WANTED, quorum: 2 } as const;
const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/**
 * Returns two runs: one that takes down the primary and a sentinel (`proof`), and one that takes down only the primary
 * (`control`). `isShared` means that both are on one machine.
 */
const withSentinelDown = (primary: ProcessSpec, isShared: boolean): Pick<Suspicion, 'proof' | 'control'> => {
  const both = powerOffProof((topology) => {
    const hosts = new Set([primary, ...sentinelsOf(topology)].map((process) => hostOf(topology, process)));
    return [...hosts].slice(0, 2);
  });
  return isShared
    ? { proof: primaryOff, control: caseProof({ component: primary.name, fault: 'pause' }) }
    : { proof: both, control: primaryOff };
};

/** With only one or two sentinels, no leader can be elected once a sentinel is down. */
const tooFewSentinels: FindingRule = {
  id: 'too-few-sentinels',
  severity: 'high',
  meaning: 'There are only one or two sentinels. If one is down, a failed primary is not replaced.',
  fix: 'Run three sentinels with quorum 2.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const sentinels = sentinelsOf(topology);
    const primary = primaryOf(topology);
    if (primary === null || sentinels.length === 0 || sentinels.length >= SENTINELS_WANTED) return null;
    const isShared = sentinels.some((sentinel) => hostOf(topology, sentinel) === hostOf(topology, primary));
    return {
      says:
        sentinels.length === 1
          ? said`there is only one sentinel: if it is down, a failed primary is not replaced`
          : said`there are only two sentinels: if one is down, there is no majority and a failed primary is not replaced`,
      where: originsOf(sentinels),
      ...withSentinelDown(primary, isShared),
      mend: THREE_SENTINELS,
    };
  },
};

/** A quorum above the majority: sentinels that could elect a leader cannot agree that the primary is down. */
const quorumTooHigh: FindingRule = {
  id: 'quorum-too-high',
  severity: 'high',
  meaning: 'The quorum exceeds the majority of sentinels, so a majority cannot mark the primary ODOWN.',
  fix: 'Set the quorum to the majority.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const sentinels = sentinelsOf(topology);
    const primary = primaryOf(topology);
    const quorum = quorumOf(topology);
    const majority = majorityOf(sentinels.length);
    if (primary === null || quorum === null || quorum <= majority) return null;
    const apart = sentinels.filter((sentinel) => hostOf(topology, sentinel) !== hostOf(topology, primary)).length;
    const [count, neverFailsOver] = [sentinels.length, quorum > sentinels.length];
    return {
      says: neverFailsOver
        ? said`the quorum is ${quorum}, but only ${count} {1|sentinel monitors|sentinels monitor} the primary, so no failover can start`
        : said`quorum is ${quorum} with ${count} sentinels: ${majority} are enough to elect a leader, but not to mark the primary ODOWN`,
      where: originsOf(sentinels),
      ...(neverFailsOver ? { proof: primaryOff, neverFailsOver } : withSentinelDown(primary, apart < quorum)),
      mend: count < SENTINELS_WANTED ? THREE_SENTINELS : { kind: 'quorum', quorum: majority },
    };
  },
};

/** With quorum 1, a single sentinel that cannot reach the primary triggers a failover. */
const quorumTooLow: FindingRule = {
  id: 'quorum-too-low',
  severity: 'medium',
  meaning: 'The quorum is 1: one sentinel that loses contact with a healthy primary starts a failover.',
  fix: 'Set the quorum to the majority.',
  suspect: (topology) => {
    const sentinels = sentinelsOf(topology);
    const primary = primaryOf(topology);
    const outside = sentinels.find(({ machine }) => machine !== primary?.machine);
    if (primary === null || outside === undefined || quorumOf(topology) !== 1 || sentinels.length < SENTINELS_WANTED)
      return null;
    return {
      says: said`quorum is 1 with ${sentinels.length} sentinels: a single sentinel that loses contact with a healthy primary starts a failover`,
      where: originsOf(sentinels),
      proof: planProof(said`${outside.name} cannot reach ${primary.name}`, () => [
        { do: 'partition', with: { groups: [[outside.machine], [primary.machine]] } },
      ]),
      isBad: ({ switches }) => switches > 0,
      shows: describeFailovers,
      mend: { kind: 'quorum', quorum: majorityOf(sentinels.length) },
    };
  },
};

/** If too many sentinels share the primary's machine, its failure leaves no majority. */
const sentinelsShareMachine: FindingRule = {
  id: 'sentinels-share-a-machine',
  severity: 'high',
  meaning: "So many sentinels are on the primary's machine that no majority remains if it fails.",
  fix: 'Put the sentinels on separate machines.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const sentinels = sentinelsOf(topology);
    const primary = primaryOf(topology);
    if (primary === null || sentinels.length < SENTINELS_WANTED) return null;
    const beside = sentinels.filter((sentinel) => hostOf(topology, sentinel) === hostOf(topology, primary));
    if (sentinels.length - beside.length >= majorityOf(sentinels.length)) return null;
    return {
      says: said`${beside.length} of ${sentinels.length} sentinels are on the primary's machine: if it fails, the remaining sentinels are not a majority`,
      where: originsOf(beside),
      ...withSentinelDown(primary, true),
      mend: separateHostsFix(topology, beside),
    };
  },
};

/** How long a slow command, a fork or a save may block a healthy server. */
const HICCUP_MS = 2500;
const DOWN_AFTER_MS_WANTED = 5000;

const downAfterTooShort: FindingRule = {
  id: 'down-after-too-short',
  severity: 'medium',
  meaning: 'A short pause, such as a slow command or a fork, triggers a failover of a healthy primary.',
  fix: `Set \`down-after-milliseconds\` to ${DOWN_AFTER_MS_WANTED}.`,
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const downAfter = downAfterMsOf(topology);
    if (primary === null || downAfter === 0 || downAfter >= HICCUP_MS) return null;
    return {
      says: said`down-after-milliseconds is ${downAfter}: a ${HICCUP_MS / 1000} s pause, such as a slow command or a fork, triggers a failover of a healthy primary`,
      where: originsOf(sentinelsOf(topology)),
      proof: planProof(said`${primary.name} is paused for ${HICCUP_MS / 1000} s`, () => [
        { do: 'pause', target: primary.name, forMs: HICCUP_MS },
      ]),
      isBad: ({ switches }) => switches > 0,
      shows: describeFailovers,
      mend: { kind: 'downAfter', ms: DOWN_AFTER_MS_WANTED },
    };
  },
};

const DOWN_AFTER_MS_LONG = 20_000;

const downAfterTooLong: FindingRule = {
  id: 'down-after-too-long',
  severity: 'medium',
  meaning: 'Sentinels wait so long before they react to a failed primary that the outage is needlessly long.',
  fix: `Set \`down-after-milliseconds\` to ${DOWN_AFTER_MS_WANTED}.`,
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const downAfter = downAfterMsOf(topology);
    if (primary === null || downAfter <= DOWN_AFTER_MS_WANTED) return null;
    return {
      says: said`down-after-milliseconds is ${downAfter}: sentinels wait that long before they react to a failed primary`,
      where: originsOf(sentinelsOf(topology)),
      ...(downAfter >= DOWN_AFTER_MS_LONG && { proof: primaryOff }),
      isBad: (outcome) => downtimeHarm(outcome) === HARM.long,
      // This setting can also explain an outage that lasts for the whole fault, if the fault ended before
      // `down-after-milliseconds` had elapsed.
      mayCause: ({ kind, level, row }) => kind === 'downtime' && (level < HARM.outage || row.outageMs.max <= downAfter),
      mend: { kind: 'downAfter', ms: DOWN_AFTER_MS_WANTED },
    };
  },
};

/** If every replica has priority 0, no replica can be promoted. */
const priorityZeroOnly: FindingRule = {
  id: 'only-replicas-of-priority-0',
  severity: 'high',
  meaning: 'Every replica has `replica-priority 0`, so none can be promoted.',
  fix: 'Set `replica-priority 100`.',
  lacks: 'redis',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const replicas = replicasOf(topology);
    if (primary === null || replicas.length === 0 || sentinelsOf(topology).length === 0) return null;
    if (replicas.some((replica) => directiveOf(replica, 'replica-priority')?.[0] !== '0')) return null;
    return {
      says: said`every replica has replica-priority 0: none can be promoted, so a failed primary is not replaced`,
      where: originsOf(replicas),
      proof: primaryOff,
      neverFailsOver: true,
      mend: { kind: 'directive', words: ['replica-priority', '100'] },
    };
  },
};

const renamedCommand: FindingRule = {
  id: 'renamed-command',
  severity: 'high',
  meaning: '`rename-command` has removed a command that sentinels send in a failover, so no replica is promoted.',
  fix: 'Add `sentinel rename-command` to every sentinel. A command that is renamed to `""` must be restored.',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const renamed = renamesUnknownToSentinels(topology);
    if (primary === null || renamed.length === 0) return null;
    const name = sentinelsOf(topology)[0]?.directives.find(([, option]) => option === 'monitor')?.[2] ?? '';
    const lines = (start: string): string => renamed.map(({ command }) => `${start} ${command}`).join(', ');
    return {
      says: said`${lines('rename-command')} on the data nodes removes what sentinels send in a failover: no replica is promoted`,
      where: originsOf([...new Set(renamed.flatMap(({ nodes }) => nodes))]),
      proof: primaryOff,
      // There is no automatic fix, because its diff would reveal the command's secret new name.
      mend: null,
      advice: renamed.some(({ to }) => to === '')
        ? said`remove ${lines('rename-command')}, and restrict clients with ACL rules instead`
        : said`add ${lines(`sentinel rename-command ${name}`)} to every sentinel, followed by the new name, which all data nodes must share`,
    };
  },
};

/** Without sentinels, nothing promotes a replica when the primary fails. */
const noSentinels: FindingRule = {
  id: 'no-sentinels',
  severity: 'medium',
  meaning: 'There are replicas but no sentinels, so a failover is manual.',
  fix: 'Add three sentinels with quorum 2.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    if (primary === null || replicasOf(topology).length === 0 || sentinelsOf(topology).length > 0) return null;
    return {
      says: said`there are no sentinels, so nothing promotes a replica if the primary fails`,
      where: originsOf([primary]),
      mend: THREE_SENTINELS,
      ...WITHOUT_FAILOVER,
    };
  },
};

export const SENTINEL_RULES: readonly FindingRule[] = [
  noSentinels,
  tooFewSentinels,
  sentinelsShareMachine,
  quorumTooHigh,
  quorumTooLow,
  priorityZeroOnly,
  renamedCommand,
  downAfterTooShort,
  downAfterTooLong,
];
