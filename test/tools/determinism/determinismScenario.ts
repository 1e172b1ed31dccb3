/**
 * Generates the scenarios of `npm run determinism`: a random deployment, matching clients and a chaos plan. The code is
 * pure, so that a seed gives the same scenario in Node.js, Chromium and Firefox.
 */
import { chaosOn } from '../../../scenarios/authoring/chaosOn.ts';
import { clusterTopology, sentinelTopology, topologyOf } from '../../../scenarios/authoring/topologies.ts';
import { RandomStream } from '../../../sim/base/random/streams.ts';
import type { ResolvedScenario } from '../../../sim/model/scenario.ts';
import type { Topology } from '../../../sim/model/topology/topology.ts';

type Directives = readonly (readonly string[])[];

const PERSISTENCE: readonly Directives[] = [
  [['save', '']],
  [['save', '5 1']],
  [
    ['save', ''],
    ['appendonly', 'yes'],
  ],
  [
    ['save', ''],
    ['appendonly', 'yes'],
    ['appendfsync', 'always'],
  ],
  [
    ['save', ''],
    ['appendonly', 'yes'],
    ['appendfsync', 'no'],
  ],
];
const SYNCING: readonly Directives[] = [
  [],
  [['repl-diskless-sync-delay', '0']],
  [['repl-diskless-sync', 'no']],
  [['repl-diskless-load', 'swapdb']],
  [['min-replicas-to-write', '1']],
  [['repl-backlog-size', '16384']],
];
const ZONES: readonly (readonly string[])[] = [['zone-a'], ['zone-a', 'zone-b', 'zone-c']];
const DURATION_MS = 20_000;
const SETTLING_MS = 20_000;

export const determinismScenario = (seed: number): ResolvedScenario => {
  const random = new RandomStream(`determinism/${seed}`);
  const topology = drawnTopology(random);
  return {
    ...chaosOn(topology),
    name: `drawn/${seed}`,
    topology,
    durationMs: DURATION_MS,
    settlingMs: SETTLING_MS,
    expects: { verdicts: {} },
  };
};

const drawnTopology = (random: RandomStream): Topology => {
  const directives = [...random.pick(PERSISTENCE), ...random.pick(SYNCING)];
  const common = { directives, restart: random.pick(['no', 'always'] as const), zones: random.pick(ZONES) };
  switch (random.below(4)) {
    case 0:
      return topologyOf('a lone node', [{ name: 'n1', directives }]);
    case 1:
      return topologyOf('a primary and its replicas', [
        { name: 'n1', directives },
        ...Array.from({ length: random.between(1, 3) }, (_, index) => ({
          name: `n${index + 2}`,
          follows: 'n1',
          directives,
        })),
      ]);
    case 2: {
      const sentinels = random.between(1, 5);
      const replicas = random.between(1, 3);
      return sentinelTopology({
        ...common,
        replicas,
        sentinels,
        quorum: random.between(1, sentinels),
        downAfterMs: 2000,
        failoverTimeoutMs: 10_000,
        placement: sentinels <= replicas + 1 && random.chance(500_000) ? 'beside' : 'apart',
      });
    }
    default:
      return clusterTopology({
        ...common,
        primaries: random.between(3, 4),
        replicasEach: random.between(1, 2),
        nodeTimeoutMs: 2000,
      });
  }
};
