/**
 * Generators of paired faults. The second fault is injected at a critical moment, such as during the failover that the
 * first fault causes.
 */
import type { EventPattern, PlanEntry, PlanTime } from '../../model/scenario.ts';
import type { RandomStream } from '../../base/random/streams.ts';
import { THE_OTHERS } from '../linkKinds.ts';
import { CHAOS_BOUNDS } from './bounds.ts';
import { randomLastingFault } from './faultRows.ts';
import {
  type ChaosRow,
  type PlanContext,
  type TopologyTraits,
  always,
  anyNode,
  entry,
  hasReplicas,
  isSentinel,
  randomDurationMs,
  randomTimeMs,
} from './planContext.ts';

const NTH_MAX = 3;
/**
 * The possible delays between a triggering event and its fault. With a short delay, the fault hits the protocol step
 * that follows the event.
 */
const DELAYS_MS: readonly number[] = [0, 1, 10, 100, 500];

const failsOver = ({ deployment }: TopologyTraits): boolean => deployment !== 'replication';

const after = (random: RandomStream, pattern: EventPattern, nthMax: number = NTH_MAX): PlanTime => ({
  after: pattern,
  nth: 1 + random.below(nthMax),
  delayMs: random.pick(DELAYS_MS),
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

/** Generates the first fault of a pair: a power loss or pause that is meant to cause a failover. */
const primaryFailure = (random: RandomStream, planContext: PlanContext): PlanEntry => {
  const at = randomTimeMs(random, planContext);
  const target = planContext.deployment === 'cluster' ? random.pick(planContext.nodes) : 'the primary';
  return entry(at, random.pick(['power', 'pause']), { target, forMs: randomDurationMs(random, 8000) });
};

/** Generates a step that kills a replica, so that it requests a sync after restarting. */
const resync = (random: RandomStream, planContext: PlanContext): PlanEntry =>
  entry(randomTimeMs(random, planContext), 'kill', { target: 'a replica' });

export const PAIR_ROWS: readonly ChaosRow[] = [
  {
    name: 'partitionWhileSyncing',
    fits: hasReplicas,
    draw: (random, planContext) => [
      resync(random, planContext),
      // Skip each replica's initial full sync at the start of the run.
      entry(
        {
          after: { kind: 'note.sync', fields: { state: 'transfer' } },
          nth: planContext.replicas + 1,
          delayMs: random.pick(DELAYS_MS),
        },
        'partition',
        { forMs: randomDurationMs(random), with: { groups: [['a replica'], [THE_OTHERS]] } },
      ),
    ],
  },
  {
    name: 'powerInFailover',
    fits: failsOver,
    draw: (random, planContext) => [
      primaryFailure(random, planContext),
      entry(after(random, random.pick(decisions(planContext))), 'power', {
        target:
          planContext.deployment === 'cluster'
            ? random.pick(planContext.nodes)
            : random.pick(['the sentinel leader', 'the most advanced replica', 'a voter', 'a replica']),
        forMs: randomDurationMs(random, 500),
      }),
    ],
  },
  {
    name: 'pauseLeader',
    fits: isSentinel,
    draw: (random, planContext) => [
      primaryFailure(random, planContext),
      entry(after(random, { kind: 'note.leader' }, 1), 'pause', {
        target: 'the sentinel leader',
        forMs: randomDurationMs(random, 500),
      }),
    ],
  },
  {
    name: 'clockJumpOnVoter',
    fits: failsOver,
    draw: (random, planContext) => {
      const byMs = random.pick([2000, 10_000, 60_000]);
      return [
        primaryFailure(random, planContext),
        entry(after(random, { kind: 'note.vote' }), 'clockJump', {
          target: planContext.deployment === 'cluster' ? random.pick(planContext.nodes) : 'a voter',
          with: { byMs: random.below(2) === 0 ? byMs : -byMs },
        }),
      ];
    },
  },
  {
    name: 'killAtSave',
    fits: always,
    draw: (random, planContext) => {
      const target = anyNode(random, planContext);
      const at = randomTimeMs(random, planContext);
      const save = entry(at, 'command', { target, with: { argv: random.pick([['BGSAVE'], ['BGREWRITEAOF']]) } });
      const faultAt = at + random.pick([0, CHAOS_BOUNDS.gapMsMin, 2 * CHAOS_BOUNDS.gapMsMin]);
      const kind = random.pick(['kill', 'power']);
      const forMs = randomDurationMs(random, 500);
      return [save, entry(faultAt, kind, kind === 'power' ? { target, forMs } : { target })];
    },
  },
  {
    name: 'twoAtOnce',
    fits: always,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      return [randomLastingFault(random, planContext, at), randomLastingFault(random, planContext, at)];
    },
  },
  {
    // The second fault is injected while the deployment is still recovering from the first.
    name: 'faultInHealing',
    fits: always,
    draw: (random, planContext) => {
      const at = randomTimeMs(random, planContext);
      const first = randomLastingFault(random, planContext, at);
      const laterMs = random.below(1 + 2000 / CHAOS_BOUNDS.gapMsMin) * CHAOS_BOUNDS.gapMsMin;
      return [first, randomLastingFault(random, planContext, at + (first.forMs ?? 0) + laterMs)];
    },
  },
];
