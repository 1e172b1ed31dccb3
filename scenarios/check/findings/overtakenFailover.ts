/**
 * The finding rule for a long `failover-timeout`. A failover stays in progress while one replica cannot sync. If the
 * new primary fails meanwhile, the leader and the other sentinels choose different primaries; see
 * `incidents/redis-7145`.
 */
import { said } from '../../../engine/core/said.ts';
import type { PlanEntry } from '../../../sim/model/scenario.ts';
import {
  type ProcessSpec,
  type Topology,
  directiveOf,
  downAfterMsOf,
  sentinelTimeoutOf,
} from '../../../sim/model/topology/topology.ts';
import { at } from '../../authoring/plan.ts';
import { FAULT_MS, baselineScenario } from '../caseScenario.ts';
import type { FindingRule, Proof } from './finding.ts';
import { originsOf, primaryOff } from './proofs.ts';
import { dataNodesOf, primaryOf, replicasOf, sentinelsOf } from '../../../sim/inputs/importers/roles.ts';

const SENTINELS_WANTED = 3;
/** The recommended `failover-timeout`. It ends a stalled failover before the test run's second primary failure. */
const FAILOVER_TIMEOUT_MS_WANTED = 20_000;
const PRIORITY_DEFAULT = 100;

/** How long a primary stays paused beyond `down-after-milliseconds`, so that it has been replaced when it resumes. */
const BEYOND_DOWN_AFTER_MS = 6000;
/** The time allowed for the old primary to rejoin as a replica and sync. */
const BACK_IN_STEP_MS = 22_000;
const CUT_BEFORE_MS = 2000;
/** The time simulated after the second failure, during which the two nodes may replicate from each other. */
const AFTERWARDS_MS = 60_000;
/** The longest that a normal failover takes beyond `down-after-milliseconds`. */
const SWITCH_MS = 15_000;
/**
 * The normal number of failovers when the primary fails twice. A third switch shows that the stalled first failover
 * resumed and undid the second, which is the problem that this rule looks for.
 */
const SWITCHES_EXPECTED = 2;

const priorityOf = (replica: ProcessSpec): number =>
  Number(directiveOf(replica, 'replica-priority')?.[0] ?? PRIORITY_DEFAULT);

/** Builds a run with two successive primary failures. Returns null if no replica can be partitioned on its own. */
const proof = (topology: Topology): Proof | null => {
  const primary = primaryOf(topology);
  const [favourite, ...kept] = replicasOf(topology)
    .filter((replica) => priorityOf(replica) > 0)
    .sort((left, right) => priorityOf(left) - priorityOf(right));
  if (primary === null || favourite === undefined || kept.length === 0) return null;
  const away = kept.map(({ machine }) => machine);
  const others = dataNodesOf(topology)
    .map(({ machine }) => machine)
    .filter((machine) => !away.includes(machine));
  if (!others.includes(favourite.machine) || !others.includes(primary.machine)) return null;
  const downAfter = downAfterMsOf(topology);
  const downMs = downAfter + BEYOND_DOWN_AFTER_MS;
  const secondMs = FAULT_MS + downMs + BACK_IN_STEP_MS;
  const plan: readonly PlanEntry[] = [
    {
      when: at(FAULT_MS - CUT_BEFORE_MS),
      do: 'partition',
      forMs: secondMs - FAULT_MS,
      with: { groups: [away, others] },
    },
    ...[FAULT_MS, secondMs].map((atMs): PlanEntry => ({
      when: at(atMs),
      do: 'pause',
      target: 'the primary',
      forMs: downMs,
    })),
  ];
  const scenario = baselineScenario(topology);
  const name = said`two primaries fail in succession, and ${kept.map((replica) => replica.name).join(', ')} cannot replicate from the first new primary`;
  return {
    name,
    scenario: {
      ...scenario,
      name: `${topology.name}: ${name}`,
      plan,
      durationMs: secondMs + downMs + AFTERWARDS_MS,
      settlingMs: AFTERWARDS_MS,
    },
  };
};

export const overtakenFailover: FindingRule = {
  id: 'failover-timeout-too-long',
  severity: 'low',
  meaning:
    'A failover that waits for one replica stays in progress. If the new primary fails meanwhile, two primaries can be told to replicate from each other.',
  fix: `Set \`failover-timeout\` to ${FAILOVER_TIMEOUT_MS_WANTED}.`,
  suspect: (topology) => {
    const failoverTimeout = sentinelTimeoutOf(topology, 'failover-timeout');
    if (failoverTimeout <= FAILOVER_TIMEOUT_MS_WANTED || sentinelsOf(topology).length < SENTINELS_WANTED) return null;
    const expectedMs = 2 * (downAfterMsOf(topology) + SWITCH_MS);
    return {
      says: said`failover-timeout is ${failoverTimeout}: a failover that is waiting for one replica stays in progress that long; if the new primary fails in that time, the sentinels can end up telling two primaries to replicate from each other`,
      where: originsOf(sentinelsOf(topology)),
      proof,
      control: primaryOff,
      isBad: ({ writeOutageMs, switches }) => writeOutageMs > expectedMs && switches > SWITCHES_EXPECTED,
      mend: { kind: 'failoverTimeout', ms: FAILOVER_TIMEOUT_MS_WANTED },
    };
  },
};
