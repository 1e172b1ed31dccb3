/** Generators of paired faults, where the second is injected at the worst moment of the first. */
import type { EventPattern, PlanEntry, PlanTime } from '../../scenario.ts';
import type { RandomStream } from '../../random/streams.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import { randomLastingFault } from './faultRows.ts';
import {
  type ChaosRow,
  type PlanContext,
  type TopologyTraits,
  anyNode,
  entry,
  randomDurationMs,
  randomTimeMs,
} from './ground.ts';

const NTH_MAX = 3;
/** The possible delays between a triggering event and its fault. The short delays hit the protocol's next steps. */
const DELAYS_MS: readonly number[] = [0, 1, 10, 100, 500];

const hasReplicas = ({ replicas }: TopologyTraits): boolean => replicas > 0;
const isSentinel = ({ deployment }: TopologyTraits): boolean => deployment === 'sentinel';
const failsOver = ({ deployment }: TopologyTraits): boolean => deployment !== 'replication';
const always = (): boolean => true;

const after = (draws: RandomStream, pattern: EventPattern, nthMax: number = NTH_MAX): PlanTime => ({
  after: pattern,
  nth: 1 + draws.below(nthMax),
  delayMs: draws.pick(DELAYS_MS),
});

/** Returns the event patterns for the stages of a Sentinel or cluster failover. */
const decisions = ({ deployment }: PlanContext): readonly EventPattern[] =>
  deployment === 'cluster'
    ? [
        { kind: 'note.cluster', fields: { event: 'election' } },
        { kind: 'note.cluster', fields: { event: 'fail' } },
        { kind: 'note.vote' },
      ]
    : [{ kind: 'note.vote' }, { kind: 'note.leader' }, { kind: 'note.selected' }, { kind: 'note.odown' }];

/** The fault that causes the failover. */
const primaryFailure = (draws: RandomStream, planContext: PlanContext): PlanEntry => {
  const at = randomTimeMs(draws, planContext);
  const target = planContext.deployment === 'cluster' ? draws.pick(planContext.nodes) : 'the primary';
  return entry(at, draws.pick(['power', 'pause']), { target, forMs: randomDurationMs(draws, 8000) });
};

/** Generates a step that kills a replica, so that it requests a sync after restarting. */
const resync = (draws: RandomStream, planContext: PlanContext): PlanEntry =>
  entry(randomTimeMs(draws, planContext), 'kill', { target: 'a replica' });

export const PAIR_ROWS: readonly ChaosRow[] = [
  {
    name: 'partitionWhileSyncing',
    fits: hasReplicas,
    draw: (draws, planContext) => [
      resync(draws, planContext),
      // Skip each replica's initial full sync at the start of the run.
      entry(
        {
          after: { kind: 'note.sync', fields: { state: 'transfer' } },
          nth: planContext.replicas + 1,
          delayMs: draws.pick(DELAYS_MS),
        },
        'partition',
        { forMs: randomDurationMs(draws), with: { groups: [['a replica'], [THE_OTHERS]] } },
      ),
    ],
  },
  {
    name: 'powerInFailover',
    fits: failsOver,
    draw: (draws, planContext) => [
      primaryFailure(draws, planContext),
      entry(after(draws, draws.pick(decisions(planContext))), 'power', {
        target:
          planContext.deployment === 'cluster'
            ? draws.pick(planContext.nodes)
            : draws.pick(['the sentinel leader', 'the most advanced replica', 'a voter', 'a replica']),
        forMs: randomDurationMs(draws, 500),
      }),
    ],
  },
  {
    name: 'pauseLeader',
    fits: isSentinel,
    draw: (draws, planContext) => [
      primaryFailure(draws, planContext),
      entry(after(draws, { kind: 'note.leader' }, 1), 'pause', {
        target: 'the sentinel leader',
        forMs: randomDurationMs(draws, 500),
      }),
    ],
  },
  {
    name: 'clockJumpOnVoter',
    fits: failsOver,
    draw: (draws, planContext) => {
      const byMs = draws.pick([2000, 10_000, 60_000]);
      return [
        primaryFailure(draws, planContext),
        entry(after(draws, { kind: 'note.vote' }), 'clockJump', {
          target: planContext.deployment === 'cluster' ? draws.pick(planContext.nodes) : 'a voter',
          with: { byMs: draws.below(2) === 0 ? byMs : -byMs },
        }),
      ];
    },
  },
  {
    name: 'killAtSave',
    fits: always,
    draw: (draws, planContext) => {
      const target = anyNode(draws, planContext);
      const at = randomTimeMs(draws, planContext);
      const save = entry(at, 'command', { target, with: { argv: draws.pick([['BGSAVE'], ['BGREWRITEAOF']]) } });
      const faultAt = at + draws.pick([0, CHAOS_BOUNDS.gapMsMin, 2 * CHAOS_BOUNDS.gapMsMin]);
      const kind = draws.pick(['kill', 'power']);
      const forMs = randomDurationMs(draws, 500);
      return [save, entry(faultAt, kind, kind === 'power' ? { target, forMs } : { target })];
    },
  },
  {
    name: 'twoAtOnce',
    fits: always,
    draw: (draws, planContext) => {
      const at = randomTimeMs(draws, planContext);
      return [randomLastingFault(draws, planContext, at), randomLastingFault(draws, planContext, at)];
    },
  },
  {
    // The second fault is injected while the deployment is still recovering from the first.
    name: 'faultInHealing',
    fits: always,
    draw: (draws, planContext) => {
      const at = randomTimeMs(draws, planContext);
      const first = randomLastingFault(draws, planContext, at);
      const laterMs = draws.below(1 + 2000 / CHAOS_BOUNDS.gapMsMin) * CHAOS_BOUNDS.gapMsMin;
      return [first, randomLastingFault(draws, planContext, at + (first.forMs ?? 0) + laterMs)];
    },
  },
];
