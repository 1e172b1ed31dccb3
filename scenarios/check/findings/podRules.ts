/** Finding rules for Kubernetes pods: scaling, drains, updates, scheduling and probes. */
import { said } from '../../../engine/core/said.ts';
import { SERVICE_CHECK } from '../../../sim/run/judge.ts';
import { probeFailureDelayMs } from '../../../sim/model/topology/platform.ts';
import { withSparePods } from '../../../sim/model/topology/sparePods.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';
import { at } from '../../authoring/plan.ts';
import { FAULT_MS, baselineScenario, recoveryWindowMs, replacedWithinMs } from '../caseScenario.ts';
import type { FindingRule, Proof } from './finding.ts';
import { caseProof, describeFailovers, originsOf, planProof, primaryOff } from './proofs.ts';
import { downAfterMsOf, hostOf } from '../../../sim/model/topology/topology.ts';
import { primaryOf, runningNodesOf, sentinelsOf, surges } from '../../../sim/inputs/importers/roles.ts';

/** The number of pods that the scaling run adds and then removes. */
const ADDED_PODS = 2;
/**
 * The time allowed for the existing sentinels to discover those in the new pods. The same time is allowed for the new
 * pods to terminate after scaling down.
 */
const DISCOVERY_MS = 10_000;

/** Returns the StatefulSet or Deployment of the named pod. */
const setOf = (topology: Topology, name: string | undefined): string | undefined =>
  topology.machines.find((machine) => machine.name === name)?.pod?.set;

/** Returns the set of pods that contains the primary and all sentinels, or null if they are not in one set. */
const sentinelSetOf = (topology: Topology): string | null => {
  const set = setOf(topology, primaryOf(topology)?.machine);
  return set !== undefined && sentinelsOf(topology).every(({ machine }) => setOf(topology, machine) === set)
    ? set
    : null;
};

/** Sentinels never forget each other, so those removed by scaling down still count towards the majority. */
const forgottenSentinels: FindingRule = {
  id: 'forgotten-sentinels',
  severity: 'low',
  meaning:
    'After scaling up and down again, sentinels still count the removed pods, and can lack the votes for a failover.',
  fix: 'Manually: after scaling down, send `SENTINEL RESET` to each sentinel in turn, 30 s apart.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const count = sentinelsOf(topology).length;
    const majority = Math.floor((count + ADDED_PODS) / 2) + 1;
    // Losing the primary's pod also loses one sentinel.
    if (count < 2 || sentinelSetOf(topology) === null || count - 1 >= majority) return null;
    return {
      says: said`after scaling from ${count} to ${count + ADDED_PODS} pods and back, the sentinels still count the removed pods: a failover needs ${majority} of ${count + ADDED_PODS} votes, but without the primary's pod only ${count - 1} {4|remains|remain}`,
      where: originsOf(sentinelsOf(topology)),
      proof: scaledAndBack,
      control: primaryOff,
      mend: null,
      advice: said`after scaling down, send SENTINEL RESET to each sentinel in turn, 30 s apart`,
    };
  },
};

const scaledAndBack = (topology: Topology): Proof | null => {
  const set = sentinelSetOf(topology);
  const primary = primaryOf(topology);
  if (set === null || primary === null) return null;
  const count = sentinelsOf(topology).length;
  const scaled = withSparePods(topology, set, ADDED_PODS);
  const downMs = FAULT_MS + ADDED_PODS * replacedWithinMs(topology, primary.machine) + DISCOVERY_MS;
  const lostMs = downMs + DISCOVERY_MS;
  const target = primary.machine;
  return {
    name: said`${set} is scaled to ${count + ADDED_PODS} pods and back with kubectl scale, then ${target} loses power`,
    scenario: {
      ...baselineScenario(scaled),
      name: `${topology.name}: scaled and back`,
      durationMs: lostMs + recoveryWindowMs(topology),
      plan: [
        { when: at(FAULT_MS), do: 'scale', target, with: { pods: count + ADDED_PODS } },
        { when: at(downMs), do: 'scale', target, with: { pods: count } },
        { when: at(lostMs), do: 'power', target },
      ],
      expects: { verdicts: { [SERVICE_CHECK]: 'any' }, failovers: { min: 0 } },
    },
  };
};

/** If the primary's node fails and takes two sentinel pods with it, the remaining sentinels cannot elect a leader. */
const podsMayShareNode: FindingRule = {
  id: 'pods-may-share-a-node',
  severity: 'high',
  meaning: 'Pods can be scheduled on the same node. If it fails, the remaining sentinels are not a majority.',
  fix: 'Require a separate node for each pod (anti-affinity).',
  lacks: 'sentinel',
  suspect: (topology) => {
    const sentinels = sentinelsOf(topology);
    const sharing = sharingWithPrimary(topology);
    const set = setOf(topology, sentinels[0]?.machine);
    const left = sentinels.filter(({ machine }) => !sharing.includes(machine)).length;
    if (set === undefined || sharing.length < 2 || left > sentinels.length / 2) return null;
    return {
      says:
        sentinelSetOf(topology) === null
          ? said`the pods of ${set} are not required to run on separate nodes: two can run on the primary's node, and if it fails, the remaining sentinels are not a majority`
          : said`the pods of ${set} are not required to run on separate nodes: two can share a node, and if it fails, the remaining sentinels are not a majority`,
      where: originsOf(sentinels),
      control: primaryOff,
      mend: { kind: 'apart' },
      proof: (one) => {
        const targets = sharingWithPrimary(one);
        return targets.length === 0
          ? null
          : planProof(said`the node running ${targets.join(', ')} loses power`, () =>
              targets.map((target) => ({ do: 'power', target })),
            )(one);
      },
    };
  },
};

/**
 * Returns the pods that are assumed to share the primary's node: the primary's own pod, and enough sentinel pods that
 * may share a node to put two sentinels there.
 */
const sharingWithPrimary = (topology: Topology): readonly string[] => {
  const primary = primaryOf(topology)?.machine;
  const set = setOf(topology, sentinelsOf(topology)[0]?.machine);
  if (primary === undefined) return [];
  const others = topology.machines.filter(
    ({ name, pod }) => name !== primary && pod?.set === set && pod?.mayShare === true,
  );
  return [primary, ...others.slice(0, setOf(topology, primary) === set ? 1 : 2).map(({ name }) => name)];
};

/** The time for which an evicted pod cannot be scheduled, until an administrator or autoscaler adds a node. */
const UNSCHEDULABLE_MS = 60_000;
const OUTAGE_MS_LONG = 30_000;

/** A disruption budget that lets several nodes drain simultaneously can evict a majority of the sentinels. */
const budgetTooWide: FindingRule = {
  id: 'disruption-budget-too-wide',
  severity: 'medium',
  meaning: 'A node drain can evict so many pods that too few sentinels remain to elect a primary.',
  fix: 'Set a disruption budget with a lower `maxUnavailable`.',
  lacks: 'sentinel',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const set = sentinelSetOf(topology);
    const count = sentinelsOf(topology).length;
    const awayMax = topology.machines.find(({ name }) => name === primary?.machine)?.pod?.awayMax ?? count;
    const spared = count - (Math.floor(count / 2) + 1);
    if (primary === null || set === null || count < 3 || awayMax <= spared) return null;
    return {
      says: said`${awayMax} of ${count} pods of ${set} can be evicted at the same time: during a node drain, too few sentinels remain to elect a primary`,
      where: originsOf(sentinelsOf(topology)),
      isBad: ({ writeOutageMs }) => writeOutageMs > OUTAGE_MS_LONG,
      control: caseProof({ component: hostOf(topology, primary), fault: 'drain' }),
      mend: { kind: 'budget', away: spared },
      proof: planProof(
        said`${spared + 1} nodes are drained at the same time, and new pods cannot be scheduled for ${UNSCHEDULABLE_MS / 1000} s`,
        (one) => {
          const machine = primaryOf(one)?.machine;
          const others = one.machines
            .filter(({ name, pod }) => pod?.set === set && name !== machine)
            .map(({ name }) => name)
            .reverse();
          return [machine ?? '', ...others]
            .slice(0, spared + 1)
            .map((target) => ({ do: 'drain', target, with: { startMs: UNSCHEDULABLE_MS } }));
        },
      ),
    };
  },
};

/** How long a slow command, a fork or a full disk may block a healthy server. */
const HICCUP_MS = 15_000;
/** How long a liveness probe should tolerate an unresponsive server. */
const LIVENESS_TOLERANCE_MS = 30_000;

/**
 * A strict liveness probe kills a primary that is only briefly slow, and so causes a failover. Without the probe, the
 * primary would have recovered before the sentinels marked it SDOWN.
 */
const probeEndsSlowNodes: FindingRule = {
  id: 'probe-ends-slow-nodes',
  severity: 'medium',
  meaning:
    'The liveness probe kills a server that is briefly unresponsive, so one slow command can trigger a failover.',
  fix: "Raise the probe's `failureThreshold`.",
  suspect: (topology) => {
    const primary = primaryOf(topology);
    const liveness = primary?.probes?.liveness;
    const patience = liveness === undefined ? Infinity : probeFailureDelayMs(liveness);
    if (primary === null || liveness === undefined || patience >= HICCUP_MS || downAfterMsOf(topology) <= HICCUP_MS)
      return null;
    return {
      says: said`the liveness probe kills a server that is unresponsive for ${patience / 1000} s: one slow command can trigger a failover`,
      where: originsOf([primary]),
      isBad: ({ switches }) => switches > 0,
      shows: describeFailovers,
      proof: planProof(said`${primary.name} is paused for ${HICCUP_MS / 1000} s`, () => [
        { do: 'pause', target: primary.name, forMs: HICCUP_MS },
      ]),
      mend: {
        kind: 'liveness',
        failures: Math.ceil(LIVENESS_TOLERANCE_MS / Math.max(liveness.everyMs, liveness.timeoutMs)) + 1,
      },
    };
  },
};

/** Replicas on the primary's node are no help when that node fails. */
const podsPinned: FindingRule = {
  id: 'pods-pinned-to-one-node',
  severity: 'high',
  meaning: '`nodeSelector`, `nodeName` or a node affinity puts all data pods on one node, whose loss ends the service.',
  fix: 'Manually: select a group of nodes, and require a separate node for each pod.',
  suspect: (topology) => {
    const nodes = runningNodesOf(topology);
    const [host, other] = new Set(nodes.map((node) => hostOf(topology, node)));
    const isPinned = topology.machines.some((machine) => machine.host === host && machine.pod?.isPinned === true);
    if (nodes.length < 2 || other !== undefined || !isPinned) return null;
    return {
      says: said`all ${nodes.length} pods can run only on ${host ?? ''}, so its loss ends the service`,
      where: originsOf(nodes),
      proof: caseProof({ component: host, fault: 'power' }),
      mend: null,
      advice: said`remove the nodeSelector, nodeName or affinity that names ${host ?? ''}, and require a separate node for each pod`,
    };
  },
};

const updateOverlaps: FindingRule = {
  id: 'update-overlaps-pods',
  severity: 'high',
  isAboutLoss: true,
  meaning: 'A Deployment starts the new pod while the old one still accepts writes, which the new one never reads.',
  fix: 'Set the strategy `Recreate`.',
  suspect: (topology) => {
    const primary = primaryOf(topology);
    if (primary?.persistentData !== true || !surges(topology, primary)) return null;
    return {
      says: said`an update starts the new pod while the old one still accepts writes, which the new one never reads`,
      where: originsOf([primary]),
      mayCause: ({ kind, row }) => kind === 'loss' && row.fault === 'rolling update',
      mend: { kind: 'recreate' },
    };
  },
};

export const POD_RULES: readonly FindingRule[] = [
  podsPinned,
  updateOverlaps,
  podsMayShareNode,
  budgetTooWide,
  probeEndsSlowNodes,
  forgottenSentinels,
];
